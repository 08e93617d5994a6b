package io.stretchc.change.survival;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.release.Quorum;

/** The effect of a loss on a raft group, from the least harm to the most. */
public enum GroupFate {
    /** A majority is left: the group goes on by itself. */
    @JsonProperty("survives")
    SURVIVES("survives"),
    /**
     * No majority is left, so nothing can be written, but a stream with {@code allow_direct} or {@code mirror_direct}
     * still answers direct gets from a copy that is left. Such a copy of an R3 stream answered for more than 80 s, to
     * the end of the observation, on 2.10.27 and 2.15.3.
     */
    @JsonProperty("read_only")
    READ_ONLY("read-only"),
    /** No majority is left, but a member is: the group stands still until it is recovered. */
    @JsonProperty("no_quorum")
    NO_QUORUM("no quorum"),
    /** No member is left. */
    @JsonProperty("lost")
    LOST("lost");

    private final String title;

    GroupFate(String title) {
        this.title = title;
    }

    /** The name that messages use. */
    public String title() {
        return title;
    }

    /** The fate of a group of this size with this many members left. */
    static GroupFate of(int size, int survivors, boolean directReads) {
        if (size == 0 || survivors >= Quorum.of(size)) { // without members there is nothing to lose
            return SURVIVES;
        }
        return survivors == 0 ? LOST : directReads ? READ_ONLY : NO_QUORUM;
    }
}
