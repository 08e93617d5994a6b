package io.stretchc.compiler.check;

import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Messages;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the clusters that sites, servers, placements and mappings name, and the gateways between them. */
final class SuperClusterRules implements Rule {
    private static final Path AUTHORIZATION = Path.ROOT.child("gateway").child("authorization");

    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        checkLeafServers(topology, diagnostics);
        checkGatewayAuthorization(topology, diagnostics);
        if (topology.membersUnclear(topology.backbone())) {
            return;
        }
        checkStreams(topology, diagnostics);
        if (topology.source().namesClusters()) {
            checkVariablesDiffer(topology.backbone(), diagnostics);
            checkMappings(topology.backbone(), diagnostics);
        }
    }

    /** Returns the key from which a server of the backbone has its cluster: its own, or that of its site. */
    static Path pathOfCluster(ServerModel server, Diagnostics diagnostics) {
        Path ofSite = Path.ROOT
                .child("sites")
                .at(Integer.parseInt(server.path().segments().get(1)))
                .child("cluster");
        return Stream.of(server.path().child("cluster"), ofSite)
                .filter(path -> diagnostics.document().findText(path).isPresent())
                .findFirst()
                .orElse(server.path().child("name"));
    }

    /** Returns where to report a finding about gateways, which a super-cluster need not declare. */
    static Path pathOfGateways(Diagnostics diagnostics) {
        return Path.ROOT.child(diagnostics.document().has("gateway") ? "gateway" : "sites");
    }

    private static void checkLeafServers(ResolvedTopology topology, Diagnostics diagnostics) {
        for (ClusterModel leaf : topology.leafClusters()) {
            for (ServerModel server : leaf.servers()) {
                if (!server.cluster().equals(leaf.name())) {
                    diagnostics.add(
                            Code.TP121,
                            server.path().child("cluster"),
                            """
                            Server `%s` cannot be in cluster `%s`: it belongs to leaf cluster `%s`, which has no gateways.

                            Remove `cluster`, or declare the server in a site or in another leaf cluster.""",
                            server.name(),
                            server.cluster(),
                            leaf.name());
                }
            }
        }
    }

    private static void checkStreams(ResolvedTopology topology, Diagnostics diagnostics) {
        Topology source = topology.source();
        source.streamsByPath().forEach((path, stream) -> {
            DeclaredSettings settings = stream.config().settings();
            String own = settings.text(StreamRequest.PLACEMENT_CLUSTER);
            Optional<String> cluster = source.placementCluster(stream);
            if (!own.isEmpty() && cluster.filter(own::equals).isEmpty()) {
                diagnostics.add(
                        Code.PL117,
                        path.child(settings.keyOf(StreamRequest.PLACEMENT_CLUSTER)),
                        """
                        Stream `%s` cannot be in two clusters: it names `%s`, but its placement `%s` names `%s`.

                        Remove the cluster from the stream, or use another placement.""",
                        stream.qualifiedName(),
                        own,
                        stream.placement(),
                        cluster.orElseThrow());
            }
            boolean isPlacementKnown = stream.placement() == null
                    || source.placement(stream.placement()).isPresent();
            if (cluster.isEmpty() && topology.backbone().isSuperCluster() && isPlacementKnown) {
                diagnostics.add(
                        Code.PL118,
                        path.child(stream.placement() == null ? "name" : "placement"),
                        """
                        Stream `%s` names no cluster. It is created in `%s`; if it exists, it stays where it is, and the
                        checks may be for the wrong cluster.

                        Give it a placement with a `cluster`.""",
                        stream.qualifiedName(),
                        PlacementCandidates.findCluster(topology, stream));
            }
        });
    }

    /** Returns the clusters of the topology, and those of other topologies to which it has gateways. */
    private static List<String> findAllClusters(ClusterModel backbone) {
        return Stream.concat(
                        backbone.clusterNames().stream(),
                        backbone.externalGateways().stream().map(GatewaySpec.Remote::name))
                .distinct()
                .toList();
    }

    /** A mapping for a cluster applies only on the servers that have exactly this cluster name (2.9 to 2.15). */
    private static void checkMappings(ClusterModel backbone, Diagnostics diagnostics) {
        List<String> known = findAllClusters(backbone);
        Path.ROOT.child("accounts").forEachItem(backbone.access().accounts(), (account, accountPath) -> {
            accountPath.child("mappings").forEachItem(account.mappings(), (mapping, path) -> {
                if (mapping.cluster() != null && !known.contains(mapping.cluster())) {
                    diagnostics.add(
                            Code.TP120, path.child("cluster"), """
                            The mapping of `%s` never applies: no server is in a cluster named `%s`.

                            Use one of %s, or remove `cluster`.""", mapping.subject(), mapping.cluster(), known);
                }
            });
        });
    }

    /** The variable with the URLs of a cluster is named after it, in capitals and without punctuation. */
    private static void checkVariablesDiffer(ClusterModel backbone, Diagnostics diagnostics) {
        for (String cluster : backbone.clusterNames()) {
            backbone.serversOfCluster(cluster).stream()
                    .findFirst()
                    .ifPresent(server -> checkVariablesDiffer(backbone, server, diagnostics));
        }
    }

    private static void checkVariablesDiffer(ClusterModel backbone, ServerModel server, Diagnostics diagnostics) {
        var usesByVariable = new HashMap<String, String>();
        Optional.ofNullable(RouteAuthorization.routesVariable(server))
                .ifPresent(variable -> usesByVariable.put(variable, "the routes"));
        RouteAuthorization.findPasswordVariable(server)
                .ifPresent(variable -> usesByVariable.put(variable, "the route password"));
        for (String cluster : findAllClusters(backbone)) {
            String variable = RouteAuthorization.variable(server, cluster);
            String other = variable == null
                    ? null
                    : usesByVariable.putIfAbsent(variable, "the gateways of " + Messages.quote(cluster));
            if (other != null) {
                diagnostics.add(Code.TP110, pathOfGateways(diagnostics), """
                        Servers cannot connect to cluster `%s`: the variable with its gateways, `%s`, also holds %s.

                        Rename the cluster, or the variable with the gateway password.""", cluster, variable, other);
            }
        }
    }

    private static void checkGatewayAuthorization(ResolvedTopology topology, Diagnostics diagnostics) {
        ClusterModel backbone = topology.backbone();
        GatewaySpec gateway = backbone.gateway();
        if (gateway == null || RouteSettingRules.authenticatesByCertificate(backbone, "gateway")) {
            return;
        }
        if (gateway.credentials() != null && gateway.credentials().password() == null) {
            diagnostics.add(Code.TP109, AUTHORIZATION.key(), """
                    The clusters cannot connect to each other: the gateway user has no password, and certificates are
                    not mapped to users.

                    Add `password: { env: VARIABLE }`, or set `verify_and_map: true` in `tls.gateway`.""");
        } else if (gateway.credentials() == null) {
            Set<String> guarded = findClustersRequiringCredentials(backbone, gateway);
            backbone.all()
                    .filter(server -> !server.hasSchemaErrors() && lacksCredentials(server, guarded))
                    .findFirst()
                    .ifPresent(server -> diagnostics.add(Code.TP109, server.path(), """
                            Server `%s` cannot connect to the other clusters: their gateways require credentials, and
                            it has no password in an environment variable.

                            Remove `gateway.authorization` from `extra`, and set `authorization: { user: NAME,
                            password: { env: VARIABLE } }` under `gateway`.""", server.name()));
        }
    }

    /** A server presents its own gateway credentials, unless a declared URL has others (2.9 to 2.15). */
    private static Set<String> findClustersRequiringCredentials(ClusterModel backbone, GatewaySpec gateway) {
        List<String> declared =
                gateway.clusters().stream().map(GatewaySpec.Remote::name).toList();
        return backbone.servers().stream()
                .filter(server -> RouteAuthorization.requiresUser(server, "gateway"))
                .map(ServerModel::cluster)
                .filter(cluster -> !declared.contains(cluster))
                .collect(Collectors.toSet());
    }

    private static boolean lacksCredentials(ServerModel server, Set<String> guardedClusters) {
        return !RouteAuthorization.requiresUser(server, "gateway")
                && guardedClusters.stream().anyMatch(cluster -> !cluster.equals(server.cluster()));
    }
}
