package io.stretchc.compiler.resolve;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import org.jspecify.annotations.Nullable;

/**
 * The arithmetic of the first election of a meta leader. An empty server expects as many peers as it lists routes, its
 * own included, and URLs of gateways, and at least two (nats-server 2.9 to 2.15).
 *
 * @param version null if it is unknown
 */
public record FirstElection(@Nullable ServerVersion version) {
    /** The size that is assumed for a cluster of another topology, unless this one is smaller. */
    private static final int USUAL_CLUSTER_SIZE = 3;

    public static int expectedPeers(int routesAndGatewayUrls) {
        return Math.max(2, routesAndGatewayUrls);
    }

    /** Up to 2.11 more than half are enough. From 2.12.0 on, every one of the expected peers must vote. */
    public int votesNeeded(int expectedPeers) {
        return needsAllVotes() ? expectedPeers : Quorum.of(expectedPeers);
    }

    /**
     * Returns the number of routes and gateway URLs with which no two groups of servers can each elect a leader. If other
     * topologies have clusters, whose sizes are unknown, at least one of their servers must vote.
     */
    public int safeAddresses(int voters, int externalClusters) {
        int votes = Quorum.of(voters + externalClusters * Math.min(voters, USUAL_CLUSTER_SIZE));
        if (externalClusters > 0) {
            votes = Math.max(votes, voters + 1);
        }
        return needsAllVotes() ? votes : 2 * (votes - 1);
    }

    private boolean needsAllVotes() {
        return version != null && ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(version);
    }
}
