package io.stretchc.recovery.run.execution;

/**
 * The state of a {@link StepExecution} within one run. It is not journaled: a resumed step begins as {@link #NEW}.
 *
 * <pre>
 * NEW -&gt; WAITING -&gt; CALLING &lt;-&gt; AWAITING_RESULT -&gt; DONE
 * </pre>
 *
 * <p>That is the usual path; {@link #canTransitionTo} has all transitions.
 */
enum ExecutionState {
    /** The step has begun, and has not seen a snapshot yet. */
    NEW,
    /** No call was made in this run. The step waits for its preconditions or, if it has no call, for its result. */
    WAITING,
    /** The step's call is in flight. */
    CALLING,
    /** The call has returned. The step waits for its postconditions, and repeats the call when a retry is due. */
    AWAITING_RESULT,
    /** The step has restored its stream, and creates the consumers that the backup's archive lacks. */
    CREATING_CONSUMERS,
    /** The step verifies the cluster at the end of the plan, and waits for violated invariants to clear. */
    VERIFYING,
    /** The journal records the step as done or skipped. */
    DONE,
    /** The step has stopped the run. */
    FAILED;

    /** Any unfinished step can fail, or be done: its result can appear, or its stream be deleted, at any time. */
    boolean canTransitionTo(ExecutionState next) {
        boolean ends = next == DONE || next == FAILED;
        return switch (this) {
            case NEW -> ends || next == WAITING;
            case WAITING, AWAITING_RESULT -> ends || next == CALLING || next == CREATING_CONSUMERS || next == VERIFYING;
            case CALLING -> ends || next == AWAITING_RESULT || next == CREATING_CONSUMERS;
            case CREATING_CONSUMERS, VERIFYING -> ends;
            case DONE, FAILED -> false;
        };
    }
}
