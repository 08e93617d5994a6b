package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.text.Messages;
import org.jspecify.annotations.Nullable;

/**
 * Whether a mirror or source follows its origin, as watching both ends has shown.
 *
 * @param reported what the leader of the copying stream reported last
 * @param missing a lower bound of the messages that are still to be copied; null if it is unknown
 * @param evidence sentences with the numbers, or with the reason why the state is unknown
 */
public record OriginProgress(
        @JsonProperty("origin") StreamState.Origin reported,
        @JsonProperty("state") State state,
        @JsonProperty("missing") @Nullable Long missing,
        @JsonProperty("evidence") String evidence) {

    /** Creates the progress that could not be determined. The reason is a clause. */
    public static OriginProgress unknown(StreamState.Origin reported, String reason) {
        return new OriginProgress(
                reported,
                State.UNKNOWN,
                null,
                Messages.format("The progress of copying from `%s` is unknown: %s.", reported.name(), reason));
    }

    /** Creates the progress for a snapshot without the {@link MessageFlow}. */
    public static OriginProgress notCompared(StreamState.Origin reported) {
        return reported.isDisconnected()
                ? new OriginProgress(reported, State.DISCONNECTED, null, reported.describe())
                : unknown(reported, "the two streams were not compared");
    }

    public enum State {
        /** It has all messages, or lacks only those that are under way. */
        @JsonProperty("current")
        CURRENT,
        /** It is far behind, and gains on its origin. */
        @JsonProperty("catching_up")
        CATCHING_UP,
        /** It is far behind, and advances no faster than its origin. */
        @JsonProperty("falling_behind")
        FALLING_BEHIND,
        /** It is behind, and does not advance. */
        @JsonProperty("stalled")
        STALLED,
        /** It has lost contact, and nats-server has not yet had the time to reconnect. */
        @JsonProperty("reconnecting")
        RECONNECTING,
        @JsonProperty("disconnected")
        DISCONNECTED,
        /** Its position is beyond the end of its origin. */
        @JsonProperty("ahead")
        AHEAD,
        /** Its origin has stored other messages under sequences that were already copied. */
        @JsonProperty("origin_replaced")
        ORIGIN_REPLACED,
        @JsonProperty("unknown")
        UNKNOWN
    }
}
