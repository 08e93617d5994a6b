/**
 * The plan model, and {@link io.stretchc.recovery.plan.Planner}, whose class comment lists the planning algorithm.
 * Planning is pure: it takes values and returns values.
 *
 * <p>The planners of the scenarios are in {@code failover}, {@code failback}, {@code change} and {@code maintenance}.
 * They do not depend on each other, but all use {@code builder} to create steps and {@code context} to read the
 * cluster. The package {@code diagnosis} chooses a scenario if the operator names none.
 */
@NullMarked
package io.stretchc.recovery.plan;

import org.jspecify.annotations.NullMarked;
