package io.stretchc.change.diff;

import static io.stretchc.release.ChangeEffects.Effect.STAGED;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.ServerChange.ReloadGap;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Setting;
import io.stretchc.release.ReloadTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the changes that servers cannot take one at a time. The table says which changes these are. One for which
 * {@link IntermediateStages} has no stages needs an outage.
 */
final class StagedChanges {
    private static final String ROUTE_ADDRESS = "cluster.listen";
    private static final Set<String> ANY_HOST = Set.of("", "0.0.0.0", "::");
    private static final String AUTHORIZATION = "cluster.authorization";
    private static final String ROUTE_PASSWORD = "cluster.authorization.password";
    private static final Set<String> ROUTE_CREDENTIALS = Set.of("cluster.authorization.user", ROUTE_PASSWORD);
    static final String ROUTE_TLS = "cluster.tls";
    private static final String ROUTE_CA = "cluster.tls.ca_file" + ChangedKeys.WITH_CERTIFICATE;
    private static final String GATEWAY = "gateway.";
    private static final String GATEWAY_CA = "gateway.tls.ca_file" + ChangedKeys.WITH_CERTIFICATE;
    private static final String GATEWAY_PASSWORD = "gateway.authorization.password";

    private final MeasuredEffects effects;
    private final ClusterModel cluster;
    private final List<ServerChange> servers;
    private final boolean changesMembership;
    private final List<ServerName> lost;

    /** Creates the search among the changes of those servers that the cluster has afterwards. */
    StagedChanges(MeasuredEffects effects, ClusterModel cluster, List<ServerChange> changes) {
        this(effects, cluster, changes, List.of());
    }

    /** Creates the search for a cluster that has failed over from some servers. */
    StagedChanges(MeasuredEffects effects, ClusterModel cluster, List<ServerChange> changes, List<ServerName> lost) {
        this.lost = lost;
        this.effects = effects;
        this.cluster = cluster;
        changesMembership = changes.stream()
                .anyMatch(change -> change.cluster().equals(cluster.name())
                        && (change.joins() || change.findLeavingServer().isPresent()));
        servers = changes.stream()
                .filter(change -> change.cluster().equals(cluster.name())
                        && cluster.server(change.name()).isPresent())
                .toList();
    }

    List<Warning> warnings() {
        SortedSet<String> keys = servers.stream()
                .flatMap(server -> effects.find(STAGED, server))
                .map(ChangedKey::key)
                .collect(Collectors.toCollection(TreeSet::new));
        var warnings = new ArrayList<Warning>();
        if (cluster.dialsWithPreviousCredentials()) {
            // Each server opens its routes itself, to the addresses and with the credentials that the others have.
            keys.removeAll(ROUTE_CREDENTIALS);
            keys.remove(ROUTE_ADDRESS);
        } else if (keys.removeAll(ROUTE_CREDENTIALS) || changesRoutePasswordValue()) {
            warnings.add(new RouteWarning.RouteCredentialsChanged());
        }
        if (keys.remove(ROUTE_CA)) {
            warnings.add(new RouteWarning.RouteCertificatesChanged());
        }
        SortedSet<String> reloadOnly = findChangesThatARestartBreaks();
        if (reloadOnly.remove(ROUTE_TLS)) {
            warnings.add(new RouteWarning.RouteTlsSwitched());
        }
        if (!reloadOnly.isEmpty()) {
            warnings.add(new RouteWarning.ReloadNeededFirst(List.copyOf(reloadOnly)));
        }
        if (switchesRouteAuthorizationWithSeeds()) {
            warnings.add(new RouteWarning.RouteAuthorizationWithSeeds());
        }
        if (keys.remove(ROUTE_ADDRESS)) {
            findIsolatedServers().ifPresent(warnings::add);
        }
        if (keys.contains(GATEWAY_CA) && cluster.isSuperCluster()) {
            warnings.add(new RouteWarning.GatewayCertificatesChanged());
        }
        keys.removeIf(key -> key.startsWith(GATEWAY));
        findGatewayWarning().ifPresent(warnings::add);
        if (!keys.isEmpty() && cluster.servers().size() > 1) {
            warnings.add(new RouteWarning.OutageNeeded(List.copyOf(keys)));
        }
        return warnings;
    }

    /** If one server alone restarts, a new value of the variable repairs its copy. */
    private boolean changesRoutePasswordValue() {
        return servers.stream().anyMatch(this::changesPasswordVariable)
                && servers.stream()
                                .filter(change -> change.effect() == Effect.RESTART)
                                .count()
                        > 1
                && effects.is(STAGED, ROUTE_PASSWORD, How.CHANGED);
    }

    private boolean changesPasswordVariable(ServerChange change) {
        return !change.changesSetting(AUTHORIZATION)
                && RouteAuthorization.findPasswordVariable(modelOf(change))
                        .map(SettingChange::nameOfVariable)
                        .filter(change::changesSetting)
                        .isPresent();
    }

    /** Adds how two configurations differ in what both ends of a route must share, unless the change has that already. */
    static ServerChange addRouteSecurity(ServerChange change, ConfBlock before, ConfBlock after) {
        ServerChange marked = RouteCredentialStages.correct(change, before, after);
        if (marked.effect() != Effect.RESTART) {
            return marked;
        }
        Set<String> known = marked.settings().stream()
                .flatMap(setting -> setting.keys().stream())
                .map(ChangedKey::key)
                .collect(Collectors.toSet());
        var verdict = ReloadTable.Verdict.restart("the server has loaded another file");
        return marked.withSettings(new ChangedKeys(ConfNormalizer.normalize(before), ConfNormalizer.normalize(after))
                .within("cluster").stream()
                        .filter(key -> Set.of(AUTHORIZATION, ROUTE_TLS).contains(key.key())
                                || (key.how() == How.CHANGED
                                        && (ROUTE_CREDENTIALS.contains(key.key())
                                                || key.key().equals(ROUTE_CA))))
                        .filter(key -> !known.contains(key.key()))
                        .map(key -> new ClassifiedChange(withoutValues(key), verdict, ReloadGap.NONE, List.of(key)))
                        .toList());
    }

    private static SettingChange withoutValues(ChangedKey key) {
        return key.how() == How.CHANGED
                ? SettingChange.changed(key.name(), "(as loaded)", "(as declared)")
                : new SettingChange(key.name(), key.name(), key.how(), "", "");
    }

    /** Returns the servers that require route credentials which the topology replaces or removes. */
    List<ServerName> findServersWithOtherCredentials() {
        boolean changesValue = changesRoutePasswordValue();
        return servers.stream()
                .filter(change -> (changesValue && changesPasswordVariable(change))
                        || change.settings().stream()
                                .flatMap(setting -> setting.keys().stream())
                                .filter(key -> key.how() != How.ADDED)
                                .anyMatch(key -> ROUTE_CREDENTIALS.contains(key.key())
                                        || key.key().equals(AUTHORIZATION)))
                .map(ServerChange::name)
                .toList();
    }

    /** Returns the route addresses that servers give up. */
    SortedMap<ServerName, HostPort> findFormerAddresses() {
        var addresses = new TreeMap<ServerName, HostPort>();
        for (ServerChange change : servers) {
            findListenChange(change).filter(listen -> movesRoutes(change)).ifPresent(listen -> {
                String host = HostPort.parseHost(listen.before());
                ServerModel server = modelOf(change);
                boolean keepsHost = ANY_HOST.contains(host) || host.equals(HostPort.parseHost(listen.after()));
                Long port = HostPort.parsePort(listen.before());
                if (port != null) {
                    addresses.put(change.name(), new HostPort(keepsHost ? server.host() : host, port.intValue()));
                }
            });
        }
        return addresses;
    }

    private static Optional<SettingChange> findListenChange(ServerChange change) {
        return change.settings().stream()
                .map(ClassifiedChange::change)
                .filter(setting -> setting.kind().equals(ROUTE_ADDRESS))
                .findFirst();
    }

    /** A reload keeps the routes open, whereas a restarted server must agree with the others on their settings. */
    private SortedSet<String> findChangesThatARestartBreaks() {
        boolean restarts = servers.stream().anyMatch(server -> server.effect() == Effect.RESTART || server.joins());
        return servers.stream()
                .flatMap(server -> server.settings().stream())
                .flatMap(setting -> setting.keys().stream())
                .filter(key -> restarts && effects.is(STAGED, key.key() + "[restarted]", key.how()))
                .map(ChangedKey::key)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Only one end of a route can open it meanwhile, so each must list the other. None lists a stand-in, or a server that joins or leaves. */
    private boolean switchesRouteAuthorizationWithSeeds() {
        boolean hasSeeds = !cluster.routes()
                .containsAll(cluster.servers().stream()
                        .map(ServerModel::routeAddress)
                        .toList());
        boolean listsAll = cluster.memberClusters().stream().anyMatch(member -> member.intermediateVariable() != null);
        boolean switches = changesOf(AUTHORIZATION)
                .anyMatch(change -> effects.is(STAGED, "cluster.authorization[with_seeds]", change.how()));
        return (switches && (hasSeeds || (changesMembership && !listsAll)))
                || (hasSeeds
                        && servers.stream()
                                .anyMatch(change ->
                                        change.settings().contains(RouteCredentialStages.DROPS_PREVIOUS_PASSWORD)));
    }

    /**
     * Nobody knows the new address of a restarted server, so it must open the routes itself. It cannot if all servers
     * that it lists get new addresses too, on which they do not listen yet.
     */
    private Optional<Warning> findIsolatedServers() {
        List<ServerModel> moved =
                servers.stream().filter(this::movesRoutes).map(this::modelOf).toList();
        Stream<ServerName> absent = Stream.concat(
                lost.stream(), servers.stream().filter(ServerChange::joins).map(ServerChange::name));
        Set<HostPort> newAddresses = Stream.concat(
                        moved.stream(), absent.flatMap(name -> cluster.server(name).stream()))
                .map(ServerModel::routeAddress)
                .collect(Collectors.toSet());
        Set<HostPort> listening = Stream.concat(
                        findFormerAddresses().values().stream(),
                        cluster.servers().stream().map(ServerModel::routeAddress))
                .filter(address -> !newAddresses.contains(address))
                .collect(Collectors.toSet());
        List<ServerName> isolated = moved.stream()
                .filter(server ->
                        cluster.servers().size() > 1 && Collections.disjoint(listening, cluster.routesOf(server)))
                .map(ServerModel::name)
                .toList();
        return isolated.isEmpty() ? Optional.empty() : Optional.of(new RouteWarning.RouteAddressesChanged(isolated));
    }

    /** A server that listens on more or fewer interfaces keeps the address under which the others know it. */
    private boolean movesRoutes(ServerChange change) {
        String address = modelOf(change).routeAddress().toString();
        boolean isNewlyListed =
                changesOf("cluster.routes").anyMatch(urls -> urls.after().contains(address));
        return findListenChange(change).stream()
                .anyMatch(listen -> isNewlyListed || !portOf(listen.before()).equals(portOf(listen.after())));
    }

    private static String portOf(String address) {
        return address.substring(address.lastIndexOf(':') + 1);
    }

    /**
     * A gateway carries messages in one direction, so each server needs one of its own to every other cluster. A change
     * in only one cluster repairs its copy of the settings.
     */
    private Optional<Warning> findGatewayWarning() {
        var shared = new TreeSet<String>();
        var changedClusters = new TreeSet<String>();
        for (ServerChange change : servers) {
            List<String> settings = findSharedGatewaySettings(change);
            if (!settings.isEmpty()) {
                shared.addAll(settings);
                changedClusters.add(modelOf(change).cluster());
            }
        }
        return changedClusters.size() > 1
                ? Optional.of(new RouteWarning.GatewaySecurityChanged(List.copyOf(shared)))
                : Optional.empty();
    }

    private List<String> findSharedGatewaySettings(ServerChange change) {
        if (change.changesSetting("gateway")) {
            return List.of(); // It has no gateways before, or none afterwards.
        }
        var keys = new ArrayList<>(
                effects.find(STAGED, change).map(ChangedKey::key).toList());
        if (modelOf(change).extra().block("gateway").block("authorization").get("password")
                        instanceof Setting.Variable password
                && change.changesSetting(SettingChange.nameOfVariable(password.name()))
                && effects.is(STAGED, GATEWAY_PASSWORD, How.CHANGED)) {
            keys.add(GATEWAY_PASSWORD);
        }
        return keys.stream()
                .filter(key -> key.startsWith(GATEWAY) && !key.equals(GATEWAY_CA))
                .map(StagedChanges::nameInTopology)
                .toList();
    }

    private static String nameInTopology(String key) {
        if (key.startsWith("gateway.tls")) {
            return "tls.gateway";
        }
        return key.startsWith("gateway.authorization") ? "gateway.authorization" : key;
    }

    private Stream<SettingChange> changesOf(String kind) {
        return servers.stream()
                .flatMap(server -> server.settings().stream())
                .map(ClassifiedChange::change)
                .filter(change -> change.kind().equals(kind));
    }

    private ServerModel modelOf(ServerChange change) {
        return cluster.server(change.name()).orElseThrow();
    }
}
