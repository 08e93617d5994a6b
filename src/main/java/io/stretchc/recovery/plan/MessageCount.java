package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Inline;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import org.jspecify.annotations.Nullable;

/**
 * A number of messages, as far as it is known.
 *
 * @param messages null if not even an upper bound is known
 */
@Inline
public record MessageCount(
        @JsonProperty("messages") @Stored(optional = true) @Nullable
        Long messages,

        @JsonProperty("upper_bound") boolean upperBound) {
    public static final MessageCount NONE = exactly(0);
    public static final MessageCount UNKNOWN = new MessageCount(null, /* upperBound= */ true);

    public static MessageCount exactly(long messages) {
        return between(messages, messages);
    }

    public static MessageCount atMost(long messages) {
        return between(0, messages);
    }

    public static MessageCount between(long least, long most) {
        return new MessageCount(most, least != most);
    }

    public boolean isNone() {
        return equals(NONE);
    }

    public MessageCount plus(MessageCount other) {
        return messages == null || other.messages == null
                ? UNKNOWN
                : new MessageCount(messages + other.messages, upperBound || other.upperBound);
    }

    /** Returns this count, given that the true number does not exceed a limit. */
    public MessageCount limitedTo(long limit) {
        return messages != null && messages <= limit ? this : atMost(limit);
    }

    /** Returns this count for messages of which some may be unaffected. */
    public MessageCount orFewer() {
        return messages == null ? this : atMost(messages);
    }

    public String describe() {
        if (messages == null) {
            return "an unknown number of messages";
        }
        return (upperBound ? "up to " : "") + Messages.formatCount(messages, "message");
    }
}
