package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RepairAction.SaveConsumers;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;

/** What several defects need to know about the Raft groups of a stream. */
final class Groups {
    private Groups() {}

    static boolean isReachable(Member peer, ClusterSnapshot snapshot) {
        return snapshot.ownClusterServers().stream()
                .anyMatch(server -> server.peer().equals(peer.peer()));
    }

    static List<String> names(List<ConsumerState> consumers) {
        return consumers.stream().map(ConsumerState::name).toList();
    }

    /**
     * Returns the actions that scale a stream down. nats-server also lowers the configured replicas of consumers, and does
     * not raise them again, so those are saved first.
     */
    static List<Action> scaleDown(StreamState stream, int replicas) {
        StreamId id = StreamId.of(stream);
        List<ConsumerState> affected = stream.consumers().stream()
                .filter(consumer -> consumer.durable() && consumer.replicas() > replicas)
                .toList();
        var scaling = new ScaleStream(id, replicas);
        return affected.isEmpty() ? List.of(scaling) : List.of(new SaveConsumers(id, names(affected)), scaling);
    }
}
