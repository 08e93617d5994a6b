package io.stretchc.cluster.status;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The verdict on an invariant, the worst first. */
public enum Verdict {
    /** The observation contradicts the invariant. */
    @JsonProperty("broken")
    BROKEN,
    /** The observation is not sufficient; the evidence says why. */
    @JsonProperty("unknown")
    UNKNOWN,
    @JsonProperty("holds")
    HOLDS
}
