package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The effect that a step can have on clients, from the least to the most severe. */
public enum Risk {
    /** Clients do not notice the step. */
    @JsonProperty("safe")
    SAFE,
    /** The step causes an election or a move, so a stream may be unavailable for some seconds. */
    @JsonProperty("disruptive")
    DISRUPTIVE,
    /** The step cannot be undone. */
    @JsonProperty("irreversible")
    IRREVERSIBLE
}
