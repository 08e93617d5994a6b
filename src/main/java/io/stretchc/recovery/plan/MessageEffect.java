package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import io.stretchc.recovery.steps.StreamId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the loss report: stored messages that a step keeps from a stream or consumer, or gives to it again.
 *
 * @param consumer null if the messages are those of an origin
 * @param origin the stream that {@code stream} copies the messages from; null if they are those of a consumer
 * @param count as of the time of planning
 * @param remedy how to keep the messages, in sentences
 */
public record MessageEffect(
        StreamId stream,

        @JsonProperty("consumer") @Stored(optional = true) @Nullable
        String consumer,

        @JsonProperty("origin") @Stored(optional = true) @Nullable
        String origin,

        @JsonProperty("outcome") Outcome outcome,
        @JsonProperty("cause") Cause cause,
        MessageCount count,
        @JsonProperty("remedy") String remedy) {

    /** What happens to the messages. */
    public enum Outcome {
        /** The stream or consumer does not receive them. */
        @JsonProperty("skipped")
        SKIPPED,
        /** They wait for a consumer that does not deliver them. */
        @JsonProperty("stranded")
        STRANDED,
        /** The stream or consumer receives them a second time. */
        @JsonProperty("repeated")
        REPEATED
    }

    /** Why that happens. */
    public enum Cause {
        @JsonProperty("source_starts_late")
        SOURCE_STARTS_LATE,
        @JsonProperty("source_keeps_position")
        SOURCE_KEEPS_POSITION,
        @JsonProperty("source_starts_again")
        SOURCE_STARTS_AGAIN,
        @JsonProperty("source_precedes_consumer")
        SOURCE_PRECEDES_CONSUMER,
        @JsonProperty("scaled_to_one")
        SCALED_TO_ONE,
        @JsonProperty("copying_ends")
        COPYING_ENDS,
        @JsonProperty("filter_widened")
        FILTER_WIDENED,
        @JsonProperty("filter_narrowed")
        FILTER_NARROWED,
        @JsonProperty("consumer_recreated")
        CONSUMER_RECREATED,
        @JsonProperty("consumer_deleted")
        CONSUMER_DELETED,
        @JsonProperty("group_changed")
        GROUP_CHANGED,
        @JsonProperty("deliveries_limited")
        DELIVERIES_LIMITED,
        @JsonProperty("payloads_omitted")
        PAYLOADS_OMITTED,
        @JsonProperty("acks_expire")
        ACKS_EXPIRE
    }

    /** Clients must expect the redelivery of a message that they have not acknowledged, so that needs no approval. */
    public boolean needsApproval() {
        return cause != Cause.ACKS_EXPIRE;
    }

    /**
     * Returns whether the change itself says what happens to these messages. They are then the backlog of the moment,
     * which comes and goes on a busy cluster, and the messages after them fare the same.
     */
    public boolean isImpliedByChange() {
        return switch (cause) {
            case SOURCE_STARTS_LATE,
                    SOURCE_KEEPS_POSITION,
                    SOURCE_STARTS_AGAIN,
                    SOURCE_PRECEDES_CONSUMER,
                    SCALED_TO_ONE,
                    FILTER_WIDENED -> false;
            case COPYING_ENDS,
                    FILTER_NARROWED,
                    CONSUMER_RECREATED,
                    CONSUMER_DELETED,
                    GROUP_CHANGED,
                    DELIVERIES_LIMITED,
                    PAYLOADS_OMITTED,
                    ACKS_EXPIRE -> true;
        };
    }

    /** Returns whether the other entry differs at most in its count and its remedy. */
    public boolean isLike(MessageEffect other) {
        return stream.equals(other.stream)
                && Objects.equals(consumer, other.consumer)
                && Objects.equals(origin, other.origin)
                && outcome == other.outcome
                && cause == other.cause;
    }

    /** Returns the count and the outcome, such as "7 messages skipped". */
    public String summarize() {
        return count.describe()
                + switch (outcome) {
                    case SKIPPED -> " skipped";
                    case STRANDED -> " stranded";
                    case REPEATED -> consumer == null ? " copied again" : " delivered again";
                };
    }
}
