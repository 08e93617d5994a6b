package io.stretchc.recovery.repair;

import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import java.util.function.Supplier;

/**
 * An occurrence of a {@link Defect} whose repair is a plan of its own, which the operator reviews.
 *
 * @param cause the impact and what the detector has checked, in sentences
 * @param planner creates the planner that adds its steps
 */
public record PlannedRepair(Urgency urgency, String cause, Supplier<AbstractScenarioPlanner> planner) {
    /** When plain {@code plan} chooses the repair. */
    public enum Urgency {
        /** Before anything else, even a failover, because each write can make the loss greater. */
        IMMEDIATE,
        /** Before a failback and any change of the topology. */
        BEFORE_CHANGES,
        /** Only if there is no other work, because every other plan makes this repair too. */
        WHEN_IDLE
    }
}
