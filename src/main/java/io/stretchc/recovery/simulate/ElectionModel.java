package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.ServerName;
import io.stretchc.release.Quorum;
import java.util.Set;

/**
 * Decides meta elections by counting voters by kind.
 *
 * @param size the size of the group, as its peers count it
 * @param lowestQuorum the lowest quorum among the rescued peers
 * @param rescuedPeers the number of peers with a Raft log and a quorum lowered by {@code META.RESCUE}
 * @param regularPeers the number of other peers with a Raft log
 * @param emptyPeers the number of peers with an empty log
 * @param unknownVoters the number of empty servers that the group does not know
 */
record ElectionModel(
        Generation generation,
        int size,
        int lowestQuorum,
        int rescuedPeers,
        int regularPeers,
        int emptyPeers,
        int unknownVoters) {
    /** Counts the voters by kind. Removed servers do not vote. */
    static ElectionModel of(World world, Set<ServerName> voters) {
        Meta meta = world.meta();
        boolean supportsRescue = world.generation() == Generation.RESCUE;
        int rescuedPeers = 0;
        int regularPeers = 0;
        int emptyPeers = 0;
        int unknownVoters = 0;
        int lowestQuorum = meta.quorum();
        for (ServerName voter : voters) {
            if (!meta.peers().contains(voter)) {
                unknownVoters += world.removed().contains(voter) ? 0 : 1;
            } else if (!meta.peersWithLog().contains(voter)) {
                emptyPeers++;
            } else if (supportsRescue && meta.loweredQuorums().containsKey(voter)) {
                rescuedPeers++;
                lowestQuorum = Math.min(lowestQuorum, meta.loweredQuorums().getOrDefault(voter, lowestQuorum));
            } else {
                regularPeers++;
            }
        }
        return new ElectionModel(
                world.generation(), meta.size(), lowestQuorum, rescuedPeers, regularPeers, emptyPeers, unknownVoters);
    }

    /** Returns whether one of the voters can win an election. Only a peer with a log can be a candidate. */
    boolean canElectLeader() {
        int peersWithLog = rescuedPeers + regularPeers;
        if (peersWithLog == 0) {
            return false;
        }
        int votes = countVotes();
        return Quorum.isReached(votes, size) || (rescuedPeers > 0 && votes >= lowestQuorum);
    }

    private int countVotes() {
        int peersWithLog = rescuedPeers + regularPeers;
        int all = peersWithLog + emptyPeers + (generation.countsUnknownVoters() ? unknownVoters : 0);
        return generation == Generation.EVERY_VOTE || all >= size ? all : peersWithLog;
    }

    /**
     * Returns whether the voters can be partitioned so that both sides elect a leader. More voters never hurt, so each
     * side gets all that the other does not have.
     */
    boolean canSplit() {
        for (int rescued = 0; rescued <= rescuedPeers; rescued++) {
            for (int regular = 0; regular <= regularPeers; regular++) {
                for (int empty = 0; empty <= emptyPeers; empty++) {
                    for (int unknown = 0; unknown <= unknownVoters; unknown++) {
                        if (withVoters(rescued, regular, empty, unknown).canElectLeader()
                                && withVoters(
                                                rescuedPeers - rescued,
                                                regularPeers - regular,
                                                emptyPeers - empty,
                                                unknownVoters - unknown)
                                        .canElectLeader()) {
                            return true;
                        }
                    }
                }
            }
        }
        return false;
    }

    private ElectionModel withVoters(int rescued, int regular, int empty, int unknown) {
        return new ElectionModel(generation, size, lowestQuorum, rescued, regular, empty, unknown);
    }
}
