package io.stretchc.recovery.plan.limits;

import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import java.util.ArrayList;
import java.util.List;

/** Finds the steps that a limit of the servers or of an account would reject, whatever the scenario. */
public final class StepLimits {

    private static final int MAX_REFUSALS = 8;

    private StepLimits() {}

    /**
     * A failover is not checked here: its planner chooses among the placements that fit, and one stream at a limit must not
     * keep the others from recovering.
     */
    public static List<Refusal> findRefusals(PlanningContext context, Scenario scenario, List<Step> steps) {
        if (scenario.lost() != null) {
            return List.of();
        }
        List<Action> actions = steps.stream().map(Step::action).toList();
        var refusals = new ArrayList<>(new RestartStorage(context, actions).findRefusals());
        var servers = new ProjectedLimits(context);
        var settings = new SettingLimits(context, servers);
        var room = new ReplicaRoom(context, servers);
        for (Action action : actions) {
            servers.record(action);
            settings.check(action).or(() -> room.check(action)).ifPresent(refusals::add);
        }
        return refusals.stream().distinct().limit(MAX_REFUSALS).toList();
    }
}
