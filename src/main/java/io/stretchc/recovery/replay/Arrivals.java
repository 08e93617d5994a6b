package io.stretchc.recovery.replay;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.RawMessage;
import io.stretchc.cluster.observe.messages.RawStream;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.recovery.mirroring.state.ReplayProgress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds out from the messages of the primary which saved ones it has: because they were mirrored after all, an earlier run
 * or a source has replayed them, their publishers have sent them again, or another stream has republished their replay.
 */
final class Arrivals {
    private final Destination destination;
    private final String savedStream;
    private final @Nullable ReplayProgress earlierRun;
    private final Map<Long, MessageOutline> bySequence = new HashMap<>();
    private final Map<String, MessageOutline> byIdentity = new HashMap<>();
    private final Map<String, List<MessageOutline>> byId = new HashMap<>();
    private final Map<String, List<MessageOutline>> byRepublishedIdentity = new HashMap<>();
    private final Set<Long> arrived = new HashSet<>();
    private final Map<String, Instant> subjectRollups = new HashMap<>();
    private Instant streamRollup = Instant.MIN;
    private Instant newest = Instant.MIN;
    private long mirroredThrough;
    private long publishedThrough;

    /** The last sequence of the primary that an earlier run is known to have seen, and how many later messages are left. */
    private long tracedSequence;

    private long storedAfterTrace;

    /** The sequences of the primary that may have had a copy of a saved message, and have no message now. */
    private SequenceSet removed = SequenceSet.EMPTY;

    Arrivals(
            Destination destination,
            String savedStream,
            List<MessageOutline> saved,
            @Nullable ReplayProgress earlierRun) {
        this.destination = destination;
        this.savedStream = savedStream;
        this.earlierRun = earlierRun;
        this.tracedSequence = earlierRun == null ? 0 : earlierRun.primarySequence();
        for (MessageOutline message : saved) {
            bySequence.put(message.sequence(), message);
            byIdentity.put(message.identity(), message);
            message.republishedIdentities()
                    .forEach(identity -> byRepublishedIdentity
                            .computeIfAbsent(identity, absent -> new ArrayList<>())
                            .add(message));
            message.id()
                    .ifPresent(id -> byId.computeIfAbsent(id, absent -> new ArrayList<>())
                            .add(message));
        }
    }

    /**
     * Reads everything that the primary has stored since the time of the first saved message.
     *
     * @param openedAfter the last sequence of the primary when it took over, if that is known
     */
    void readSince(MessageOutline first, Optional<Long> openedAfter) throws QueryFault {
        long byTime = destination.stream()
                .findSince(first.originalTime().minus(duplicateWindow()))
                .map(RawMessage::sequence)
                .orElse(Long.MAX_VALUE);
        // The sequence covers a primary whose clock is behind.
        long start = Math.min(byTime, first.sequence());
        // A search by time passes removed messages, so a gap just before its result may be recent too.
        long beforeRecent = Math.max(1, Math.min(byTime - 1, destination.lastSequence()));
        long firstCopy = openedAfter.map(last -> last + 1).orElse(Math.min(start, beforeRecent));
        var stored = new SequenceSet.Builder();
        destination.stream()
                .read(RawStream.ALL_SUBJECTS, Math.min(start, firstCopy), destination.lastSequence())
                .forEachRemaining(message -> {
                    stored.add(message.sequence());
                    note(MessageOutline.of(message));
                });
        removed = SequenceSet.between(Math.max(firstCopy, mirroredThrough + 1), destination.lastSequence())
                .minus(stored.build());
    }

    SequenceSet removed() {
        return removed;
    }

    void read(String filter, long firstSequence) throws QueryFault {
        destination.stream()
                .read(filter, firstSequence, destination.lastSequence())
                .forEachRemaining(message -> note(MessageOutline.of(message)));
    }

    private void note(MessageOutline stored) {
        if (stored.sequence() > tracedSequence) {
            storedAfterTrace++;
        }
        MessageOutline same = byIdentity.get(stored.identity());
        if (same != null && same.digest() == stored.digest()) {
            noteCopy(same, stored);
            return;
        }
        Optional<MessageOutline> original = findSourced(stored)
                .or(() -> findUnmarked(stored))
                .or(() -> findRepublished(stored))
                .or(() -> findRepeated(stored));
        original.ifPresent(message -> arrived.add(message.sequence()));
        Instant time = stored.originalTime();
        newest = latest(newest, time);
        if (stored.rollsUpStream()) {
            streamRollup = latest(streamRollup, time);
        } else if (stored.rollsUpSubject() && !stored.isExpiryMarker()) {
            subjectRollups.merge(stored.subject(), time, Arrivals::latest);
        }
    }

    private static Instant latest(Instant first, Instant second) {
        return first.isAfter(second) ? first : second;
    }

    private void noteCopy(MessageOutline saved, MessageOutline stored) {
        arrived.add(saved.sequence());
        if (stored.sequence() == saved.sequence() && stored.time().equals(saved.time())) {
            mirroredThrough = Math.max(mirroredThrough, saved.sequence());
        } else if (earlierRun != null && stored.sequence() > earlierRun.primarySequence()) {
            publishedThrough = Math.max(publishedThrough, saved.sequence());
            tracedSequence = stored.sequence();
            storedAfterTrace = 0;
        }
    }

    private Optional<MessageOutline> findSourced(MessageOutline stored) {
        return stored.headers()
                .find(MessageOutline.SOURCE)
                .flatMap(header -> StoredMessage.Provenance.parse(
                        new String(stored.headers().toBytes(), StandardCharsets.UTF_8)))
                .filter(provenance -> provenance.source().origin().equals(savedStream))
                .map(provenance -> bySequence.get(provenance.sequence()))
                .filter(saved -> saved.digest() == stored.digest());
    }

    private Optional<MessageOutline> findUnmarked(MessageOutline stored) {
        return Optional.ofNullable(earlierRun)
                .filter(run -> stored.sequence() > run.primarySequence() && !stored.isMarked())
                .map(run -> bySequence.get(run.unmarked()))
                .filter(saved -> saved.digest() == stored.digest());
    }

    /** A stream republishes a replayed message with its mark. */
    private Optional<MessageOutline> findRepublished(MessageOutline stored) {
        return byRepublishedIdentity.getOrDefault(stored.identity(), List.of()).stream()
                .filter(saved -> !arrived.contains(saved.sequence()) && saved.digest() == stored.digest())
                .findFirst();
    }

    private Optional<MessageOutline> findRepeated(MessageOutline stored) {
        return stored.id().map(byId::get).stream()
                .flatMap(List::stream)
                .filter(saved -> !arrived.contains(saved.sequence()) && isRepetition(stored, saved))
                .findFirst();
    }

    /**
     * Returns whether a message with the ID of a saved one is that message, sent again. A publisher may also use an ID
     * for another message once the duplicate window has passed.
     */
    boolean isRepetition(MessageOutline stored, MessageOutline saved) {
        Duration distance =
                Duration.between(saved.originalTime(), stored.originalTime()).abs();
        return !byIdentity.containsKey(stored.identity())
                && (stored.digest() == saved.digest() || distance.compareTo(duplicateWindow()) <= 0);
    }

    private Duration duplicateWindow() {
        return Duration.ofNanos(destination.config().duplicateWindowNanos());
    }

    /** A mirror copies in order, so it also had the messages before one that it still has. */
    boolean has(MessageOutline saved) {
        return arrived.contains(saved.sequence()) || saved.sequence() <= mirroredThrough;
    }

    /** Returns whether an interrupted run has published a later message, and so was done with this one. */
    boolean wasPassed(MessageOutline saved) {
        return earlierRun != null && saved.sequence() > earlierRun.through() && saved.sequence() <= publishedThrough;
    }

    /** Returns how many messages the primary has stored and removed after the last known one of an interrupted run. */
    long countRemovedSinceInterruption() {
        return earlierRun != null && earlierRun.isPublishing()
                ? Math.max(0, destination.lastSequence() - tracedSequence - storedAfterTrace)
                : 0;
    }

    /** Returns whether a newer rollup would have removed the message. */
    boolean wasRolledUp(MessageOutline saved) {
        return latest(streamRollup, subjectRollups.getOrDefault(saved.subject(), Instant.MIN))
                .isAfter(saved.originalTime());
    }

    boolean hasNewerThan(MessageOutline saved) {
        return newest.isAfter(saved.originalTime());
    }
}
