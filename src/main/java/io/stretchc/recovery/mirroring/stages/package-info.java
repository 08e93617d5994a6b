/**
 * Runs the stages of a plan. Start with {@code Coordinator}. {@code StageWork} leads to the work of each kind of stage,
 * {@code ApprovalWait} checks the approval before the first one, and {@code FinalCheck} the result after the last.
 */
@NullMarked
package io.stretchc.recovery.mirroring.stages;

import org.jspecify.annotations.NullMarked;
