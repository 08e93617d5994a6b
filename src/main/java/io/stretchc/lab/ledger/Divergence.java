package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A replica that contradicts the leader's: at some sequence they have different messages, or only one has a message.
 *
 * @param firstSequence the first sequence that differs
 * @param atLeader the leader's message at that sequence, or {@code nothing}
 * @param atServer the server's message at that sequence, or {@code nothing}
 * @param sequences the number of sequences that differ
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
