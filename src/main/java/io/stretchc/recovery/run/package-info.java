/**
 * Applies plans to a live cluster. Start with {@link io.stretchc.recovery.run.Engine}, which lists the algorithm.
 *
 * <p>This package has the public API: the engine, and the interfaces that its caller implements. These are {@code
 * Cluster}, {@code Driver}, {@code Recorder}, {@code Clock}, {@code ProgressListener} and {@code EndCheck}, whose standard
 * implementation is {@code PlannedEnd}. Only {@code Engine} may use the packages below:
 *
 * <ul>
 *   <li>{@code approval}: whether the approval of a plan still holds.
 *   <li>{@code calls}: the JetStream requests and driver operations that perform actions.
 *   <li>{@code watch}: what a run concludes from successive snapshots.
 *   <li>{@code guard}: the checks that stop a run before it does harm.
 *   <li>{@code schedule}: which steps run at the same time.
 *   <li>{@code session}: the state that the steps of a run share, and their waits.
 *   <li>{@code outcome}: what a reload or a restart has done to a server, and its rollback.
 *   <li>{@code execution}: the state machine of a step, and the run of repairs.
 *   <li>{@code resume}: how a plan continues without its journal, or after the cluster has changed.
 * </ul>
 */
@NullMarked
package io.stretchc.recovery.run;

import org.jspecify.annotations.NullMarked;
