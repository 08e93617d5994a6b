package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.recovery.steps.Step;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The third replica of a stream that was scaled up gets to lead, and announces the former two as the whole Raft group. */
@Tag("long")
final class IgnoredPeerIT {
    private static final FaultyCluster.Shape SHAPE = new FaultyCluster.Shape("2.14.11", 3, 23_860);

    @Test
    void aRollingRestartEndsAlthoughTheLeaderHasDroppedTheTemporaryReplica(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            cluster.createStream("PAIR", "subjects: [pair], num_replicas: 2");
            cluster.declare("{ name: PAIR, account: APP, subjects: [pair], replicas: 2 }");
            assertSucceeds(cluster.plan("--restart"));
            List<Step> restarts = cluster.lastPlan().steps().stream()
                    .filter(step -> step.action().restartedServer() != null)
                    .toList();
            String lastRestart = restarts.get(restarts.size() - 1).id().toString();
            assertThat(cluster.applyLastPlan("--pause-after", lastRestart).code())
                    .isEqualTo(5);
            dropThirdPeer(cluster);

            CommandRun resumed = cluster.applyLastPlan();

            assertSucceeds(resumed);
            assertThat(resumed.err()).contains("resend the configuration");
            assertThat(cluster.peersOf("PAIR")).hasSize(2);
            cluster.store("pair", 1);
        }
    }

    /** Whether the restarts lead to this state depends on their order and on the elections, so it is created afterwards. */
    private static void dropThirdPeer(FaultyCluster cluster) {
        cluster.api("STREAM.DELETE.PAIR", "");
        cluster.createStream("PAIR", "subjects: [pair], num_replicas: 2");
        List<String> formerPeers = cluster.peersOf("PAIR");
        cluster.api("STREAM.UPDATE.PAIR", "name: PAIR, subjects: [pair], num_replicas: 3");
        String added = await().until(
                        () -> cluster.peersOf("PAIR").stream()
                                .filter(peer -> !formerPeers.contains(peer))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        cluster.awaitCurrent("PAIR");

        cluster.api("STREAM.LEADER.STEPDOWN.PAIR", "placement: { preferred: %s }".formatted(added));
        await().untilAsserted(() ->
                assertThat(cluster.groupOf("PAIR").path("leader").asText()).isEqualTo(added));
        cluster.api("STREAM.LEADER.STEPDOWN.PAIR", "");
        await().untilAsserted(() -> assertThat(cluster.peersOf("PAIR")).isEqualTo(formerPeers));
    }
}
