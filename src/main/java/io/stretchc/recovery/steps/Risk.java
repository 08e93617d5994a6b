package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The effect that a step can have on clients of the cluster. */
public enum Risk {
    /** Nothing that a client notices. */
    @JsonProperty("safe")
    SAFE,
    /** An election or a move: a stream may not answer for some seconds. */
    @JsonProperty("disruptive")
    DISRUPTIVE,
    /** It cannot be undone. */
    @JsonProperty("irreversible")
    IRREVERSIBLE
}
