package io.stretchc.change.baseline;

import io.stretchc.change.baseline.ClusterDifferences.Differences;
import io.stretchc.change.diff.IntermediateStages;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.membership.RunningStandbys;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.ConfigurationChange;
import io.stretchc.recovery.plan.ObservedConfiguration;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StoreChange;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.diagnosis.ClusterDiagnosis;
import io.stretchc.recovery.plan.warning.ServerWarning;
import io.stretchc.recovery.simulate.Forecast;
import io.stretchc.recovery.stages.replace.FormerAccounts;
import io.stretchc.recovery.stages.replace.planning.ReplacementConfiguration;
import io.stretchc.recovery.stages.replace.planning.ReplacementPlanner;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Plans the change from what a cluster runs to what its topology declares.
 *
 * <ol>
 *   <li>Find the {@link ClusterDifferences}.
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
        /** Only the running servers change, before a failback or another version starts any. */
        PREREQUISITES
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
    public record Result(PlanResult plan, List<String> notices, List<ServerName> unseen) {
        Optional<Result> ifPlanned() {
            return plan instanceof PlanResult.Planned ? Optional.of(this) : Optional.empty();
        }
    }

    private static final Result NO_PREREQUISITES =
            new Result(new PlanResult.NothingToDo("No part of the edit must come first."), List.of(), List.of());

    private static final Set<Refusal.Reason> LIMITS = Set.of(Refusal.Reason.ACCOUNT_LIMIT, Refusal.Reason.SERVER_LIMIT);

    private final TopologyComparison comparison;
    private final Forecast forecast;
    private final PlanInput input;
    private final Hosting hosting;
    private final ClusterSnapshot snapshot;
    private final ResolvedTopology target;
    private final InstalledState installed;
    private final List<ServerName> standIns;
    private final IntermediateServers intermediate;
    private final ClusterDifferences running;
    private final List<String> notices = new ArrayList<>();
    private @Nullable ServerVersion requestedVersion;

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
        this(
                comparison,
                forecast,
                target,
                hosting,
                installed,
                IntermediateServers.after(
                        forecast.plans(),
                        RunningStandbys.withStandInsAsServers(
                                target, forecast.input().snapshot())));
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
        running =
                new ClusterDifferences(comparison, input, snapshot, this.target, hosting, installed, standIns, notices);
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
        Result result = plan(previous, scope, restarts, lost, isPlain ? Staging.ALLOWED : Staging.NONE);
        boolean exceedsLimit = result.plan() instanceof PlanResult.Refused refused
                && refused.reasons().stream().map(Refusal::reason).anyMatch(LIMITS::contains);
        return isPlain && exceedsLimit ? planStreamsFirst(previous, lost).orElse(result) : result;
    }

    /**
     * Plans the next stage of a change that must precede a failback and another version, since these start servers with the declared
     * configurations, or keep the installed ones. It has nothing to do if neither is due, or if such a server would work with the
     * others and with its store.
     */
    public Result planPrerequisites(PreviousConfiguration previous, List<ServerName> removed) {
        List<ServerName> lost = List.copyOf(new TreeSet<>(Lists.concat(removed, findLostServers(previous))));
        if (lost.isEmpty() && findNextVersion().isEmpty()) {
            return NO_PREREQUISITES;
        }
        Result ofServers = plan(previous, ChangeScope.of(List.of()), Restarts.AS_NEEDED, lost, Staging.PREREQUISITES);
        return ofServers.equals(NO_PREREQUISITES) && findNextVersion().isPresent()
                ? planStreamsFirst(previous, lost).orElse(ofServers)
                : ofServers;
    }

    /** Plans the same for a version that the topology need not declare. */
    public Result planPrerequisitesOf(ServerVersion version, PreviousConfiguration previous) {
        requestedVersion = version;
        return planPrerequisites(previous, List.of());
    }

    private Optional<ServerVersion> findNextVersion() {
        return Optional.ofNullable(requestedVersion).or(() -> ClusterDiagnosis.findPendingUpgrade(input));
    }

    private Prerequisites findPrerequisites() {
        return new Prerequisites(
                target, snapshot, findNextVersion().or(snapshot::oldestVersion).orElseThrow());
    }

    /** Plans the edits of the streams that restarted servers would not load; empty if the topology has none. */
    private Optional<Result> planStreamsFirst(PreviousConfiguration previous, List<ServerName> lost) {
        List<StreamId> streams = findPrerequisites().findStreams();
        return streams.isEmpty()
                ? Optional.empty()
                : planPart(previous, ChangeScope.ofStreams(streams), lost).ifPlanned();
    }

    /** Plans a stage with the declared settings of some servers or streams, whatever version runs. */
    private Result planPart(PreviousConfiguration previous, ChangeScope scope, List<ServerName> lost) {
        return new ChangePlanner(
                        comparison,
                        forecast.with(input.endingIntermediates()),
                        target,
                        hosting,
                        installed,
                        intermediate)
                .planChange(previous, scope, Restarts.AS_NEEDED, lost);
    }

    private Result plan(
            PreviousConfiguration previous,
            ChangeScope scope,
            Restarts restarts,
            List<ServerName> lost,
            Staging staging) {
        List<ServerName> removed = Lists.without(lost, standIns);
        var baseline = new ServerBaseline(comparison, snapshot, target);
        ResolvedTopology previousTopology = ClusterDifferences.topologyOf(previous);
        if (previousTopology != null) {
            running.noteManualChanges(previousTopology);
        }
        List<ServerName> mustNotJoin = Lists.concat(
                scope.filter(Lists.without(running.findRemovedServers(previous), lost)),
                removed.stream().filter(scope.targetedServers()::contains).toList());
        if (!mustNotJoin.isEmpty()) {
            return resultOf(new PlanResult.Refused(List.of(ClusterDifferences.refuseRemovedServers(mustNotJoin))));
        }
        Differences differences = running.findDifferences(previous, scope, baseline, removed);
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
                        staging == Staging.PREREQUISITES || input.source().isAmongIntermediates()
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
        if (staging == Staging.PREREQUISITES) {
            if (!stages.wouldCutOffAStartedServer(changes)
                    && refilled.isEmpty()
                    && !findPrerequisites().include(changes)
                    && intermediate.configurations().isEmpty()) {
                return NO_PREREQUISITES;
            }
            notices.add("The running servers change first, because a server that starts would not work before that.");
        }
        Optional<Result> withoutArbiters = staging == Staging.ALLOWED || staging == Staging.PREREQUISITES
                ? planRemovalOfArbiters(
                        previous, lost, () -> staging == Staging.PREREQUISITES || needsStages(stages, changes))
                : Optional.empty();
        if (withoutArbiters.isPresent()) {
            return withoutArbiters.get();
        }
        IntermediateStages.Result way = findObstacleToStages(staging, lost)
                .map(cause -> stages.refuse(changes, cause))
                .orElseGet(() -> stages.derive(changes));
        List<Refusal> refusals = new ChangeRefusals(comparison, snapshot, target)
                .find(
                        changes,
                        way.obstacles(),
                        staging == Staging.NONE ? Optional.empty() : Optional.of(findFormerAccounts()));
        if (!refusals.isEmpty()) {
            return resultOf(new PlanResult.Refused(refusals));
        }
        if (!way.stages().isEmpty()) {
            return planIntermediate(
                    way.stages().get(0).keeping(findFormerAccounts().findKept()), previous, lost, staging);
        }
        if (staging == Staging.PREREQUISITES) {
            return planPart(
                    previous,
                    ChangeScope.of(
                            filterRunning(ServerModel.names(target.backbone().servers()))),
                    lost);
        }
        Optional<Result> aroundReplacements =
                staging == Staging.ALLOWED ? planServersAroundReplacements(previous, changes, lost) : Optional.empty();
        if (aroundReplacements.isPresent()) {
            return aroundReplacements.get();
        }
        Scenario.Converge scenario = buildScenario(changes, differences, scope, restarts)
                .withLostServers(lost)
                .with(refilled.isEmpty() ? null : StoreChange.of(refilled, snapshot));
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
            result = withUnknownEffectsBesideLosses(VanishedStreams.warn(found, input, previousTopology));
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

    private boolean needsStages(IntermediateStages stages, List<ServerChange> changes) {
        return !stages.derive(changes).stages().isEmpty()
                || new ReplacementConfiguration(target, input.snapshot()).areIntermediate();
    }

    /** No stage configures an arbiter, so those that are left from a drain leave first. */
    private Optional<Result> planRemovalOfArbiters(
            PreviousConfiguration previous, List<ServerName> lost, BooleanSupplier isNeeded) {
        List<ServerName> arbiters = findRunningArbiters();
        return arbiters.isEmpty() || !isNeeded.getAsBoolean()
                ? Optional.empty()
                : planChange(previous, ChangeScope.of(arbiters), Restarts.AS_NEEDED, lost)
                        .ifPlanned();
    }

    private List<ServerName> findRunningArbiters() {
        return ServerModel.names(RunningStandbys.find(
                Role.ARBITER, RunningStandbys.addTo(target, snapshot).backbone(), snapshot));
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
                Lists.without(ServerModel.names(target.backbone().servers()), Lists.without(lost, standIns));
        List<ServerName> up =
                snapshot.ownClusterServers().stream().map(ServerState::name).toList();
        boolean isComplete = forecast.configuredServers().stream().allMatch(intermediate::contains)
                && new TreeSet<>(declared).equals(new TreeSet<>(up));
        if (!isComplete) {
            return Optional.of("other servers run than the declared ones");
        }
        return ClusterDiagnosis.findPendingUpgrade(input)
                .filter(version -> staging != Staging.PREREQUISITES)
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
        if (replacements.areIntermediate() && !findRunningArbiters().isEmpty()) {
            return Optional.of(resultOf(new PlanResult.Refused(
                    List.of(Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                    Streams cannot be replaced now: clients would reach their incomplete copies through %s, which the meta
                    group needs while servers are down.
                    Keep the previous settings of these streams in the topology until those servers are back.""", findRunningArbiters())))));
        }
        var all = new TreeSet<>(
                Lists.concat(ServerModel.names(target.backbone().servers()), running.undeclaredServers()));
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
        // If no server must change, the refusal is left to the plan that follows the replacements. They can
        // remove its cause, such as a copy whose restore has failed.
        boolean needsServers = !changing.isEmpty() || replacements.find().isPresent();
        return Optional.of(result).filter(found -> needsServers && found.plan() instanceof PlanResult.Refused);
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
                        && !running.retaggedServers().contains(change.name()));
    }

    /** Returns a phrase for each difference from the topology that these plans leave as it is. */
    public List<String> findUnplannedChanges(PreviousConfiguration previous, List<Plan> plans) {
        var unplanned = new UnplannedChanges(input, plans);
        if (plans.stream().anyMatch(plan -> plan.scenario().changesEntireTopology())) {
            return unplanned.describe(List.of(), List.of(), /* isDisplaced= */ false);
        }
        var away = new ArrayList<>(findLostServers(previous));
        away.addAll(findUnreachableServers(ClusterDifferences.topologyOf(previous), target, snapshot));
        if (unplanned.bringServersBack()) {
            away.addAll(running.absentServers(target)); // They may return under other names.
        }
        var everything = new ChangeScope(List.of(), snapshot, target);
        List<ServerChange> servers = running
                .findDifferences(previous, everything, new ServerBaseline(comparison, snapshot, target), away)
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
                    new Scenario.Purge(running.findLeavingServers(
                            running.asItRuns(previous).backbone()))));
        }
        // A purge does not stop a running peer.
        running.noteManualStops(running.undeclaredServers().stream()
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

    /** Returns the servers that the cluster has failed over from. */
    public List<ServerName> findLostServers(PreviousConfiguration previous) {
        return running.findLostServers(previous);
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
        found.addAll(ConfigurationChanges.ofPasswords(found, target.backbone()));
        if (previous != null && changes.stream().anyMatch(ServerChange::accountsChange)) {
            found.addAll(ConfigurationChanges.ofAccounts(comparison.accounts(running.asItRuns(previous), target)));
        }
        return new UnreportedSettings(comparison.compiler(), snapshot, target.backbone(), installed)
                .name(ConfigurationChanges.withUnknownEffects(found, changes, comparison.effectsOn(target)), changes);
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
