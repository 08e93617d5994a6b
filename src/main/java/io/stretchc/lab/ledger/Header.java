package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Key;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The first line of a ledger.
 *
 * @param run id of the run, which is part of every payload and {@code Nats-Msg-Id}
 * @param started wall-clock time at which the clock of all entries was zero
 * @param account account of the streams; empty if its name is unknown
 * @param cluster cluster of the server that the load was connected to; empty if its name is unknown
 */
public record Header(
        @JsonProperty("run") String run,
        @JsonProperty("started") Instant started,
        @JsonProperty("account") String account,
        @JsonProperty("cluster") @Key(optional = true) String cluster,
        @JsonProperty("streams") List<Stream> streams,
        @JsonProperty("writers") List<Writer> writers) {
    /** More subjects than any load has; a ledger that was edited must not take all memory. */
    private static final int MAX_KEYS = 1 << 16;

    /**
     * A stream under load.
     *
     * @param keys number of subjects of each writer in a {@link StreamKind#LATEST} stream; a message with counter n
     *     goes to key n mod keys
     * @param consumer the durable consumer that takes part, if any
     * @param hasLimits whether limits of the stream may drop messages, so that missing messages at its beginning prove
     *     nothing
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

    /** A writer: it sends to one stream, from one site. */
    public record Writer(
            @JsonProperty("id") String id,
            @JsonProperty("site") String site,
            @JsonProperty("stream") String stream) {}
}
