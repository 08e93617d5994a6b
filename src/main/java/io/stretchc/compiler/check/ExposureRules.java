package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.Tls;
import io.stretchc.language.topology.TlsBlock;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks that strangers on the network can neither join a cluster nor read its passwords. */
final class ExposureRules implements Rule {
    private static final String AUTHORIZATION = "authorization";

    /** The name under which the client listener, which has no block of its own, is looked up. */
    private static final String CLIENT = "client";

    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        for (ClusterModel cluster : topology.clusters()) {
            List<ServerModel> servers =
                    cluster.all().filter(server -> !server.hasSchemaErrors()).toList();
            if (cluster.hasRoutePort()) {
                checkRoutes(cluster, servers, diagnostics);
            }
            if (cluster.gateway() != null) {
                checkGateway(cluster, servers, diagnostics);
            }
            checkUserPasswords(cluster, servers, diagnostics);
        }
    }

    private static void checkRoutes(ClusterModel cluster, List<ServerModel> servers, Diagnostics diagnostics) {
        TlsBlock tls = cluster.tls().forKind("cluster");
        Path path = cluster.path().child("routes");
        checkServerPassword(servers, "cluster", tls, path.child(AUTHORIZATION), diagnostics);
        List<ServerModel> open = findOpen(servers, "cluster", tls);
        if (open.stream().anyMatch(server -> !Machines.isLoopback(server.host()))) {
            diagnostics.add(Code.NW205, path, """
                    Anyone who can reach a route port can join cluster `%s`, and read and write the messages of every
                    account: routes need no credentials%s.

                    Add `tls.cluster` with the `ca_file` of a private CA, or set `routes.authorization`.""", cluster.name(), describeTrust(tls));
        } else if (!open.isEmpty()) {
            diagnostics.add(Code.NW206, path, """
                    Other machines can join cluster `%s`: its hosts are loopback addresses, but it listens on `%s`, and
                    routes need no credentials.

                    Set `listen: 127.0.0.1` in `defaults`.""", cluster.name(), open.get(0).listenHostOf("cluster"));
        }
    }

    private static void checkGateway(ClusterModel cluster, List<ServerModel> servers, Diagnostics diagnostics) {
        TlsBlock tls = cluster.tls().forKind("gateway");
        Path path = SuperClusterRules.pathOfGateways(diagnostics);
        checkServerPassword(servers, "gateway", tls, path, diagnostics);
        List<ServerModel> open = findOpen(servers, "gateway", tls);
        if (open.stream().anyMatch(server -> isOnNetwork(server, "gateway"))) {
            diagnostics.add(Code.NW205, path, """
                    Anyone who can reach a gateway port can connect to cluster `%s` as another cluster: gateways need
                    no credentials%s.

                    Add `tls.gateway` with the `ca_file` of a private CA, or set `gateway.authorization`.""", cluster.name(), describeTrust(tls));
        } else if (cluster.isSuperCluster() && !open.isEmpty() && !isOpenThroughRoutes(cluster, servers)) {
            diagnostics.add(Code.NW206, path, """
                    Other machines can join `%s` as a cluster: its hosts are loopback addresses, but it listens on `%s`,
                    and gateways need no credentials.

                    Set `listen: 127.0.0.1` in `defaults`.""", cluster.name(), open.get(0).listenHostOf("gateway"));
        }
    }

    private static boolean isOpenThroughRoutes(ClusterModel cluster, List<ServerModel> servers) {
        return !findOpen(servers, "cluster", cluster.tls().forKind("cluster")).isEmpty();
    }

    /** Returns the servers whose listener for other servers accepts anyone from another machine. */
    private static List<ServerModel> findOpen(List<ServerModel> servers, String block, @Nullable TlsBlock tls) {
        if (tls != null && restrictsPeers(tls)) {
            return List.of();
        }
        return servers.stream()
                .filter(server -> !RouteAuthorization.requiresUser(server, block))
                .filter(server -> !Machines.isLoopback(server.listenHostOf(block)))
                .toList();
    }

    /** Routes and gateways always require a certificate, but without a {@code ca_file} that of any public CA will do. */
    private static boolean restrictsPeers(TlsBlock tls) {
        return tls.caFile() != null || tls.extra().get("pinned_certs") != null || tls.checksKnownUrls();
    }

    private static String describeTrust(@Nullable TlsBlock tls) {
        return tls == null ? "" : ", and without a `ca_file`, a certificate of any public CA is accepted";
    }

    private static void checkServerPassword(
            List<ServerModel> servers, String block, @Nullable TlsBlock tls, Path path, Diagnostics diagnostics) {
        if (tls == null
                && servers.stream()
                        .anyMatch(server ->
                                isOnNetwork(server, block) && RouteAuthorization.requiresUser(server, block))) {
            diagnostics.add(Code.NW202, path, """
                    Servers send the password of their %s in plaintext.

                    Add `tls.%s`.""", block.equals("cluster") ? "routes" : "gateways", block);
        }
    }

    private static void checkUserPasswords(ClusterModel cluster, List<ServerModel> servers, Diagnostics diagnostics) {
        List<String> users = cluster.access().accounts().stream()
                .flatMap(account -> account.users().stream())
                .filter(user -> user.password() != null)
                .map(user -> user.isToken() ? "token" : user.id())
                .toList();
        var settings = new LinkedHashSet<String>();
        servers.forEach(server -> settings.addAll(findMissingTlsSettings(server, cluster.tls())));
        if (!users.isEmpty() && !settings.isEmpty()) {
            diagnostics.add(Code.NW202, cluster.settingsPath().child("accounts"), """
                    Client connections are not encrypted, so %s [sends its password|send their passwords] in
                    plaintext.

                    Add %s, or use nkeys, which never send the secret.""", users, settings);
        }
    }

    /** Returns the keys that would encrypt the listeners on which a server accepts clients from the network. */
    private static List<String> findMissingTlsSettings(ServerModel server, Tls tls) {
        var missing = new ArrayList<String>();
        if (isOnNetwork(server, CLIENT) && tls.forKind(CLIENT) == null) {
            missing.add("tls.client");
        }
        if (hasNetworkPort(server, "websocket") && tls.forKind("websocket") == null) {
            missing.add("tls.websocket");
        }
        if (hasNetworkPort(server, "mqtt") && server.extra().block("mqtt").get("tls") == null) {
            missing.add("extra.mqtt.tls");
        }
        return missing;
    }

    private static boolean hasNetworkPort(ServerModel server, String block) {
        return server.ports().byPurpose().containsKey(block) && isOnNetwork(server, block);
    }

    private static boolean isOnNetwork(ServerModel server, String block) {
        return !Machines.isLoopback(server.host()) && !Machines.isLoopback(server.listenHostOf(block));
    }
}
