package io.stretchc.cluster.safety;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.release.Quorum;
import java.util.List;

/**
 * What stopping some servers does to one Raft group: the meta group, a stream or a consumer.
 *
 * @param size the number of peers that the group counts
 * @param hasLeader whether the group has a leader; only a leader reports which peers are current
 * @param losesPeer whether a reachable peer is on a server that stops
 * @param reachablePeers the peers that are reachable now, including those that stop
 * @param remainingCurrentPeers the peers that keep running, are reachable and keep up with the leader
 * @param laggingPeers the reachable peers that do not keep up with the leader, including those that stop
 */
public record QuorumImpact(
        int size,
        boolean hasLeader,
        boolean losesPeer,
        int reachablePeers,
        int remainingCurrentPeers,
        List<Member> laggingPeers) {

    /** The state of the group while the servers are stopped. */
    public enum Outcome {
        /** The group has only one peer, so it is unavailable while that peer is down. */
        SINGLE_REPLICA,
        /** The group has no leader even before the servers stop. */
        NO_LEADER,
        /** Fewer current peers remain than the quorum needs. */
        LOSES_QUORUM,
        /** A quorum of current peers remains. */
        KEEPS_QUORUM
    }

    public int quorum() {
        return Quorum.of(size);
    }

    /**
     * Returns whether the group has a leader and a quorum of reachable peers before the servers stop. A leader that has
     * lost its followers still claims to lead for some seconds.
     */
    public boolean hasLeaderAndQuorum() {
        return hasLeader && Quorum.isReached(reachablePeers, size);
    }

    public Outcome outcome() {
        if (size == 1) {
            return Outcome.SINGLE_REPLICA;
        }
        if (!hasLeader) {
            return Outcome.NO_LEADER;
        }
        return Quorum.isReached(remainingCurrentPeers, size) ? Outcome.KEEPS_QUORUM : Outcome.LOSES_QUORUM;
    }
}
