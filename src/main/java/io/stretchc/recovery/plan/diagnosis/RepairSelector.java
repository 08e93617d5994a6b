package io.stretchc.recovery.plan.diagnosis;

import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.maintenance.RepairPlanner;
import io.stretchc.recovery.repair.PlannedRepair;
import io.stretchc.recovery.repair.defects.Defects;

/** Chooses what a repair plan does. */
public final class RepairSelector {
    private RepairSelector() {}

    /** Returns the planner of the most urgent defect. Without a defect, it is one that adds no repair. */
    public static AbstractScenarioPlanner createPlanner(PlanningContext context) {
        return Defects.findPlannedRepair(context)
                .map(PlannedRepair::planner)
                .orElse(() -> new RepairPlanner(context))
                .get();
    }
}
