package io.stretchc.recovery.run.resume;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.run.EndCheck;

/** What {@link ReplanningEngine} needs from its surroundings to create and apply a successor plan. */
public interface Replanner {
    /** Observes the cluster as {@code plan} does, and returns the input for planning. */
    PlanInput observe() throws QueryFault;

    /** Returns the check that ends a successor plan. */
    EndCheck endCheckFor(Plan successor);
}
