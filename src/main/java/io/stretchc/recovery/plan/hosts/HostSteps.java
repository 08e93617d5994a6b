package io.stretchc.recovery.plan.hosts;

import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Adds to a plan what the hosts need besides. No snapshot shows these steps, so scenario planners know nothing of them.
 *
 * <ul>
 *   <li>After the first checks: fence the servers that are lost, and install or adopt those that the plan needs.
 *   <li>Before the verification: bring the standby servers and the boot checks up to date.
 * </ul>
 *
 * @param outdated returns the servers on inspected hosts that are not prepared for a version of nats-server
 */
public record HostSteps(
        PlanInput input, HostInventory inventory, Function<ServerVersion, List<ServerLocation>> outdated) {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final String DENIAL_REASON =
            "The other site may have become the primary. Before any server starts, all"
                    + " get the configuration of the topology, with permissions that deny publishing to the streams.";

    /** Returns the plan with the steps for its hosts, and with the places of the old stores. */
    public PlanResult.Planned addTo(PlanResult.Planned planned) {
        var result = new PlanResult.Planned(addSteps(planned.plan()), planned.warnings());
        return new OldStores(input, inventory)
                .describe(planned.plan())
                .map(result::withWarning)
                .orElse(result);
    }

    /** Does the same for a stage that follows others. These may start a server that the inventory has as lost, so it fences none. */
    public PlanResult.Planned addToLaterStage(PlanResult.Planned planned) {
        PlanResult.Planned complete = addTo(planned);
        Plan plan = complete.plan();
        List<Step> steps = plan.steps().stream()
                .filter(step -> step.action().fencedServers().isEmpty())
                .toList();
        return new PlanResult.Planned(with(plan, plan.scenario(), steps), complete.warnings());
    }

    private Plan addSteps(Plan plan) {
        List<Step> original = plan.steps();
        int firstChange = (int)
                original.stream().takeWhile(step -> isCheck(step.action())).count();
        int verification = (int) original.stream()
                .takeWhile(step -> step.action().completionEvidence() != Action.CompletionEvidence.INVARIANTS)
                .count();
        List<ServerLocation> preparedFirst = findServersToPrepareFirst(plan);
        var steps = new ArrayList<>(original.subList(0, firstChange));
        fenceStep(plan).ifPresent(steps::add);
        prepareStep("prepare-hosts", preparedFirst, plan.version(), plan.scenario())
                .ifPresent(steps::add);
        steps.addAll(original.subList(firstChange, verification));
        prepareStep("update-hosts", findServersToPrepareLast(plan, preparedFirst), finalVersion(plan), plan.scenario())
                .ifPresent(steps::add);
        steps.addAll(original.subList(verification, original.size()));
        return with(plan, plan.scenario(), steps);
    }

    /** Returns the plan for a cluster that needs no change; it is empty if the hosts need none either. */
    public Plan planUpdate() {
        return addSteps(emptyPlan(
                "The cluster needs no change, but its " + wording().places() + " are not prepared for every failure."));
    }

    /** Returns a plan that only fences servers. */
    public Plan planFencing(List<ServerLocation> servers, FenceServers.Cause cause) {
        String nextStep = cause == FenceServers.Cause.PROMOTION ? "" : " Then run `plan` again.";
        Plan empty = emptyPlan(wording().fencingStrategy() + nextStep);
        return with(empty, empty.scenario(), List.of(fenceStep(servers, cause)));
    }

    private HostWording wording() {
        return HostWording.of(input.topology().source());
    }

    private Plan emptyPlan(String strategy) {
        return with(Plan.empty(input, strategy), new Scenario.UpdateHosts(), List.of());
    }

    private static boolean isCheck(Action action) {
        return action.is(Trait.CHECKS_REACHABILITY) || isAttestation(action);
    }

    private static boolean isAttestation(Action action) {
        return action.completionEvidence() == Action.CompletionEvidence.OPERATOR_CONFIRMATION;
    }

    private Optional<Step> fenceStep(Plan plan) {
        List<ServerLocation> restarted = plan.scenario() instanceof Scenario.Start start && start.deniesWrites()
                ? start.locations().stream()
                        .filter(server -> inventory.isInState(server, InstalledServer.State.RUNNING))
                        .toList()
                : List.of();
        if (!restarted.isEmpty()) {
            return Optional.of(fenceStep(restarted, FenceServers.Cause.PARTITIONED));
        }
        List<ServerLocation> declaredLost = findServersDeclaredLost(plan);
        if (!declaredLost.isEmpty()) {
            return Optional.of(fenceStep(declaredLost, FenceServers.Cause.FAILOVER));
        }
        List<ServerLocation> returned = inventory.findUnfencedLostServers().stream()
                .filter(server -> !inventory.isInState(server, InstalledServer.State.RUNNING))
                .toList();
        return returned.isEmpty() ? Optional.empty() : Optional.of(fenceStep(returned, FenceServers.Cause.RETURNED));
    }

    private List<ServerLocation> findServersDeclaredLost(Plan plan) {
        Scenario scenario = plan.scenario();
        if (scenario instanceof Scenario.Converge change) {
            return isAttested(plan) ? findUnrecordedLoss(change) : List.of();
        }
        SiteName site = scenario.lost();
        if (!scenario.assumesPermanentLoss()) {
            return List.of();
        }
        return input.withFailureScope(site)
                .topology()
                .backbone()
                .all()
                .filter(model -> model.isDeclared() && model.role() != Role.STAND_IN)
                .filter(model -> scenario.servers().contains(model.name())
                        || (site != null && site.equals(model.site()) && mayHaveRun(model)))
                .map(ServerLocation::of)
                .toList();
    }

    /** Returns whether the operator confirms in a plan that the unreachable servers are down. */
    public static boolean isAttested(Plan plan) {
        return plan.steps().stream().anyMatch(step -> isAttestation(step.action()));
    }

    /** A change can replace the streams of a lost cluster without an earlier failover. */
    private List<ServerLocation> findUnrecordedLoss(Scenario.Converge change) {
        var lostClusters = new LostClusterHosts(input.topology(), inventory);
        SiteName scope = FailureScope.encode(change.lostServers());
        return lostClusters.isLossUnrecorded(scope) ? lostClusters.findServersIfWholeCluster(scope) : List.of();
    }

    private boolean mayHaveRun(ServerModel model) {
        ClusterSnapshot snapshot = input.snapshot();
        return model.role() == Role.SERVER
                || snapshot.meta().hasMember(model.name())
                || snapshot.streams().stream().anyMatch(stream -> stream.hasMember(model.name()));
    }

    private Step fenceStep(List<ServerLocation> servers, FenceServers.Cause cause) {
        String reason = switch (cause) {
            case FAILOVER -> wording().fencingInFailover();
            case PROMOTION ->
                "These servers must not accept writes once the other site does. Those that cannot be reached"
                        + " do not start by themselves, because their boot checks find no running server in their site.";
            case RETURNED ->
                "These servers were declared lost, and their " + wording().places() + " are reachable again.";
            case PARTITIONED -> "These servers still run, and can acknowledge messages that a failover would lose.";
        };
        // Stopping a site that still serves clients needs the approval by plan id.
        boolean stopsService = cause == FenceServers.Cause.PARTITIONED;
        return new Step(
                new StepId("fence"),
                new FenceServers(servers, cause),
                List.of(),
                List.of(),
                TIMEOUT,
                stopsService ? Risk.IRREVERSIBLE : Risk.SAFE,
                stopsService ? null : wording().undoFencing(),
                new ByHand(wording().fencingByHand()),
                reason);
    }

    /** A failover adopts only the servers that it changes, so that nothing else can delay it. */
    private List<ServerLocation> findServersToPrepareFirst(Plan plan) {
        if (plan.scenario() instanceof Scenario.Start start && start.deniesWrites()) {
            // Once one server runs, the boot checks start the others with whatever they have installed.
            return input.topology().backbone().servers().stream()
                    .map(ServerLocation::of)
                    .filter(server -> start.locations().contains(server)
                            || inventory.isInState(server, InstalledServer.State.INTERRUPTED))
                    .toList();
        }
        if (plan.scenario().isFirstDeployment()) {
            Stream<ServerLocation> regular =
                    input.topology().backbone().servers().stream().map(ServerLocation::of);
            return Stream.concat(regular, outdated.apply(plan.version()).stream())
                    .distinct()
                    .toList();
        }
        return inventory
                .servers()
                .filter(server -> !server.isManaged() && server.isRunning())
                .map(InstalledServer::location)
                .filter(server -> coversAllHosts(plan.scenario()) || isChanged(server, plan))
                .toList();
    }

    private List<ServerLocation> findServersToPrepareLast(Plan plan, List<ServerLocation> preparedFirst) {
        List<ServerName> newNames = Generations.findNewNames(plan, input);
        if (!coversAllHosts(plan.scenario()) && newNames.isEmpty()) {
            return List.of();
        }
        // A replacement was installed with the boot check of a standby server.
        return outdated.apply(finalVersion(plan)).stream()
                .filter(server -> newNames.contains(server.server())
                        || (!preparedFirst.contains(server) && !isDeployedOrStopped(server, plan)))
                .toList();
    }

    /** Plans for an outage or for a part of the cluster change no more than they must. */
    private static boolean coversAllHosts(Scenario scenario) {
        return scenario.changesEntireTopology()
                || scenario instanceof Scenario.Upgrade
                || scenario instanceof Scenario.Restore
                || scenario instanceof Scenario.UpdateHosts;
    }

    private static boolean isChanged(ServerLocation server, Plan plan) {
        return actionsOn(server, plan).findAny().isPresent();
    }

    private static boolean isDeployedOrStopped(ServerLocation server, Plan plan) {
        return !server.role().votesOnly()
                && actionsOn(server, plan)
                        .anyMatch(action -> action.is(Trait.CONFIGURES_SERVER)
                                || action.is(Trait.STARTS_SERVER)
                                || action.is(Trait.STOPS_SERVER));
    }

    private static Stream<Action> actionsOn(ServerLocation server, Plan plan) {
        return plan.steps().stream()
                .map(Step::action)
                .filter(action ->
                        action.is(Trait.NEEDS_DRIVER) && server.server().equals(action.server()));
    }

    private static ServerVersion finalVersion(Plan plan) {
        return plan.scenario() instanceof Scenario.Upgrade upgrade ? upgrade.to() : plan.version();
    }

    private Optional<Step> prepareStep(
            String id, List<ServerLocation> servers, ServerVersion version, Scenario scenario) {
        if (servers.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Step(
                new StepId(id),
                new PrepareServers(servers, version, scenario.isFirstDeployment()),
                List.of(),
                List.of(),
                TIMEOUT,
                Risk.SAFE,
                "nothing to undo: no server is started or restarted",
                new ByHand(wording().preparationByHand(version)),
                scenario.deniesWrites() ? DENIAL_REASON : wording().preparationReason()));
    }

    private static Plan with(Plan plan, Scenario scenario, List<Step> steps) {
        StepId pointOfNoReturn = steps.stream()
                .filter(step -> step.risk() == Risk.IRREVERSIBLE)
                .map(Step::id)
                .findFirst()
                .orElse(null);
        return new Plan(
                scenario,
                plan.cluster(),
                plan.version(),
                plan.topology(),
                plan.snapshot(),
                plan.strategy(),
                plan.losses(),
                plan.consumers(),
                plan.messageEffects(),
                pointOfNoReturn,
                plan.warnings(),
                List.copyOf(steps),
                plan.accounts(),
                plan.limits(),
                plan.leftOut());
    }
}
