/**
 * What every scenario planner needs to know before it chooses a step: the observed cluster joined with its topology,
 * the state of each stream, the search for placements, and the preconditions of each kind of plan. Nothing here
 * creates steps.
 */
@NullMarked
package io.stretchc.recovery.plan.context;

import org.jspecify.annotations.NullMarked;
