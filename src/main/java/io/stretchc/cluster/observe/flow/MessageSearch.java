package io.stretchc.cluster.observe.flow;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.observe.monitoring.StreamReading;
import io.stretchc.cluster.snapshot.SourceIdentity;
import io.stretchc.cluster.snapshot.StoredMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Collects the {@link MessageEvidence} of a link. Its requests grow at most with the logarithm of a stream's length. */
record MessageSearch(CopyLink link, StreamReading copy, StreamReading origin) {
    /** How many sequences are searched for a message of one source among those of others. */
    private static final int SCAN_LENGTH = 64;

    /** A replacement interrupts the copying. Without that, times that contradict each other are due to the clocks. */
    private static final Duration MIN_INTERRUPTION = Duration.ofSeconds(1);

    private static final Comparator<StoredMessage> BY_SEQUENCE = Comparator.comparingLong(StoredMessage::sequence);

    private record Position(@Nullable StoredMessage lastCopied, boolean isExact) {}

    /**
     * Reads the messages.
     *
     * @param reportedPosition the last copied sequence of the origin, if the servers report it
     */
    MessageEvidence read(
            @Nullable MessageReader copied, @Nullable MessageReader original, OptionalLong reportedPosition)
            throws QueryFault {
        boolean isComplete = origin.messages() == 0 || reportedPosition.orElse(0) >= origin.last();
        Optional<StoredMessage> newest = (original == null || isComplete) ? Optional.empty() : findNewest(original);
        Position position = (copied == null || reportedPosition.isPresent())
                ? new Position(null, /* isExact= */ false)
                : findPosition(copied, newest);
        StoredMessage lastCopied = position.lastCopied();
        long sequence = reportedPosition.orElse(lastCopied == null ? 0 : link.originSequenceOf(lastCopied));
        return new MessageEvidence(
                lastCopied,
                position.isExact(),
                original == null ? null : findWaiting(original, sequence, newest),
                (copied == null || original == null)
                        ? null
                        : findReplacement(copied, original).orElse(null));
    }

    private MessageEvidence.Waiting findWaiting(MessageReader original, long position, Optional<StoredMessage> newest)
            throws QueryFault {
        if (newest.isEmpty() || newest.get().sequence() <= position) {
            return new MessageEvidence.Waiting(List.of(), /* haveIds= */ false);
        }
        StoredMessage oldest = findSelected(original, position + 1).orElse(newest.get());
        return new MessageEvidence.Waiting(
                List.of(oldest, newest.get()),
                !link.isMirror() && original.mayHaveId(oldest) && original.mayHaveId(newest.get()));
    }

    private Optional<StoredMessage> findNewest(MessageReader original) throws QueryFault {
        return findLastOfEach(original, link.filters()).stream()
                .max(BY_SEQUENCE)
                .filter(message -> message.sequence() >= link.startSequence()
                        && !message.time().isBefore(link.startTime()));
    }

    private Optional<StoredMessage> findSelected(MessageReader original, long from) throws QueryFault {
        var found = new ArrayList<StoredMessage>();
        for (String filter : link.filters()) {
            original.findNext(filter, Math.max(from, link.startSequence())).ifPresent(found::add);
        }
        return found.stream().min(BY_SEQUENCE);
    }

    private static List<StoredMessage> findLastOfEach(MessageReader reader, Collection<String> filters)
            throws QueryFault {
        var found = new ArrayList<StoredMessage>();
        for (String filter : filters) {
            reader.findLast(filter).ifPresent(found::add);
        }
        return found;
    }

    /** A stream that removes messages may have removed the one that was copied last. */
    private Position findPosition(MessageReader copied, Optional<StoredMessage> newest) throws QueryFault {
        List<StoredMessage> candidates = findLastOfEach(copied, copiedSubjects(newest));
        Optional<StoredMessage> latest = candidates.stream().max(BY_SEQUENCE);
        if (latest.isPresent() && !isCopied(latest.get())) {
            latest = findCopiedUpTo(copied, latest.get().sequence());
        }
        if (latest.isEmpty()) {
            return new Position(
                    candidates.stream().filter(this::isCopied).max(BY_SEQUENCE).orElse(null), /* isExact= */ false);
        }
        return new Position(latest.get(), copy.isContiguous() || latest.get().sequence() >= copy.last());
    }

    /** Returns patterns for the subjects that the source stores. The origin may hold some that it no longer accepts. */
    private Set<String> copiedSubjects(Optional<StoredMessage> newest) {
        if (copy.hasSingleInput() || copy.config().hasNonNull("subject_transform")) {
            return Set.of(">");
        }
        var subjects = new TreeSet<String>();
        SourceIdentity identity = link.identity();
        for (int i = 0; i < identity.filters().size(); i++) {
            String filter = identity.filters().get(i);
            String destination = identity.destinations().get(i);
            if (!destination.equals(">")) {
                subjects.add(destination.replaceFirst("(\\{\\{|\\$\\d).*", ">"));
            } else if (!filter.equals(">")) {
                subjects.add(filter);
            } else {
                subjects.addAll(origin.storedSubjects());
                newest.ifPresent(message -> subjects.add(message.subject()));
            }
        }
        return subjects;
    }

    private boolean isCopied(StoredMessage message) {
        return link.originSequenceOf(message) > 0;
    }

    private Optional<StoredMessage> findCopiedUpTo(MessageReader copied, long last) throws QueryFault {
        return copied.readAll(">", Math.max(1, last - SCAN_LENGTH + 1), last).stream()
                .filter(this::isCopied)
                .max(BY_SEQUENCE);
    }

    /**
     * Compares the last message from before the origin was created with what the origin has under that sequence. An
     * origin that was restored in full has the same message, with its old time. Empty if the search is inconclusive.
     */
    private Optional<Boolean> findReplacement(MessageReader copied, MessageReader original) throws QueryFault {
        Instant start = origin.incarnationStart();
        if (!copy.holdsMessageBefore(start)) {
            return Optional.of(false);
        }
        long lastOlder = findLastSequenceBefore(copied, copy, start);
        Optional<StoredMessage> older = findCopiedUpTo(copied, lastOlder);
        if (older.isEmpty()) {
            older = findCopiedFrom(copied, copy.first()).filter(message -> message.sequence() <= lastOlder);
        }
        if (older.isEmpty()) {
            return Optional.of(false);
        }
        long oldPosition = link.originSequenceOf(older.get());
        Optional<StoredMessage> reused = findSelected(original, findLastSequenceBefore(original, origin, start) + 1)
                .filter(message ->
                        message.sequence() <= oldPosition && !message.time().isBefore(link.startTime()));
        if (reused.isEmpty() || link.isMirror() || lastOlder >= copy.last()) {
            return Optional.of(reused.isPresent());
        }
        Instant earliestResumption = older.get().time().plus(MIN_INTERRUPTION);
        // A source that has started again has skipped nothing. A stream with gaps may have removed the proof of that.
        return findCopiedFrom(copied, lastOlder + 1)
                .map(next -> link.originSequenceOf(next) > reused.get().sequence()
                        && next.time().isAfter(earliestResumption))
                .filter(hasSkipped -> !hasSkipped || copy.isContiguous());
    }

    private Optional<StoredMessage> findCopiedFrom(MessageReader copied, long first) throws QueryFault {
        var found = new ArrayList<StoredMessage>();
        for (String subject : copiedSubjects(Optional.empty())) {
            copied.findNext(subject, first).ifPresent(found::add);
        }
        Optional<StoredMessage> next = found.stream().min(BY_SEQUENCE);
        if (next.isEmpty() || isCopied(next.get())) {
            return next;
        }
        return copied.readAll(">", next.get().sequence(), next.get().sequence() + SCAN_LENGTH).stream()
                .filter(this::isCopied)
                .findFirst();
    }

    /** Searches by bisection. Returns 0 if no message is that old. */
    private static long findLastSequenceBefore(MessageReader reader, StreamReading stream, Instant time)
            throws QueryFault {
        if (!stream.holdsMessageBefore(time)) {
            return 0;
        }
        long low = stream.first();
        long high = stream.last();
        while (low < high) {
            long middle = low + (high - low + 1) / 2;
            Optional<StoredMessage> older = reader.findNext(">", middle)
                    .filter(message -> message.time().isBefore(time));
            if (older.isPresent()) {
                low = older.get().sequence();
            } else {
                high = middle - 1;
            }
        }
        return low;
    }
}
