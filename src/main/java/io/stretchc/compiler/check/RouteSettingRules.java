package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.LeafCluster;
import io.stretchc.language.topology.RouteCredentials;
import io.stretchc.language.topology.ServerSettings;
import io.stretchc.language.topology.ServerSpec;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Grouping;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that the servers of a cluster have routes to configure, and agree on the credentials for them. */
final class RouteSettingRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        Topology source = topology.source();
        var backboneSettings = new LinkedHashMap<Path, ServerSettings>();
        backboneSettings.put(Path.ROOT.child("defaults"), source.defaults());
        Path.ROOT.child("sites").forEachItem(source.sites(), (site, path) -> {
            backboneSettings.put(path.child("defaults"), site.defaults());
            putSettings(site.servers(), path.child("servers"), backboneSettings);
            putSettings(site.arbiters(), path.child("arbiters"), backboneSettings);
            putSettings(site.standIns(), path.child("stand_ins"), backboneSettings);
        });
        checkCluster(topology.backbone(), source.cluster().routeCredentials(), backboneSettings, diagnostics);
        GatewaySpec gateway = source.gateway();
        if (gateway != null && gateway.credentials() != null) {
            Path key = Path.ROOT.child("gateway").child("authorization").key();
            backboneSettings.forEach(
                    (path, settings) -> checkDeclaredOnce("gateway", settings, path, key, diagnostics));
        }
        for (int i = 0; i < source.leafClusters().size(); i++) {
            LeafCluster leaf = source.leafClusters().get(i);
            ClusterModel cluster = topology.leafClusters().get(i);
            var settings = new LinkedHashMap<Path, ServerSettings>();
            settings.put(cluster.path().child("defaults"), leaf.defaults());
            putSettings(leaf.servers(), cluster.path().child("servers"), settings);
            checkCluster(cluster, leaf.routeCredentials(), settings, diagnostics);
        }
    }

    private static void putSettings(List<ServerSpec> servers, Path path, Map<Path, ServerSettings> settings) {
        path.forEachItem(servers, (server, serverPath) -> settings.put(serverPath, server.settings()));
    }

    private static void checkCluster(
            ClusterModel cluster,
            @Nullable RouteCredentials credentials,
            Map<Path, ServerSettings> declaredSettings,
            Diagnostics diagnostics) {
        Path key = cluster.path().child("routes").child("authorization").key();
        if (credentials == null) {
            checkClusterBlockExists(cluster, diagnostics);
            checkExtraAuthorization(cluster, diagnostics);
        } else if (cluster.servers().size() == 1 && !cluster.hasRoutePort()) {
            diagnostics.add(Code.TP108, key, """
                    `routes.authorization` cannot be used in cluster `%s`: its only server runs without clustering.

                    Remove it, or add servers.""", cluster.name());
        } else {
            declaredSettings.forEach(
                    (path, settings) -> checkDeclaredOnce("cluster", settings, path, key, diagnostics));
            if (credentials.password() == null && !authenticatesByCertificate(cluster, "cluster")) {
                diagnostics.add(Code.TP109, key, """
                        The servers of cluster `%s` cannot connect to each other: the route user has no password, and certificates are not mapped to users.

                        Add `password: { env: VARIABLE }`, or set `verify_and_map: true` in `tls.cluster`.""", cluster.name());
            }
        }
    }

    /** Returns whether certificates name the user of the listener {@code cluster} or {@code gateway}. */
    static boolean authenticatesByCertificate(ClusterModel cluster, String block) {
        TlsBlock tls = cluster.tls().forKind(block);
        return tls != null
                && (tls.checksKnownUrls()
                        || (tls.verifyAndMap()
                                && cluster.all()
                                        .allMatch(server -> RouteAuthorization.hasUserWithoutPassword(server, block))));
    }

    private static void checkDeclaredOnce(
            String block, ServerSettings settings, Path path, Path key, Diagnostics diagnostics) {
        if (settings.extra().block(block).get("authorization") != null) {
            Path extra = path.child("extra").child(block).child("authorization");
            diagnostics.add(
                    Code.TP108,
                    extra.key(),
                    new Diagnostics.Link(key, "also set here"),
                    """
                    `%s.authorization` in `extra` conflicts with `%s.authorization`.

                    Remove it from `extra`.""",
                    block,
                    block.equals("cluster") ? "routes" : block);
        }
    }

    /** Reports extra cluster settings on a standalone server, which has no {@code cluster} block. */
    private static void checkClusterBlockExists(ClusterModel cluster, Diagnostics diagnostics) {
        for (ServerModel server : cluster.servers()) {
            if (!cluster.hasRoutePort() && server.extra().get("cluster") != null) {
                diagnostics.add(Code.TP108, server.path().child("extra").child("cluster"), """
                        `extra.cluster` cannot be used on server `%s`: it is the only server, so it runs without
                        clustering.

                        Remove `extra.cluster`, or add servers.""", server.name());
            }
        }
    }

    /** Reports a server whose route authorization differs from that of the others; it would never join the cluster. */
    private static void checkExtraAuthorization(ClusterModel cluster, Diagnostics diagnostics) {
        if (!authenticatesByCertificate(cluster, "cluster")) {
            Grouping.byKey(cluster.all().toList(), ServerModel::cluster)
                    .forEach(servers -> checkExtraAuthorization(servers, diagnostics));
        }
    }

    private static void checkExtraAuthorization(List<ServerModel> servers, Diagnostics diagnostics) {
        if (servers.stream().noneMatch(server -> RouteAuthorization.requiresUser(server, "cluster"))) {
            return;
        }
        servers.stream()
                .flatMap(s -> Stream.ofNullable(RouteAuthorization.of(s)))
                .findFirst()
                .flatMap(first -> servers.stream()
                        .filter(s ->
                                !first.equals(RouteAuthorization.of(s)) || RouteAuthorization.routesVariable(s) == null)
                        .findFirst())
                .ifPresent(server -> diagnostics.add(Code.TP109, server.path(), """
                        Server `%s` cannot join the cluster: route authorization must be the same on all servers,
                        with the password in an environment variable.

                        Remove it from `extra`, and set `authorization: { user: NAME, password: { env: VARIABLE } }`
                        under the cluster's `routes`.""", server.name()));
    }
}
