package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The messages of a stream that were read from the copy of its leader, and their sequences. */
final class StoredMessages {
    private static final int MAX_UNEXPECTED_PER_WRITER = 100_000;

    private final LedgerIndex ledger;
    private final int stream;
    private final int keys;
    private final Readback replica;
    private final List<long[]> firstSequences = new ArrayList<>();
    private final List<BitSet> twice = new ArrayList<>();

    /** The newest value of each key: its counter, and the highest sequence at which one was stored. */
    private final Map<String, long[]> newestByKey = new HashMap<>();

    private final SortedMap<String, TreeSet<Long>> unexpectedByWriter = new TreeMap<>();
    private long foreign;
    private long beyondLedger;

    StoredMessages(LedgerIndex ledger, int stream, Readback replica) {
        this.ledger = ledger;
        this.stream = stream;
        Header.Stream header = ledger.header().streams().get(stream);
        this.keys = header.kind() == StreamKind.LATEST ? Math.max(1, header.keys()) : 0;
        this.replica = replica;
        for (WriterHistory history : ledger.histories) {
            firstSequences.add(new long[history.stream == stream ? history.size() + 1 : 0]);
            twice.add(new BitSet());
        }
        replica.messages.forEach(this::add);
    }

    private void add(Readback.Message message) {
        int writer = message.writer();
        boolean writesToStream = writer >= 0 && ledger.histories.get(writer).stream == stream;
        boolean sent = writesToStream
                && message.counter() <= ledger.histories.get(writer).size();
        if (writer == Readback.FOREIGN) {
            foreign++;
        } else if (!writesToStream || (!sent && ledger.ended())) {
            TreeSet<Long> counters =
                    unexpectedByWriter.computeIfAbsent(replica.writerName(message, "stranger"), w -> new TreeSet<>());
            if (counters.size() < MAX_UNEXPECTED_PER_WRITER) {
                counters.add(message.counter());
            }
        } else {
            if (sent) {
                recordSequence(
                        firstSequences.get(writer), twice.get(writer), (int) message.counter(), message.sequence());
            } else {
                beyondLedger++;
            }
            if (keys > 0) {
                newestByKey.merge(
                        key(writer, message.counter()), new long[] {message.counter(), message.sequence()}, (a, b) ->
                                new long[] {Math.max(a[0], b[0]), Math.max(a[1], b[1])});
            }
        }
    }

    private static void recordSequence(long[] firstSequences, BitSet duplicates, int counter, long sequence) {
        if (firstSequences[counter] == 0) {
            firstSequences[counter] = sequence;
        } else {
            duplicates.set(counter);
        }
    }

    private String key(int writer, long counter) {
        return new Payload(ledger.header().run(), ledger.histories.get(writer).writer, counter).key(keys);
    }

    /** The sequence at which a message was first read; 0 if it was not read. */
    long firstSequence(int writer, int counter) {
        return firstSequences.get(writer)[counter];
    }

    /** Returns whether the message was read at two sequences. */
    boolean isDuplicated(int writer, int counter) {
        return twice.get(writer).get(counter);
    }

    /**
     * Returns whether the key of a message has a newer value: one that was sent later, perhaps after the ledger was cut
     * off, or one that was stored later, because it was sent again or came from another sender, such as another load.
     *
     * @param sequence the sequence at which the message was stored
     */
    boolean isOverwritten(int writer, int counter, long sequence) {
        String key = key(writer, counter);
        long[] last = newestByKey.getOrDefault(key, new long[2]);
        return last[0] > counter || last[1] > sequence || replica.lastForeignSequence(key) > sequence;
    }

    Intervals unexpected() {
        var intervals = new Intervals();
        unexpectedByWriter.forEach((writer, counters) -> counters.forEach(c -> intervals.add(writer, c)));
        return intervals;
    }

    /** The number of messages that are not from this run. */
    long foreign() {
        return foreign;
    }

    /** The number of messages that were sent after the ledger was cut off. */
    long beyondLedger() {
        return beyondLedger;
    }
}
