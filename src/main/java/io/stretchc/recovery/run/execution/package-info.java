/**
 * Executes steps and repairs. {@code StepExecution} is the state machine of one step, {@code RepairRunner} runs the remedies
 * of the defects in {@code recovery.repair}, and {@code CallTracker} journals and retries the calls of both.
 */
@NullMarked
package io.stretchc.recovery.run.execution;

import org.jspecify.annotations.NullMarked;
