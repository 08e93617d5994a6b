package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;

/**
 * A Raft group of a stream that counts more peers than it is assigned. Up to 2.14, a group's leader adds every server
 * that answers it, and a replaced server does so when it starts with its old store. That server then learns its
 * assignment and deletes its replica, but stays in the quorum. Only RAFTZ shows it (2.12.15, 2.14.11).
 *
 * @param consumer the consumer whose group it is; empty for the group of the stream itself
 * @param size the number of peers from which the group computes its quorum
 */
public record EnlargedGroup(
        @JsonProperty("consumer") @Stored(optional = true) String consumer,
        @JsonProperty("size") int size) {
    public boolean isOfStream() {
        return consumer.isEmpty();
    }
}
