package io.stretchc.recovery.mirroring.state;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ComparedReplicas;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.cluster.snapshot.StreamState;
import java.util.Optional;

/** What the comparison of the reachable replicas of a stream says about the messages that its leader reports. */
public enum ReplicaAgreement {
    /** No replica is known to lack messages, and the leader is known to lack none. */
    COMPLETE,
    FOLLOWER_INCOMPLETE,
    LEADER_INCOMPLETE,
    /** The readings do not rule out that the leader lacks messages. */
    UNKNOWN;

    public static ReplicaAgreement of(ClusterSnapshot snapshot, StreamState stream) {
        Optional<ReplicaDamage> damage = ReplicaDamage.find(snapshot, stream);
        if (damage.isPresent()) {
            return damage.get().hasDoubtfulLeader() ? LEADER_INCOMPLETE : FOLLOWER_INCOMPLETE;
        }
        if (ReplicaDamage.ofLeaderBehind(stream).isPresent()) {
            return LEADER_INCOMPLETE;
        }
        boolean isUndecided = ComparedReplicas.of(snapshot, stream).isEmpty()
                && ReplicaReadings.of(snapshot, stream).mayLeaderBeIncomplete();
        return isUndecided ? UNKNOWN : COMPLETE;
    }
}
