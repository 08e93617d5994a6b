package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A copy that differs from the leader's: at some sequence it has another message, or only one of the two has a message.
 *
 * @param server the server that has the copy
 * @param firstSequence the first sequence that differs
 * @param atLeader the message of the leader there, or {@code nothing}
 * @param atServer the message of the server there, or {@code nothing}
 * @param sequences number of sequences that differ
 */
public record Divergence(
        @JsonProperty("server") String server,
        @JsonProperty("first_sequence") long firstSequence,
        @JsonProperty("leader_has") String atLeader,
        @JsonProperty("server_has") String atServer,
        @JsonProperty("sequences") long sequences) {
    Divergence withSequences(long count) {
        return new Divergence(server, firstSequence, atLeader, atServer, count);
    }
}
