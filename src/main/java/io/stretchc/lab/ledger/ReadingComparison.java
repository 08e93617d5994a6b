package io.stretchc.lab.ledger;

import io.stretchc.lab.ledger.ContentViolation.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the messages of one reading with the expected ones. */
final class ReadingComparison {

    private final ExpectedContents expected;
    private final ApplicationEntry.Reading reading;
    private final ExpiryTolerance tolerance;
    private final List<ExpectedMessage> unmatched;
    private final Deque<ExpectedMessage> found = new ArrayDeque<>();
    private final SortedMap<Kind, List<String>> differences = new TreeMap<>();

    /**
     * Makes the comparison.
     *
     * @param written all messages that a call may have written
     */
    ReadingComparison(
            ExpectedContents expected,
            ApplicationEntry.Reading reading,
            ExpiryTolerance tolerance,
            List<ExpectedMessage> written) {
        this.expected = expected;
        this.reading = reading;
        this.tolerance = tolerance;
        this.unmatched = new ArrayList<>(expected.messages());
        for (int i = reading.messages().size() - 1; i >= 0; i--) {
            ReadMessage read = reading.messages().get(i);
            found.addFirst(takeMatch(read)
                    .map(match -> checkMatch(read, match))
                    .orElseGet(() -> reportSurplus(read, written)));
        }
        unmatched.stream()
                .filter(message -> message.isRequiredAt(reading.endedAt()))
                .forEach(message -> report(Kind.LOST, message.subject(), message.value()));
        if (differences.isEmpty()) {
            checkLastValues();
        }
    }

    SortedMap<Kind, List<String>> differences() {
        return differences;
    }

    /** Returns what was read, so that a violation is reported once, and the expired messages that may return. */
    ExpectedContents contents() {
        Stream<ExpectedMessage> expired = unmatched.stream()
                .filter(message -> message.mayHaveExpiredAt(reading.endedAt()) && tolerance.mayReturn(message))
                .map(ExpectedMessage::inDoubt);
        return new ExpectedContents(
                expected.limits(), Stream.concat(expired, found.stream()).toList());
    }

    /** Several markers can match. Those that must be there come first, and among them the newest. */
    private Optional<ExpectedMessage> takeMatch(ReadMessage read) {
        Optional<ExpectedMessage> match = unmatched.stream()
                .filter(message -> message.matches(read))
                .max(Comparator.comparing(ExpectedMessage::isCertain).thenComparingLong(ExpectedMessage::position));
        match.ifPresent(unmatched::remove);
        return match;
    }

    private ExpectedMessage checkMatch(ReadMessage read, ExpectedMessage match) {
        if (match.isUnique() && match.sequence() != 0 && match.sequence() != read.sequence()) {
            report(Kind.SEQUENCE_CHANGED, read.subject(), read.value());
        }
        if (tolerance.isOverdue(match)) {
            report(Kind.NOT_EXPIRED, read.subject(), read.value());
        }
        return isUnreferencedChunk(match) && !match.isCertain() ? match : match.confirmedBy(read);
    }

    /** The client library purges the chunks of a failed upload in its own site, which may have become the standby. */
    private boolean isUnreferencedChunk(ExpectedMessage message) {
        return message.isChunk()
                && reading.messages().stream()
                        .noneMatch(read -> read.value() == message.value()
                                && !ApplicationCall.isChunk(read.subject(), read.value()));
    }

    private ExpectedMessage reportSurplus(ReadMessage read, List<ExpectedMessage> written) {
        Optional<ExpectedMessage> lastWrite = written.stream()
                .filter(write -> write.matches(read))
                .max(Comparator.comparingLong(ExpectedMessage::position));
        if (!read.isDeletion() && expected.messages().stream().anyMatch(message -> message.matches(read))) {
            report(Kind.STORED_TWICE, read.subject(), read.value());
        } else {
            report(lastWrite.isPresent() ? Kind.RESURRECTED : Kind.NEVER_WRITTEN, read.subject(), read.value());
        }
        return ExpectedMessage.ofSurplus(
                read, lastWrite.map(ExpectedMessage::expiry).orElse(ExpectedMessage.Expiry.NEVER));
    }

    /** The last message of a subject is the value of a key, or the version of an object. */
    private void checkLastValues() {
        var lastExpected = new TreeMap<String, ExpectedMessage>();
        expected.messages().forEach(message -> lastExpected.put(message.subject(), message));
        var lastRead = new TreeMap<String, ReadMessage>();
        reading.messages().forEach(read -> lastRead.put(read.subject(), read));
        lastRead.forEach((subject, read) -> {
            ExpectedMessage last = Objects.requireNonNull(lastExpected.get(subject));
            if (last.isRequiredAt(reading.endedAt()) && !last.matches(read)) {
                report(Kind.OUT_OF_ORDER, subject, read.value());
            }
        });
    }

    private void report(Kind kind, String subject, long value) {
        differences.computeIfAbsent(kind, unused -> new ArrayList<>()).add(describe(subject, value));
    }

    static String describe(String subject, long value) {
        return subject + (value == ReadMessage.DELETED ? " (deleted)" : " = " + value);
    }
}
