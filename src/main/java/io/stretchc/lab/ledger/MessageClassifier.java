package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** Assigns each message of a stream to exactly one class. */
final class MessageClassifier {
    /** The acknowledged messages that are lost. */
    final Map<LossPosition, Intervals> lost = new EnumMap<>(LossPosition.class);

    final Intervals duplicated = new Intervals();

    private final LedgerIndex ledger;
    private final Header.Stream stream;
    private final StoredMessages stored;
    private final LongPredicate mayBeRemoved;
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

    /** Sorts the messages. Without the copy of a leader, no message counts as lost and none as known. */
    MessageClassifier(LedgerIndex ledger, int streamIndex, StoredMessages stored, StreamCopies replicas) {
        this.ledger = ledger;
        this.stream = ledger.header().streams().get(streamIndex);
        this.stored = stored;
        this.mayBeRemoved = mayBeRemoved(ledger, stream, replicas);
        Stream.of(LossPosition.values()).forEach(position -> lost.put(position, new Intervals()));
        for (int writer = 0; writer < ledger.histories.size(); writer++) {
            WriterHistory history = ledger.histories.get(writer);
            lostByWriter.add(new BitSet());
            for (int counter = 1; history.stream == streamIndex && counter <= history.size(); counter++) {
                WriterHistory.Message message = history.message(counter);
                messages++;
                acked += message.isAcked() ? 1 : 0;
                if (replicas.leader() != null) {
                    classify(writer, counter, message);
                } else if (!message.isAcked()) {
                    countNotStored(message);
                }
            }
        }
        for (int writer = 0; writer < lostByWriter.size(); writer++) {
            locateLosses(ledger.histories.get(writer), lostByWriter.get(writer));
        }
    }

    /**
     * Tells for which sequences the absence of a message proves nothing, since it may have been removed without an entry in
     * the ledger. A consumer may have taken it from a work queue after the ledger ended: after the last line of a ledger
     * that was cut off, or up to the present ack floor. Limits of a stream (age, count, bytes) drop its oldest messages, so
     * nothing is proven for messages before the first one that is left. A log that was started anew begins at sequence 1.
     */
    private static LongPredicate mayBeRemoved(LedgerIndex ledger, Header.Stream stream, StreamCopies replicas) {
        Readback leader = replicas.leader();
        String consumer = stream.consumer();
        if (leader == null || leader.isStreamDeleted()) {
            return sequence -> false;
        }
        boolean queue = stream.kind() == StreamKind.QUEUE;
        long recordedFloor = consumer == null ? 0 : ledger.highestAckFloor(stream.name(), consumer);
        long currentFloor = queue && consumer != null ? replicas.floors().getOrDefault(consumer, 0L) : 0;
        long firstSequence = stream.hasLimits() ? leader.sequenceAt(0) : 0;
        return sequence -> (queue && !ledger.ended())
                || (sequence > recordedFloor && sequence <= currentFloor)
                || sequence < firstSequence;
    }

    private void classify(int writer, int counter, WriterHistory.Message message) {
        WriterHistory history = ledger.histories.get(writer);
        boolean queue = stream.kind() == StreamKind.QUEUE;
        long storedSequence = stored.firstSequence(writer, counter);
        long deliveredSequence = queue ? message.deliveredSequence : 0;
        if (stored.isDuplicated(writer, counter)
                || (queue && message.deliveredAtTwoSequences)
                || (storedSequence != 0 && deliveredSequence != 0 && storedSequence != deliveredSequence)) {
            duplicated.add(history.writer, counter);
        }
        if (storedSequence != 0 || deliveredSequence != 0) {
            ok++;
            consumed += storedSequence == 0 ? 1 : 0;
            recovered += message.isAcked() ? 0 : 1;
            recordKept(message);
        } else if (!message.isAcked()) {
            countNotStored(message);
        } else if (stream.kind() == StreamKind.LATEST && stored.isOverwritten(writer, counter, message.sequence)) {
            overwritten++;
            recordKept(message);
        } else if (mayBeRemoved.test(message.sequence)) {
            undetermined++;
        } else {
            lostByWriter.get(writer).set(counter);
            firstLostSentAt = Math.min(firstLostSentAt, message.sentAt);
            lastLostAckedAt = Math.max(lastLostAckedAt, message.ackedAt);
        }
    }

    private void countNotStored(WriterHistory.Message message) {
        refused += message.isRefused() ? 1 : 0;
        unknown += message.isRefused() ? 0 : 1;
    }

    private void recordKept(WriterHistory.Message message) {
        if (message.isAcked()) {
            firstKeptAckedAt = Math.min(firstKeptAckedAt, message.ackedAt);
            lastKeptAckedAt = Math.max(lastKeptAckedAt, message.ackedAt);
        }
    }

    private void locateLosses(WriterHistory history, BitSet lostCounters) {
        lostCounters.stream().forEach(counter -> {
            long ackedAt = history.message(counter).ackedAt;
            LossPosition position = firstKeptAckedAt == Long.MAX_VALUE || ackedAt < firstKeptAckedAt
                    ? LossPosition.PREFIX
                    : ackedAt > lastKeptAckedAt ? LossPosition.POSTFIX : LossPosition.MIDDLE;
            lost.computeIfAbsent(position, l -> new Intervals()).add(history.writer, counter);
        });
    }

    /** The nanoseconds from sending the first lost message to the ack of the last one. */
    long rpoNanos() {
        return lastLostAckedAt == Long.MIN_VALUE ? 0 : lastLostAckedAt - firstLostSentAt;
    }

    /** The number of lost messages that a copy has. */
    long countLostMessagesOn(Readback replica) {
        return replica.messages.stream()
                .filter(m -> m.writer() >= 0
                        && m.counter() <= Integer.MAX_VALUE
                        && lostByWriter.get(m.writer()).get((int) m.counter()))
                .map(m -> List.of(m.writer(), m.counter()))
                .distinct()
                .count();
    }

    StreamAudit.Counts counts() {
        Counted totals = ledger.counted().getOrDefault(stream.name(), new Counted());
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
