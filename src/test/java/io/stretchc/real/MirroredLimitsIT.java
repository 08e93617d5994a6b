package io.stretchc.real;

import static io.stretchc.real.MirroredSequence.EAST;
import static io.stretchc.real.MirroredSequence.WEST;
import static io.stretchc.real.Operator.TOPOLOGY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.JetStreamManagement;
import io.nats.client.PublishOptions;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.PublishAck;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamInfo;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.stages.StagedPlan.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Promotes streams that are full, and one whose messages have all expired, with three real servers in each site. */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("mirrored")
final class MirroredLimitsIT {
    private static final int FIRST_PORT = 27_360;
    private static final int MESSAGES = 20;
    private static final String EXPIRED = "EXPIRED";
    private static final List<String> FULL_STREAMS = List.of("COUNTED", "SIZED", "REJECTING");
    private static final String STREAMS = """
            streams:
              - { name: COUNTED, account: APP, replicas: 3, max_msgs: 20 }
              - { name: SIZED, account: APP, replicas: 3, max_bytes: 1024 }
              - { name: REJECTING, account: APP, replicas: 3, max_msgs: 20, discard: new }
              - { name: EXPIRED, account: APP, replicas: 3, max_age: 1s, consumers: [{ name: worker }] }
            """;

    @TempDir
    private Path home = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = "2.15.4")
    void limitsNeitherLoseMessagesNorBlockAPromotion(String version) throws Exception {
        try (var sites = new MirroredOnLoopback(home.resolve("operator"), version, FIRST_PORT, Duration.ofMillis(2));
                var sequence = new MirroredSequence(sites)) {
            sites.edit(MirroredSequence.STREAMS, STREAMS);
            sequence.deploy();
            try (TestClient eastClient = sites.connect(EAST);
                    TestClient westClient = sites.connect(WEST)) {
                JetStreamManagement east = eastClient.connection().jetStreamManagement();
                JetStreamManagement west = westClient.connection().jetStreamManagement();
                fill(east, EXPIRED);
                await().until(() -> east.getStreamInfo(EXPIRED).getStreamState().getMsgCount() == 0);
                switchOverFullStreams(sites, sequence, east, west);
                assertThat(readSequencesOfExpiredInEast(sites)).containsExactly(20L, 20L, 20L);

                checkpointFailsForARecreatedOrigin(sites, west);
                failOverToAMirrorWhoseFollowersAreBehind(sites, sequence, east);
            }
        }
    }

    private static void switchOverFullStreams(
            Operator sites, MirroredSequence sequence, JetStreamManagement east, JetStreamManagement west)
            throws Exception {
        for (String stream : FULL_STREAMS) {
            fill(east, stream);
        }
        List<StreamInfo> origins = east.getStreams().stream()
                .filter(stream ->
                        FULL_STREAMS.contains(stream.getConfiguration().getName()))
                .toList();

        sites.edit("primary: east", "primary: west");
        assertThat(sequence.planAndApply(Operation.SWITCHOVER).err()).doesNotContain("Warning");

        assertThat(origins).hasSameSizeAs(FULL_STREAMS);
        for (StreamInfo origin : origins) {
            StreamConfiguration limits = origin.getConfiguration();
            String name = limits.getName();
            StreamInfo promoted = west.getStreamInfo(name);
            assertThat(promoted.getStreamState().getMsgCount())
                    .as(name)
                    .isEqualTo(origin.getStreamState().getMsgCount());
            assertThat(promoted.getConfiguration().getMaxMsgs()).as(name).isEqualTo(limits.getMaxMsgs());
            assertThat(promoted.getConfiguration().getMaxBytes()).as(name).isEqualTo(limits.getMaxBytes());
            assertThat(publish(west, name, MESSAGES).isDuplicate()).as(name).isTrue();
        }
    }

    private static void checkpointFailsForARecreatedOrigin(Operator sites, JetStreamManagement west) throws Exception {
        recreate(west, "COUNTED");
        west.createConsumer(
                "COUNTED", ConsumerConfiguration.builder().durable("worker").build());

        CommandRun run = sites.run("checkpoint", TOPOLOGY);

        assertThat(run.code()).as("%s", run).isEqualTo(ExitCode.REFUSED.number());
        assertThat(run.err()).contains("APP/COUNTED");
    }

    private static void failOverToAMirrorWhoseFollowersAreBehind(
            Operator sites, MirroredSequence sequence, JetStreamManagement east) throws Exception {
        recreate(east, EXPIRED);
        await().until(() -> east.getStreamInfo(EXPIRED).getStreamState().getLastSequence() == MESSAGES);
        assertThat(readSequencesOfExpiredInEast(sites))
                .as("only the leader skips the expired messages")
                .containsExactlyInAnyOrder(20L, 0L, 0L);
        Path west = sites.file("out/SHOP/west");
        TestProcesses.killAllUnder(west);
        await().until(() -> TestProcesses.findUnder(west).isEmpty());

        sequence.plan(Operation.FAILOVER, "--lost", WEST);
        sites.apply("--attest-lost", WEST, "--reason", "the test has stopped it");

        assertThat(readSequencesOfExpiredInEast(sites)).containsExactly(20L, 20L, 20L);
        assertThat(publish(east, EXPIRED, MESSAGES + 1).getSeqno()).isEqualTo(MESSAGES + 1);
    }

    private static void recreate(JetStreamManagement site, String stream) throws Exception {
        StreamConfiguration config = site.getStreamInfo(stream).getConfiguration();
        site.deleteStream(stream);
        site.addStream(config);
    }

    private static void fill(JetStreamManagement site, String stream) throws Exception {
        for (int id = 1; id <= MESSAGES; id++) {
            publish(site, stream, id);
        }
    }

    @CanIgnoreReturnValue
    private static PublishAck publish(JetStreamManagement site, String stream, int id) throws Exception {
        return site.jetStream()
                .publish(
                        stream,
                        new byte[1],
                        PublishOptions.builder().messageId("id-" + id).build());
    }

    private static List<Long> readSequencesOfExpiredInEast(Operator sites) throws IOException {
        CommandRun run = sites.run("observe", TOPOLOGY, "--in-site", EAST, "-o", "snapshot.json");
        assertThat(run.code()).as("%s", run).isZero();
        return new CommandRun(0, Files.readString(sites.file("snapshot.json")), "")
                .snapshot().streams().stream()
                        .filter(stream -> stream.name().equals(EXPIRED))
                        .flatMap(stream -> stream.live().replicas().stream())
                        .map(StreamState.Replica::lastSequence)
                        .toList();
    }
}
