package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a ledger says, added up entry by entry. The entries themselves are not kept, so that a ledger of millions of lines
 * can be read. One that contradicts itself is a fault.
 */
public final class LedgerIndex {
    private final Header header;
    private final CountingSink tally = new CountingSink(null);
    private final SortedMap<String, Integer> writerIndexes = new TreeMap<>();
    final List<WriterHistory> histories = new ArrayList<>();
    private final SortedMap<String, Long> highestAckFloors = new TreeMap<>();
    /** Ack floors that went back while the load ran, including those that recovered later. */
    final List<FloorBack> ackFloorRegressions = new ArrayList<>();

    private final List<LedgerEntry.Moved> moves = new ArrayList<>();
    private long lastEntryAt;
    private boolean ended;
    private boolean torn;

    /** Creates an empty index. */
    public LedgerIndex(Header header) throws LedgerException {
        this.header = header;
        List<String> streams =
                header.streams().stream().map(Header.Stream::name).toList();
        if (streams.stream().distinct().count() < streams.size()) {
            throw new LedgerException("a stream is named twice");
        }
        for (Header.Writer writer : header.writers()) {
            if (!streams.contains(writer.stream())) {
                throw new LedgerException("writer " + writer.id() + " has the unknown stream " + writer.stream());
            }
            if (writerIndexes.put(writer.id(), histories.size()) != null) {
                throw new LedgerException("the writer " + writer.id() + " is named twice");
            }
            histories.add(new WriterHistory(writer.id(), streams.indexOf(writer.stream())));
        }
        tally.begin(header);
    }

    /** Adds an entry. */
    public void add(LedgerEntry entry) throws LedgerException {
        lastEntryAt = Math.max(lastEntryAt, entry.at());
        if (entry instanceof LedgerEntry.Sent sent) {
            int writer = writerIndex(sent.writer());
            if (writer < 0) {
                throw new LedgerException("there is no writer " + sent.writer() + " in the header");
            }
            WriterHistory history = histories.get(writer);
            if (sent instanceof LedgerEntry.Ack ack && !streamOf(history).equals(ack.stream())) {
                throw new LedgerException("writer " + ack.writer() + " does not send to the stream " + ack.stream());
            }
            history.add(sent);
        } else if (entry instanceof LedgerEntry.Taken consumed) {
            if (header.streams().stream().noneMatch(s -> s.name().equals(consumed.stream()))) {
                throw new LedgerException("there is no stream " + consumed.stream() + " in the header");
            }
            int writer = writerIndex(consumed.writer());
            if (writer >= 0 && streamOf(histories.get(writer)).equals(consumed.stream())) {
                histories.get(writer).recordDelivery(consumed);
            }
        } else if (entry instanceof LedgerEntry.Floor floor) {
            add(floor);
        } else if (entry instanceof LedgerEntry.Moved connected) {
            moves.add(connected);
        } else {
            ended = true;
        }
        tally.add(entry);
    }

    private String streamOf(WriterHistory history) {
        return header.streams().get(history.stream).name();
    }

    private void add(LedgerEntry.Floor floor) {
        long highest = highestAckFloor(floor.stream(), floor.consumer());
        if (floor.sequence() < highest) {
            ackFloorRegressions.add(
                    new FloorBack(floor.stream(), floor.consumer(), highest, floor.sequence(), floor.at()));
        }
        highestAckFloors.merge(floor.stream() + " " + floor.consumer(), floor.sequence(), Math::max);
    }

    /** Records that the last line was cut off. */
    public void tear() {
        torn = true;
    }

    public Header header() {
        return header;
    }

    /** The time of the last entry. */
    long lastEntryAt() {
        return lastEntryAt;
    }

    /** Returns whether the run ended normally. */
    public boolean ended() {
        return ended;
    }

    /** Returns whether the last line was cut off. */
    public boolean torn() {
        return torn;
    }

    /** Where the writers of each site were connected, in order. */
    public List<LedgerEntry.Moved> moves() {
        return Collections.unmodifiableList(moves);
    }

    /** The counts, by stream. */
    public SortedMap<String, Counted> counted() {
        return tally.counts();
    }

    /** The highest ack floor seen of a consumer; -1 if none was seen. */
    long highestAckFloor(String stream, String consumer) {
        return highestAckFloors.getOrDefault(stream + " " + consumer, -1L);
    }

    /** The index of a writer; -1 if it is unknown. */
    int writerIndex(String id) {
        return writerIndexes.getOrDefault(id, -1);
    }

    /** The longest time without an ack of a stream between the first attempt and the last. */
    AckGap longestAckGap(int stream) {
        List<WriterHistory> streamWriters = histories.stream()
                .filter(t -> t.stream == stream && t.size() > 0)
                .toList();
        long from =
                streamWriters.stream().mapToLong(t -> t.message(1).sentAt).min().orElse(0);
        long[] acks = streamWriters.stream()
                .flatMap(WriterHistory::messages)
                .filter(WriterHistory.Message::isAcked)
                .mapToLong(m -> m.ackedAt)
                .sorted()
                .toArray();
        var longest = new AckGap(from, 0);
        for (long ack : acks) {
            longest = longest.orLonger(from, ack);
            from = Math.max(from, ack);
        }
        return longest.orLonger(
                from,
                streamWriters.stream().mapToLong(t -> t.lastAttemptAt).max().orElse(0));
    }
}
