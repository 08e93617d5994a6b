package io.stretchc.recovery.plan.maintenance;

import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StoppedReplicas;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.FollowUpWarning;
import java.util.List;

/**
 * Plans a repair while the streams accept writes. A defect adds its steps in a subclass. This class has what every repair
 * plan does: it moves the leaders back, and verifies the cluster.
 */
public class RepairPlanner extends AbstractScenarioPlanner {
    private static final String NOTHING_TO_DO = "No replica is known to lack messages, or to have stopped.";

    public RepairPlanner(PlanningContext context) {
        super(context, new Scenario.Refill(), context.hostTags());
    }

    /** Adds the steps that remove the defect. */
    protected void addRepair() {}

    protected String describeStrategy() {
        return "Each damaged replica is discarded, and copied again from a complete one. Consumers keep their positions.";
    }

    /** Returns whether the plan is needed even if its steps only wait, because its verification makes the repair. */
    protected boolean repairsInVerification() {
        return false;
    }

    /** Returns the streams with damaged replicas that are left to the next plan. */
    protected List<StreamAssessment> findDeferredDamage() {
        return List.of();
    }

    @Override
    protected PlanResult buildSteps() {
        steps.cluster().addPreflightCheck(List.copyOf(context.reachableServers().keySet()));
        addRepair();
        leaveUnrecoveredStreamsToOwners();
        List<StreamAssessment> deferred = findDeferredDamage();
        if (!deferred.isEmpty()) {
            findings.warn(new FollowUpWarning.DamageRemains(
                    deferred.stream().map(StreamAssessment::id).toList()));
        }
        PlanResult result =
                finishWithLeadersAndVerification(LeaderScope.INVOLVED_STREAMS, describeStrategy(), NOTHING_TO_DO);
        if (result instanceof PlanResult.NothingToDo && repairsInVerification()) {
            addCommonWarnings();
            return finish(new Strategy(null, describeStrategy()));
        }
        List<Refusal> halted = new StoppedReplicas(context).refuseHaltedStreams();
        return result instanceof PlanResult.NothingToDo && !halted.isEmpty() ? new PlanResult.Refused(halted) : result;
    }
}
