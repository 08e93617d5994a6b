package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.MetaView;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaSnapshotSaved;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without a response to RAFTZ, JSZ shows that a server has written a Raft snapshot of the meta group. */
@Tag("long")
final class MetaSnapshotIT {
    private static final int FIRST_PORT = 21_300;
    private static final ServerName SERVER = new ServerName("n1");

    @Test
    void aNewSnapshotEndsTheWaitAlthoughTheLogKeepsGrowing(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape("2.12.15", 3, FIRST_PORT), home)) {
            cluster.createStream("S", "subjects: [s], num_replicas: 3");
            var consumers = new AtomicInteger();
            ClusterSnapshot start = await().pollInSameThread()
                    .until(() -> addEntryAndObserve(cluster, consumers), MetaSnapshotIT::hasUnsavedEntries);
            Condition awaited = new MetaSnapshotSaved(List.of(SERVER)).startingAt(start);
            assertThat(awaited.describeAssumption())
                    .as("time alone does not end the wait")
                    .isEmpty();
            assertThat(awaited.holds(start)).isFalse();

            await().pollInSameThread().until(() -> {
                // A new meta leader writes a snapshot.
                cluster.moveMetaLeaderTo("n2");
                cluster.moveMetaLeaderTo(SERVER.text());
                ClusterSnapshot later = addEntryAndObserve(cluster, consumers);
                return hasUnsavedEntries(later) && awaited.holds(later);
            });
        }
    }

    private static boolean hasUnsavedEntries(ClusterSnapshot snapshot) {
        return !viewOf(snapshot.server(SERVER).orElseThrow()).isLogSaved();
    }

    private static ClusterSnapshot addEntryAndObserve(FaultyCluster cluster, AtomicInteger consumers)
            throws IOException {
        cluster.createConsumer("S", "c" + consumers.incrementAndGet(), "max_deliver: 5");
        ClusterSnapshot snapshot = cluster.query("observe").snapshot();
        return snapshot.with(
                snapshot.servers().stream().map(MetaSnapshotIT::withoutLog).toList(),
                snapshot.meta(),
                snapshot.streams());
    }

    private static ServerState withoutLog(ServerState server) {
        MetaView view = viewOf(server);
        var ofJsz = new MetaView(
                view.leader(),
                view.clusterSize(),
                view.quorumNeeded(),
                view.rescue(),
                null,
                view.isLogSaved(),
                view.lastSavedSecond());
        return server.with(server.jetstream(), server.live().with(ofJsz));
    }

    private static MetaView viewOf(ServerState server) {
        return Objects.requireNonNull(server.live().meta());
    }
}
