package io.stretchc.recovery.stages;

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
 * @param savedIn the name of the stream that saves the messages; null unless the usual name is taken
 */
public record StreamOutlook(
        StreamId stream,
        @JsonProperty("phase") Phase phase,
        @JsonProperty("outcome") Outcome outcome,
        @JsonProperty("sequence") @Stored(optional = true) long sequence,

        @JsonProperty("time") @Stored(optional = true) @Nullable
        Instant time,

        @JsonProperty("messages") @Stored(optional = true) long messages,
        @JsonProperty("bytes") @Stored(optional = true) long bytes,
        @JsonProperty("consumers") @Stored(optional = true) List<ConsumerOutlook> consumers,

        @JsonProperty("saved_in") @Stored(optional = true) @Nullable
        String savedIn) {
    public StreamOutlook(
            StreamId stream,
            Phase phase,
            Outcome outcome,
            long sequence,
            @Nullable Instant time,
            long messages,
            long bytes,
            List<ConsumerOutlook> consumers) {
        this(stream, phase, outcome, sequence, time, messages, bytes, consumers, null);
    }

    /** The parts of a plan that have outlooks. A failback can have a rejoin and then a switchover. */
    public enum Phase {
        @JsonProperty("failover")
        FAILOVER,
        @JsonProperty("rejoin")
        REJOIN,
        @JsonProperty("switchover")
        SWITCHOVER
    }

    /** The kinds of outlooks. */
    public enum Outcome {
        /** A failover keeps the messages up to {@code sequence}, and loses later ones: at least {@code messages}. */
        @JsonProperty("cut")
        CUT,
        /** The stream has no mirror, so its {@code messages} stay in the site that is no longer the primary. */
        @JsonProperty("not_mirrored")
        NOT_MIRRORED,
        /** The new primary has no mirror, but opens the stream with the {@code messages} that it had when it was parked. */
        @JsonProperty("reopened")
        REOPENED,
        /** The topology does not declare the stream, so it is neither parked nor promoted. */
        @JsonProperty("undeclared")
        UNDECLARED,
        /** The mirror has no leader, so the failover leaves it alone. */
        @JsonProperty("unavailable")
        UNAVAILABLE,
        /** About {@code messages} were deleted or purged in the origin only. Only plans of earlier versions have it. */
        @JsonProperty("deletions_undone")
        DELETIONS_UNDONE,
        /** Up to {@code messages} from {@code sequence} on are saved, and the stream is copied again. With sequence 0, it is unknown which. */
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

    /** Returns whether the outlook of a failover promises that the stream keeps messages. */
    public boolean keepsMessages() {
        return (outcome == Outcome.CUT && sequence > 0) || (outcome == Outcome.REOPENED && messages > 0);
    }

    public static StreamOutlook ofFailover(StreamId stream, Outcome outcome) {
        return new StreamOutlook(stream, Phase.FAILOVER, outcome, 0, null, 0, 0, List.of());
    }

    /** Creates an outlook that concerns all messages of a stream. */
    public static StreamOutlook of(StreamId stream, Phase phase, Outcome outcome, long messages, long bytes) {
        return new StreamOutlook(stream, phase, outcome, 0, null, messages, bytes, List.of());
    }
}
