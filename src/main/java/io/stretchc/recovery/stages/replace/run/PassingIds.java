package io.stretchc.recovery.stages.replace.run;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.RecentIds;
import io.stretchc.recovery.run.ApplyFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Collects the message IDs of a stream that removes acknowledged messages. No API lists a duplicate window, so they are read from
 * the copy, which has each message until the deletions of its origin are copied. A sequence that the copy never had may have had
 * an ID, so the collection is complete only once that has left the window.
 */
final class PassingIds {
    /** An origin removes a message when its mirror has received it, which may be before the mirror has stored it. */
    private static final Duration TIME_TO_STORE = Duration.ofSeconds(3);

    private record Sighting(Instant time, String id) {}

    private final Deque<Sighting> sightings = new ArrayDeque<>();
    private long readUpTo;

    /** Every message that was not seen is older than this. */
    private Instant seenSince = Instant.MIN;

    /** Reads a mirror up to a sequence that it has caught up with, unless its origin keeps acknowledged messages. */
    void read(ReplacementSession session, String origin, String copy, long end) throws ApplyFailure, QueryFault {
        AccountStreams.Reading reading = session.require(origin);
        if (!reading.form().removesAcknowledged() || readUpTo >= end) {
            return;
        }
        session.tryFor(
                TIME_TO_STORE,
                () -> session.require(copy).lastSequence() >= end ? Optional.empty() : Optional.of("the last message"));
        read(session.streams(), copy, end, reading);
    }

    private void read(AccountStreams streams, String copy, long end, AccountStreams.Reading origin) throws QueryFault {
        if (readUpTo == 0) {
            // The message before the window shows that none is missing at its start.
            readUpTo =
                    Math.max(0, streams.findSince(copy, startOfWindow(origin)).orElse(end + 1) - 2);
        }
        for (AccountStreams.MessageReading message : streams.readMessages(copy, readUpTo + 1, end)) {
            if (message.sequence() > readUpTo + 1) {
                seenSince = message.time();
            }
            readUpTo = message.sequence();
            message.id().ifPresent(id -> sightings.add(new Sighting(message.time(), id)));
        }
        if (readUpTo < end) {
            seenSince = origin.lastTime();
            readUpTo = end;
        }
        while (!sightings.isEmpty() && sightings.getFirst().time().isBefore(startOfWindow(origin))) {
            sightings.removeFirst();
        }
    }

    /** Leaves out the placeholders of the IDs themselves. */
    void skipTo(long sequence) {
        readUpTo = Math.max(readUpTo, sequence);
    }

    /** Returns for how long an ID that was not seen can still matter; empty if none can. */
    Optional<Duration> findRemainingTime(AccountStreams.Reading origin) {
        Instant start = origin.now().minus(origin.form().observationOfIds());
        return seenSince.isAfter(start) ? Optional.of(Duration.between(start, seenSince)) : Optional.empty();
    }

    RecentIds ids() {
        return new RecentIds(sightings.stream().map(Sighting::id).distinct().toList(), readUpTo);
    }

    private static Instant startOfWindow(AccountStreams.Reading origin) {
        return origin.now().minus(origin.form().duplicateWindow());
    }
}
