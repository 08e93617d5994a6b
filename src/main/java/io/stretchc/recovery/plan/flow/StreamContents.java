package io.stretchc.recovery.plan.flow;

import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.recovery.plan.MessageCount;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What is known about the messages of one stream. An empty result means unknown, and makes a count an upper bound. */
public interface StreamContents {
    /** Gives the contents of streams. */
    interface Provider {
        /** Knows only what a snapshot has. */
        Provider SNAPSHOT = (stream, apiPrefix, reported) -> reported;

        /**
         * Returns the contents of a stream.
         *
         * @param apiPrefix the prefix under which the account reaches the stream; empty if it is the account's own
         * @param reported what the snapshot says
         */
        StreamContents open(StreamId stream, String apiPrefix, ReportedContents reported);
    }

    /** The sequences that a stream spans. Those of an empty stream end before they begin. */
    record Extent(long first, long last, long messages) {
        public Extent {
            first = Math.max(1, first);
        }

        public boolean hasGaps() {
            return messages < last - first + 1;
        }
    }

    Optional<Extent> extent();

    MessageCount count(MessageSelection selection);

    /** Returns the sequence of the first message from a time on, or the one after the end of the stream. */
    default Optional<Long> findSequenceAt(Instant time) {
        return Optional.empty();
    }

    /** Returns the sequence of the first message that matches a filter, from a sequence on. */
    default Optional<Long> findNextSequence(List<String> filters, long from) {
        return Optional.empty();
    }

    /** Returns the time of the last message, even if that is deleted. */
    default Optional<Instant> lastTime() {
        return Optional.empty();
    }

    /** Returns the last messages, as many as can be read quickly. */
    default List<StoredMessage> newestMessages() {
        return List.of();
    }
}
