package io.stretchc.recovery.steps;

import io.stretchc.cluster.snapshot.GapComparison;
import io.stretchc.cluster.snapshot.StreamState;
import org.jspecify.annotations.Nullable;

/** What an action can do to the reachable replicas of a stream. Unless they match, either effect can spread a loss. */
public enum ReplicaEffect {
    NONE,
    /** A new replica is copied from the leader. */
    COPIES,
    /** A reachable replica may be deleted. */
    DISCARDS;

    /** The removal of an unreachable server from the meta group has no effect: it must never wait for a comparison. */
    public static ReplicaEffect of(Action action, StreamState stream) {
        if (action.stream() != null) {
            return action.stream().equals(StreamId.of(stream)) ? ofStreamAction(action, stream) : NONE;
        }
        boolean stopsHolder = stream.replicaOn(action.stoppedServer()).isPresent();
        boolean emptiesMemory = stream.config().isMemoryStorage()
                && action.restartedServers().stream()
                        .anyMatch(server -> stream.replicaOn(server).isPresent());
        return stopsHolder || emptiesMemory || hasReplica(stream, action.removedMetaPeer()) ? DISCARDS : NONE;
    }

    /**
     * Returns whether an action discards a replica whose gaps may not be those of the others. Replicas in memory are copied
     * again at each restart, and so do not collect the faults of restarts.
     */
    public static boolean discardsUnlistedGaps(Action action, StreamState stream) {
        return (action.stream() != null || stream.config().isFileStorage())
                && of(action, stream) == DISCARDS
                && GapComparison.isMissing(stream);
    }

    private static ReplicaEffect ofStreamAction(Action action, StreamState stream) {
        Peer removed = action.removedStreamPeer();
        if (removed != null) {
            return hasReplica(stream, removed) ? DISCARDS : COPIES;
        }
        if (!action.is(Trait.CHANGES_REPLICAS)) {
            return NONE;
        }
        return action.configuredReplicas().orElse(0) >= stream.members().size() ? COPIES : DISCARDS;
    }

    private static boolean hasReplica(StreamState stream, @Nullable Peer peer) {
        return peer != null
                && stream.live().replicas().stream()
                        .anyMatch(replica -> replica.server().peerId().equals(peer.id()));
    }
}
