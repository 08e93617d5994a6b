package io.stretchc.change.stop;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A reason not to stop servers now.
 *
 * @param subject the group or server that it is about
 * @param text a sentence
 */
public record Obstacle(
        @JsonProperty("kind") Kind kind,
        @JsonProperty("subject") String subject,
        @JsonProperty("text") String text) {
    /** The kinds of obstacles, in the order in which they are listed. */
    public enum Kind {
        /** The meta group has no leader that is known. */
        @JsonProperty("no_meta_leader")
        NO_META_LEADER,
        /** Too few members would be left for a majority. */
        @JsonProperty("no_quorum")
        NO_QUORUM,
        /** The only copy is on a server that is to be stopped. */
        @JsonProperty("single_replica")
        SINGLE_REPLICA,
        /** The only copy is in the memory of a server that is to be stopped. */
        @JsonProperty("only_in_memory")
        ONLY_IN_MEMORY,
        /** A replica does not keep up with its leader. */
        @JsonProperty("not_current")
        NOT_CURRENT,
        /** Replicas move or are added or removed. */
        @JsonProperty("move_in_flight")
        MOVE_IN_FLIGHT,
        /** Leaf nodes would have no server left to connect to. */
        @JsonProperty("no_address")
        NO_ADDRESS,
        /** The servers run different versions. */
        @JsonProperty("mixed_versions")
        MIXED_VERSIONS
    }
}
