package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Grouping;
import java.util.List;
import java.util.regex.Pattern;

/** Checks that connections between sites are encrypted, and that monitoring is not exposed. */
final class TlsRules implements Rule {
    /** Matches IPv4 and IPv6 addresses. */
    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        Topology source = topology.source();
        Path tls = Path.ROOT.child("tls");
        ClusterModel backbone = topology.backbone();
        long routedSites = countSitesWithRoutesBetweenThem(topology);
        if (routedSites > 1 && source.tls().forKind("cluster") == null) {
            Path path = source.tls().blocks().isEmpty() ? Path.ROOT.child("sites") : tls.child("cluster");
            diagnostics.add(Code.NW201, path, """
                    Routes between the %s sites are not encrypted.

                    Add `tls.cluster`, and install a certificate on every server.""", routedSites);
        }
        if (backbone.gateway() != null && source.tls().forKind("gateway") == null) {
            diagnostics.add(Code.NW201, SuperClusterRules.pathOfGateways(diagnostics), """
                    %s not encrypted.

                    Add `tls.gateway`.""", describeGateways(backbone));
        }
        checkGatewaysAreAdvertised(backbone, diagnostics);
        topology.clusters().forEach(c -> checkMonitoring(c, source.lifecycle(), diagnostics));
        topology.clusters().forEach(c -> checkRoutesAreAdvertised(c, diagnostics));
        for (ClusterModel leaf : topology.leafClusters()) {
            leaf.path()
                    .child("remotes")
                    .forEachItem(
                            leaf.remotes(), (remote, path) -> checkLeafRemote(leaf, remote, source, path, diagnostics));
        }
    }

    /** In a super-cluster, routes leave a site only within a cluster that has several. */
    private static long countSitesWithRoutesBetweenThem(ResolvedTopology topology) {
        if (!topology.backbone().isSuperCluster()) {
            return topology.source().sites().size();
        }
        return Grouping.byKey(topology.backbone().all().toList(), ServerModel::cluster).stream()
                .map(servers ->
                        servers.stream().map(ServerModel::site).distinct().toList())
                .filter(sites -> sites.size() > 1)
                .flatMap(List::stream)
                .distinct()
                .count();
    }

    private static String describeGateways(ClusterModel backbone) {
        int others = backbone.externalGateways().size();
        if (backbone.isSuperCluster()) {
            return "Gateways between the " + (backbone.clusterNames().size() + others) + " clusters are";
        }
        return others == 1 ? "The gateway to the other cluster is" : "Gateways to " + others + " other clusters are";
    }

    /** Gateways discover each other as routes do. With TLS on the routes too, that finding has the same remedy. */
    private static void checkGatewaysAreAdvertised(ClusterModel backbone, Diagnostics diagnostics) {
        List<ServerName> names = findAnnouncedByAddress(backbone, "gateway");
        if (backbone.isSuperCluster()
                && backbone.tls().forKind("gateway") != null
                && backbone.tls().forKind("cluster") == null
                && !names.isEmpty()) {
            diagnostics.add(Code.NW204, Path.ROOT.child("tls").child("gateway"), """
                    Gateway TLS handshakes can fail repeatedly unless the certificates include IP addresses: without
                    `advertise`, other clusters also connect to %s by IP address.

                    Set `advertise: true` in `defaults`.""", names);
        }
    }

    private static List<ServerName> findAnnouncedByAddress(ClusterModel cluster, String block) {
        return cluster.all()
                .filter(s ->
                        !s.hasSchemaErrors() && !IP_ADDRESS.matcher(s.host()).matches())
                .filter(s -> !s.advertise() && s.extra().block(block).get("advertise") == null)
                .map(ServerModel::name)
                .distinct()
                .toList();
    }

    /** Reports exposed monitoring pages, if TLS for clients shows that the network is not trusted. */
    private static void checkMonitoring(ClusterModel cluster, Lifecycle lifecycle, Diagnostics diagnostics) {
        List<ServerModel> networkServers = cluster.servers().stream()
                .filter(server -> !Machines.isLoopback(server.host()))
                .toList();
        boolean clientTls = cluster.tls().forKind("client") != null;
        String remedy = lifecycle.kind() == Lifecycle.Kind.KUBERNETES
                ? "Restrict the port with a NetworkPolicy. The chart's probes need it to stay open"
                : "Set `monitor_listen` to an address that only your monitoring system can reach, such as `127.0.0.1`";
        for (ServerModel server : networkServers) {
            String listen = server.monitoring().listen() == null
                    ? server.listen()
                    : server.monitoring().listen();
            if (clientTls && server.ports().monitor() != null && Machines.isWildcard(listen)) {
                diagnostics.add(Code.NW203, server.path().child("ports").child("monitor"), """
                        Anyone who can reach server `%s` can read its monitoring endpoints, which have no
                        authentication.

                        %s.""", server.name(), remedy);
                return;
            }
        }
    }

    /**
     * A server without {@code advertise} is announced to its peers by IP address. They connect to that address too, and
     * retry without end if the certificate is for the host name only.
     */
    private static void checkRoutesAreAdvertised(ClusterModel cluster, Diagnostics diagnostics) {
        if (cluster.tls().forKind("cluster") == null || !cluster.hasRoutePort()) {
            return;
        }
        List<ServerName> names = findAnnouncedByAddress(cluster, "cluster");
        if (!names.isEmpty()) {
            diagnostics.add(Code.NW204, cluster.settingsPath().child("tls").child("cluster"), """
                    Route TLS handshakes will fail repeatedly unless the certificates include IP addresses: without
                    `advertise`, peers connect to %s by IP address.

                    Set `advertise: true` in `defaults`.""", names);
        }
    }

    /** Reports an unencrypted leaf connection. {@link LeafRules} reports TLS at one end only. */
    private static void checkLeafRemote(
            ClusterModel leaf, ClusterModel.LeafRemote remote, Topology source, Path path, Diagnostics diagnostics) {
        if (!remote.tls() && source.tls().forKind("leaf") == null) {
            diagnostics.add(Code.NW201, path, """
                    The connection from leaf cluster `%s` to the main cluster is not encrypted.

                    Add `tls.leaf` to the topology and to the leaf cluster, and set `tls: true` here.""", leaf.name());
        } else if (remote.tls() && leaf.tls().forKind("leaf") == null) {
            diagnostics.add(Code.NW201, path, """
                    Leaf cluster `%s` presents no certificate and trusts every system CA: it has no `tls.leaf`.

                    Add `tls.leaf` to the leaf cluster.""", leaf.name());
        }
    }
}
