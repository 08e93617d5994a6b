/**
 * The steps that plans consist of: actions, their traits, and the conditions that must hold before and after them. The
 * planner creates steps, the simulator verifies them, the executor performs them, and plan files store them.
 */
@NullMarked
package io.stretchc.recovery.steps;

import org.jspecify.annotations.NullMarked;
