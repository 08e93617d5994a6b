package io.stretchc.real;

import static io.stretchc.real.MirroredSequence.EAST;
import static io.stretchc.real.MirroredSequence.WEST;
import static io.stretchc.real.Operator.TOPOLOGY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.PurgeOptions;
import io.nats.client.api.CompressionOption;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.ObjectStoreConfiguration;
import io.nats.client.api.StreamConfiguration;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.Main;
import io.stretchc.recovery.stages.StagedPlan.Operation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Applications that create or update their streams at every start, with three real servers in each site. */
@Tag("mirrored")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("long")
final class MirroredStartUpIT {
    private static final int FIRST_PORT = 27_840;
    private static final int SUBJECTS_OVERLAP = 10_065;
    private static final int MIRRORED = 5;
    private static final String STREAMS = """
            streams:
              - { name: ORDERS, account: APP, replicas: 3, subjects: ["orders.>", returns] }
              - { kv: SETTINGS, account: APP, replicas: 3 }
              - { object: INVOICES, account: APP, replicas: 3 }
            """;
    private static final String LATE_STREAM = "  - { name: AUDIT, account: APP, replicas: 3 }\n";

    private static final StreamConfiguration ORDERS = StreamConfiguration.builder()
            .name("ORDERS")
            .subjects("returns", "orders.>")
            .replicas(3)
            .allowDirect(true)
            .compressionOption(CompressionOption.S2)
            .duplicateWindow(Duration.ofMinutes(10))
            .metadata(Map.of("owner", "billing"))
            .build();
    private static final StreamConfiguration AUDIT = StreamConfiguration.builder()
            .name("AUDIT")
            .subjects("AUDIT")
            .replicas(3)
            .build();
    private static final KeyValueConfiguration SETTINGS = KeyValueConfiguration.builder()
            .name("SETTINGS")
            .replicas(3)
            .compression(true)
            .build();
    private static final ObjectStoreConfiguration INVOICES =
            ObjectStoreConfiguration.builder("INVOICES").replicas(3).build();

    @TempDir
    private Path home = Path.of("");

    @Test
    void startUpCodeWorksInThePrimaryOnly() throws Exception {
        try (var sites = new MirroredOnLoopback(home.resolve("operator"), "2.15.4", FIRST_PORT, Duration.ofMillis(2));
                var sequence = new MirroredSequence(sites)) {
            sites.edit(MirroredSequence.STREAMS, STREAMS + LATE_STREAM);
            sequence.deploy();
            try (TestClient west = sites.connect(WEST)) {
                try (TestClient east = sites.connect(EAST)) {
                    update(east.connection());
                    create(east.connection());
                    assertRejectsUpdates(west.connection());
                    leaveUnmirroredMessages(sites, east.connection(), west.connection());
                }
                sites.loseEast();
                sequence.plan(Operation.FAILOVER, "--lost", EAST);
                sites.apply("--attest-lost", EAST, "--reason", "the test has stopped it");
                create(west.connection());
                update(west.connection());
                recordAsEarlierVersionsDid(west.connection());

                sites.bringBackEast();
                sites.edit("primary: east", "primary: west");
                sequence.planAndApply(Operation.FAILBACK);
                create(west.connection());
                try (TestClient east = sites.connect(EAST)) {
                    assertThat(countMessages(east.connection(), "ORDERS_TAIL_1"))
                            .isEqualTo(1);
                    assertThat(countMessages(east.connection(), "AUDIT_TAIL_1")).isEqualTo(1);
                    assertRejectsUpdates(east.connection());

                    sites.edit("primary: west", "primary: east");
                    sequence.planAndApply(Operation.SWITCHOVER);
                    create(east.connection());
                }
                assertRejectsUpdates(west.connection());
                assertCheckpointFindsAnOpenedStream(sites, west.connection());
            }
        }
    }

    private static void update(Connection site) throws Exception {
        site.jetStreamManagement().updateStream(ORDERS);
        site.keyValueManagement().update(SETTINGS);
        // This client lists the subjects of an object store in another order than the topology.
        site.jetStreamManagement().updateStream(INVOICES.getBackingConfig());
    }

    private static void create(Connection site) throws Exception {
        site.jetStreamManagement().addStream(ORDERS);
        site.jetStreamManagement().addStream(AUDIT);
        site.keyValueManagement().create(SETTINGS);
        site.objectStoreManagement().create(INVOICES);
    }

    private static void assertRejectsUpdates(Connection standby) {
        List<ThrowingCallable> updates = List.of(
                () -> standby.jetStreamManagement().updateStream(ORDERS),
                () -> standby.jetStreamManagement().updateStream(AUDIT),
                () -> standby.keyValueManagement().update(SETTINGS));
        for (ThrowingCallable update : updates) {
            assertThatThrownBy(update)
                    .isInstanceOfSatisfying(
                            JetStreamApiException.class,
                            e -> assertThat(e.getApiErrorCode()).isEqualTo(SUBJECTS_OVERLAP));
        }
    }

    private static void leaveUnmirroredMessages(MirroredOnLoopback sites, Connection east, Connection west)
            throws Exception {
        for (int i = 0; i < MIRRORED; i++) {
            publishToBoth(east);
        }
        await().until(() -> countMessages(west, "ORDERS") == MIRRORED && countMessages(west, "AUDIT") == MIRRORED);
        CommandRun checkpoint = sites.run("checkpoint", TOPOLOGY);
        assertThat(checkpoint.code()).as("%s", checkpoint).isZero();
        sites.cutLink();
        publishToBoth(east);
    }

    private static void publishToBoth(Connection site) throws Exception {
        site.jetStream().publish("orders.new", new byte[1]);
        site.jetStream().publish("AUDIT", new byte[1]);
    }

    private static long countMessages(Connection site, String stream) throws Exception {
        return site.jetStreamManagement().getStreamInfo(stream).getStreamState().getMsgCount();
    }

    /** Leaves the fork of one stream only in its metadata. */
    private static void recordAsEarlierVersionsDid(Connection west) throws Exception {
        JetStreamManagement management = west.jetStreamManagement();
        management.purgeStream("KV_stretchc_west", PurgeOptions.subject("$KV.stretchc_west.promotion.AUDIT"));
        Map<String, String> records = Map.of(
                "stretchc.epoch", "1",
                "stretchc.fork_sequence", Integer.toString(MIRRORED),
                "stretchc.fork_time",
                        management
                                .getMessage("AUDIT", MIRRORED)
                                .getTime()
                                .toInstant()
                                .toString(),
                "stretchc.opened_after", Integer.toString(MIRRORED));
        management.updateStream(
                StreamConfiguration.builder(AUDIT).metadata(records).build());
    }

    /** The stream is declared only after the command has started, and after its file was unusable for a while. */
    private static void assertCheckpointFindsAnOpenedStream(MirroredOnLoopback sites, Connection standby)
            throws Exception {
        standby.jetStreamManagement()
                .updateStream(
                        StreamConfiguration.builder(AUDIT).subjects("unguarded").build());
        sites.edit(LATE_STREAM, "# late\n");
        String withoutLateStream = Files.readString(sites.file(TOPOLOGY));
        Process checkpoints =
                sites.start(Main.class, List.of("checkpoint", TOPOLOGY, "--every", "1"), "checkpoint.log");
        try {
            awaitOutput(sites, "Saved the consumer positions");
            Files.writeString(sites.file(TOPOLOGY), "format: 1\ncluster: {");
            awaitOutput(sites, "the previous topology stays in force");
            Files.writeString(sites.file(TOPOLOGY), withoutLateStream.replace("# late\n", LATE_STREAM));
            awaitOutput(sites, "`APP/AUDIT` accepts writes in the standby `west`");
        } finally {
            checkpoints.destroyForcibly().waitFor();
        }
        assertThat(sites.run("checkpoint", TOPOLOGY).code()).isEqualTo(ExitCode.REFUSED.number());
    }

    private static void awaitOutput(Operator sites, String text) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(sites.file("checkpoint.log")).content().contains(text));
    }
}
