package io.stretchc.compiler.compile;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.GatewayUrls;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.LinkCredentials;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.RouteVariables;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.Bytes;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.Limits;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.TlsBlock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the values for the template {@code server.conf.j2}. They are already in configuration syntax, with strings
 * quoted. An absent value is the empty string, which the template treats as false.
 */
final class ServerView {
    private static final List<String> LISTENER_BLOCKS = List.of("cluster", "leafnodes", "gateway", "websocket", "mqtt");

    /** The listeners to which only servers connect. These always verify each other's certificates. */
    private static final List<String> SERVER_ONLY_BLOCKS = List.of("cluster", "gateway");

    private final ClusterModel cluster;
    private final Map<SiteName, String> accountsBySite;

    /** The routes of each cluster, which are the same for all its servers. */
    private final Map<String, String> routeLines = new LinkedHashMap<>();

    /**
     * Creates the view for the servers of one cluster.
     *
     * @param accounts the rendered accounts of each site that does not include the shared {@code accounts.conf}
     */
    ServerView(ClusterModel cluster, Map<SiteName, String> accounts) {
        this.cluster = cluster;
        this.accountsBySite = accounts;
    }

    Map<String, Object> of(ServerModel server) {
        var values = new LinkedHashMap<String, Object>();
        putQuoted(values, "name", server.name().text());
        values.put("role", server.role().title());
        values.put("site", Objects.toString(server.declaredSite(), ""));
        values.put("host", server.host());
        Optional<ServerModel> original =
                server.role() == Role.STAND_IN ? cluster.server(server.name()) : Optional.empty();
        put(
                values,
                "original",
                original.map(model -> "site " + model.declaredSite() + ", on host " + model.host())
                        .orElse(null));
        values.put("tags", ConfText.quoted(server.tags()));
        put(values, "accounts", server.site() == null ? null : accountsBySite.get(server.site()));
        putQuoted(values, "listen", new HostPort(server.listen(), server.ports().client()).toString());
        putQuoted(values, "advertise", advertisedAddress(server, server.ports().client()));
        put(values, "monitor", monitorSetting(server));
        putQuoted(values, "base_path", server.monitoring().basePath());
        putLimits(values, server);
        put(values, "tls", tlsValues(cluster.tls().forKind("client"), server, ClientVerification.AS_DECLARED));
        values.put("clustered", cluster.hasRoutePort(server));
        putQuoted(values, "cluster", server.cluster());
        List<HostPort> routes = cluster.routesOf(server);
        values.put("routes", routeLines.computeIfAbsent(server.cluster(), name -> formatRoutes(routes)));
        String variable = RouteVariables.find(cluster, server).orElse(null);
        put(values, "route_variable", variable);
        put(values, "route_form", variable == null ? null : RouteVariables.formatTemplate(cluster, server));
        values.put("jetstream", server.votes());
        putQuoted(values, "store_dir", server.storeDir());
        putQuoted(values, "domain", cluster.domain());
        putQuoted(values, "unique_tag", cluster.uniqueTag().prefix());
        putQuoted(values, "sync_interval", server.syncInterval());
        putQuoted(values, "leaf_account", Objects.toString(cluster.leafAccount(), ""));
        values.put("remotes", leafRemotes(server));
        GatewaySpec gateway = cluster.gateway();
        values.put("reject_unknown_cluster", gateway != null && gateway.rejectUnknownCluster());
        var gatewayUrls = new GatewayUrls(cluster, server);
        List<GatewaySpec.Remote> others = cluster.gatewaysOf(server);
        values.put(
                "gateways",
                others.stream()
                        .map(o -> remoteGateway(o, gatewayUrls.of(o), server))
                        .toList());
        var extra = ExtraWriter.forServer(SecondsWithUnit.in(server.extra(), cluster.version()), server);
        values.put("extra", extra.topLevel());
        LISTENER_BLOCKS.forEach(block -> {
            String purpose = block.equals("leafnodes") ? "leaf" : block;
            Integer port = server.ports().byPurpose().get(purpose);
            boolean undeclared = block.equals("gateway") && gateway == null;
            putQuoted(
                    values, block + "_listen", port == null || undeclared ? null : listenAddress(server, block, port));
            boolean advertisesLoadBalancer =
                    block.equals("gateway") && server.extra().block(block).get("advertise") != null;
            putQuoted(values, block + "_advertise", advertisesLoadBalancer ? null : advertisedAddress(server, port));
            values.put("extra_" + block, extra.insideBlock(block));
            ClientVerification verification = verificationOf(server, block);
            put(
                    values,
                    block + "_tls",
                    port == null ? null : tlsValues(cluster.tls().forKind(purpose), server, verification));
        });
        values.put("extra_jetstream", extra.insideBlock("jetstream"));
        return values;
    }

    private static String formatRoutes(List<HostPort> routes) {
        return routes.stream()
                .map(route -> "    " + ConfText.quoted("nats://" + route) + "\n")
                .collect(Collectors.joining());
    }

    private void putLimits(Map<String, Object> values, ServerModel server) {
        Limits limits = server.limits();
        putBytes(values, "max_memory_store", limits.maxMemoryStore());
        putBytes(values, "max_file_store", limits.maxFileStore());
        // Where 0 selects the default, a server reports that default, which would look like drift.
        ServerVersion version = cluster.version();
        boolean isDefault =
                Objects.equals(limits.maxConnections(), 0) && version != null && !server.rejectsAllClientsOn(version);
        put(values, "max_connections", isDefault ? null : Objects.toString(limits.maxConnections(), ""));
        putBytes(values, "max_payload", limits.maxPayload());
        putBytes(values, "max_pending", limits.maxPending());
    }

    /** Returns the leaf connections of a server: to the backbone, and to hubs outside the topology. */
    private List<Object> leafRemotes(ServerModel server) {
        var remotes = new ArrayList<Object>();
        for (ClusterModel.LeafRemote remote : cluster.remotes()) {
            String scheme = remote.tls() ? "tls://" : "nats-leaf://";
            var values =
                    leafRemote(server, remote.account(), quotedUrls(scheme, remote.addresses()), remote.credsFile());
            LinkCredentials link = remote.link();
            if (link != null) {
                values.put("variable", link.urlsVariable());
                values.put("form", link.urls(remote.addresses(), LinkCredentials.PLACEHOLDER));
            }
            if (remote.nkeyFile() != null) {
                put(values, "nkey", ConfText.quotedName("../" + server.expandPlaceholders(remote.nkeyFile())));
            }
            if (remote.tls()) {
                put(
                        values,
                        "tls",
                        tlsValues(cluster.tls().forKind("leaf"), server, ClientVerification.NOT_CONFIGURABLE));
            }
            remotes.add(values);
        }
        cluster.access()
                .hubs()
                .forEach(hub ->
                        remotes.add(leafRemote(server, hub.account(), quotedUrls("", hub.urls()), hub.credsFile())));
        return remotes;
    }

    private static Map<String, Object> leafRemote(
            ServerModel server, AccountName account, List<String> urls, @Nullable String credentials) {
        var values = new LinkedHashMap<String, Object>();
        values.put("variable", "");
        values.put("nkey", "");
        values.put("tls", "");
        values.put("urls", urls);
        putQuoted(values, "account", account.text());
        putQuoted(values, "credentials", credentials == null ? null : server.expandPlaceholders(credentials));
        return values;
    }

    private static List<String> quotedUrls(String scheme, List<?> addresses) {
        return addresses.stream().map(a -> ConfText.quoted(scheme + a)).toList();
    }

    private static Map<String, Object> remoteGateway(
            GatewaySpec.Remote cluster, List<String> addresses, ServerModel server) {
        var values = new LinkedHashMap<String, Object>();
        putQuoted(values, "name", cluster.name());
        put(values, "variable", RouteAuthorization.urlsVariable(server, cluster));
        values.put("form", RouteAuthorization.urlListTemplate(addresses));
        values.put(
                "urls",
                cluster.urls() instanceof Setting.Sequence urls
                        ? urls.items().stream()
                                .map(url -> ExtraWriter.format(url, server))
                                .toList()
                        : quotedUrls("nats://", addresses));
        put(values, "tls", tlsValues(cluster.tls(), server, ClientVerification.NOT_CONFIGURABLE));
        return values;
    }

    /**
     * Returns the address that a block listens on: the host from its extra settings, or that of the server. The route
     * port may differ from the one that peers connect to, as with containers.
     */
    private static String listenAddress(ServerModel server, String block, int port) {
        Setting.Block extraBlock = server.extra().block(block);
        int listenPort = block.equals("cluster") && extraBlock.get("port") instanceof Setting.Literal literal
                ? Integer.parseInt(literal.value())
                : port;
        return new HostPort(server.listenHostOf(block), listenPort).toString();
    }

    /** Returns the line that enables monitoring, or null if the server has no monitoring port. */
    private static @Nullable String monitorSetting(ServerModel server) {
        Integer port = server.ports().monitor();
        if (port == null) {
            return null;
        }
        String listen = server.monitoring().listen();
        return listen == null
                ? "http_port: " + port
                : "http: " + ConfText.quoted(new HostPort(listen, port).toString());
    }

    /** Returns the address to advertise, or null if nats-server is to choose it. */
    private static @Nullable String advertisedAddress(ServerModel server, @Nullable Integer port) {
        return port == null || !server.advertise() ? null : new HostPort(server.host(), port).toString();
    }

    /** Whether {@code verify} and {@code verify_and_map} apply to a TLS block. */
    private enum ClientVerification {
        /** A listener that decides whether its clients must present a certificate. */
        AS_DECLARED,
        /** A listener for routes or gateways whose user has no password, so that a certificate must name it. */
        ONLY_MAPPING,
        /** An outbound connection, or another listener for routes or gateways, which always verifies. */
        NOT_CONFIGURABLE
    }

    /** Listeners often share one TLS block, whose {@code verify_and_map} would lock out routes that have no such user. */
    private static ClientVerification verificationOf(ServerModel server, String block) {
        if (!SERVER_ONLY_BLOCKS.contains(block)) {
            return ClientVerification.AS_DECLARED;
        }
        return RouteAuthorization.hasUserWithoutPassword(server, block)
                ? ClientVerification.ONLY_MAPPING
                : ClientVerification.NOT_CONFIGURABLE;
    }

    private static @Nullable Object tlsValues(
            @Nullable TlsBlock tls, ServerModel server, ClientVerification verification) {
        if (tls == null) {
            return null;
        }
        var values = new LinkedHashMap<String, Object>();
        values.put(
                "certificates",
                tls.certificates().stream()
                        .map(files -> keyPairValues(files, server))
                        .toList());
        values.put("lists_certificates", tls.listsCertificates());
        putQuoted(values, "ca_file", tls.caFile());
        values.put("verify", verification == ClientVerification.AS_DECLARED && tls.verify());
        values.put("verify_and_map", verification != ClientVerification.NOT_CONFIGURABLE && tls.verifyAndMap());
        // A bare number means seconds. A value with a unit needs quotes: the server reads an unquoted `5m` as
        // 5,000,000.
        String timeout = tls.timeout();
        if (timeout != null && timeout.chars().anyMatch(Character::isLetter)) {
            putQuoted(values, "timeout", timeout);
        } else {
            put(values, "timeout", timeout);
        }
        values.put("handshake_first", tls.handshakeFirst());
        values.put("extra", ExtraWriter.forServer(tls.extra(), server).lines());
        return values;
    }

    private static Map<String, Object> keyPairValues(TlsBlock.KeyPairFiles files, ServerModel server) {
        var values = new LinkedHashMap<String, Object>();
        putQuoted(values, "cert_file", server.expandPlaceholders(files.certFile()));
        putQuoted(values, "key_file", server.expandPlaceholders(files.keyFile()));
        return values;
    }

    private static void putBytes(Map<String, Object> values, String key, @Nullable Bytes bytes) {
        put(values, key, bytes == null ? null : Long.toString(bytes.count()));
    }

    private static void putQuoted(Map<String, Object> values, String key, @Nullable String value) {
        values.put(key, value == null || value.isEmpty() ? "" : ConfText.quoted(value));
    }

    private static void put(Map<String, Object> values, String key, @Nullable Object value) {
        values.put(key, value == null ? "" : value);
    }
}
