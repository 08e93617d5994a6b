package io.stretchc.recovery.simulate;

import io.stretchc.recovery.plan.Plan;
import java.util.List;

/**
 * The planner created a plan that violates a safety rule, and no {@link StatePrecondition} explains it. This is a bug
 * in the planner or in the simulator. Callers must not show the plan, and must not try another one in its place.
 */
public final class UnsafePlanException extends RuntimeException {
    private final transient Plan plan;
    private final transient List<Violation> violations;

    UnsafePlanException(Plan plan, List<Violation> violations) {
        super("the plan `" + plan.scenario().word() + "` violates safety rules: " + violations);
        this.plan = plan;
        this.violations = List.copyOf(violations);
    }

    public Plan plan() {
        return plan;
    }

    /** Returns the violations that the state of the cluster does not explain; there is at least one. */
    public List<Violation> violations() {
        return violations;
    }
}
