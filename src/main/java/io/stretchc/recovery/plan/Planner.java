package io.stretchc.recovery.plan;

import io.stretchc.cluster.snapshot.UnloadedReplicas;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.ConnectedClusterLosses;
import io.stretchc.recovery.plan.context.PlanPreconditions;
import io.stretchc.recovery.plan.context.PlanPreconditions.Purpose;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.Readmission;
import io.stretchc.recovery.plan.context.ReturningServers;
import io.stretchc.recovery.plan.context.StoppedReplicas;
import io.stretchc.recovery.plan.context.StrandedServer;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.converge.ConvergePlanner;
import io.stretchc.recovery.plan.converge.StrandedChangePlanner;
import io.stretchc.recovery.plan.converge.UnreplacedStreams;
import io.stretchc.recovery.plan.diagnosis.RepairSelector;
import io.stretchc.recovery.plan.failback.HomePlanner;
import io.stretchc.recovery.plan.failback.ReadmitPlanner;
import io.stretchc.recovery.plan.failback.RestorePlanner;
import io.stretchc.recovery.plan.failback.ReturnPlanner;
import io.stretchc.recovery.plan.failover.BridgePlanner;
import io.stretchc.recovery.plan.failover.FallbackPlanner;
import io.stretchc.recovery.plan.failover.RecoverPlanner;
import io.stretchc.recovery.plan.hosts.StartPlanner;
import io.stretchc.recovery.plan.maintenance.EvacuatePlanner;
import io.stretchc.recovery.plan.maintenance.FlagRemovalPlanner;
import io.stretchc.recovery.plan.maintenance.PurgePlanner;
import io.stretchc.recovery.plan.maintenance.RebalancePlanner;
import io.stretchc.recovery.plan.maintenance.ReplacePlanner;
import io.stretchc.recovery.plan.maintenance.StalePeers;
import io.stretchc.recovery.plan.maintenance.UpgradePlanner;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Creates the plan for a scenario. Planning is a pure function of the topology, the snapshot and the scenario: it does
 * no I/O, and the same input gives the same plan.
 *
 * <ol>
 *   <li>Join the topology and the snapshot into a {@link PlanningContext}: reachable servers, members of the meta
 *       group, and a {@link StreamAssessment} for each stream.
 *   <li>Run the {@link PlanPreconditions} for this kind of plan. If any fails, return {@link PlanResult.Refused}.
 *   <li>Create the scenario's planner (see the methods below), and let it decide what happens to each server and
 *       stream. It refuses if it finds no safe choice, such as for a stream without a destination.
 *   <li>Let it build the steps in order. Each step has preconditions, postconditions, a timeout, a risk and manual
 *       instructions. If no step would change anything, return {@link PlanResult.NothingToDo}.
 *   <li>Assemble the plan: add the steps for mirrors and sourcing streams, the warnings that follow from the steps, the
 *       loss report and the point of no return. Return {@link PlanResult.Planned}.
 * </ol>
 *
 * <p>{@link AbstractScenarioPlanner} defines steps 3 to 5. Two things happen elsewhere: the package {@code diagnosis}
 * chooses the scenario if the operator names none, and {@code recovery.simulate} verifies the finished plan.
 *
 * <p>To add a scenario, add a record to {@link Scenario}, a method here, a {@link Purpose} with its checks, and a
 * subclass of {@link AbstractScenarioPlanner}. The compiler then lists the other visitors that need a method.
 */
public final class Planner implements Scenario.Visitor<PlanResult> {
    private final PlanInput input;

    private Planner(PlanInput input) {
        this.input = input;
    }

    /** Returns the plan for a scenario, the reasons why there is none, or that there is nothing to do. */
    public static PlanResult plan(PlanInput input, Scenario scenario) {
        return scenario.accept(new Planner(input));
    }

    /** Returns the scenario that completes a plan, whatever the goal; empty if it needs none. */
    public static Optional<Scenario> findScenarioAfter(Plan plan, ClusterModel cluster) {
        return FlagRemovalPlanner.findScenarioAfter(plan, cluster);
    }

    @Override
    public PlanResult recover(Scenario.Recover scenario) {
        PlanningContext context = contextForSite(scenario.site());
        return planIfAllowed(Purpose.RECOVER, context, () -> new RecoverPlanner(context, scenario));
    }

    @Override
    public PlanResult bridge(Scenario.Bridge scenario) {
        PlanningContext context = contextForSite(scenario.site());
        return planIfAllowed(Purpose.BRIDGE, context, () -> new BridgePlanner(context, scenario));
    }

    @Override
    public PlanResult restore(Scenario.Restore scenario) {
        PlanningContext context = contextForSite(scenario.site());
        if (scenario.sameNames()) {
            return planReadmission(scenario, context, Readmission.ofSite(context));
        }
        ReturningServers returningServers = ReturningServers.underNewNames(context);
        Purpose purpose = returningServers.isSiteIntact(context) ? Purpose.NO_STREAM_MOVES : Purpose.RESTORE;
        return planUnlessRefused(
                context,
                PlanPreconditions.refusalsForRejoin(purpose, context, returningServers),
                () -> new RestorePlanner(context, scenario, returningServers));
    }

    @Override
    public PlanResult bringBack(Scenario.Return scenario) {
        PlanningContext context = contextForSite(scenario.site());
        ReturningServers returningServers = ReturningServers.underOwnNames(context);
        return planUnlessRefused(
                context,
                PlanPreconditions.refusalsForRejoin(Purpose.RETURN, context, returningServers),
                () -> new ReturnPlanner(context, scenario, returningServers));
    }

    @Override
    public PlanResult readmit(Scenario.Readmit scenario) {
        PlanningContext context = contextForCluster();
        return planReadmission(scenario, context, Readmission.ofServers(context, scenario));
    }

    private static PlanResult planReadmission(Scenario scenario, PlanningContext context, Readmission readmission) {
        return planUnlessRefused(
                context,
                PlanPreconditions.refusalsForReadmission(context, readmission),
                () -> new ReadmitPlanner(context, scenario, readmission));
    }

    @Override
    public PlanResult replace(Scenario.Replace scenario) {
        PlanningContext context = contextForCluster();
        return planIfAllowed(Purpose.REPLACE, context, () -> new ReplacePlanner(context, scenario));
    }

    /**
     * Plans a purge. If that is refused and a stream has lost its quorum with the stale peers, the result is the plan
     * that recovers from their loss, provided that there is one.
     */
    @Override
    public PlanResult purge(Scenario.Purge scenario) {
        PlanningContext context = contextForCluster();
        var stalePeers = new StalePeers(context);
        PlanResult purge = planIfAllowed(Purpose.PURGE, context, () -> new PurgePlanner(context, scenario, stalePeers));
        List<String> deadMembers = stalePeers.findDeadMembersBlockingQuorum();
        if (!(purge instanceof PlanResult.Refused) || deadMembers.isEmpty()) {
            return purge;
        }
        SiteName lostServers = FailureScope.encode(deadMembers);
        PlanResult recovery = plan(input.withFailureScope(lostServers), new Scenario.Recover(lostServers));
        return recovery instanceof PlanResult.Planned ? recovery : purge;
    }

    @Override
    public PlanResult fallback(Scenario.Fallback scenario) {
        PlanningContext context = contextForCluster();
        if (scenario.undo()) {
            return planUnlessRefused(
                    context,
                    PlanPreconditions.refusalsForStreams(Purpose.HOME, context, scenario.streams()),
                    () -> HomePlanner.undoingFallback(context, scenario));
        }
        return planUnlessRefused(
                context,
                PlanPreconditions.refusalsForStreams(Purpose.FALLBACK, context, scenario.streams()),
                () -> new FallbackPlanner(context, scenario));
    }

    @Override
    public PlanResult home(Scenario.Home scenario) {
        PlanningContext context = contextForCluster();
        return planIfAllowed(Purpose.HOME, context, () -> HomePlanner.forAllStreams(context, scenario));
    }

    @Override
    public PlanResult rebalance(Scenario.Rebalance scenario) {
        PlanningContext context = contextWithRunningNames();
        return planIfAllowed(Purpose.REBALANCE, context, () -> new RebalancePlanner(context, scenario));
    }

    @Override
    public PlanResult refill(Scenario.Refill scenario) {
        return planIfAllowed(
                Purpose.NO_STREAM_MOVES,
                contextForCluster(),
                () -> RepairSelector.createPlanner(contextWithRunningNames()));
    }

    @Override
    public PlanResult upgrade(Scenario.Upgrade scenario) {
        var context = new PlanningContext(input.withRunningReplacements().withCredentialsForDeclaredStreams(), null);
        if (scenario.removesFlag()) {
            return planIfAllowed(Purpose.UPGRADE, context, () -> new FlagRemovalPlanner(context, scenario));
        }
        Purpose purpose =
                UpgradePlanner.findStrandedServer(context, scenario.to()).isPresent()
                        ? Purpose.STRANDED_SERVER
                        : Purpose.UPGRADE;
        return planIfAllowed(purpose, context, () -> new UpgradePlanner(context, scenario));
    }

    @Override
    public PlanResult converge(Scenario.Converge requested) {
        Scenario.Converge scenario = requested.restartingInsteadOfReloading(
                new UnloadedReplicas(input.snapshot()).serversIncludingSuspects());
        PlanInput current = input.withRunningReplacements().withCredentialsForDeclaredStreams();
        PlanningContext observed = PlanningContext.ofChange(current, scenario::changes);
        Optional<ServerModel> stranded = StrandedServer.find(observed)
                .filter(server -> scenario.reconfigured().contains(server.name()));
        if (scenario.storeChange() != null && stranded.isPresent()) {
            return new PlanResult.Refused(List.of(Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                    The encryption key and `store_dir` cannot be changed while a server is down, because the others restart empty.

                    If an `apply` has stopped it, run that again. Otherwise start the server with its previous configuration.""")));
        }
        if (stranded.isPresent()) {
            Scenario.Converge limited = scenario.limitedToServers(stranded.get().name());
            return planIfAllowed(
                    Purpose.STRANDED_SERVER,
                    observed,
                    () -> new StrandedChangePlanner(observed, limited, stranded.get()));
        }
        List<StreamAssessment> deleted = ConvergePlanner.findStreamsToDelete(observed, scenario);
        PlanningContext context = deleted.isEmpty()
                ? observed
                : PlanningContext.ofChange(
                        current.withoutStreams(
                                deleted.stream().map(StreamAssessment::id).toList()),
                        scenario::changes);
        Purpose purpose = scenario.restart().isEmpty() && scenario.reboot().isEmpty()
                ? Purpose.CONVERGE
                : Purpose.CONVERGE_WITH_RESTARTS;
        PlanResult result = new UnreplacedStreams(current)
                .refuse(
                        scenario,
                        planIfAllowed(purpose, context, () -> new ConvergePlanner(context, scenario, deleted)));
        if (!(result instanceof PlanResult.NothingToDo nothing)) {
            return result;
        }
        return context.unloaded().all().isEmpty()
                ? new StoppedReplicas(context).qualify(nothing, scenario)
                : new PlanResult.Refused(List.of(context.refuseForUnloadedReplicas()));
    }

    @Override
    public PlanResult evacuate(Scenario.Evacuate scenario) {
        PlanningContext context = contextWithRunningNames();
        return planIfAllowed(Purpose.EVACUATE, context, () -> new EvacuatePlanner(context, scenario));
    }

    @Override
    public PlanResult start(Scenario.Start scenario) {
        return new StartPlanner(new PlanningContext(input, scenario.site()), scenario).plan();
    }

    /** Such a plan has only the steps that {@code HostSteps} adds. */
    @Override
    public PlanResult updateHosts(Scenario.UpdateHosts scenario) {
        return new PlanResult.NothingToDo("The cluster needs no change.");
    }

    private PlanningContext contextForSite(SiteName site) {
        return new PlanningContext(input, site);
    }

    private PlanningContext contextForCluster() {
        return new PlanningContext(input, null);
    }

    /** Returns a context in which running replacements count as the declared servers that they replaced. */
    private PlanningContext contextWithRunningNames() {
        return new PlanningContext(input.withRunningReplacements(), null);
    }

    private static PlanResult planIfAllowed(
            Purpose purpose, PlanningContext context, Supplier<AbstractScenarioPlanner> planner) {
        return planUnlessRefused(context, PlanPreconditions.refusals(purpose, context), planner);
    }

    /** The planner is created only if there are no refusals, because its constructor may rely on the preconditions. */
    private static PlanResult planUnlessRefused(
            PlanningContext context, List<Refusal> refusals, Supplier<AbstractScenarioPlanner> planner) {
        return refusals.isEmpty()
                ? ConnectedClusterLosses.addTo(planner.get().plan(), context)
                : new PlanResult.Refused(refusals);
    }
}
