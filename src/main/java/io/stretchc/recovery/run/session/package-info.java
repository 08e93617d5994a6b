/**
 * The state that the steps of one run share, {@code ApplySession}, and what works directly on it. {@code ClusterPoller}
 * takes the snapshots, {@code StepWatchdog} ends the waits of a step, and {@code CallGuard} has the checks that precede
 * every call. {@code ClusterProbes} and {@code RepairCalls} answer the probes of detectors and make the calls of repairs.
 */
@NullMarked
package io.stretchc.recovery.run.session;

import org.jspecify.annotations.NullMarked;
