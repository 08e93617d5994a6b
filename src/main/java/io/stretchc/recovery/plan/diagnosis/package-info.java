/**
 * Decides which scenario a cluster needs next, so that operators need not name one. {@link ClusterDiagnosis} holds what
 * was observed, {@link ScenarioSelector} has the decision table, and a {@link Decision} is its result with the
 * evidence.
 */
@NullMarked
package io.stretchc.recovery.plan.diagnosis;

import org.jspecify.annotations.NullMarked;
