package io.stretchc.recovery.journal;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The state of a step according to the journal, as {@code stretchc show --journal} displays it. */
public enum StepState {
    /** Not begun. */
    @JsonProperty("to_do")
    TO_DO,
    /** Begun, but its result was not observed yet. */
    @JsonProperty("running")
    RUNNING,
    /** Its result was observed. */
    @JsonProperty("done")
    DONE,
    /** Begun, and the run stopped at it. */
    @JsonProperty("stopped")
    STOPPED,
    /** Not applied, and the plan continued: the operator declined it, or its stream was deleted. */
    @JsonProperty("skipped")
    SKIPPED
}
