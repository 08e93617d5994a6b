package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.Placement;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A site is lost while a stream moves to it. The stream accepts no other placement (400/10124 on 2.10.27, 2.12.15,
 * 2.14.10 and 2.15.3) and its move never ends, so the recovery must cancel it. With stand-ins, a consumer sometimes
 * loses its position (2.12.15). After a rescue, a stream whose move had just begun keeps a dead peer unless it is moved
 * back (2.15.1).
 */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
@Tag("failover")
final class InterruptedMoveIT {
    private static final int PORTS = 23_300;

    /** The stand-ins replace the lost servers, so the move may even finish on them. */
    @Test
    void aStreamMovingToTheLostSiteIsRecoveredWithStandIns(@TempDir Path home) throws Exception {
        assertRecoversDuringAMove("2.12.15", List.of("emea_1", "emea_2", "emea_3", "us_1", "us_2", "us_3"), home);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void aStreamMovingToTheLostSiteIsRecoveredWithAnArbiterOrARescue(String version, @TempDir Path home)
            throws Exception {
        assertRecoversDuringAMove(version, List.of("emea_1", "emea_2", "emea_3"), home);
    }

    /**
     * After the restart, the consumer's peers count their former peers again, and cannot elect a leader without help.
     */
    @Test
    void aConsumerWhosePeersWereKilledRightAfterAMoveGetsALeaderAgain(@TempDir Path home) throws Exception {
        try (var lab = SiteLossLab.up(home, PORTS, "2.12.15", t -> t.replace("placement: ha1 }", "placement: us }"))) {
            var account = LabEnv.parse(
                    lab.runOk("lab", "env", lab.topology(), "--account", "acc1").out());
            try (var client = TestClient.connect(account.options())) {
                var streams = client.connection().jetStreamManagement();
                streams.addOrUpdateConsumer(
                        "foo", ConsumerConfiguration.builder().durable("reader").build());
                for (String site : List.of("emea", "us")) {
                    move(client, site.equals("us") ? "dc:1" : "dc:2");
                    await().until(() -> lab.streamPeers().size() == 3
                            && lab.streamPeers().stream().allMatch(m -> m.startsWith(site)));
                }
                lab.runOk("lab", "kill", "us");
                lab.runOk("lab", "start", "us");

                String plan = home.resolve("due.yaml").toString();
                lab.runOk("plan", lab.topology(), "-o", plan);
                lab.runOk("apply", plan, "--yes");

                assertThat(streams.getConsumerInfo("foo", "reader").getNumPending())
                        .isEqualTo(lab.messages());
            }
        }
    }

    private static void assertRecoversDuringAMove(String version, List<String> members, Path home) throws IOException {
        try (var lab = SiteLossLab.up(home, PORTS, version, t -> t.replace("placement: ha1 }", "placement: emea }"))) {
            var account = LabEnv.parse(
                    lab.runOk("lab", "env", lab.topology(), "--account", "acc1").out());
            try (var client = TestClient.connect(account.options())) {
                lab.runOk("lab", "kill", "us_1", "us_2");
                move(client, "dc:1");
            }
            lab.loseSiteAndPlan();

            CommandRun applied = lab.apply();

            assertThat(applied.code()).as(applied.toString()).isZero();
            assertThat(lab.metaPeers()).containsExactlyElementsOf(members);
            assertThat(lab.lastSequences()).containsExactly(lab.messages(), lab.messages(), lab.messages());
            Reports.assertNoMessageLost(lab.audit());
        }
    }

    /** Moves the stream as soon as the meta group has a leader. */
    private static void move(TestClient client, String tag) {
        await().ignoreExceptions().until(() -> {
            var streams = client.connection().jetStreamManagement();
            var placement = Placement.builder().tags(tag).build();
            streams.updateStream(
                    StreamConfiguration.builder(streams.getStreamInfo("foo").getConfiguration())
                            .placement(placement)
                            .build());
            return true;
        });
    }
}
