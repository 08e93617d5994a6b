package io.stretchc.cluster.snapshot;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The range of messages that the leader of a stream has stored.
 *
 * @param firstTime when the oldest message was stored; null if there is none
 * @param lastTime when the last sequence was stored; null if the stream never had a message
 */
public record StreamEnds(
        long firstSequence,
        long lastSequence,
        long messages,
        @Nullable Instant firstTime,
        @Nullable Instant lastTime) {
    /** Returns whether both end with the same message. A mirror keeps the time of each message, so that identifies it. */
    public boolean endsLike(StreamEnds other) {
        return lastSequence == other.lastSequence
                && (lastSequence == 0 || (lastTime != null && lastTime.equals(other.lastTime)));
    }
}
