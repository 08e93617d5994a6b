package io.stretchc.lab.ledger;

import org.jspecify.annotations.Nullable;

/**
 * How a follower's replica differs from the leader's. A replica that ends earlier is behind, and may catch up. A
 * replica that differs at a sequence has diverged permanently. A message of another publisher that only one replica has
 * does not count, because the replicas are read one after another while that publisher may continue.
 *
 * @param behind the number of messages that the leader has after the follower's last one
 * @param divergence null if the follower has not diverged
 */
record ReplicaComparison(long behind, @Nullable Divergence divergence) {
    /** Walks through both replicas in the order of their sequences, as a merge does. */
    static ReplicaComparison of(ReplicaContent leader, ReplicaContent follower) {
        long behind = 0;
        long differences = 0;
        Divergence first = null;
        int leaderIndex = 0;
        int followerIndex = 0;
        while (leaderIndex < leader.messages().size()
                || followerIndex < follower.messages().size()) {
            long sequence = Math.min(leader.sequenceAt(leaderIndex), follower.sequenceAt(followerIndex));
            ReplicaContent.Message atLeader = leader.sequenceAt(leaderIndex) == sequence
                    ? leader.messages().get(leaderIndex++)
                    : null;
            ReplicaContent.Message atFollower = follower.sequenceAt(followerIndex) == sequence
                    ? follower.messages().get(followerIndex++)
                    : null;
            if (atFollower == null && sequence > follower.lastSequence()) {
                behind++;
            } else if (isDifferent(atLeader, atFollower)) {
                differences++;
                if (first == null) {
                    first = new Divergence(
                            follower.server(), sequence, leader.describe(atLeader), follower.describe(atFollower), 1);
                }
            }
        }
        return new ReplicaComparison(behind, first == null ? null : first.withSequences(differences));
    }

    private static boolean isDifferent(
            ReplicaContent.@Nullable Message atLeader, ReplicaContent.@Nullable Message atFollower) {
        if (atLeader == null) {
            return atFollower != null && !atFollower.isForeign();
        }
        if (atFollower == null) {
            return !atLeader.isForeign();
        }
        return !atLeader.equals(atFollower);
    }
}
