package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The first line of a ledger.
 *
 * @param run the id of the run, which is part of every payload and {@code Nats-Msg-Id}
 * @param started the wall-clock time to which the times of all entries are relative
 * @param account the account of the streams; empty if it is unknown
 * @param cluster the cluster of the server that the load connected to; empty if it is unknown
 */
public record LedgerHeader(
        @JsonProperty("run") String run,
        @JsonProperty("started") Instant started,
        @JsonProperty("account") String account,
        @JsonProperty("cluster") @Stored(optional = true) String cluster,
        @JsonProperty("streams") List<Stream> streams,
        @JsonProperty("writers") List<Writer> writers) {
    /** Far more than a load uses. It keeps a corrupt ledger from exhausting the memory. */
    private static final int MAX_KEYS = 1 << 16;

    /**
     * A stream that the load publishes to.
     *
     * @param keys the number of keys of each writer in a {@link StreamKind#LATEST} stream; see {@link Payload#key}
     * @param consumer the durable consumer of the load; null for none
     * @param hasLimits whether the stream's limits may drop messages, so that a missing prefix is not necessarily a
     *     loss
     */
    public record Stream(
            @JsonProperty("name") String name,
            @JsonProperty("kind") StreamKind kind,
            @JsonProperty("replicas") int replicas,
            @JsonProperty("keys") int keys,
            @JsonProperty("consumer") @Nullable String consumer,
            @JsonProperty("limited") boolean hasLimits) {
        public Stream {
            keys = Math.min(keys, MAX_KEYS);
        }
    }

    /** A publisher that sends to one stream from one site. */
    public record Writer(
            @JsonProperty("id") String id,
            @JsonProperty("site") String site,
            @JsonProperty("stream") String stream) {}
}
