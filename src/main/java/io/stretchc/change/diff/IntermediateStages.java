package io.stretchc.change.diff;

import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.compiler.compile.PeerUrls;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.IntermediateConfiguration.Route;
import io.stretchc.compiler.resolve.IntermediateConfiguration.RouteTls;
import io.stretchc.compiler.resolve.PreviousRouteCredentials;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.compiler.resolve.RouteVariables;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ReloadTable;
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
 *   <li>Servers get the new route credentials, and dial those that follow with the {@link PreviousRouteCredentials}.
 *   <li>Servers list all old and new addresses, while these or the authorization change.
 *   <li>Servers restart with the previous TLS of the routes, so that the last stage only reloads.
 *   <li>Routes and gateways get another CA through {@link AuthorityStages}.
 * </ol>
 *
 * <p>New accounts get their imports in a second stage if that saves a restart.
 */
public final class IntermediateStages {
    /** An intermediate configuration, and the servers that get it. */
    public record Stage(IntermediateConfiguration configuration, List<ServerName> servers) {
        /** Returns this stage with accounts that streams have yet to leave. */
        public Stage keeping(List<String> accounts) {
            return new Stage(configuration.keeping(accounts), servers);
        }
    }

    /**
     * The way to the topology.
     *
     * @param stages those before the one with the declared configurations
     * @param obstacles why there is no way; empty if there is one
     */
    public record Result(List<Stage> stages, List<Warning> obstacles) {
        /** Returns a change as the plan makes it. With a stage for the imports, every setting is reloaded. */
        ServerChange asPlanned(ServerChange change) {
            return savesRestart() && change.effect() == Effect.RESTART
                    ? new ServerChange(
                            change.name(),
                            change.cluster(),
                            Effect.RELOAD,
                            asPlanned(change.settings()),
                            asPlanned(change.accountSettings()),
                            change.former())
                    : change;
        }

        List<ClassifiedChange> asPlanned(List<ClassifiedChange> settings) {
            var inStages = ReloadTable.Verdict.reload("the imports follow in a second stage");
            return settings.stream()
                    .map(setting -> savesRestart() && !setting.verdict().isReloadable()
                            ? new ClassifiedChange(
                                    setting.change(), inStages, ServerChange.ReloadGap.NONE, setting.keys())
                            : setting)
                    .toList();
        }

        private boolean savesRestart() {
            return stages.stream()
                    .anyMatch(stage -> !stage.configuration().newAccounts().isEmpty());
        }
    }

    /** Ends a derivation. Its message completes the sentence "No plan has these stages, because". */
    static final class ImpossibleException extends Exception {
        ImpossibleException(String cause) {
            super(cause);
        }
    }

    private final TopologyComparison comparison;
    private final ResolvedTopology target;
    private final ClusterModel cluster;
    private final @Nullable ResolvedTopology previous;
    private final Function<ServerName, Optional<ConfBlock>> loaded;
    private final List<ServerName> lost;

    /**
     * Prepares the derivation.
     *
     * @param previous the topology that the servers ran before the first stage; null if it is unknown
     * @param loaded finds the configuration of a running server
     */
    public IntermediateStages(
            TopologyComparison comparison,
            ResolvedTopology target,
            @Nullable ResolvedTopology previous,
            Function<ServerName, Optional<ConfBlock>> loaded) {
        this(comparison, target, previous, loaded, List.of());
    }

    /** Prepares it for a cluster that has failed over from some servers, which get no stage. */
    public IntermediateStages(
            TopologyComparison comparison,
            ResolvedTopology target,
            @Nullable ResolvedTopology previous,
            Function<ServerName, Optional<ConfBlock>> loaded,
            List<ServerName> lost) {
        this.lost = lost;
        this.comparison = comparison;
        this.target = target;
        this.cluster = target.backbone();
        this.previous = previous;
        this.loaded = loaded;
    }

    /** Returns the stages for the changes of all servers. */
    public Result derive(List<ServerChange> changes) {
        List<ServerChange> remaining = changes.stream()
                .filter(change -> change.cluster().equals(cluster.name()))
                .map(ServerChange::withoutVersion)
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
                checkRoutesVariable(stage.configuration(), search(remaining));
                stages.add(stage);
                remaining = after(stage, remaining);
            }
            return new Result(stages, List.of());
        } catch (ImpossibleException e) {
            return refuse(changes, String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether a single server that starts with its declared configuration would be cut off from the others. */
    public boolean wouldCutOffAStartedServer(List<ServerChange> changes) {
        return !search(changes.stream().map(ServerChange::withRestart).toList())
                .warnings()
                .isEmpty();
    }

    /** Returns the obstacles for a plan that cannot have stages, for a cause that follows "because". */
    public Result refuse(List<ServerChange> changes, String cause) {
        return new Result(List.of(), RouteWarning.withoutStages(search(changes).warnings(), cause));
    }

    private StagedChanges search(List<ServerChange> changes) {
        return new StagedChanges(comparison.effectsOn(target), cluster, changes, lost);
    }

    private Optional<String> findLimitation(List<ServerChange> changes) {
        if (target.source().acceptsOtherConfigurations()) {
            return Optional.of("the topology accepts other configurations than the compiled ones (IV108)");
        }
        if (changes.stream().anyMatch(change -> change.effect().compareTo(Effect.RESTART) > 0)) {
            return Optional.of("servers also join or leave the cluster");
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
                findRunningServers());
        boolean reloads = after(stage, changes).stream().allMatch(change -> change.effect() == Effect.RELOAD);
        return reloads ? Optional.of(stage) : Optional.empty();
    }

    private static boolean addsAccount(SettingChange change) {
        return change.kind().equals("accounts.*") && change.how() == How.ADDED;
    }

    /** With authorization, the list of routes is a variable, which has another name and value in such a stage. */
    private void checkRoutesVariable(IntermediateConfiguration configuration, StagedChanges search)
            throws ImpossibleException {
        ClusterModel interim = configuration.applyTo(target).backbone();
        for (ServerModel server : interim.servers()) {
            if (RouteVariables.find(interim, server)
                            .filter(RouteVariables::isIntermediate)
                            .isPresent()
                    && server.extra().get("include") != null) {
                throw new ImpossibleException("the servers may read their routes from an included file");
            }
        }
        String variable = RouteAuthorization.findRoutesVariable(cluster).orElse(null);
        String value = variable == null ? null : comparison.environment().apply(variable);
        if (value != null
                && search.findFormerAddresses().values().stream().anyMatch(former -> value.contains("@" + former))) {
            throw new ImpossibleException(
                    Messages.format("`%s` is set here with the previous addresses; unset it", variable));
        }
        if (cluster.servers().stream()
                .flatMap(server -> PeerUrls.find(cluster, server, String.valueOf(variable)).stream())
                .anyMatch(urls -> urls.isSetWithOtherCredentials(comparison.environment()))) {
            throw new ImpossibleException(
                    Messages.format("`%s` is set here with other credentials; unset it", variable));
        }
    }

    private Stage chooseNext(List<ServerChange> changes) throws ImpossibleException {
        StagedChanges search = search(changes);
        List<Warning> obstacles = search.warnings();
        Map<ServerName, HostPort> formerAddresses = search.findFormerAddresses();
        RouteTls tls = chooseTls(changes).orElse(null);
        RouteTls gatewayTls = new AuthorityStages("gateway", cluster, previous)
                .findNext(changes)
                .orElse(null);
        List<ServerName> closed = search.findServersWithOtherCredentials();
        if (!closed.isEmpty()) {
            PreviousRouteCredentials credentials = new RouteCredentialStages(cluster, this::findRunningConfiguration)
                    .find(closed, formerAddresses)
                    .orElseThrow(() ->
                            new ImpossibleException("the servers do not all require one route user with a password"));
            Stream<Route> addresses = cluster.servers().stream()
                    .map(server -> Route.to(
                            server,
                            closed.contains(server.name())
                                    ? server.routeAddress()
                                    : formerAddresses.getOrDefault(server.name(), server.routeAddress()),
                            cluster));
            return new Stage(
                    IntermediateConfiguration.withPreviousCredentials(
                                    credentials, addresses.distinct().toList(), tls)
                            .withGatewayTls(gatewayTls),
                    credentials.order());
        }
        boolean needsAllRoutes = obstacles.stream()
                .anyMatch(obstacle -> obstacle instanceof RouteWarning.RouteAuthorizationWithSeeds
                        || obstacle instanceof RouteWarning.RouteAddressesChanged);
        List<Route> routes = needsAllRoutes ? listAllRoutes(formerAddresses) : List.of();
        return new Stage(
                IntermediateConfiguration.withRoutes(routes, tls).withGatewayTls(gatewayTls), findRunningServers());
    }

    private List<ServerName> findRunningServers() {
        return ServerModel.names(cluster.servers()).stream()
                .filter(server -> !lost.contains(server))
                .toList();
    }

    private List<Route> listAllRoutes(Map<ServerName, HostPort> formerAddresses) {
        Stream<Route> former = formerAddresses.entrySet().stream()
                .map(entry -> Route.to(cluster.server(entry.getKey()).orElseThrow(), entry.getValue(), cluster));
        return Stream.concat(
                        cluster.servers().stream().map(server -> Route.to(server, server.routeAddress(), cluster)),
                        former)
                .distinct()
                .toList();
    }

    private Optional<ConfBlock> findRunningConfiguration(ServerName name) {
        return loaded.apply(name)
                .or(() -> Optional.ofNullable(previous)
                        .map(topology -> comparison
                                .compiler()
                                .texts(
                                        topology.backbone(),
                                        server -> server.name().equals(name))
                                .get(name))
                        .map(text -> SettingChanges.read(text, "")));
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
        var authorities = new AuthorityStages("cluster", cluster, previous);
        if (switches.contains(How.REMOVED)) {
            TlsBlock tls = authorities.findPrevious();
            return Optional.of(RouteTls.of(tls, tls.caFile()));
        }
        return authorities.findNext(changes);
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
     * Returns the changes of servers that run an intermediate configuration. They restart for other routes if a reload would
     * close those to running servers.
     */
    public static List<ServerChange> changesBetween(
            TopologyComparison comparison, ResolvedTopology running, ResolvedTopology next) {
        List<ServerChange> changes = comparison.servers(running, next);
        if (running.backbone().dialsWithPreviousCredentials()
                && !next.backbone().dialsWithPreviousCredentials()) {
            return changes.stream()
                    .map(change -> change.withSetting(RouteCredentialStages.DROPS_PREVIOUS_PASSWORD))
                    .toList();
        }
        List<HostPort> before = running.backbone().routes();
        List<HostPort> after = next.backbone().routes();
        boolean dropsRunningServer = next.backbone().servers().stream()
                .map(ServerModel::routeAddress)
                .anyMatch(address -> before.contains(address) && !after.contains(address));
        return dropsRunningServer
                ? changes.stream().map(ServerChange::withRestart).toList()
                : changes;
    }
}
