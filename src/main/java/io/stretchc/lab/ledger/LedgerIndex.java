package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The content of a ledger, accumulated entry by entry. The entries themselves are not kept, so that a ledger with
 * millions of lines fits into memory. An entry that contradicts the earlier ones is rejected.
 */
public final class LedgerIndex {
    private final LedgerHeader header;
    private final CountingSink counter = new CountingSink(null);
    private final SortedMap<String, Integer> writerIndexes = new TreeMap<>();
    private final List<WriterHistory> histories = new ArrayList<>();
    private final Map<ConsumerId, Long> highestAckFloors = new HashMap<>();
    private final List<AckFloorRegression> ackFloorRegressions = new ArrayList<>();
    private final List<LedgerEntry.Connected> connections = new ArrayList<>();
    private final List<ApplicationEntry> applicationEntries = new ArrayList<>();
    private long lastEntryAt;
    private boolean isComplete;
    private boolean isTorn;

    private record ConsumerId(String stream, String consumer) {}

    /** Creates an index without entries. */
    public LedgerIndex(LedgerHeader header) throws LedgerException {
        this.header = header;
        List<String> streams =
                header.streams().stream().map(LedgerHeader.Stream::name).toList();
        if (streams.stream().distinct().count() < streams.size()) {
            throw new LedgerException(LedgerDefect.DUPLICATE_NAME, "duplicate stream name");
        }
        for (LedgerHeader.Writer writer : header.writers()) {
            if (!streams.contains(writer.stream())) {
                throw new LedgerException(
                        LedgerDefect.UNKNOWN_STREAM,
                        "writer " + writer.id() + " refers to unknown stream " + writer.stream());
            }
            if (writerIndexes.put(writer.id(), histories.size()) != null) {
                throw new LedgerException(LedgerDefect.DUPLICATE_NAME, "duplicate writer " + writer.id());
            }
            histories.add(new WriterHistory(writer.id(), streams.indexOf(writer.stream())));
        }
        counter.begin(header);
    }

    public void add(LedgerEntry entry) throws LedgerException {
        lastEntryAt = Math.max(lastEntryAt, entry.at());
        if (entry instanceof LedgerEntry.Sent sent) {
            addSent(sent);
        } else if (entry instanceof LedgerEntry.Consumed delivery) {
            addDelivery(delivery);
        } else if (entry instanceof LedgerEntry.AckFloor floor) {
            addAckFloor(floor);
        } else if (entry instanceof LedgerEntry.Connected connection) {
            connections.add(connection);
        } else if (entry instanceof ApplicationEntry ofApplication) {
            applicationEntries.add(ofApplication);
        } else if (entry instanceof LedgerEntry.End) {
            isComplete = true;
        }
        counter.add(entry);
    }

    private void addSent(LedgerEntry.Sent sent) throws LedgerException {
        int writer = writerIndex(sent.writer());
        if (writer < 0) {
            throw new LedgerException(LedgerDefect.UNKNOWN_WRITER, "writer " + sent.writer() + " is not in the header");
        }
        WriterHistory history = histories.get(writer);
        if (sent instanceof LedgerEntry.Ack ack && !streamOf(history).equals(ack.stream())) {
            throw new LedgerException(
                    LedgerDefect.WRONG_STREAM,
                    "writer " + ack.writer() + " does not publish to stream " + ack.stream());
        }
        history.add(sent);
    }

    private void addDelivery(LedgerEntry.Consumed delivery) throws LedgerException {
        if (header.streams().stream().noneMatch(stream -> stream.name().equals(delivery.stream()))) {
            throw new LedgerException(
                    LedgerDefect.UNKNOWN_STREAM, "stream " + delivery.stream() + " is not in the header");
        }
        int writer = writerIndex(delivery.writer());
        if (writer >= 0 && streamOf(histories.get(writer)).equals(delivery.stream())) {
            histories.get(writer).recordDelivery(delivery);
        }
    }

    private void addAckFloor(LedgerEntry.AckFloor floor) {
        long highest = highestAckFloor(floor.stream(), floor.consumer());
        if (floor.sequence() < highest) {
            ackFloorRegressions.add(
                    new AckFloorRegression(floor.stream(), floor.consumer(), highest, floor.sequence(), floor.at()));
        }
        highestAckFloors.merge(new ConsumerId(floor.stream(), floor.consumer()), floor.sequence(), Math::max);
    }

    private String streamOf(WriterHistory history) {
        return header.streams().get(history.streamIndex()).name();
    }

    /** Records that the file ends in the middle of a line. */
    public void markTorn() {
        isTorn = true;
    }

    public LedgerHeader header() {
        return header;
    }

    long lastEntryAt() {
        return lastEntryAt;
    }

    /** Returns whether the ledger has its {@link LedgerEntry.End}, and so covers the entire run. */
    public boolean isComplete() {
        return isComplete;
    }

    /** Returns whether the file ends in the middle of a line. */
    public boolean isTorn() {
        return isTorn;
    }

    /** Returns the servers to which the writers of each site connected, in chronological order. */
    public List<LedgerEntry.Connected> connections() {
        return Collections.unmodifiableList(connections);
    }

    /** Returns the entries of checked applications, which are few enough to be kept. */
    public List<ApplicationEntry> applicationEntries() {
        return Collections.unmodifiableList(applicationEntries);
    }

    /** Returns the counts by stream name. */
    public SortedMap<String, LoadCounts> counts() {
        return counter.counts();
    }

    /** Returns the history of each writer, in the order of the header. */
    List<WriterHistory> histories() {
        return Collections.unmodifiableList(histories);
    }

    Stream<WriterHistory> historiesOf(String stream) {
        return histories.stream().filter(history -> streamOf(history).equals(stream));
    }

    /** Returns the ack floors that went back while the load ran, including those that recovered later. */
    List<AckFloorRegression> ackFloorRegressionsOf(String stream) {
        return ackFloorRegressions.stream()
                .filter(regression -> regression.stream().equals(stream))
                .toList();
    }

    /** Returns the highest recorded ack floor of a consumer; -1 if none is recorded. */
    long highestAckFloor(String stream, String consumer) {
        return highestAckFloors.getOrDefault(new ConsumerId(stream, consumer), -1L);
    }

    /** Returns the index of a writer in the header; -1 if it is not there. */
    int writerIndex(String id) {
        return writerIndexes.getOrDefault(id, -1);
    }

    /** Returns the longest time without an ack between the first and the last attempt to publish to a stream. */
    AckGap longestAckGap(int streamIndex) {
        List<WriterHistory> writers = histories.stream()
                .filter(history -> history.streamIndex() == streamIndex && history.size() > 0)
                .toList();
        long gapStart = writers.stream()
                .mapToLong(history -> history.message(1).sentAt())
                .min()
                .orElse(0);
        var longest = new AckGap(gapStart, 0);
        for (long ackedAt :
                writers.stream().flatMap(WriterHistory::ackTimes).sorted().toList()) {
            longest = longest.orLonger(gapStart, ackedAt);
            gapStart = Math.max(gapStart, ackedAt);
        }
        long lastAttemptAt =
                writers.stream().mapToLong(WriterHistory::lastAttemptAt).max().orElse(0);
        return longest.orLonger(gapStart, lastAttemptAt);
    }
}
