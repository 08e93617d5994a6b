package io.stretchc.application.plan;

import io.stretchc.application.importer.ConfFiles;
import io.stretchc.application.importer.ReportedServers;
import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Comparisons;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.FileArgument;
import io.stretchc.application.session.LiveProcesses;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.LocalCluster;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.change.baseline.ChangePlanner;
import io.stretchc.change.baseline.ChangePlanner.Hosting;
import io.stretchc.change.baseline.ChangePlanner.Restarts;
import io.stretchc.change.baseline.ChangeScope;
import io.stretchc.change.baseline.InstalledState;
import io.stretchc.change.baseline.PreviousConfiguration;
import io.stretchc.change.baseline.UnstagedRouteCredentials;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.membership.OfflineClusters;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.simulate.Forecast;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The goal of making a cluster what its topology declares. It reads the previous configuration, lets the
 * {@link ChangePlanner} plan, and prints the planner's notices.
 */
public final class ConfigChangeGoal implements PlanCreator.Goal {
    private final Console console;
    private final @Nullable String from;
    private final List<String> targets;
    private final Restarts restarts;
    private final Set<String> printedNotices = new HashSet<>();
    private List<ServerName> unseen = List.of();
    private boolean upgradesDirectly;

    /**
     * Creates the goal.
     *
     * @param from the file with the topology that the servers run now, or their configuration files; null if not given
     * @param targets the servers, sites and streams ({@code ACCOUNT/STREAM}) to change; empty for all
     * @param restarts which servers restart even if they would only reload, or not change at all
     */
    public ConfigChangeGoal(Console console, @Nullable String from, List<String> targets, Restarts restarts) {
        this.console = console;
        this.from = from;
        this.targets = targets;
        this.restarts = restarts;
    }

    /** Returns the goal without options: change the whole cluster, starting from what its servers report. */
    public static ConfigChangeGoal withDefaults(Console console) {
        return new ConfigChangeGoal(console, null, List.of(), Restarts.AS_NEEDED);
    }

    /** Returns this goal with an upgrade that skips an intermediate version. */
    public ConfigChangeGoal withDirectUpgrade() {
        var goal = new ConfigChangeGoal(console, from, targets, restarts);
        goal.upgradesDirectly = true;
        return goal;
    }

    /** Returns a scenario of the decision table as the operator wants it. */
    Scenario withOptions(Scenario scenario) {
        return scenario instanceof Scenario.Upgrade upgrade && upgradesDirectly ? upgradeTo(upgrade.to()) : scenario;
    }

    Scenario.Upgrade upgradeTo(ServerVersion version) {
        return new Scenario.Upgrade(version, upgradesDirectly);
    }

    /**
     * Returns the goal of removing every trace of servers that the topology does not declare.
     *
     * @param from the file with the topology that declared them; null if not given
     */
    public static PlanCreator.Goal purgeGoal(Console console, @Nullable String from) {
        return (topology, input) -> {
            ResolvedTopology target =
                    topology.withCurrentNames(input.snapshot()).topology();
            ResolvedTopology previous = from == null
                    ? null
                    : TopologyLoader.read(console, from, target.backbone().version());
            return printNotices(
                    console,
                    plannerFor(console, topology, Forecast.of(input), target).planPurge(previous));
        };
    }

    /** Plans the change. Servers that the cluster has failed over from stay away. */
    @Override
    public PlanResult plan(LiveTopology topology, PlanInput input) {
        List<ServerName> offline =
                OfflineClusters.of(topology.topology(), input.snapshot()).servers();
        return plan(
                topology,
                Forecast.of(input),
                (planner, previous, scope) -> planner.planChange(
                        previous,
                        scope,
                        restarts,
                        Stream.concat(planner.findLostServers(previous).stream(), offline.stream())
                                .toList()));
    }

    /** Plans the change for a cluster that has failed over from exactly these servers. */
    PlanResult planWithout(List<ServerName> lost, LiveTopology topology, Forecast forecast) {
        return planStage(
                topology,
                forecast,
                (planner, previous, scope) -> planner.planNextStage(previous, scope, restarts, lost));
    }

    /** Plans the part of the change that must precede a failback and an upgrade. */
    PlanResult planPrerequisites(List<ServerName> lost, LiveTopology topology, Forecast forecast) {
        return planStage(topology, forecast, (planner, previous, scope) -> planner.planPrerequisites(previous, lost));
    }

    /** Plans the part of the change that must precede an upgrade or a rollback to a version. */
    PlanResult planPrerequisitesOf(ServerVersion version, LiveTopology topology, Forecast forecast) {
        return planStage(
                topology, forecast, (planner, previous, scope) -> planner.planPrerequisitesOf(version, previous));
    }

    private PlanResult planStage(LiveTopology topology, Forecast forecast, Planning planning) {
        return forecast.hasDeclaredSettings()
                ? new PlanResult.NothingToDo("An earlier stage applies the topology.")
                : plan(topology, forecast, planning);
    }

    /** Returns a phrase for each difference from the topology that these plans leave as it is. */
    List<String> findUnplannedChanges(LiveTopology topology, PlanInput input, List<Plan> plans) {
        ResolvedTopology target = topology.withCurrentNames(input.snapshot()).topology();
        var quiet = new ConfigChangeGoal(console.withoutMessages(), from, targets, restarts);
        return new ChangePlanner(Comparisons.of(console), input, target, hostingOf(topology))
                .findUnplannedChanges(quiet.readPreviousConfiguration(topology, input.snapshot(), target), plans);
    }

    private interface Planning {
        ChangePlanner.Result plan(ChangePlanner planner, PreviousConfiguration previous, ChangeScope scope);
    }

    private PlanResult plan(LiveTopology topology, Forecast forecast, Planning planning) {
        PlanInput input = forecast.input();
        ResolvedTopology target = topology.withCurrentNames(input.snapshot()).topology();
        var scope = new ChangeScope(targets, input.snapshot(), target);
        Optional<Refusal> unknownTarget = scope.findUnknownTarget();
        if (unknownTarget.isPresent()) {
            return new PlanResult.Refused(List.of(unknownTarget.get()));
        }
        PreviousConfiguration previous = readPreviousConfiguration(topology, input.snapshot(), target);
        InstalledState installed = readInstalledState(console, topology, forecast);
        var planner = new ChangePlanner(Comparisons.of(console), forecast, target, hostingOf(topology), installed);
        ChangePlanner.Result result = planning.plan(planner, previous, scope);
        if (hostingOf(topology) == Hosting.EXTERNAL && !hasStageForRouteCredentials(forecast, result.plan())) {
            var check = new UnstagedRouteCredentials(Comparisons.of(console), forecast.observed(), target, installed);
            Optional<Refusal> refusal = findRefusal(check, previous, result.plan());
            if (refusal.isPresent()) {
                return new PlanResult.Refused(List.of(refusal.get()));
            }
        }
        if (forecast.plans().isEmpty()) {
            unseen = result.unseen();
        }
        if (forecast.plans().isEmpty() || result.plan() instanceof PlanResult.Planned) {
            result.notices().stream().filter(printedNotices::add).forEach(console::say);
        }
        return result.plan();
    }

    private static boolean hasStageForRouteCredentials(Forecast forecast, PlanResult result) {
        Stream<Plan> planned = result instanceof PlanResult.Planned found ? Stream.of(found.plan()) : Stream.empty();
        return Stream.concat(forecast.plans().stream(), planned)
                .flatMap(plan -> Stream.ofNullable(plan.topology().intermediate()))
                .anyMatch(configuration -> configuration.previousCredentials() != null);
    }

    private Optional<Refusal> findRefusal(
            UnstagedRouteCredentials check, PreviousConfiguration previous, PlanResult result) {
        List<ServerName> configured = result instanceof PlanResult.Planned planned
                ? planned.plan().steps().stream()
                        .map(Step::action)
                        .filter(action -> action.is(Trait.CONFIGURES_SERVER))
                        .flatMap(action -> Stream.ofNullable(action.server()))
                        .toList()
                : List.of();
        if (result instanceof PlanResult.Refused || (!targets.isEmpty() && configured.isEmpty())) {
            return Optional.empty();
        }
        return check.refusePartialChange(targets.isEmpty() ? List.of() : configured)
                .or(() -> check.refuseOtherFiles(previous))
                .or(() -> restarts == Restarts.AS_NEEDED && !configured.isEmpty()
                        ? check.refuseOtherValues(previous)
                        : Optional.empty());
    }

    @Override
    public Optional<ConfigChangeGoal> findChangeGoal() {
        return Optional.of(this);
    }

    @Override
    public List<ServerName> unseenServers() {
        return unseen;
    }

    /** Returns the file that describes what the servers run now, if the operator has named one. */
    Optional<String> findPreviousFile() {
        return Optional.ofNullable(from);
    }

    @Override
    public boolean coversWholeTopology(PlanResult result) {
        return targets.isEmpty();
    }

    private static ChangePlanner plannerFor(
            Console console, LiveTopology topology, Forecast forecast, ResolvedTopology target) {
        return new ChangePlanner(
                Comparisons.of(console),
                forecast,
                target,
                hostingOf(topology),
                readInstalledState(console, topology, forecast));
    }

    private static InstalledState readInstalledState(Console console, LiveTopology topology, Forecast forecast) {
        ClusterSnapshot observed = forecast.observed();
        return topology.hosts()
                .map(hosts -> hosts.readInstalledState(observed))
                .orElseGet(() -> new LiveProcesses(console, Comparisons.of(console), observed).read(topology));
    }

    private static Hosting hostingOf(LiveTopology topology) {
        return topology.localCluster().isPresent() ? Hosting.LOCAL : Hosting.EXTERNAL;
    }

    private static PlanResult printNotices(Console console, ChangePlanner.Result result) {
        result.notices().forEach(console::say);
        return result.plan();
    }

    /** The topology that a local cluster has recorded takes precedence over {@code --from}. */
    private PreviousConfiguration readPreviousConfiguration(
            LiveTopology topology, ClusterSnapshot snapshot, ResolvedTopology target) {
        ResolvedTopology applied = readAppliedTopology(console, topology);
        if (applied != null) {
            if (from != null) {
                console.say("`--from` is ignored: a lab compares with the topology that was last applied to it.");
            }
            LocalCluster lab = topology.localCluster().orElseThrow();
            var hiding = IntermediateConfiguration.hiding(lab.findHiddenStreams());
            return new PreviousConfiguration.AppliedTopology(
                    applied,
                    lab.findBegunTopologies().stream()
                            .map(file -> readLabTopology(console, topology, file))
                            .flatMap(begun -> hiding.hiddenStreams().isEmpty()
                                    ? Stream.of(begun)
                                    : Stream.of(begun, hiding.applyTo(begun)))
                            .toList());
        }
        if (from == null) {
            return new PreviousConfiguration.Unknown();
        }
        if (FileArgument.kindOf(from).describesServers()) {
            return readConfigurationFiles(from, snapshot, target);
        }
        ServerVersion version = target.backbone().version();
        return new PreviousConfiguration.ClaimedTopology(
                from, TopologyLoader.read(console, from, version), new GitTopologyRevisions(console, from, version));
    }

    private PreviousConfiguration readConfigurationFiles(
            String name, ClusterSnapshot snapshot, ResolvedTopology target) {
        try {
            List<ServerConf> files = ConfFiles.read(List.of(name), target.backbone(), console);
            ReportedServers.describeDifferences(files, snapshot).forEach(console::say);
            return new PreviousConfiguration.ConfigurationFiles(name, files);
        } catch (ConfException e) {
            throw new CommandExitException(ExitCode.INVALID, e.getMessage());
        }
    }

    /** Reads the topology that was last applied to a local cluster; null for any other cluster. */
    public static @Nullable ResolvedTopology readAppliedTopology(Console console, LiveTopology topology) {
        return topology.localCluster()
                .flatMap(LocalCluster::findAppliedTopology)
                .map(file -> readLabTopology(console, topology, file))
                .orElse(null);
    }

    private static ResolvedTopology readLabTopology(Console console, LiveTopology topology, Path file) {
        return topology.translateAccounts(TopologyLoader.read(
                console, file.toString(), topology.topology().backbone().version()));
    }
}
