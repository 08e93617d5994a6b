package io.stretchc.change.survival;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.release.Quorum;

/** The effect of a loss on a Raft group, from the least harm to the most. */
public enum GroupOutcome {
    /** A quorum survives, and the group continues by itself. */
    @JsonProperty("survives")
    SURVIVES("available"),
    /**
     * The quorum is lost, so nothing can be written, but a stream with {@code allow_direct} or {@code mirror_direct}
     * still answers direct gets from a surviving replica. A replica of an R3 stream did so for more than 80 s, to the
     * end of the observation (2.10.27, 2.15.3).
     */
    @JsonProperty("read_only")
    READ_ONLY("read-only"),
    /** The quorum is lost, but a peer survives. The group is unavailable until it is recovered. */
    @JsonProperty("no_quorum")
    NO_QUORUM("no quorum"),
    /** No peer survives. */
    @JsonProperty("lost")
    LOST("lost");

    private final String title;

    GroupOutcome(String title) {
        this.title = title;
    }

    /** Returns the name that messages use. */
    public String title() {
        return title;
    }

    static GroupOutcome of(int size, int lostPeers, int peersUp, boolean directReads) {
        if (size == 0 || Quorum.isReached(peersUp, size)) { // a group without peers has nothing to lose
            return SURVIVES;
        }
        if (lostPeers >= size) {
            return LOST;
        }
        return directReads && peersUp > 0 ? READ_ONLY : NO_QUORUM;
    }
}
