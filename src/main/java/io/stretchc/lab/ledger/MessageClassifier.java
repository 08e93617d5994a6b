package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/**
 * Assigns each message that the ledger records for one stream to one of the classes of {@link StreamAudit.Counts}, or
 * finds it lost. If the leader's replica could not be read, acknowledged messages remain unclassified.
 */
final class MessageClassifier {
    private final LedgerIndex ledger;
    private final LedgerHeader.Stream stream;
    private final StoredMessages stored;
    private final LongPredicate mayBeRemoved;
    private final Map<LossPosition, Intervals> lost = new EnumMap<>(LossPosition.class);
    private final Intervals duplicated = new Intervals();

    /** For each writer, the counters of its lost messages. */
    private final List<BitSet> lostByWriter = new ArrayList<>();

    private long messages;
    private long acked;
    private long ok;
    private long recovered;
    private long unknown;
    private long refused;
    private long overwritten;
    private long consumed;
    private long undetermined;

    private long firstKeptAckedAt = Long.MAX_VALUE;
    private long lastKeptAckedAt = Long.MIN_VALUE;
    private long firstLostSentAt = Long.MAX_VALUE;
    private long lastLostAckedAt = Long.MIN_VALUE;

    MessageClassifier(LedgerIndex ledger, int streamIndex, StoredMessages stored, StreamReplicas replicas) {
        this.ledger = ledger;
        this.stream = ledger.header().streams().get(streamIndex);
        this.stored = stored;
        this.mayBeRemoved = removableSequences(ledger, stream, replicas);
        for (LossPosition position : LossPosition.values()) {
            lost.put(position, new Intervals());
        }
        List<WriterHistory> histories = ledger.histories();
        for (int writer = 0; writer < histories.size(); writer++) {
            lostByWriter.add(new BitSet());
            if (histories.get(writer).streamIndex() == streamIndex) {
                classifyMessagesOf(writer, replicas);
            }
        }
        // The position of a loss depends on the messages that all writers have left.
        for (int writer = 0; writer < histories.size(); writer++) {
            locateLosses(histories.get(writer), lostByWriter.get(writer));
        }
    }

    /** Returns the sequences at which a message may have been removed legitimately, without an entry in the ledger. */
    private static LongPredicate removableSequences(
            LedgerIndex ledger, LedgerHeader.Stream stream, StreamReplicas replicas) {
        ReplicaContent leader = replicas.leader();
        if (leader == null || leader.isStreamDeleted()) {
            return sequence -> false;
        }
        boolean isQueue = stream.kind() == StreamKind.QUEUE;
        if (isQueue && !ledger.isComplete()) {
            return sequence ->
                    true; // The consumer may have acknowledged any message after the last line of the ledger.
        }
        String consumer = stream.consumer();
        long recordedFloor = consumer == null ? 0 : ledger.highestAckFloor(stream.name(), consumer);
        long currentFloor = isQueue && consumer != null ? replicas.ackFloors().getOrDefault(consumer, 0L) : 0;
        LongPredicate consumedAfterLoad = sequence -> sequence > recordedFloor && sequence <= currentFloor;
        // Limits on age, count or bytes drop the oldest messages. A stream that was reset begins at sequence 1 instead.
        long firstSequence = stream.hasLimits() ? leader.sequenceAt(0) : 0;
        return consumedAfterLoad.or(sequence -> sequence < firstSequence);
    }

    private void classifyMessagesOf(int writer, StreamReplicas replicas) {
        WriterHistory history = ledger.histories().get(writer);
        for (int counter = 1; counter <= history.size(); counter++) {
            WriterHistory.Message message = history.message(counter);
            messages++;
            if (message.isAcked()) {
                acked++;
            }
            if (replicas.leader() != null) {
                classify(writer, counter, message);
            } else if (!message.isAcked()) {
                countNotStored(message);
            }
        }
    }

    private void classify(int writer, int counter, WriterHistory.Message message) {
        boolean isQueue = stream.kind() == StreamKind.QUEUE;
        long storedSequence = stored.firstSequence(writer, counter);
        boolean isStored = storedSequence != 0;
        boolean wasConsumed = isQueue && message.deliveredSequence() != 0;
        if (stored.isDuplicated(writer, counter)
                || (isQueue && message.wasDeliveredAtTwoSequences())
                || (isStored && wasConsumed && storedSequence != message.deliveredSequence())) {
            duplicated.add(ledger.histories().get(writer).writer(), counter);
        }
        if (isStored || wasConsumed) {
            ok++;
            if (!isStored) {
                consumed++;
            }
            if (message.isAcked()) {
                recordKept(message);
            } else {
                recovered++;
            }
        } else if (!message.isAcked()) {
            countNotStored(message);
        } else if (stream.kind() == StreamKind.LATEST && stored.isOverwritten(writer, counter, message.sequence())) {
            overwritten++;
            recordKept(message);
        } else if (mayBeRemoved.test(message.sequence())) {
            undetermined++;
        } else {
            lostByWriter.get(writer).set(counter);
            firstLostSentAt = Math.min(firstLostSentAt, message.sentAt());
            lastLostAckedAt = Math.max(lastLostAckedAt, message.ackedAt());
        }
    }

    private void countNotStored(WriterHistory.Message message) {
        if (message.isRefused()) {
            refused++;
        } else {
            unknown++;
        }
    }

    private void recordKept(WriterHistory.Message message) {
        firstKeptAckedAt = Math.min(firstKeptAckedAt, message.ackedAt());
        lastKeptAckedAt = Math.max(lastKeptAckedAt, message.ackedAt());
    }

    private void locateLosses(WriterHistory history, BitSet lostCounters) {
        lostCounters.stream().forEach(counter -> {
            LossPosition position = positionOf(history.message(counter).ackedAt());
            Objects.requireNonNull(lost.get(position)).add(history.writer(), counter);
        });
    }

    private LossPosition positionOf(long ackedAt) {
        if (firstKeptAckedAt == Long.MAX_VALUE || ackedAt < firstKeptAckedAt) {
            return LossPosition.PREFIX;
        }
        return ackedAt > lastKeptAckedAt ? LossPosition.POSTFIX : LossPosition.MIDDLE;
    }

    /** Returns the counters of a writer's acknowledged messages that are lost. */
    IntStream lostCounters(int writer) {
        return lostByWriter.get(writer).stream();
    }

    /** Returns the acknowledged messages that are lost. Every position has an entry. */
    Map<LossPosition, Intervals> lost() {
        return lost;
    }

    Intervals duplicated() {
        return duplicated;
    }

    /** Returns the time from sending the first lost message to the ack of the last one; 0 if none is lost. */
    long rpoNanos() {
        return lastLostAckedAt == Long.MIN_VALUE ? 0 : lastLostAckedAt - firstLostSentAt;
    }

    /** Counts the messages that the leader has lost and this replica still has. */
    long countLostMessagesOn(ReplicaContent replica) {
        return replica.messages().stream()
                .filter(message -> message.hasKnownWriter() && message.counter() <= Integer.MAX_VALUE)
                .filter(message -> lostByWriter.get(message.writer()).get((int) message.counter()))
                .map(message -> List.of(message.writer(), message.counter()))
                .distinct()
                .count();
    }

    StreamAudit.Counts counts() {
        LoadCounts totals = ledger.counts().getOrDefault(stream.name(), new LoadCounts());
        return new StreamAudit.Counts(
                totals.attempts(),
                messages,
                acked,
                ok,
                recovered,
                unknown,
                refused,
                overwritten,
                consumed,
                undetermined,
                stored.beyondLedger(),
                stored.foreign(),
                totals.timeouts(),
                totals.refusals());
    }
}
