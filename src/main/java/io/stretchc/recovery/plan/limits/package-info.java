/** Checks the steps of a plan against the limits of servers and accounts. */
@org.jspecify.annotations.NullMarked
package io.stretchc.recovery.plan.limits;
