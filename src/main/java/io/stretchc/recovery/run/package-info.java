/**
 * Applies plans to a live cluster. Start with {@link io.stretchc.recovery.run.Engine}, which lists the algorithm.
 *
 * <ul>
 *   <li>Execution: {@code StepExecution} is the state machine of a step, {@code StepWatchdog} ends its waits, and
 *       {@code CallTracker} journals and retries its calls.
 *   <li>Calls: {@code ActionCalls} maps actions to JetStream requests and driver operations.
 *   <li>Repairs: {@code RepairRunner} runs the remedies of the defects in {@code recovery.repair}.
 *   <li>Guards during a run: {@code SplitBrainGuard}, {@code ApprovalGuard}, {@code ReloadVerifier}.
 *   <li>Checks before a run: {@code ApprovalCheck}, {@code PlanDifferences}, {@code ObservedProgress}.
 *   <li>Interfaces that the caller implements: {@code Cluster}, {@code Driver}, {@code Recorder}, {@code Clock},
 *       {@code EndCheck}, {@code ProgressListener}.
 * </ul>
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.recovery.run;
