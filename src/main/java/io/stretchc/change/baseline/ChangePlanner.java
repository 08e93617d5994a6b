package io.stretchc.change.baseline;

import io.stretchc.change.diff.ClusterChanges;
import io.stretchc.change.diff.IntermediateStages;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.StreamsAtRisk;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.change.diff.TopologyDiff;
import io.stretchc.change.diff.Warning;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.cluster.status.membership.ReplacementResolver;
import io.stretchc.cluster.status.membership.RunningStandbys;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConfigurationChange;
import io.stretchc.recovery.plan.DroppedSettings;
import io.stretchc.recovery.plan.KeyChange;
import io.stretchc.recovery.plan.ObservedConfiguration;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.diagnosis.ClusterDiagnosis;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.simulate.Forecast;
import io.stretchc.recovery.stages.replace.FormerAccounts;
import io.stretchc.recovery.stages.replace.planning.ReplacementConfiguration;
import io.stretchc.recovery.stages.replace.planning.ReplacementPlanner;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the change from what a cluster runs to what its topology declares.
 *
 * <ol>
 *   <li>Find each server's difference, starting from the {@link PreviousConfiguration}.
 *   <li>Refuse changes that would delete streams. For those that servers cannot take one at a time, plan the first of the
 *       {@link IntermediateStages} instead, or refuse them too.
 *   <li>Sort the servers into those that reload, restart, or only reload their routes.
 *   <li>Pass that to the {@link Planner} as a {@link Scenario.Converge}, which adds streams and membership.
 * </ol>
 *
 * <p>An instance creates one plan.
 */
public final class ChangePlanner {
    /** Which servers restart. */
    public enum Restarts {
        /** Those whose new configuration needs it. */
        AS_NEEDED,
        /** All running servers in the scope, even if they would only reload or not change at all. */
        ALL,
        /** As needed, and then the hosts of all running servers in the scope reboot. */
        HOSTS
    }

    /** Whether the plan may be one of several that take the servers to their declared configurations. */
    private enum Staging {
        NONE,
        ALLOWED,
        /** It is one of them, for the servers alone. */
        SERVERS,
        /** Only the running servers change, before a failback or an upgrade starts any. */
        SHARED_SETTINGS
    }

    /** Who provides the configuration files of the servers. */
    public enum Hosting {
        /** The servers run compiled files, so their digests can be checked against a topology. */
        EXTERNAL,
        /** stretchc runs the servers as a local cluster with files of its own, and knows how to stop each of them. */
        LOCAL
    }

    /**
     * The result of planning.
     *
     * @param notices sentences for the operator that are not part of the plan, in the order in which to print them
     * @param unseen the servers that the plan leaves unchanged without proof that they match the topology
     */
    public record Result(PlanResult plan, List<String> notices, List<ServerName> unseen) {}

    /**
     * What differs between the running cluster and the topology.
     *
     * @param retagged servers that run with other tags than the topology gives them
     * @param leaving running servers that only the previous topology declares
     * @param dropped stream settings that only the previous topology declares
     */
    private record Differences(
            List<ServerChange> servers,
            List<ServerName> retagged,
            List<Scenario.Former> leaving,
            List<DroppedSettings> dropped) {}

    private static final Result NO_SHARED_SETTINGS =
            new Result(new PlanResult.NothingToDo("No setting changes that servers must share."), List.of(), List.of());

    private final TopologyComparison comparison;
    private final Forecast forecast;
    private final PlanInput input;
    private final Hosting hosting;
    private final ClusterSnapshot snapshot;
    private final ResolvedTopology target;
    private final InstalledState installed;
    private final List<ServerName> standIns;
    private final IntermediateServers intermediate;
    private final List<String> notices = new ArrayList<>();

    /**
     * Creates a planner.
     *
     * @param target the topology to reach, with replacements in place of the servers that they replaced
     */
    public ChangePlanner(TopologyComparison comparison, PlanInput input, ResolvedTopology target, Hosting hosting) {
        this(comparison, Forecast.of(input), target, hosting, InstalledState.UNKNOWN);
    }

    /** Creates a planner for the cluster after earlier stages, which also knows what the hosts have installed. */
    public ChangePlanner(
            TopologyComparison comparison,
            Forecast forecast,
            ResolvedTopology target,
            Hosting hosting,
            InstalledState installed) {
        this(comparison, forecast, target, hosting, installed, IntermediateServers.after(forecast.plans(), target));
    }

    private ChangePlanner(
            TopologyComparison comparison,
            Forecast forecast,
            ResolvedTopology target,
            Hosting hosting,
            InstalledState installed,
            IntermediateServers intermediate) {
        this.intermediate = intermediate;
        this.installed = installed;
        this.comparison = comparison;
        this.forecast = forecast;
        this.input = forecast.input();
        this.hosting = hosting;
        this.snapshot = forecast.withObservedTags(withoutCutOffMembers(input.snapshot()));
        this.target = RunningStandbys.withStandInsAsServers(target, snapshot);
        standIns = ServerModel.names(RunningStandbys.findStandIns(this.target.backbone(), snapshot));
    }

    /**
     * Plans the change of the servers and streams in a scope.
     *
     * @param lost the declared servers that a failover has removed or replaced with stand-ins, and that are to stay away
     */
    public Result planChange(
            PreviousConfiguration previous, ChangeScope scope, Restarts restarts, List<ServerName> lost) {
        return plan(previous, scope, restarts, lost, Staging.NONE);
    }

    /** Like {@link #planChange}, but may plan an intermediate configuration, after which further stages must follow. */
    public Result planNextStage(
            PreviousConfiguration previous, ChangeScope scope, Restarts restarts, List<ServerName> lost) {
        boolean isPlain = scope.isWholeCluster() && restarts == Restarts.AS_NEEDED;
        return plan(previous, scope, restarts, lost, isPlain ? Staging.ALLOWED : Staging.NONE);
    }

    /**
     * Plans the next stage of a change that must precede a failback and an upgrade, since these start servers with the declared
     * configurations. It has nothing to do if neither is due, or if such a server would work with the others and with its store.
     */
    public Result planSharedSettings(PreviousConfiguration previous, List<ServerName> removed) {
        List<ServerName> lost = List.copyOf(new TreeSet<>(Lists.concat(removed, findLostServers(previous))));
        return lost.isEmpty() && ClusterDiagnosis.findPendingUpgrade(input).isEmpty()
                ? NO_SHARED_SETTINGS
                : plan(previous, ChangeScope.of(List.of()), Restarts.AS_NEEDED, lost, Staging.SHARED_SETTINGS);
    }

    private Result plan(
            PreviousConfiguration previous,
            ChangeScope scope,
            Restarts restarts,
            List<ServerName> lost,
            Staging staging) {
        List<ServerName> removed = Lists.without(lost, standIns);
        var baseline = new ServerBaseline(comparison, snapshot, target);
        ResolvedTopology previousTopology = topologyOf(previous);
        if (previousTopology != null) {
            noteManualChanges(previousTopology);
        }
        List<ServerName> mustNotJoin = Lists.concat(
                scope.filter(Lists.without(findRemovedServers(previous), lost)),
                removed.stream().filter(scope.targetedServers()::contains).toList());
        if (!mustNotJoin.isEmpty()) {
            return resultOf(new PlanResult.Refused(List.of(refuseRemovedServers(mustNotJoin))));
        }
        Differences differences = findDifferences(previous, scope, baseline, removed);
        notices.addAll(baseline.notices());

        List<ServerChange> edited = previous instanceof PreviousConfiguration.Unknown
                ? differences.servers()
                : installed.addManualEdits(differences.servers(), comparison, snapshot, target);
        List<ServerChange> withSecrets =
                installed.addSecretChanges(installed.addRouteSecurity(edited, comparison, target), comparison, target);
        List<ServerChange> allChanges = intermediate.correct(withSecrets, comparison, target).stream()
                .filter(change -> !removed.contains(change.name()) && !isMadeByEarlierStage(change))
                .toList();
        var reloads = new InsufficientReloads(target, snapshot, compileAccounts());
        List<ServerChange> changes = allChanges.stream()
                .filter(change -> scope.includes(change.name()))
                .map(change ->
                        staging == Staging.SHARED_SETTINGS || input.source().isAmongIntermediates()
                                ? change.withoutVersion()
                                : change)
                .map(reloads::restartIfNeeded)
                .toList();
        if (restarts == Restarts.HOSTS && !canRebootHosts()) {
            return resultOf(new PlanResult.Refused(List.of(Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                    Cannot reboot hosts: only the SSH driver can, and not in a lab.

                    To restart only the servers, run `stretchc plan --restart TOPOLOGY`."""))));
        }
        var stages = new IntermediateStages(
                comparison, target, previousTopology, server -> findLoaded(server, previous), removed);
        List<ServerName> refilled = comparison.findRefilledServers(changes, target);
        if (staging == Staging.SHARED_SETTINGS) {
            if (!stages.wouldCutOffAStartedServer(changes)
                    && refilled.isEmpty()
                    && intermediate.configurations().isEmpty()) {
                return NO_SHARED_SETTINGS;
            }
            notices.add(
                    "The running servers change first, because no other can start with its new configuration before that.");
        }
        IntermediateStages.Result way = findObstacleToStages(staging, lost)
                .map(cause -> stages.refuse(changes, cause))
                .orElseGet(() -> stages.derive(changes));
        List<Refusal> refusals = findRefusals(changes, way.obstacles(), staging);
        if (!refusals.isEmpty()) {
            return resultOf(new PlanResult.Refused(refusals));
        }
        if (!way.stages().isEmpty()) {
            return planIntermediate(
                    way.stages().get(0).keeping(findFormerAccounts().findKept()), previous, lost, staging);
        }
        if (staging == Staging.SHARED_SETTINGS) {
            return new ChangePlanner(
                            comparison,
                            forecast.with(input.endingIntermediates()),
                            target,
                            hosting,
                            installed,
                            intermediate)
                    .planChange(
                            previous,
                            ChangeScope.of(filterRunning(
                                    ServerModel.names(target.backbone().servers()))),
                            restarts,
                            lost);
        }
        Optional<Result> aroundReplacements =
                staging == Staging.ALLOWED ? planServersAroundReplacements(previous, changes, lost) : Optional.empty();
        if (aroundReplacements.isPresent()) {
            return aroundReplacements.get();
        }
        Scenario.Converge scenario = buildScenario(changes, differences, scope, restarts)
                .withLostServers(lost)
                .with(refilled.isEmpty() ? null : KeyChange.of(refilled, snapshot));
        List<ObservedConfiguration> observed = hosting == Hosting.LOCAL
                ? List.of()
                : baseline.observedConfigurations(Lists.without(scenario.reconfigured(), forecast.configuredServers()));
        PlanResult result = Planner.plan(
                endsIntermediates() ? input.endingIntermediates() : input,
                scenario.expecting(observed)
                        .withConfigurationChanges(findConfigurationChanges(changes, observed, previousTopology)));
        if (result instanceof PlanResult.Planned found) {
            notices.addAll(reloads.notices());
            result = reloads.describeUnchecked(scenario.reload().stream()
                            .filter(server ->
                                    baseline.restsOnReport(server, previous) && !intermediate.contains(server))
                            .toList())
                    .map(found::withWarning)
                    .orElse(found);
        }
        if (result instanceof PlanResult.Planned found) {
            result = withUnknownEffectsBesideLosses(found);
        }
        if (hosting == Hosting.LOCAL) {
            return resultOf(result);
        }
        List<ServerChange> planned = allChanges.stream()
                .filter(change -> scenario.changes(change.name()))
                .toList();
        List<ServerName> unseen = baseline.findUnseen(planned, installed);
        Optional<String> unchecked = baseline.describeUnchecked(unseen);
        if (unchecked.isPresent() && result instanceof PlanResult.NothingToDo nothing) {
            String found = lost.isEmpty() ? "No differences from the topology were found." : nothing.why();
            return new Result(new PlanResult.NothingToDo(found + " " + unchecked.get()), List.copyOf(notices), unseen);
        }
        if (result instanceof PlanResult.Planned) {
            unchecked.ifPresent(notices::add);
        }
        return resultOf(result);
    }

    private boolean endsIntermediates() {
        return input.source().intermediate() == null
                && forecast.plans().stream().anyMatch(Plan::hasIntermediateConfiguration);
    }

    /** Any other stage that starts or configures a server would give it the declared configuration too early. */
    private Optional<String> findObstacleToStages(Staging staging, List<ServerName> lost) {
        if (staging == Staging.NONE || staging == Staging.SERVERS) {
            return Optional.of("only plain `plan` has them");
        }
        List<ServerName> declared =
                Lists.without(ServerModel.names(target.backbone().servers()), lost);
        List<ServerName> running =
                snapshot.ownClusterServers().stream().map(ServerState::name).toList();
        boolean isComplete = standIns.isEmpty()
                && forecast.configuredServers().stream().allMatch(intermediate::contains)
                && new TreeSet<>(declared).equals(new TreeSet<>(running));
        if (!isComplete) {
            return Optional.of("other servers run than the declared ones");
        }
        return ClusterDiagnosis.findPendingUpgrade(input)
                .filter(version -> staging != Staging.SHARED_SETTINGS)
                .map(version -> "the nats-server version changes too");
    }

    private Optional<ConfBlock> findLoaded(ServerName server, PreviousConfiguration previous) {
        List<ServerConf> files =
                previous instanceof PreviousConfiguration.ConfigurationFiles given ? given.files() : installed.files();
        return Optional.ofNullable(installed.loaded().get(server))
                .or(() -> files.stream()
                        .filter(file -> file.name().equals(server.text())
                                && file.fingerprints().equals(snapshot.loadedFilesOf(server)))
                        .map(ServerConf::settings)
                        .findFirst());
    }

    /** Plans a stage for its servers alone. If they have its configuration already, plans the next one. */
    private Result planIntermediate(
            IntermediateStages.Stage stage, PreviousConfiguration previous, List<ServerName> lost, Staging staging) {
        IntermediateConfiguration configuration = stage.configuration();
        ResolvedTopology interim = configuration.applyTo(target);
        Result result = new ChangePlanner(
                        comparison, forecast.with(input.with(configuration)), interim, hosting, installed, intermediate)
                .plan(previous, ChangeScope.of(stage.servers()), Restarts.AS_NEEDED, lost, Staging.SERVERS);
        if (result.plan() instanceof PlanResult.Refused) {
            return result;
        }
        if (result.plan() instanceof PlanResult.Planned planned
                && planned.plan().steps().stream()
                        .anyMatch(step -> step.action().is(Trait.CONFIGURES_SERVER))) {
            // What blocks a later stage, such as a stream that must be replaced, comes before the first.
            Result next = new ChangePlanner(comparison, forecast.after(planned.plan()), target, hosting, installed)
                    .plan(previous, ChangeScope.of(List.of()), Restarts.AS_NEEDED, lost, staging);
            if (next.plan() instanceof PlanResult.Refused) {
                return next;
            }
            return new Result(planned, result.notices(), List.of());
        }
        return new ChangePlanner(comparison, forecast, target, hosting, installed, intermediate.after(stage))
                .plan(previous, ChangeScope.of(List.of()), Restarts.AS_NEEDED, lost, staging);
    }

    /** Plans for the servers alone, if they lack the configuration that replacements need, or still have it afterwards. */
    private Optional<Result> planServersAroundReplacements(
            PreviousConfiguration previous, List<ServerChange> changes, List<ServerName> lost) {
        var replacements = new ReplacementConfiguration(target, input.snapshot());
        if (!replacements.areDue() && !intermediate.awaitReplacements()) {
            return Optional.empty();
        }
        var all = new TreeSet<>(Lists.concat(ServerModel.names(target.backbone().servers()), undeclaredServers()));
        List<ServerName> servers = Lists.without(List.copyOf(all), Lists.without(lost, standIns));
        List<ServerName> changing = changes.stream()
                .filter(change -> change.effect() != Effect.NONE)
                .map(ServerChange::name)
                .toList();
        BiFunction<Optional<IntermediateConfiguration>, List<ServerName>, Result> planFromDeclared =
                (configuration, declared) -> new ChangePlanner(
                                comparison,
                                forecast.with(configuration.map(input::with).orElse(input)),
                                configuration
                                        .map(found -> found.applyTo(target))
                                        .orElse(target),
                                hosting,
                                installed,
                                intermediate.withDeclared(declared))
                        .plan(previous, ChangeScope.of(servers), Restarts.AS_NEEDED, lost, Staging.SERVERS);
        Result result = planFromDeclared.apply(replacements.find(), Lists.without(servers, changing));
        if (changesReplicas(result)
                && replacements.areUntouched()
                && !replacements.find().equals(replacements.findVisible())) {
            // Neither clients nor repairs reach a hidden stream, so such work comes first.
            Result visible = planFromDeclared.apply(replacements.findVisible(), Lists.without(servers, changing));
            result = changesReplicas(visible) ? visible : result;
        }
        if (!changesServers(result)
                && replacements.find().isPresent()
                && !(result.plan() instanceof PlanResult.Refused)) {
            // An interrupted run has hidden the streams. With that stage, the one that ends it is known to be a reload.
            result = planFromDeclared.apply(replacements.find(), servers);
        }
        if (result.plan() instanceof PlanResult.Planned planned && changesServers(result)) {
            return Optional.of(replacements
                    .findRefusalAfter(forecast.after(planned.plan()))
                    .map(this::resultOf)
                    .orElse(result));
        }
        return Optional.of(result).filter(found -> found.plan() instanceof PlanResult.Refused);
    }

    private static boolean changesReplicas(Result result) {
        return result.plan() instanceof PlanResult.Planned planned
                && planned.plan().steps().stream()
                        .map(Step::action)
                        .anyMatch(action -> action.is(Trait.RESTARTS_SERVER)
                                || action.is(Trait.STARTS_SERVER)
                                || action.is(Trait.CHANGES_REPLICAS));
    }

    private static boolean changesServers(Result result) {
        return result.plan() instanceof PlanResult.Planned planned
                && planned.plan().steps().stream()
                        .anyMatch(step -> step.action().is(Trait.NEEDS_DRIVER));
    }

    /** An earlier stage may have given a server its compiled configuration, or the tags that alone differed. */
    private boolean isMadeByEarlierStage(ServerChange change) {
        boolean changesOnlyTags = change.effect() == Effect.RELOAD
                && !change.accountsChange()
                && change.settings().stream()
                        .allMatch(setting -> setting.change().kind().equals("server_tags"));
        return (forecast.configuredServers().contains(change.name()) && !intermediate.contains(change.name()))
                || (changesOnlyTags
                        && !forecast.plans().isEmpty()
                        && !retaggedServers().contains(change.name()));
    }

    /** Returns a phrase for each difference from the topology that these plans leave as it is. */
    public List<String> findUnplannedChanges(PreviousConfiguration previous, List<Plan> plans) {
        var unplanned = new UnplannedChanges(input, plans);
        if (plans.stream().anyMatch(plan -> plan.scenario().changesEntireTopology())) {
            return unplanned.describe(List.of(), List.of(), /* isDisplaced= */ false);
        }
        var away = new ArrayList<>(findLostServers(previous));
        away.addAll(findUnreachableServers(topologyOf(previous), target, snapshot));
        if (unplanned.bringServersBack()) {
            away.addAll(absentServers(target)); // They may return under other names.
        }
        var everything = new ChangeScope(List.of(), snapshot, target);
        List<ServerChange> servers =
                findDifferences(previous, everything, new ServerBaseline(comparison, snapshot, target), away)
                        .servers()
                        .stream()
                        .filter(change -> !away.contains(change.name()))
                        .toList();
        boolean isDisplaced =
                !away.isEmpty() || !snapshot.drainedServers(target.backbone()).isEmpty();
        return unplanned.describe(servers, TopologyComparison.streams(snapshot, target), isDisplaced);
    }

    /**
     * Plans the removal of every trace of servers that the topology does not declare.
     *
     * @param previous the topology that declared them; null if it is unknown
     */
    public Result planPurge(@Nullable ResolvedTopology previous) {
        if (previous != null) {
            return resultOf(Planner.plan(
                    input,
                    new Scenario.Purge(findLeavingServers(asItRuns(previous).backbone()))));
        }
        // A purge does not stop a running peer.
        noteManualStops(undeclaredServers().stream()
                .filter(server -> !snapshot.meta().mayHaveMember(server))
                .toList());
        return resultOf(Planner.plan(input, new Scenario.Purge(installed.undeclared())));
    }

    /**
     * Returns the declared servers that are unreachable although they ran before: current and former peers of the meta
     * group. Other unreachable servers are new.
     *
     * @param previous the topology that the servers run; null if it is unknown
     */
    public static List<ServerName> findUnreachableServers(
            @Nullable ResolvedTopology previous, ResolvedTopology target, ClusterSnapshot snapshot) {
        List<ServerName> previousVoters = previous == null
                ? List.of()
                : ServerModel.names(previous.backbone().voters());
        return ServerModel.names(target.backbone().voters()).stream()
                .filter(name -> snapshot.server(name)
                        .filter(server -> !server.isGreetingOnly())
                        .isEmpty())
                .filter(name -> snapshot.meta().mayHaveMember(name) || previousVoters.contains(name))
                .toList();
    }

    /** A member that only greets reports no setting, which must not be taken for a difference. */
    private static ClusterSnapshot withoutCutOffMembers(ClusterSnapshot snapshot) {
        return snapshot.with(
                snapshot.servers().stream()
                        .filter(server ->
                                !server.isGreetingOnly() || !snapshot.meta().hasMember(server.name()))
                        .toList(),
                snapshot.meta(),
                snapshot.streams());
    }

    /** A plan shows its unknown effects in place of an empty loss report, so one with entries needs a warning. */
    private static PlanResult withUnknownEffectsBesideLosses(PlanResult.Planned planned) {
        Plan plan = planned.plan();
        List<String> unknown =
                ConfigurationChange.findUnknownEffects(plan.scenario().configurationChanges());
        return unknown.isEmpty() || (plan.losses().isEmpty() && plan.consumers().isEmpty())
                ? planned
                : planned.withWarning(new ServerWarning.EffectUnknown(unknown));
    }

    private ConfBlock compileAccounts() {
        String accounts = comparison.compiler().accounts(target.backbone()).text();
        return ConfNormalizer.normalize(SettingChanges.read(accounts, ""));
    }

    private boolean canRebootHosts() {
        return hosting == Hosting.EXTERNAL && target.source().lifecycle().kind() == Lifecycle.Kind.SSH;
    }

    private Result resultOf(PlanResult plan) {
        return new Result(plan, List.copyOf(notices), List.of());
    }

    private static @Nullable ResolvedTopology topologyOf(PreviousConfiguration previous) {
        if (previous instanceof PreviousConfiguration.ClaimedTopology claimed) {
            return claimed.topology();
        }
        return previous instanceof PreviousConfiguration.AppliedTopology applied ? applied.topology() : null;
    }

    private ResolvedTopology asItRuns(ResolvedTopology topology) {
        return RunningStandbys.withStandInsAsServers(
                ReplacementResolver.of(topology, snapshot).topology(), snapshot);
    }

    /** Names the parts of the change that no plan makes: servers of leaf clusters, and new files with secrets. */
    private void noteManualChanges(ResolvedTopology previous) {
        List<ServerName> leafServers = comparison.changedLeafServers(previous, target);
        if (!leafServers.isEmpty()) {
            notices.add(Messages.format("""
                Leaf cluster servers are not in this plan: %s. Deploy their new configurations manually, one at
                a time. `stretchc diff` shows which of them need a restart.""", leafServers));
        }
        Warning.ofNewSecretFiles(previous.backbone(), target.backbone())
                .map(Warning::text)
                .ifPresent(notices::add);
    }

    /**
     * Returns the servers that the cluster has failed over from. With the previous topology, those are known; without
     * it, the routes of the running servers are the evidence.
     */
    public List<ServerName> findLostServers(PreviousConfiguration previous) {
        var lost = new TreeSet<>(standIns);
        lost.addAll(
                topologyOf(previous) == null
                        ? ClusterDiagnosis.findServersEvidentlyRemoved(input)
                        : findRemovedServers(previous));
        return List.copyOf(lost);
    }

    /** An absent server that both topologies declare is not new. Starting it as a new server would empty its store. */
    private List<ServerName> findRemovedServers(PreviousConfiguration previous) {
        ResolvedTopology topology = topologyOf(previous);
        List<ServerName> absentBefore = topology == null ? List.of() : absentServers(asItRuns(topology));
        return absentServers(target).stream().filter(absentBefore::contains).toList();
    }

    private static Refusal refuseRemovedServers(List<ServerName> removed) {
        String site = DisplayedArgument.quote(FailureScope.encode(removed).text());

        return Refusal.of(Refusal.Reason.UNFINISHED, """
                %s [was|were] removed from the meta group, probably by a failover. The old stores may have
                messages that no other server has, so do not start these servers manually.

                To rebuild them, run `stretchc plan --rebuild %s TOPOLOGY`. If they are no longer needed,
                remove them from the topology.""", removed, site);
    }

    private Differences findDifferences(
            PreviousConfiguration previous, ChangeScope scope, ServerBaseline baseline, List<ServerName> removed) {
        if (previous instanceof PreviousConfiguration.ConfigurationFiles files) {
            TopologyDiff diff = comparison.of(files.files(), target);
            notices.addAll(diff.configurationProblems());
            return new Differences(
                    baseline.changesFromFiles(files, withReportsOfStandIns(diff.servers())),
                    retaggedServers(),
                    List.of(),
                    List.of());
        }
        if (previous instanceof PreviousConfiguration.ClaimedTopology claimed) {
            ResolvedTopology running = asItRuns(claimed.topology());
            return differencesFrom(
                    claimed.topology(), baseline.changesFromTopology(claimed.name(), running, claimed.revisions()));
        }
        if (previous instanceof PreviousConfiguration.AppliedTopology applied) {
            return differencesFrom(applied.topology(), changesFromApplied(applied));
        }
        List<ServerName> absent = Lists.without(absentServers(target), removed);
        if (!absent.isEmpty()) {
            notices.add(Messages.format("""
                %s will be added as [a new server with an empty store|new servers with empty stores]. If a
                failover removed [it|them], do not apply this plan: use `stretchc plan --rebuild SITE` instead.""", absent));
        }
        noteManualStops(scope.filter(undeclaredServers()));
        List<ServerChange> reported = comparison.servers(snapshot, target);
        if (installed.files().isEmpty()) {
            return new Differences(reported, List.of(), List.of(), List.of());
        }
        return new Differences(
                baseline.changesFromHosts(installed.files(), installed.compareFiles(comparison, target), reported),
                retaggedServers(),
                installed.undeclared(),
                List.of());
    }

    /** Each server gets the largest change that any of the topologies it may run needs. */
    private List<ServerChange> changesFromApplied(PreviousConfiguration.AppliedTopology applied) {
        var changes = new LinkedHashMap<ServerName, ServerChange>();
        comparison.servers(asItRuns(applied.topology()), target).forEach(change -> changes.put(change.name(), change));
        applied.begun().stream()
                .flatMap(begun -> comparison.servers(asItRuns(begun), target).stream())
                .filter(change -> change.effect() == Effect.RELOAD || change.effect() == Effect.RESTART)
                .forEach(change -> changes.computeIfPresent(
                        change.name(),
                        (name, known) -> known.effect().compareTo(change.effect()) < 0 ? change : known));
        return List.copyOf(changes.values());
    }

    /** The files of a cluster have no configuration of a stand-in, so its own report counts. */
    private List<ServerChange> withReportsOfStandIns(List<ServerChange> changes) {
        if (standIns.isEmpty()) {
            return changes;
        }
        return Stream.concat(
                        changes.stream().filter(change -> !standIns.contains(change.name())),
                        comparison.servers(snapshot, target).stream()
                                .filter(change -> standIns.contains(change.name())))
                .toList();
    }

    private Differences differencesFrom(ResolvedTopology previous, List<ServerChange> changes) {
        return new Differences(
                changes,
                retaggedServers(),
                findLeavingServers(asItRuns(previous).backbone()),
                DroppedSettings.between(previous, target));
    }

    /** Returns the declared servers that neither run nor are peers of the meta group. */
    private List<ServerName> absentServers(ResolvedTopology topology) {
        return ServerModel.names(topology.backbone().voters()).stream()
                .filter(name ->
                        snapshot.server(name).isEmpty() && !snapshot.meta().mayHaveMember(name))
                .toList();
    }

    private List<ServerName> undeclaredServers() {
        return snapshot.ownClusterServers().stream()
                .map(ServerState::name)
                .filter(name ->
                        target.backbone().all().noneMatch(model -> model.name().equals(name)))
                .toList();
    }

    /** Returns the servers that run with other tags than the topology gives them, such as drained ones. */
    private List<ServerName> retaggedServers() {
        return target.backbone().servers().stream()
                .filter(model -> input.snapshot()
                        .server(model.name())
                        .filter(server -> !server.isGreetingOnly() && !Tag.areEquivalent(server.tags(), model.tags()))
                        .isPresent())
                .map(ServerModel::name)
                .toList();
    }

    /** Lifecycle commands cannot stop a server whose host no topology names. */
    private void noteManualStops(List<ServerName> leaving) {
        if (!leaving.isEmpty() && target.source().lifecycle().kind() == Lifecycle.Kind.COMMAND) {
            notices.add(Messages.format("""
                Stopping %s will be a manual step, because the topology no longer has [its host|their hosts]. To
                automate it, pass the previous topology with `--from OLD`.""", leaving));
        }
    }

    /** Describes the running servers that only the previous topology declares, so that a driver can stop them. */
    private List<Scenario.Former> findLeavingServers(ClusterModel previous) {
        if (hosting == Hosting.LOCAL) {
            return List.of();
        }
        var membership = new MembershipView(previous, snapshot);
        return membership.responding().stream()
                .filter(server ->
                        target.backbone().all().noneMatch(model -> model.name().equals(server.name())))
                .flatMap(server -> membership.declarationOf(server).stream())
                .filter(model -> model.site() != null)
                .map(model -> new Scenario.Former(
                        model.name(),
                        model.role(),
                        Objects.requireNonNull(model.site()),
                        model.host(),
                        model.storeDir(),
                        comparison
                                .compiler()
                                .servers(previous, model::equals)
                                .get(0)
                                .text()))
                .toList();
    }

    private List<Refusal> findRefusals(List<ServerChange> changes, List<Warning> ofRoutes, Staging staging) {
        List<Warning> reassigned = ClusterChanges.findReassignedServers(snapshot, target);
        if (!reassigned.isEmpty()) {
            return reassigned.stream()
                    .map(warning -> new Refusal(Refusal.Reason.UNSUPPORTED_CHANGE, warning.text(), ""))
                    .toList();
        }
        List<String> emptied = List.of();
        if (staging != Staging.NONE) {
            FormerAccounts former = findFormerAccounts();
            if (!former.findRefusals().isEmpty()) {
                return former.findRefusals();
            }
            emptied = former.findRetired();
        }
        List<StreamsAtRisk> risks = StreamsAtRisk.of(comparison.effectsOn(target), snapshot, target, changes, emptied);
        if (!risks.isEmpty()) {
            return risks.stream()
                    .map(risk -> new Refusal(Refusal.Reason.UNSUPPORTED_CHANGE, risk.sentence(), risk.remedy()))
                    .toList();
        }
        var obstacles = new ArrayList<>(
                Stream.concat(ofRoutes.stream(), comparison.findEncryptionObstacles(changes, target).stream())
                        .map(Warning::text)
                        .toList());
        for (ServerChange change : changes) {
            change.sharesAddressWith()
                    .filter(former -> snapshot.server(former).isPresent())
                    .flatMap(former -> change.describeAddressConflict())
                    .ifPresent(obstacles::add);
        }
        return obstacles.stream()
                .map(obstacle -> new Refusal(Refusal.Reason.UNSUPPORTED_CHANGE, obstacle, ""))
                .toList();
    }

    private FormerAccounts findFormerAccounts() {
        return new ReplacementPlanner(target, input.snapshot()).findFormerAccounts();
    }

    private Scenario.Converge buildScenario(
            List<ServerChange> changes, Differences differences, ChangeScope scope, Restarts restarts) {
        var restart = new TreeSet<>(serversWithEffect(changes, Effect.RESTART));
        // A new server that already runs joined during an interrupted change, with an unknown configuration.
        restart.addAll(filterRunning(serversWithEffect(changes, Effect.NEW)));
        if (restarts == Restarts.ALL) {
            restart.addAll(filterRunning(
                    scope.filter(ServerModel.names(target.backbone().servers()))));
        }
        var reload = new TreeSet<>(serversWithEffect(changes, Effect.RELOAD));
        reload.addAll(scope.filter(differences.retagged()));
        reload.removeAll(restart);
        List<ServerName> reloadRoutes = changes.stream()
                .filter(ServerChange::changesOnlyRoutes)
                .map(ServerChange::name)
                .filter(name -> reload.contains(name) && !differences.retagged().contains(name))
                .sorted()
                .toList();
        reloadRoutes.forEach(reload::remove);
        var scenario = new Scenario.Converge(
                List.copyOf(reload),
                List.copyOf(restart),
                reloadRoutes,
                scope.targetedServers(),
                scope.targetedStreams(),
                differences.leaving().stream()
                        .filter(former -> scope.includes(former.server()))
                        .toList(),
                changedSettingNames(changes));
        List<ServerName> rebooted = restarts == Restarts.HOSTS
                ? filterRunning(
                        scope.filter(ServerModel.names(target.backbone().all().toList()).stream()
                                .distinct()
                                .toList()))
                : List.of();
        return scenario.dropping(differences.dropped()).rebooting(rebooted);
    }

    /** Servers do not report their users and permissions, so only a previous topology has the old values of those. */
    private List<ConfigurationChange> findConfigurationChanges(
            List<ServerChange> changes, List<ObservedConfiguration> observed, @Nullable ResolvedTopology previous) {
        var found = new ArrayList<>(ConfigurationChanges.ofServers(changes, observed));
        if (previous != null && changes.stream().anyMatch(ServerChange::accountsChange)) {
            found.addAll(ConfigurationChanges.ofAccounts(comparison.accounts(asItRuns(previous), target)));
        }
        return ConfigurationChanges.withUnknownEffects(found, changes, comparison.effectsOn(target));
    }

    private List<ServerName> filterRunning(List<ServerName> servers) {
        return servers.stream()
                .filter(name -> snapshot.server(name).isPresent())
                .toList();
    }

    private static List<ServerName> serversWithEffect(List<ServerChange> changes, Effect effect) {
        return changes.stream()
                .filter(change -> change.effect() == effect)
                .map(ServerChange::name)
                .toList();
    }

    /** All servers share the settings of accounts, so these are named once, as {@code accounts}. */
    private static List<String> changedSettingNames(List<ServerChange> changes) {
        var names = new TreeSet<String>();
        for (ServerChange change : changes) {
            change.settings().forEach(setting -> names.add(setting.change().name()));
            if (change.accountsChange()) {
                names.add(Scenario.Converge.ACCOUNTS);
            }
        }
        return List.copyOf(names);
    }
}
