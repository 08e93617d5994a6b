package io.stretchc.change.stop;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.diag.Issue;
import io.stretchc.language.diag.Severity;

/**
 * A reason not to stop servers now.
 *
 * @param subject the Raft group, server or cluster that is affected
 * @param text the explanation for the operator
 */
public record Obstacle(
        @JsonProperty("kind") Kind kind,
        @JsonProperty("subject") String subject,
        @JsonProperty("text") String text) implements Issue {
    @Override
    public Severity severity() {
        return Severity.ERROR;
    }

    /** The kinds of obstacles, in the order in which they are listed. */
    public enum Kind {
        /** A server runs, but has not reported its state. */
        @JsonProperty("incomplete_data")
        INCOMPLETE_DATA,
        /** The meta group has no known leader. */
        @JsonProperty("no_meta_leader")
        NO_META_LEADER,
        /** A Raft group has no leader, or would lose its quorum. */
        @JsonProperty("no_quorum")
        NO_QUORUM,
        /** The only replica is on a server that is to be stopped. */
        @JsonProperty("single_replica")
        SINGLE_REPLICA,
        /** The only replica with messages uses memory storage, on a server that is to be stopped. */
        @JsonProperty("only_in_memory")
        ONLY_IN_MEMORY,
        /** A replica does not keep up with its leader. */
        @JsonProperty("not_current")
        NOT_CURRENT,
        /** A stream is being moved or scaled, or lacks a replica. */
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
