package io.stretchc.application.plan;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveHosts;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LeftOut;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.hosts.HostSteps;
import io.stretchc.recovery.simulate.Forecast;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.simulate.UnsafePlanException;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.planning.StageSequence;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds to the first plan for a goal the stages that follow it, and finds what all of them leave out. */
final class StagePlanning implements StageSequence.Planning {
    private static final Logger LOG = LoggerFactory.getLogger(StagePlanning.class);

    private final Console console;
    private final PlanVerifier verifier;
    private final PlanCreator.Goal goal;
    private final ClusterPlanning observed;

    /** The planning for the generations that the servers have reached after the stages so far. */
    private ClusterPlanning cluster;

    /**
     * The stages, in order.
     *
     * @param result that of the decision table for the cluster as it is; without a stage, why there is none
     * @param leftOut null if the cluster matches the topology afterwards, or if the only plan says by itself what it ignores
     */
    record Stages(
            PlanResult result, List<Stage> list, @Nullable LeftOut leftOut) {
        /** Returns the plan of a result as the only stage, or none. */
        static Stages of(PlanResult result) {
            return new Stages(
                    result,
                    result instanceof PlanResult.Planned planned
                            ? List.of(Stage.after(List.of(), planned.plan()))
                            : List.of(),
                    null);
        }
    }

    StagePlanning(Console console, PlanVerifier verifier, ClusterPlanning cluster, PlanCreator.Goal goal) {
        this.console = console;
        this.verifier = verifier;
        this.goal = goal;
        this.observed = cluster;
        this.cluster = cluster;
    }

    Stages continueFrom(PlanResult first, PlanInput input) {
        boolean standsAlone = first instanceof PlanResult.Planned planned
                ? planned.plan().ignoresEdits() || planned.plan().scenario().isPlannedFromHosts()
                : !goal.hasStages();
        if (standsAlone) {
            return Stages.of(first);
        }
        Optional<PlanResult> cutOff = first instanceof PlanResult.Planned planned
                        && goal.findChangeGoal().isEmpty()
                ? refuseWithoutPrerequisites(planned.plan(), input)
                : Optional.empty();
        if (cutOff.isPresent()) {
            return Stages.of(cutOff.get());
        }
        StageSequence sequence = goal.hasStages()
                ? StageSequence.of(input, first, this)
                : new StageSequence(Stages.of(first).list(), null);
        // What precedes an upgrade is of no use without it.
        if (sequence.stages().isEmpty() || (sequence.refusal() != null && !goal.reachesTopology())) {
            return Stages.of(Objects.requireNonNullElse(sequence.refusal(), first));
        }
        if (goal.reachesTopology() && sequence.refusal() == null) {
            return new Stages(first, sequence.stages(), null);
        }
        List<String> changes = goal.findChangeGoal()
                .orElseGet(() -> ConfigChangeGoal.withDefaults(console))
                .findUnplannedChanges(observed.topology(), input, sequence.plans());
        return new Stages(
                first, sequence.stages(), changes.isEmpty() ? null : new LeftOut(changes, sequence.obstacle()));
    }

    /** A failback starts servers with their declared configurations, although it leaves out the change of the others. */
    private Optional<PlanResult> refuseWithoutPrerequisites(Plan plan, PlanInput input) {
        if (plan.steps().stream()
                .map(Step::action)
                .noneMatch(action -> action.needsEmptyStore()
                        && action.role() != null
                        && !action.role().votesOnly())) {
            return Optional.empty();
        }
        List<ServerName> absent = ServerModel.names(input.topology().backbone().servers()).stream()
                .filter(server -> input.snapshot().server(server).isEmpty())
                .toList();
        PlanResult shared = ConfigChangeGoal.withDefaults(console.withoutMessages())
                .planPrerequisites(absent, observed.topology(), Forecast.of(input));
        if (shared instanceof PlanResult.Planned) {
            return Optional.of(new PlanResult.Refused(List.of(Refusal.of(Refusal.Reason.PRECONDITION_UNMET, """
                    The servers that this plan starts might not work: a part of the edit must come before them, such
                    as new route credentials.

                    Run `stretchc plan TOPOLOGY` without options. It changes the running servers first."""))));
        }
        return Optional.of(shared).filter(PlanResult.Refused.class::isInstance);
    }

    @Override
    public Forecast prepare(Forecast forecast) {
        cluster = cluster.atGenerationsOf(forecast.input().snapshot());
        return forecast.with(cluster.inputAfter(forecast.input()));
    }

    /** An unsafe later stage is a bug, but must not keep the operator from the repair or the failback before it. */
    @Override
    public PlanResult planNext(Forecast forecast) {
        try {
            Plan last = forecast.plans().isEmpty()
                    ? null
                    : forecast.plans().get(forecast.plans().size() - 1);
            PlanResult next = Optional.ofNullable(last)
                    .flatMap(plan -> Planner.findScenarioAfter(
                            plan, forecast.input().topology().backbone()))
                    .map(removal -> Planner.plan(forecast.input(), removal))
                    .orElseGet(() -> goal.planAfter(cluster.topology(), forecast));
            return complete(next, forecast);
        } catch (UnsafePlanException bug) {
            PlannerBugReport.lines(bug).forEach(LOG::debug);
            return StageSequence.UNFORESEEABLE;
        }
    }

    private PlanResult complete(PlanResult found, Forecast forecast) {
        PlanInput input = forecast.input();
        PlanResult result =
                RejectedStreams.refuseIfSent(found, cluster.topology().topology());
        LiveHosts hosts = cluster.topology().hosts().orElse(null);
        if (hosts != null) {
            result = withHostSteps(result, new HostSteps(input, hosts.inventory(), hosts::findOutdated), forecast);
        }
        return result instanceof PlanResult.Planned planned
                ? verifier.verify(input, observed.countAffectedMessages(planned, input))
                : result;
    }

    private static PlanResult withHostSteps(PlanResult result, HostSteps steps, Forecast forecast) {
        if (result instanceof PlanResult.Planned planned) {
            return steps.addToLaterStage(planned);
        }
        if (result instanceof PlanResult.NothingToDo && forecast.areHostsUnchanged()) {
            Plan update = steps.planUpdate();
            return update.isEmpty() ? result : new PlanResult.Planned(update);
        }
        return result;
    }
}
