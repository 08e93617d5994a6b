package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.IntermediateConfiguration.Route;
import io.stretchc.compiler.resolve.IntermediateConfiguration.RoutePort;
import io.stretchc.compiler.resolve.IntermediateConfiguration.RouteTls;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the configurations through which servers take the changes that {@link StagedChanges} finds. Each stage follows from
 * what is left to change, so an interrupted rollout is planned like a new one.
 *
 * <ol>
 *   <li>Servers give up the previous route credentials, those that all others list first. They cannot dial with both: a server
 *       keeps one URL for each peer, and may keep the one that is rejected (2.15.4).
 *   <li>Servers list all old and new addresses, while these or the authorization change.
 *   <li>Servers restart with the previous TLS of the routes, so that the last stage only reloads.
 *   <li>Servers trust both CAs, first with the previous certificates and then with the new ones.
 * </ol>
 *
 * <p>New accounts get their imports in a second stage if that saves a restart.
 */
public final class IntermediateStages {
    /** An intermediate configuration, and the servers that get it. */
    public record Stage(IntermediateConfiguration configuration, List<ServerName> servers) {}

    /**
     * The way to the topology.
     *
     * @param stages those before the one with the declared configurations
     * @param obstacles why there is no way; empty if there is one
     */
    public record Result(List<Stage> stages, List<Warning> obstacles) {}

    /** Ends a derivation. Its message completes the sentence "No plan has these stages, because". */
    private static final class ImpossibleException extends Exception {
        ImpossibleException(String cause) {
            super(cause);
        }
    }

    private final TopologyComparison comparison;
    private final ResolvedTopology target;
    private final ClusterModel cluster;
    private final @Nullable ResolvedTopology previous;
    private final Function<ServerName, Optional<List<String>>> reportedRoutes;

    /**
     * Prepares the derivation.
     *
     * @param previous the topology that the servers ran before the first stage; null if it is unknown
     * @param reportedRoutes finds the addresses that a running server lists
     */
    public IntermediateStages(
            TopologyComparison comparison,
            ResolvedTopology target,
            @Nullable ResolvedTopology previous,
            Function<ServerName, Optional<List<String>>> reportedRoutes) {
        this.comparison = comparison;
        this.target = target;
        this.cluster = target.backbone();
        this.previous = previous;
        this.reportedRoutes = reportedRoutes;
    }

    /** Returns the stages for the changes of all servers. */
    public Result derive(List<ServerChange> changes) {
        List<ServerChange> remaining = changes.stream()
                .filter(change -> change.cluster().equals(cluster.name()))
                .toList();
        List<Warning> obstacles = search(remaining).warnings();
        if (obstacles.isEmpty()) {
            return new Result(findStageForImports(remaining).stream().toList(), List.of());
        }
        if (!obstacles.stream().allMatch(RouteWarning.HasStages.class::isInstance)) {
            return new Result(List.of(), obstacles);
        }
        Optional<String> limitation = findLimitation(remaining);
        if (limitation.isPresent()) {
            return refuse(changes, limitation.get());
        }
        try {
            var stages = new ArrayList<Stage>();
            while (!search(remaining).warnings().isEmpty()) {
                Stage stage = chooseNext(remaining);
                if (stages.contains(stage)) {
                    throw new ImpossibleException("no intermediate configuration keeps the servers connected");
                }
                checkRoutesVariable(stage.configuration());
                stages.add(stage);
                remaining = after(stage, remaining);
            }
            return new Result(stages, List.of());
        } catch (ImpossibleException e) {
            return refuse(changes, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the obstacles for a plan that cannot have stages, for a cause that follows "because". */
    public Result refuse(List<ServerChange> changes, String cause) {
        return new Result(List.of(), RouteWarning.withoutStages(search(changes).warnings(), cause));
    }

    private StagedChanges search(List<ServerChange> changes) {
        return new StagedChanges(comparison.effectsOn(target), cluster, changes);
    }

    private Optional<String> findLimitation(List<ServerChange> changes) {
        if (cluster.isMirroredSite() || cluster.isSuperCluster()) {
            return Optional.of("the topology has several clusters");
        }
        if (target.source().lifecycle().managesHosts()) {
            return Optional.of("its driver installs only the declared configurations");
        }
        if (target.source().acceptsOtherConfigurations()) {
            return Optional.of("the topology accepts other configurations than the compiled ones (IV108)");
        }
        if (changes.stream().anyMatch(change -> change.effect().compareTo(Effect.RESTART) > 0)) {
            return Optional.of("servers also join or leave the cluster");
        }
        if (changes.stream().anyMatch(change -> change.changesSetting("server_version"))) {
            return Optional.of("the nats-server version changes too");
        }
        return Optional.empty();
    }

    /** Servers that know the new accounts take their imports in a reload. That helps only if nothing else needs a restart. */
    private Optional<Stage> findStageForImports(List<ServerChange> changes) {
        List<ClassifiedChange> settings = changes.stream()
                .flatMap(change -> Stream.concat(change.settings().stream(), change.accountSettings().stream()))
                .distinct()
                .toList();
        List<ClassifiedChange> unreloaded = settings.stream()
                .filter(setting -> !setting.verdict().isReloadable())
                .toList();
        boolean replacesImports = settings.stream()
                .map(ClassifiedChange::change)
                .anyMatch(change -> change.kind().equals("accounts.*.imports")
                        && (change.how() == How.REMOVED || !change.before().isEmpty()));
        if (unreloaded.isEmpty()
                || !unreloaded.stream().allMatch(setting -> addsAccount(setting.change()))
                || replacesImports
                || findLimitation(changes).isPresent()) {
            return Optional.empty();
        }
        var stage = new Stage(
                IntermediateConfiguration.withoutImportsOf(settings.stream()
                        .map(ClassifiedChange::change)
                        .filter(IntermediateStages::addsAccount)
                        .map(change -> change.name().substring("accounts.".length()))
                        .distinct()
                        .toList()),
                ServerModel.names(cluster.servers()));
        boolean reloads = after(stage, changes).stream().allMatch(change -> change.effect() == Effect.RELOAD);
        return reloads ? Optional.of(stage) : Optional.empty();
    }

    private static boolean addsAccount(SettingChange change) {
        return change.kind().equals("accounts.*") && change.how() == How.ADDED;
    }

    /** With authorization, the list of routes is a variable, which then needs another value in each stage. */
    private void checkRoutesVariable(IntermediateConfiguration configuration) throws ImpossibleException {
        String variable = RouteAuthorization.findRoutesVariable(
                        configuration.applyTo(target).backbone())
                .orElse(null);
        if (variable == null || configuration.routes().isEmpty()) {
            return;
        }
        if (target.source().lifecycle().kind() != Lifecycle.Kind.PROCESS) {
            throw new ImpossibleException(
                    Messages.format("its driver cannot change the variable `%s` of the servers", variable));
        }
        if (comparison.environment().apply(variable) != null) {
            throw new ImpossibleException(
                    Messages.format("`%s` is set here; unset it, so that the driver derives it", variable));
        }
    }

    private Stage chooseNext(List<ServerChange> changes) throws ImpossibleException {
        StagedChanges search = search(changes);
        List<Warning> obstacles = search.warnings();
        Map<ServerName, HostPort> formerAddresses = search.findFormerAddresses();
        RouteTls tls = chooseTls(changes).orElse(null);
        List<ServerName> closed = search.findServersWithOtherCredentials();
        if (!closed.isEmpty()) {
            List<HostPort> addresses = cluster.servers().stream()
                    .map(server -> formerAddresses.getOrDefault(server.name(), server.routeAddress()))
                    .toList();
            return new Stage(
                    IntermediateConfiguration.withOpenRoutes(
                            toRoutes(addresses.stream()), keepPorts(formerAddresses), tls),
                    selectListed(closed, formerAddresses));
        }
        boolean needsAllRoutes = obstacles.stream()
                .anyMatch(obstacle -> obstacle instanceof RouteWarning.RouteAuthorizationWithSeeds
                        || obstacle instanceof RouteWarning.RouteAddressesChanged);
        List<Route> routes = needsAllRoutes
                ? toRoutes(Stream.concat(
                        cluster.servers().stream().map(ServerModel::routeAddress), formerAddresses.values().stream()))
                : List.of();
        return new Stage(IntermediateConfiguration.withRoutes(routes, tls), ServerModel.names(cluster.servers()));
    }

    private static List<Route> toRoutes(Stream<HostPort> addresses) {
        return addresses.distinct().map(Route::to).toList();
    }

    /** A server without credentials cannot open a route to one that requires them, so that one must find it. */
    private List<RoutePort> keepPorts(Map<ServerName, HostPort> formerAddresses) throws ImpossibleException {
        var ports = new ArrayList<RoutePort>();
        for (ServerModel server : cluster.servers()) {
            HostPort former = formerAddresses.get(server.name());
            if (former != null && !former.host().equals(server.host())) {
                throw new ImpossibleException("the hosts of the routes change together with their credentials");
            }
            if (former != null) {
                ports.add(new RoutePort(server.name(), former.port()));
            }
        }
        return ports;
    }

    /** Returns those of the servers that all the others dial, or else all: they then reach each other through the seeds. */
    private List<ServerName> selectListed(List<ServerName> servers, Map<ServerName, HostPort> formerAddresses) {
        Map<ServerName, Set<String>> lists =
                servers.stream().collect(Collectors.toMap(Function.identity(), this::findListedRoutes));
        List<ServerName> listed = servers.stream()
                .filter(server -> {
                    String address = formerAddresses
                            .getOrDefault(
                                    server, cluster.server(server).orElseThrow().routeAddress())
                            .toString();
                    return lists.entrySet().stream()
                            .allMatch(list -> list.getKey().equals(server)
                                    || list.getValue().contains(address));
                })
                .toList();
        return listed.isEmpty() ? servers : listed;
    }

    private Set<String> findListedRoutes(ServerName server) {
        List<String> declared = (previous == null ? cluster : previous.backbone())
                .routes().stream().map(HostPort::toString).toList();
        return Set.copyOf(reportedRoutes.apply(server).orElse(declared));
    }

    /** Returns empty if servers with the declared TLS of the routes can connect to all others. */
    private Optional<RouteTls> chooseTls(List<ServerChange> changes) throws ImpossibleException {
        Set<How> switches = changes.stream()
                .flatMap(change -> change.settings().stream())
                .flatMap(setting -> setting.keys().stream())
                .filter(key -> key.key().equals(StagedChanges.ROUTE_TLS))
                .map(ChangedKey::how)
                .collect(Collectors.toSet());
        if (switches.contains(How.ADDED)) {
            return Optional.of(RouteTls.OFF);
        }
        if (switches.contains(How.REMOVED)) {
            TlsBlock tls = findPreviousTls();
            return Optional.of(RouteTls.of(tls, tls.caFile()));
        }
        List<ServerChange> withOldCertificates =
                changes.stream().filter(change -> findNewCa(change).isPresent()).toList();
        if (withOldCertificates.isEmpty()) {
            return Optional.empty();
        }
        TlsBlock declared = cluster.tls().forKind("cluster");
        String bundle = declared == null ? null : declared.caBundleFile();
        if (declared == null || bundle == null) {
            throw new ImpossibleException(
                    "it needs a file with both CAs; set `tls.cluster.ca_bundle_file` to its path on the servers");
        }
        checkCanBeStored(declared);
        boolean trustBoth = withOldCertificates.stream()
                .allMatch(change -> findNewCa(change)
                        .orElseThrow()
                        .before()
                        .equals(cluster.server(change.name()).orElseThrow().expandPlaceholders(bundle)));
        return Optional.of(RouteTls.of(trustBoth ? declared : findPreviousTls(), bundle));
    }

    private static Optional<SettingChange> findNewCa(ServerChange change) {
        return change.settings().stream()
                .filter(setting ->
                        setting.keys().stream().anyMatch(key -> key.key().equals(StagedChanges.ROUTE_CA)))
                .map(ClassifiedChange::change)
                .findFirst();
    }

    private TlsBlock findPreviousTls() throws ImpossibleException {
        TlsBlock tls = previous == null ? null : previous.backbone().tls().forKind("cluster");
        if (tls == null) {
            throw new ImpossibleException(
                    "the previous certificates of the routes are unknown; pass the previous topology with `--from OLD`");
        }
        checkCanBeStored(tls);
        return tls;
    }

    private static void checkCanBeStored(TlsBlock tls) throws ImpossibleException {
        if (tls.certificates().size() > 1 || !tls.extra().entries().isEmpty()) {
            throw new ImpossibleException("`tls.cluster` has several certificates or `extra` settings");
        }
    }

    private List<ServerChange> after(Stage stage, List<ServerChange> changes) {
        Map<ServerName, ServerChange> left =
                changesBetween(comparison, stage.configuration().applyTo(target), target).stream()
                        .filter(change -> stage.servers().contains(change.name()))
                        .collect(Collectors.toMap(ServerChange::name, Function.identity()));
        return changes.stream()
                .map(change -> left.getOrDefault(change.name(), change))
                .toList();
    }

    /**
     * Returns the changes of servers that run an intermediate configuration. They restart for other routes if they read
     * them from a variable, or if a reload would close those to running servers.
     */
    public static List<ServerChange> changesBetween(
            TopologyComparison comparison, ResolvedTopology running, ResolvedTopology next) {
        List<ServerChange> changes = comparison.servers(running, next);
        List<HostPort> before = running.backbone().routes();
        List<HostPort> after = next.backbone().routes();
        Optional<String> variable = RouteAuthorization.findRoutesVariable(next.backbone());
        if (variable.isPresent() && !before.equals(after)) {
            ClassifiedChange value = ClassifiedChange.ofInstalled(
                    SettingChange.changed(
                            SettingChange.nameOfVariable(variable.get()),
                            Messages.formatCount(before.size(), "route"),
                            Messages.formatCount(after.size(), "route")),
                    /* needsRestart= */ true);
            return changes.stream().map(change -> change.withSetting(value)).toList();
        }
        boolean dropsRunningServer = next.backbone().servers().stream()
                .map(ServerModel::routeAddress)
                .anyMatch(address -> before.contains(address) && !after.contains(address));
        return dropsRunningServer
                ? changes.stream().map(ServerChange::withRestart).toList()
                : changes;
    }
}
