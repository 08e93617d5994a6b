package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Indexes the messages on the leader's replica of one stream by writer and counter. */
final class StoredMessages {
    private static final int MAX_UNEXPECTED_PER_WRITER = 100_000;

    private final LedgerIndex ledger;
    private final int streamIndex;
    private final ReplicaContent replica;

    /** The number of keys of each writer; 0 unless the stream is of kind {@link StreamKind#LATEST}. */
    private final int keysPerWriter;

    /** For each writer, the sequence at which each counter was first stored; 0 where it was not. */
    private final List<long[]> firstSequences = new ArrayList<>();

    /** For each writer, the counters that are stored at more than one sequence. */
    private final List<BitSet> duplicates = new ArrayList<>();

    private final Map<String, Newest> newestByKey = new HashMap<>();
    private final SortedMap<String, TreeSet<Long>> unexpectedByWriter = new TreeMap<>();
    private long foreign;
    private long beyondLedger;

    /** The highest counter and the highest sequence among the values of a key. They may be of different messages. */
    private record Newest(long counter, long sequence) {
        static final Newest NONE = new Newest(0, 0);

        Newest max(Newest other) {
            return new Newest(Math.max(counter, other.counter), Math.max(sequence, other.sequence));
        }
    }

    StoredMessages(LedgerIndex ledger, int streamIndex, ReplicaContent replica) {
        this.ledger = ledger;
        this.streamIndex = streamIndex;
        this.replica = replica;
        LedgerHeader.Stream stream = ledger.header().streams().get(streamIndex);
        this.keysPerWriter = stream.kind() == StreamKind.LATEST ? Math.max(1, stream.keys()) : 0;
        for (WriterHistory history : ledger.histories()) {
            firstSequences.add(new long[history.streamIndex() == streamIndex ? history.size() + 1 : 0]);
            duplicates.add(new BitSet());
        }
        replica.messages().forEach(this::add);
    }

    private void add(ReplicaContent.Message message) {
        if (message.isForeign()) {
            foreign++;
            return;
        }
        int writer = message.writer();
        if (!message.hasKnownWriter() || ledger.histories().get(writer).streamIndex() != streamIndex) {
            addUnexpected(message);
            return;
        }
        if (message.counter() <= ledger.histories().get(writer).size()) {
            recordSequence(writer, (int) message.counter(), message.sequence());
        } else if (ledger.isComplete()) {
            addUnexpected(message);
            return;
        } else {
            beyondLedger++;
        }
        if (keysPerWriter > 0) {
            newestByKey.merge(
                    key(writer, message.counter()), new Newest(message.counter(), message.sequence()), Newest::max);
        }
    }

    private void addUnexpected(ReplicaContent.Message message) {
        String writer = replica.writerId(message).orElse("stranger");
        TreeSet<Long> counters = unexpectedByWriter.computeIfAbsent(writer, unused -> new TreeSet<>());
        if (counters.size() < MAX_UNEXPECTED_PER_WRITER) {
            counters.add(message.counter());
        }
    }

    private void recordSequence(int writer, int counter, long sequence) {
        if (firstSequence(writer, counter) == 0) {
            firstSequences.get(writer)[counter] = sequence;
        } else {
            duplicates.get(writer).set(counter);
        }
    }

    private String key(int writer, long counter) {
        return new Payload(ledger.header().run(), ledger.histories().get(writer).writer(), counter).key(keysPerWriter);
    }

    /** Returns the lowest sequence at which a message is stored; 0 if it is not stored. */
    long firstSequence(int writer, int counter) {
        return firstSequences.get(writer)[counter];
    }

    boolean isDuplicated(int writer, int counter) {
        return duplicates.get(writer).get(counter);
    }

    /**
     * Returns whether the key of a message has a newer value. That is one that was sent later, perhaps after the ledger
     * was truncated, or one that was stored later, because it was retried or came from another publisher.
     *
     * @param sequence the sequence in the message's ack
     */
    boolean isOverwritten(int writer, int counter, long sequence) {
        String key = key(writer, counter);
        Newest newest = newestByKey.getOrDefault(key, Newest.NONE);
        return newest.counter() > counter
                || newest.sequence() > sequence
                || replica.lastForeignSequence(key) > sequence;
    }

    /** Returns the messages of this run that, according to the ledger, were never sent to this stream. */
    Intervals unexpected() {
        var intervals = new Intervals();
        unexpectedByWriter.forEach((writer, counters) -> counters.forEach(counter -> intervals.add(writer, counter)));
        return intervals;
    }

    /** Returns the number of messages that are not from this run. */
    long foreign() {
        return foreign;
    }

    /** Returns the number of messages that were sent after the end of a truncated ledger. */
    long beyondLedger() {
        return beyondLedger;
    }
}
