/**
 * The warnings of plans, grouped by subject. Each record carries the facts that a planner found, and writes the text
 * that the plan stores. Nothing here decides whether a warning applies.
 */
@NullMarked
package io.stretchc.recovery.plan.warning;

import org.jspecify.annotations.NullMarked;
