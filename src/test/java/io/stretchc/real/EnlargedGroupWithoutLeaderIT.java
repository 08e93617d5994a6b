package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.api.StreamInfo;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * A replacement dies, and the server that it replaced starts with its old store. Without a meta leader, that server runs
 * its former replica long enough to be added to the Raft group again, which then has only two of four votes.
 */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
final class EnlargedGroupWithoutLeaderIT {
    private static final int PORTS = 29_600;
    private static final String TOPOLOGY = "topologies/stretch.yaml";
    private static final String LAB = "enlarged";

    @Test
    void thePlanThatRemovesTheDeadReplacementRestoresTheQuorum(@TempDir Path home) throws Exception {
        try (var lab = BackupLab.up(home, TOPOLOGY, LAB, "2.12.15", PORTS)) {
            lab.runOk("lab", "start", "emea_4", "--lab", LAB);
            lab.runOk("lab", "kill", "us_1", "--lab", LAB);
            lab.runOk("lab", "start", "us_1.1", "--no-wait", "--lab", LAB);
            moveReplicaToReplacement(lab);
            moveMetaLeaderToArbiter(lab);
            lab.runOk("lab", "kill", "emea_4", "us_1.1", "--lab", LAB);
            lab.runOk("lab", "start", "us_1", "--lab", LAB);
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(3))
                    .untilAsserted(() -> assertThat(
                                    lab.run("status", TOPOLOGY, "--lab", LAB).out())
                            .contains("no quorum", "3 of 4 votes"));

            Path plan = home.resolve("plan.yaml");
            lab.runOk("plan", TOPOLOGY, "--lab", LAB, "-o", plan.toString());
            lab.runOk("apply", plan.toString(), "--lab", LAB, "--approve", PlanFiles.readId(plan));

            assertThat(lab.streamPeers("foo", LAB)).containsExactlyInAnyOrder("emea_1", "us_1", "us_2");
            try (TestClient client = lab.client()) {
                assertThat(client.connection()
                                .jetStream()
                                .publish("foo.after", new byte[1])
                                .getSeqno())
                        .isEqualTo(2);
            }
        }
    }

    private static void moveReplicaToReplacement(BackupLab lab) throws Exception {
        try (TestClient client = lab.client()) {
            var streams = client.connection().jetStreamManagement();
            await().ignoreExceptions().until(() -> {
                client.connection()
                        .request(
                                "$JS.API.STREAM.PEER.REMOVE.foo",
                                "{\"peer\":\"us_1\"}".getBytes(UTF_8),
                                Duration.ofSeconds(2));
                return isCurrentOn(streams.getStreamInfo("foo"), "us_1.1");
            });
            client.connection().jetStream().publish("foo.before", new byte[1]);
        }
    }

    private static boolean isCurrentOn(StreamInfo stream, String server) {
        return server.equals(stream.getClusterInfo().getLeader())
                || stream.getClusterInfo().getReplicas().stream()
                        .anyMatch(replica -> server.equals(replica.getName()) && replica.isCurrent());
    }

    private static void moveMetaLeaderToArbiter(BackupLab lab) {
        LabEnv system = LabEnv.parse(lab.runOk("lab", "env", "--lab", LAB).out());
        try (var view = SystemView.connect(system.options())) {
            view.moveMetaLeaderTo("emea_4");
        }
    }
}
