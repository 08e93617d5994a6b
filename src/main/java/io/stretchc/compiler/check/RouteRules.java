package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.platform.text.Grouping;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import java.util.Comparator;
import java.util.List;

/**
 * Checks the number of routes, which also determines the first election. An empty server expects a meta group as large
 * as the number of its routes, its own included, plus the number of gateway addresses, and at least two (nats-server
 * 2.9 to 2.15). With too few routes, two parts of a new cluster could each elect a leader; with many gateway addresses,
 * no leader is elected before other clusters vote.
 */
final class RouteRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        for (ClusterModel cluster : topology.clusters()) {
            if (topology.membersUnclear(cluster) || cluster.servers().isEmpty()) {
                continue;
            }
            // The clusters of a super-cluster may expect different sizes of their one meta group.
            List<Addresses> all = Grouping.byKey(cluster.servers(), ServerModel::cluster).stream()
                    .map(servers -> Addresses.of(cluster, servers.get(0)))
                    .sorted(Comparator.comparingInt(Addresses::expectedPeers))
                    .toList();
            checkSplitBrainAtFirstStart(cluster, all.get(0), diagnostics);
            checkFirstElectionPossible(cluster, all.get(all.size() - 1), diagnostics);
        }
    }

    /** The numbers of routes and of gateway addresses that the servers of one cluster list. */
    private record Addresses(String cluster, int routes, int gateways) {
        static Addresses of(ClusterModel backbone, ServerModel server) {
            int gateways = backbone.gatewaysOf(server).stream()
                    .filter(remote -> !remote.name().equals(server.cluster()))
                    .mapToInt(remote -> remote.hosts().size())
                    .sum();
            return new Addresses(server.cluster(), backbone.routesOf(server).size(), gateways);
        }

        int expectedPeers() {
            return Math.max(2, routes + gateways);
        }
    }

    private static void checkSplitBrainAtFirstStart(ClusterModel cluster, Addresses listed, Diagnostics diagnostics) {
        int addresses = listed.gateways();
        int expectedPeers = listed.expectedPeers();
        int voters = cluster.voters().size();
        int votesNeeded = votesForFirstLeader(cluster, expectedPeers);
        if (voters > 2 && !Quorum.isReached(votesNeeded, voters)) {
            String seeds = listed.routes() + " seed routes"
                    + (addresses == 0 ? "" : " and " + addresses + " gateway addresses");
            int quorum = Quorum.of(voters);
            // With this many routes, a first leader needs the votes of more than half of the voters.
            int safeRoutes = needsAllVotes(cluster) ? Quorum.of(voters) : voters / 2 * 2;
            Path path = cluster.path().child("routes");
            diagnostics.add(
                    Code.NW103,
                    path,
                    """
                    Cluster `%s` risks split-brain at its first start. With %s, a new server expects %s peers and %s
                    votes elect a leader, so two groups of the %s servers could each elect one.

                    Start the first %s servers one site at a time, or use at least %s %s.""",
                    cluster.name(),
                    seeds,
                    expectedPeers,
                    votesNeeded,
                    voters,
                    quorum,
                    safeRoutes,
                    cluster.isSuperCluster() ? "seed routes and gateway addresses together" : "seed routes");
        }
    }

    /** Reports a cluster that has fewer voters than its empty servers need to elect a first leader. */
    private static void checkFirstElectionPossible(ClusterModel cluster, Addresses listed, Diagnostics diagnostics) {
        int addresses = listed.gateways();
        int expectedPeers = listed.expectedPeers();
        int voters = cluster.voters().size();
        int routes = listed.routes();
        // Once a server has seen as many servers as it expects, it discounts those without JetStream (2.9 to 2.15).
        boolean corrected =
                voters < cluster.servers().size() && cluster.servers().size() >= expectedPeers;
        int votesNeeded = votesForFirstLeader(cluster, corrected ? Math.max(2, voters) : expectedPeers);
        if (addresses == 0 || voters == 0 || votesNeeded <= voters) {
            return;
        }
        if (cluster.externalGateways().isEmpty()) {
            diagnostics.add(
                    Code.NW108,
                    SuperClusterRules.pathOfGateways(diagnostics),
                    """
                    JetStream may never start. With %s [route|routes] and %s gateway [address|addresses], the servers
                    of cluster `%s` need %s votes for a first election, but all clusters have %s [peer|peers].

                    List no more addresses under `gateway.clusters` than each cluster has JetStream servers.""",
                    routes,
                    addresses,
                    listed.cluster(),
                    votesNeeded,
                    voters);
        } else {
            diagnostics.add(
                    Code.NW108,
                    Path.ROOT.child("gateway"),
                    """
                    JetStream in cluster `%s` will not start until other clusters are up. With %s [route|routes] and
                    %s gateway [address|addresses], the first election needs %s votes, but the cluster has %s
                    [peer|peers].

                    Start all clusters together, with their gateways connected, before you create any stream.""",
                    cluster.name(),
                    routes,
                    addresses,
                    votesNeeded,
                    voters);
        }
    }

    /**
     * The number of votes for a first leader. Up to 2.11 more than half are enough; from 2.12.0 on the vote of an empty
     * server counts only when every one of the expected members has voted.
     */
    private static int votesForFirstLeader(ClusterModel cluster, int expectedPeers) {
        return needsAllVotes(cluster) ? expectedPeers : Quorum.of(expectedPeers);
    }

    private static boolean needsAllVotes(ClusterModel cluster) {
        return cluster.version() != null && ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(cluster.version());
    }
}
