/**
 * The health checks, grouped by subject in the classes named {@code *Checks}. {@code HealthChecks} runs them on a {@code
 * CheckContext}, and explains how to add one. {@code Expectation} selects those that must pass at the end of a plan.
 */
@NullMarked
package io.stretchc.cluster.status.checks;

import org.jspecify.annotations.NullMarked;
