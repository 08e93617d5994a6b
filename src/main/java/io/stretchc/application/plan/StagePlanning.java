package io.stretchc.application.plan;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveHosts;
import io.stretchc.recovery.plan.LeftOut;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.hosts.HostSteps;
import io.stretchc.recovery.simulate.Forecast;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.simulate.UnsafePlanException;
import io.stretchc.recovery.stages.planning.StageSequence;
import java.util.List;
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
     * The plans of the stages, in order.
     *
     * @param leftOut null if the cluster matches the topology afterwards, or if the only plan says by itself what it ignores
     */
    record Stages(List<Plan> plans, @Nullable LeftOut leftOut) {}

    StagePlanning(Console console, PlanVerifier verifier, ClusterPlanning cluster, PlanCreator.Goal goal) {
        this.console = console;
        this.verifier = verifier;
        this.goal = goal;
        this.observed = cluster;
        this.cluster = cluster;
    }

    Stages continueFrom(Plan first, PlanInput input) {
        if (first.ignoresEdits() || first.scenario().isPlannedFromHosts()) {
            return new Stages(List.of(first), null);
        }
        StageSequence sequence =
                goal.hasStages() ? StageSequence.of(input, first, this) : new StageSequence(List.of(first), "");
        if (goal.hasStages() && sequence.isComplete()) {
            return new Stages(sequence.plans(), null);
        }
        List<String> changes = goal.findChangeGoal()
                .orElseGet(() -> ConfigChangeGoal.withDefaults(console))
                .findUnplannedChanges(observed.topology(), input, sequence.plans());
        return new Stages(sequence.plans(), changes.isEmpty() ? null : new LeftOut(changes, sequence.obstacle()));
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
            return complete(goal.planAfter(cluster.topology(), forecast), forecast);
        } catch (UnsafePlanException bug) {
            PlannerBugReport.lines(bug).forEach(LOG::debug);
            return new PlanResult.Refused(
                    List.of(Refusal.ofLiteral(Refusal.Reason.PRECONDITION_UNMET, StageSequence.UNFORESEEABLE)));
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
