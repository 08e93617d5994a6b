/**
 * Builds the steps of a plan and assembles them, with warnings and the loss report, into a plan. Every scenario
 * planner extends {@link io.stretchc.recovery.plan.builder.AbstractScenarioPlanner}; this package knows none of them.
 */
@NullMarked
package io.stretchc.recovery.plan.builder;

import org.jspecify.annotations.NullMarked;
