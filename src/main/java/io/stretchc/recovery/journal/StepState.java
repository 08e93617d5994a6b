package io.stretchc.recovery.journal;

/** The state of a step in a run of {@code apply}, according to its journal. A step that the journal does not mention is still to do. */
public enum StepState {
    /** Not begun. */
    TO_DO,
    /** Begun, but its result was not observed yet. */
    RUNNING,
    /** Its result was observed. */
    DONE,
    /** Begun, and the run stopped at it. */
    STOPPED,
    /** Not applied, and the plan continued: the operator declined it, or its stream was deleted. */
    SKIPPED
}
