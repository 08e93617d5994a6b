package io.stretchc.recovery.mirroring;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a plan expects to happen to the messages and consumers of one stream.
 *
 * @param sequence the last sequence that the new primary keeps, or the first one that it lacks; see {@link Outcome}
 * @param time when the message with that sequence was stored; null if it is unknown
 * @param messages a number of messages; see {@link Outcome}
 * @param bytes the size of the stream
 */
public record StreamOutlook(
        StreamId stream,
        @JsonProperty("outcome") Outcome outcome,
        @JsonProperty("sequence") @Stored(optional = true) long sequence,

        @JsonProperty("time") @Stored(optional = true) @Nullable
        Instant time,

        @JsonProperty("messages") @Stored(optional = true) long messages,
        @JsonProperty("bytes") @Stored(optional = true) long bytes,
        @JsonProperty("consumers") @Stored(optional = true) List<ConsumerOutlook> consumers) {

    /** The kinds of outlooks. */
    public enum Outcome {
        /** A failover keeps the messages up to {@code sequence}, and loses later ones: at least {@code messages}. */
        @JsonProperty("cut")
        CUT,
        /** The new primary has no mirror of the stream, so it starts without the messages of the other site. */
        @JsonProperty("not_mirrored")
        NOT_MIRRORED,
        /** The mirror has no leader, so the failover leaves it alone. */
        @JsonProperty("unavailable")
        UNAVAILABLE,
        /** About {@code messages} were deleted or purged in the origin only, and reappear. */
        @JsonProperty("deletions_undone")
        DELETIONS_UNDONE,
        /** Up to {@code messages} from {@code sequence} on are saved, and the stream is copied again. */
        @JsonProperty("tail_saved")
        TAIL_SAVED,
        /** Nothing needs to be saved, but the stream is copied again between the sites. */
        @JsonProperty("copied_again")
        COPIED_AGAIN
    }

    /**
     * Where a consumer resumes after a failover.
     *
     * @param resumesAt the sequence of its next message; 0 if no position was saved, so that it starts as declared
     */
    public record ConsumerOutlook(
            @JsonProperty("name") String name,

            @JsonProperty("resumes_at") @Stored(optional = true)
            long resumesAt) {}

    static StreamOutlook of(StreamId stream, Outcome outcome, long messages, long bytes) {
        return new StreamOutlook(stream, outcome, 0, null, messages, bytes, List.of());
    }
}
