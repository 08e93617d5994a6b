package io.stretchc.cluster.status.checks;

import static io.stretchc.cluster.status.Invariant.IV402;
import static io.stretchc.cluster.status.Invariant.IV404;
import static io.stretchc.cluster.status.ProblemKind.CLUSTER_LEFT_OUT;
import static io.stretchc.cluster.status.ProblemKind.LINK_LOST;
import static io.stretchc.cluster.status.ProblemKind.ROUTE_MISSING;
import static io.stretchc.cluster.status.checks.FindingCollector.SERVERS;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.Links;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks the routes, gateways and leaf node connections of servers. */
final class LinkChecks {
    private LinkChecks() {}

    /** Returns the connections of the reachable servers. Older snapshots have none. */
    private static SortedMap<ServerName, Links> linksByServer(CheckContext context) {
        var linksByServer = new TreeMap<ServerName, Links>();
        context.membership()
                .responding()
                .forEach(s -> Optional.ofNullable(s.live().links()).ifPresent(l -> linksByServer.put(s.name(), l)));
        return linksByServer;
    }

    /**
     * Checks that the routes form a full mesh. Messages take one hop at most, so two servers without a route cannot
     * reach each other through a third. One of the two may therefore be only partially observed.
     */
    static void checkRoutes(CheckContext context, FindingCollector findings) {
        var routes = new TreeMap<ServerName, Set<String>>();
        linksByServer(context).forEach((name, links) -> routes.put(name, new HashSet<>(links.routes())));
        List<ServerName> unreported =
                context.membership().respondingNames(s -> s.live().links() == null);
        if (!unreported.isEmpty() && context.membership().responding().size() > 1) {
            findings.addUnknown(IV402, SERVERS, "%s did not report [its|their] routes.", unreported);
        }
        var running = new TreeSet<>(routes.keySet());
        running.addAll(routes.isEmpty() ? List.of() : context.membership().partiallyObserved());
        var missingRoutes = new ArrayList<String>();
        var servers = new TreeSet<ServerName>();
        for (ServerName server : running) {
            for (ServerName other : running.tailSet(server, /* inclusive= */ false)) {
                if (areInOneCluster(context.snapshot(), server, other) && isRouteMissing(routes, server, other)) {
                    missingRoutes.add(server + " - " + other);
                    servers.addAll(List.of(server, other));
                }
            }
        }
        if (!missingRoutes.isEmpty()) {
            List<SiteName> sites = context.declaredCluster().sitesOf(servers);
            findings.addClusterProblem(
                    IV402,
                    ROUTE_MISSING,
                    SERVERS,
                    servers,
                    """
                    Routes are missing between %s (%s %s). Clients on one of these servers cannot reach streams or
                    clients on the other.""",
                    missingRoutes,
                    sites.size() == 1 ? "site" : "sites",
                    sites);
        }
    }

    /** In a super-cluster, nothing is known about a server that has not said which cluster it is in. */
    private static boolean areInOneCluster(ClusterSnapshot snapshot, ServerName first, ServerName second) {
        return snapshot.memberClusters().isEmpty()
                || snapshot.server(first)
                        .map(ServerState::cluster)
                        .equals(snapshot.server(second).map(ServerState::cluster));
    }

    /** Returns whether at least one of two servers reports its routes, and neither lists the other. */
    private static boolean isRouteMissing(Map<ServerName, Set<String>> routes, ServerName first, ServerName second) {
        return (routes.containsKey(first) || routes.containsKey(second))
                && !routes.getOrDefault(first, Set.of()).contains(second.text())
                && !routes.getOrDefault(second, Set.of()).contains(first.text());
    }

    static void checkGateways(CheckContext context, FindingCollector findings) {
        GatewaySpec gateway = context.declaredCluster().gateway();
        if (gateway == null) {
            return;
        }
        SortedMap<ServerName, Links> linksByServer = linksByServer(context);
        List<ServerName> unreported = context.membership()
                .respondingNames(s -> s.live().links() == null || s.live().settings() == null);
        if (!unreported.isEmpty()) {
            findings.addUnknown(IV404, SERVERS, "%s did not report [its|their] gateways.", unreported);
        }
        // The servers of a lab run without the declared gateways.
        linksByServer
                .keySet()
                .removeIf(name -> context.membership()
                        .server(name)
                        .filter(ServerState::hasGatewayListener)
                        .isEmpty());
        // A declared cluster of which no server responds is reported with its servers.
        var clusters = new LinkedHashSet<String>();
        context.membership().responding().forEach(server -> clusters.add(server.cluster()));
        context.declaredCluster().externalGateways().forEach(remote -> clusters.add(remote.name()));
        for (String cluster : clusters) {
            List<ServerName> members =
                    context.membership().respondingNames(s -> s.cluster().equals(cluster));
            List<ServerName> disconnected = linksByServer.entrySet().stream()
                    .filter(entry -> !members.contains(entry.getKey()))
                    .filter(entry -> !entry.getValue().gateways().contains(cluster))
                    .map(Map.Entry::getKey)
                    .toList();
            String text = "The gateway to cluster " + Messages.quote(cluster) + " is disconnected on";
            findings.addProblemOfServers(IV404, LINK_LOST, disconnected, text);
        }
        if (!linksByServer.isEmpty()) {
            describeClustersLeftOut(context)
                    .forEach(text -> findings.addClusterProblem(
                            IV404, CLUSTER_LEFT_OUT, FindingCollector.META_GROUP, linksByServer.keySet(), "%s", text));
        }
    }

    /** Describes each cluster of another topology that is not connected, and that may have a meta group of its own. */
    static List<String> describeClustersLeftOut(CheckContext context) {
        Collection<Links> links = linksByServer(context).values();
        return context.declaredCluster().externalGateways().stream()
                .map(GatewaySpec.Remote::name)
                .filter(cluster ->
                        links.stream().noneMatch(ofServer -> ofServer.gateways().contains(cluster)))
                .filter(cluster -> isOutsideMetaGroup(context, cluster))
                .map(cluster -> Messages.format("""
                        The meta group may be split: it has a leader, but no peer in cluster `%s`. If that cluster has
                        its own leader, one side loses its streams when the gateway connects. Back up the streams of
                        both with `stretchc backup` first.""", cluster))
                .toList();
    }

    /** A cluster that is only down or partitioned still has its peers, which do not respond. */
    private static boolean isOutsideMetaGroup(CheckContext context, String cluster) {
        MetaGroup meta = context.snapshot().meta();
        MembershipView membership = context.membership();
        return meta.live().leader() != null
                && membership.partners().stream()
                        .noneMatch(server -> server.cluster().equals(cluster))
                && meta.members().size() >= meta.size()
                && meta.members().stream()
                        .allMatch(member -> membership.isPartner(member)
                                || context.topology().everyName().stream().anyMatch(member::is));
    }

    static void checkLeafNodes(CheckContext context, FindingCollector findings) {
        var connected = new HashSet<String>();
        var unreported = new ArrayList<ServerName>();
        for (ServerState server : context.membership().responding()) {
            Optional.ofNullable(server.live().links())
                    .map(Links::leafNodes)
                    .ifPresentOrElse(connected::addAll, () -> unreported.add(server.name()));
        }
        for (ClusterModel leaf : context.topology().leafClusters()) {
            List<ServerName> disconnected = leaf.servers().stream()
                    .map(ServerModel::name)
                    .filter(n -> !leaf.remotes().isEmpty() && !connected.contains(n.text()))
                    .toList();
            if (!disconnected.isEmpty() && !unreported.isEmpty()) {
                findings.addUnknown(IV404, SERVERS, """
                        %s may be connected to %s, which did not report [its|their] leaf nodes.""", disconnected, unreported);
                continue;
            }
            String text = "Disconnected servers of leaf cluster " + Messages.quote(leaf.name()) + ":";
            findings.addProblemOfServers(IV404, LINK_LOST, disconnected, text);
        }
    }
}
