package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.FirstElection;
import io.stretchc.compiler.resolve.GatewayUrls;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.SplitRisk;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Grouping;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import java.util.Comparator;
import java.util.List;

/**
 * Checks the number of routes, which also determines the {@link FirstElection}. With too few routes, two parts of a new
 * cluster could each elect a leader; with many gateway addresses, no leader is elected before other clusters vote.
 */
final class RouteRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        for (ClusterModel cluster : topology.clusters()) {
            if (topology.membersUnclear(cluster) || cluster.servers().isEmpty()) {
                continue;
            }
            // The clusters of a super-cluster may expect different sizes of their one meta group.
            List<ServerModel> firstServers = Grouping.byKey(cluster.servers(), ServerModel::cluster).stream()
                    .map(servers -> servers.get(0))
                    .toList();
            List<Addresses> all = firstServers.stream()
                    .map(server -> Addresses.of(cluster, server))
                    .sorted(Comparator.comparingInt(Addresses::expectedPeers))
                    .toList();
            SplitRisk.find(cluster)
                    .ifPresentOrElse(
                            risk -> diagnostics.add(
                                    Code.NW103,
                                    SuperClusterRules.pathOfGateways(diagnostics),
                                    "%s\n\n%s",
                                    risk.describe(),
                                    risk.remedy()),
                            () -> checkSplitBrainAtFirstStart(cluster, all.get(0), diagnostics));
            checkFirstElectionPossible(cluster, all.get(all.size() - 1), diagnostics);
            checkRepeatedNames(cluster, firstServers, diagnostics);
        }
    }

    /** The numbers of routes and of gateway addresses that the servers of one cluster list. */
    private record Addresses(String cluster, int routes, int gateways) {
        static Addresses of(ClusterModel backbone, ServerModel server) {
            int gateways = new GatewayUrls(backbone, server).count();
            return new Addresses(server.cluster(), backbone.routesOf(server).size(), gateways);
        }

        int expectedPeers() {
            return FirstElection.expectedPeers(routes + gateways);
        }
    }

    private static void checkSplitBrainAtFirstStart(ClusterModel cluster, Addresses listed, Diagnostics diagnostics) {
        int expectedPeers = listed.expectedPeers();
        int voters = cluster.voters().size();
        var election = new FirstElection(cluster.version());
        int votesNeeded = election.votesNeeded(expectedPeers);
        if (voters > 2 && !Quorum.isReached(votesNeeded, voters)) {
            int quorum = Quorum.of(voters);
            int safeRoutes = election.safeAddresses(voters, 0);
            Path path = cluster.path().child("routes");
            diagnostics.add(
                    Code.NW103,
                    path,
                    """
                    Cluster `%s` risks split-brain at its first start. With %s seed routes, a new server expects %s peers
                    and %s votes elect a leader, so two groups of the %s servers could each elect one.

                    Start the first %s servers one site at a time, or use at least %s seed routes.""",
                    cluster.name(),
                    listed.routes(),
                    expectedPeers,
                    votesNeeded,
                    voters,
                    quorum,
                    safeRoutes);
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
        int votesNeeded = new FirstElection(cluster.version())
                .votesNeeded(corrected ? FirstElection.expectedPeers(voters) : expectedPeers);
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

    /** A repeated name with several IP addresses could raise the expected peers beyond what all clusters have. */
    private static void checkRepeatedNames(ClusterModel cluster, List<ServerModel> servers, Diagnostics diagnostics) {
        ServerVersion version = cluster.version();
        List<String> names = servers.stream()
                .flatMap(server -> new GatewayUrls(cluster, server).repeatedAddresses().stream())
                .map(HostPort::parseHost)
                .filter(host -> !HostPort.isIpAddress(host))
                .distinct()
                .toList();
        if (!names.isEmpty() && (version == null || !ServerFact.GATEWAY_NAMES_COUNT_ONCE.isTrueFor(version))) {
            diagnostics.add(Code.NW108, SuperClusterRules.pathOfGateways(diagnostics), """
                    JetStream may never start if %s [resolves|resolve] to several IP addresses. The servers list such a name
                    repeatedly, so that new clusters wait for each other, and this version expects a peer for each address.

                    If a name has one address for each server of its cluster, list it once under `urls`.""", names);
        }
    }
}
