/** Data that steps put at risk in a given snapshot. The planner lists it, and the executor checks it before each step. */
@NullMarked
package io.stretchc.recovery.plan.risk;

import org.jspecify.annotations.NullMarked;
