package io.stretchc.compiler.resolve;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.Tls;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.platform.json.Stored;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the configurations of one stage differ from the topology, so that servers can reach it one at a time. It has no secret.
 *
 * @param previousCredentials null if servers dial each other with the declared credentials
 * @param routes the addresses that each server lists as routes; empty for the declared ones
 * @param routeTls null for the declared TLS of the routes
 * @param gatewayTls null for the declared TLS of the gateways
 * @param newAccounts the accounts that neither import nor are imported from yet
 * @param hiddenStreams those that clients cannot reach while they are replaced
 * @param formerAccounts those that stay until their streams have moved; see {@link FormerAccount}
 */
public record IntermediateConfiguration(
        @JsonProperty("previous_route_credentials") @Stored(optional = true) @Nullable
        PreviousRouteCredentials previousCredentials,

        @JsonProperty("routes") @Stored(optional = true) List<Route> routes,

        @JsonProperty("route_tls") @Stored(optional = true) @Nullable
        RouteTls routeTls,

        @JsonProperty("gateway_tls") @Stored(optional = true) @Nullable
        RouteTls gatewayTls,

        @JsonProperty("new_accounts") @Stored(optional = true)
        List<String> newAccounts,

        @JsonProperty("hidden_streams") @Stored(optional = true)
        List<HiddenStream> hiddenStreams,

        @JsonProperty("former_accounts") @Stored(optional = true)
        List<String> formerAccounts) {
    /** The topology as it is declared, which the stages after an intermediate one return to. */
    public static final IntermediateConfiguration NONE = withoutImportsOf(List.of());

    /** Returns the configuration in which servers require the declared credentials, and dial some with others. */
    public static IntermediateConfiguration withPreviousCredentials(
            PreviousRouteCredentials previous, List<Route> routes, @Nullable RouteTls tls) {
        return new IntermediateConfiguration(previous, routes, tls, null, List.of(), List.of(), List.of());
    }

    /** Returns the configuration in which routes have their declared credentials. */
    public static IntermediateConfiguration withRoutes(List<Route> routes, @Nullable RouteTls tls) {
        return new IntermediateConfiguration(null, routes, tls, null, List.of(), List.of(), List.of());
    }

    /** Returns the configuration in which new accounts are not connected to any other. */
    public static IntermediateConfiguration withoutImportsOf(List<String> accounts) {
        return new IntermediateConfiguration(null, List.of(), null, null, accounts, List.of(), List.of());
    }

    /** Returns the configuration in which streams are replaced. */
    public static IntermediateConfiguration hiding(List<HiddenStream> streams) {
        return new IntermediateConfiguration(null, List.of(), null, null, List.of(), streams, List.of());
    }

    /** Returns this configuration with accounts that streams have yet to leave. */
    public IntermediateConfiguration keeping(List<String> accounts) {
        return new IntermediateConfiguration(
                previousCredentials, routes, routeTls, gatewayTls, newAccounts, hiddenStreams, accounts);
    }

    /** Returns this configuration with other files for the gateways; null for the declared ones. */
    public IntermediateConfiguration withGatewayTls(@Nullable RouteTls tls) {
        return new IntermediateConfiguration(
                previousCredentials, routes, routeTls, tls, newAccounts, hiddenStreams, formerAccounts);
    }

    /**
     * An address in the list of routes.
     *
     * @param cluster in a super-cluster, the one whose servers list it; otherwise null
     */
    public record Route(
            @JsonProperty("host") String host,
            @JsonProperty("port") int port,

            @JsonProperty("cluster") @Stored(optional = true) @Nullable
            String cluster) {
        /** Returns the route to a server at one of its addresses. */
        public static Route to(ServerModel server, HostPort address, ClusterModel cluster) {
            return new Route(address.host(), address.port(), cluster.isSuperCluster() ? server.cluster() : null);
        }
    }

    /** Whether the routes or the gateways use TLS, and with which files. */
    public record RouteTls(
            @JsonProperty("enabled") boolean isEnabled,

            @JsonProperty("cert_file") @Stored(optional = true) @Nullable
            String certFile,

            @JsonProperty("key_file") @Stored(optional = true) @Nullable
            String keyFile,

            @JsonProperty("ca_file") @Stored(optional = true) @Nullable
            String caFile) {
        public static final RouteTls OFF = new RouteTls(/* isEnabled= */ false, null, null, null);

        /** Returns the first certificate of a block, with a CA. */
        public static RouteTls of(TlsBlock block, @Nullable String caFile) {
            TlsBlock.KeyPairFiles files = block.certificates().get(0);
            return new RouteTls(/* isEnabled= */ true, files.certFile(), files.keyFile(), caFile);
        }

        private String describe(String link) {
            if (!isEnabled) {
                return "without " + link + " TLS";
            }
            return "with the " + link + " certificate " + certFile + (caFile == null ? "" : " and the CA " + caFile);
        }

        private Tls applyTo(Tls declared, String kind) {
            var blocks = new LinkedHashMap<>(declared.blocks());
            TlsBlock other = blocks.remove(kind);
            if (isEnabled && certFile != null && keyFile != null) {
                blocks.put(
                        kind,
                        new TlsBlock(
                                List.of(new TlsBlock.KeyPairFiles(certFile, keyFile)),
                                /* listsCertificates= */ false,
                                caFile,
                                /* caBundleFile= */ null,
                                other != null && other.verify(),
                                other != null && other.verifyAndMap(),
                                other == null ? null : other.timeout(),
                                other != null && other.handshakeFirst(),
                                other == null ? Setting.Block.EMPTY : other.extra()));
            }
            return new Tls(blocks);
        }
    }

    /** Returns the topology that servers have during the stage. Applying this again changes nothing. */
    public ResolvedTopology applyTo(ResolvedTopology topology) {
        ClusterModel cluster = topology.backbone();
        ClusterModel changed = cluster.withRoutes(
                cluster.memberClusters().stream()
                        .map(member -> withRoutes(member, cluster))
                        .toList(),
                applyTo(cluster.tls()));
        Access access = FormerAccount.keepAll(formerAccounts, cluster.access());
        return new ResolvedTopology(
                topology.source(),
                changed.withAccess(new Access(
                        access.accounts().stream()
                                .map(this::withImports)
                                .map(account -> HiddenStream.hide(hiddenStreams, account, cluster.domain()))
                                .toList(),
                        access.hubs(),
                        access.operator(),
                        access.noAuthUser())),
                topology.leafClusters(),
                topology.doubts());
    }

    private Tls applyTo(Tls declared) {
        Tls withRoutes = routeTls == null ? declared : routeTls.applyTo(declared, "cluster");
        return gatewayTls == null ? withRoutes : gatewayTls.applyTo(withRoutes, "gateway");
    }

    private AccountSpec withImports(AccountSpec account) {
        return account.withImports(account.imports().stream()
                .filter(entry -> !newAccounts.contains(account.name().text()) && !newAccounts.contains(entry.account()))
                .toList());
    }

    private MemberCluster withRoutes(MemberCluster member, ClusterModel cluster) {
        if (routes.isEmpty() || member.routes().isEmpty()) {
            return member;
        }
        String variable =
                RouteAuthorization.findRoutesVariable(cluster).isEmpty() ? null : RouteVariables.TO_ALL_ADDRESSES;
        return new MemberCluster(
                member.name(),
                routes.stream()
                        .filter(route ->
                                route.cluster() == null || member.name().equals(route.cluster()))
                        .map(route -> new HostPort(route.host(), route.port()))
                        .toList(),
                member.gateways(),
                previousCredentials == null ? variable : RouteVariables.WITH_PREVIOUS_PASSWORD,
                previousCredentials);
    }

    /** Returns a phrase for the differences from the topology, such as "without route TLS". */
    public String describe() {
        var parts = new ArrayList<String>();
        if (previousCredentials != null) {
            parts.add("with the previous route credentials for outgoing routes");
        } else if (!routes.isEmpty()) {
            parts.add("with routes to all addresses");
        }
        if (routeTls != null) {
            parts.add(routeTls.describe("route"));
        }
        if (gatewayTls != null) {
            parts.add(gatewayTls.describe("gateway"));
        }
        if (!newAccounts.isEmpty()) {
            parts.add("without imports to or from new accounts");
        }
        if (!hiddenStreams.isEmpty()) {
            parts.add("with the replaced streams hidden from clients");
        }
        if (!formerAccounts.isEmpty()) {
            parts.add("with access to the former " + (formerAccounts.size() == 1 ? "account " : "accounts ")
                    + String.join(", ", formerAccounts));
        }
        return String.join(" and ", parts);
    }
}
