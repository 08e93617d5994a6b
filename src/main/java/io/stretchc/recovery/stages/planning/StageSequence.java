package io.stretchc.recovery.stages.planning;

import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.diagnosis.ClusterDiagnosis;
import io.stretchc.recovery.simulate.Forecast;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * The plans that take one cluster to its topology, in order. The decision table chooses the first from the cluster as it is,
 * and each further one from the {@link Forecast} of those before it, until nothing is left to do.
 *
 * @param obstacle why no further plan was added although work may be left, in sentences; empty if none is left
 */
public record StageSequence(List<Plan> plans, String obstacle) {
    private static final int MAX_STAGES = 12;

    /** The obstacle if a forecast is not enough. */
    public static final String UNFORESEEABLE = "That can only be planned when this plan is applied.";

    /** Plans for a cluster as it will be. */
    public interface Planning {
        /** Returns the forecast with the topology as it must be read by then. */
        Forecast prepare(Forecast forecast);

        /** Creates and simulates the next plan. */
        PlanResult planNext(Forecast forecast);
    }

    /** Adds the plans that follow a first one. */
    public static StageSequence of(PlanInput input, Plan first, Planning planning) {
        var plans = new ArrayList<>(List.of(first));
        Forecast forecast = Forecast.of(input);
        Plan last = first;
        while (mayLeaveWork(last, forecast.input())) {
            forecast = planning.prepare(forecast.after(last));
            PlanResult result = planning.planNext(forecast);
            if (result instanceof PlanResult.Refused refused) {
                return new StageSequence(plans, refused.reasons().get(0).problem());
            }
            if (!(result instanceof PlanResult.Planned planned)) {
                break;
            }
            last = planned.plan();
            if (last.ignoresEdits() || !last.sitesToAttest().isEmpty() || isRepeated(last, plans)) {
                return new StageSequence(plans, UNFORESEEABLE);
            }
            plans.add(last);
        }
        return new StageSequence(plans, "");
    }

    /** A change of the whole topology also moves replicas and leaders, so most plans need no forecast. */
    private static boolean mayLeaveWork(Plan plan, PlanInput input) {
        if (plan.scenario().isPlannedFromHosts()) {
            return false;
        }
        return !plan.scenario().changesEntireTopology() || ClusterDiagnosis.needsMoreThanChange(input);
    }

    /** A plan that is proposed again has an effect that no forecast shows. */
    private static boolean isRepeated(Plan plan, List<Plan> earlier) {
        return earlier.size() == MAX_STAGES
                || earlier.stream().anyMatch(other -> actionsOf(other).equals(actionsOf(plan)));
    }

    private static List<Action> actionsOf(Plan plan) {
        return plan.steps().stream().map(Step::action).toList();
    }

    /** Returns whether the plans do everything that the planner has found. */
    public boolean isComplete() {
        return obstacle.isEmpty();
    }
}
