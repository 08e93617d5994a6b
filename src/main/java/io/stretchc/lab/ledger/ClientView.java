package io.stretchc.lab.ledger;

import io.stretchc.lab.ledger.StreamTimeline.Outage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Derives from a ledger what the writers of a load experienced. Times are in nanoseconds since the load began. */
public record ClientView(LedgerIndex ledger) {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /** A shorter gap between acks is an ordinary leader election, and does not delay the recovery. */
    private static final long MAX_ELECTION_NANOS = 2 * NANOS_PER_SECOND;

    /** The time and the stream sequence of an ack. */
    public record Ack(long at, long sequence) {}

    /** Returns the wall-clock time at which the load began. */
    public Instant started() {
        return ledger.header().started();
    }

    public Optional<Ack> firstAck(String stream, String writer, long counter) {
        return ledger.historiesOf(stream)
                .filter(history -> history.writer().equals(writer) && counter <= history.size())
                .map(history -> history.message(counter))
                .filter(WriterHistory.Message::isAcked)
                .map(message -> new Ack(message.ackedAt(), message.sequence()))
                .findFirst();
    }

    /**
     * Returns the timeline of each stream, in the order of the ledger. Only outages that overlap the given period
     * count.
     *
     * @param from the start of the disruption
     * @param until the end of the recovery
     */
    public List<StreamTimeline> streams(long from, long until) {
        return ledger.header().streams().stream()
                .map(stream -> timelineOf(stream.name(), from, until))
                .toList();
    }

    private StreamTimeline timelineOf(String stream, long from, long until) {
        List<Long> ackTimes = ledger.historiesOf(stream)
                .flatMap(WriterHistory::ackTimes)
                .sorted()
                .toList();
        List<Long> failureTimes =
                ledger.historiesOf(stream).flatMap(WriterHistory::failureTimes).toList();
        var longest = new Outage(from, from, /* ended= */ true);
        long recoveredAt = from;
        for (Outage gap : gapsBetween(ackTimes)) {
            boolean overlaps = gap.from() <= until && (gap.to() >= from || !gap.ended());
            if (overlaps && gap.nanos() > longest.nanos()) {
                longest = gap;
            }
            if (overlaps && (gap.nanos() >= MAX_ELECTION_NANOS || !gap.ended())) {
                recoveredAt = Math.max(recoveredAt, gap.to());
            }
        }
        return new StreamTimeline(
                stream, ackTimes.size(), countPerSecond(ackTimes), countPerSecond(failureTimes), longest, recoveredAt);
    }

    private List<Integer> countPerSecond(List<Long> times) {
        var counts = new int[(int) (ledger.lastEntryAt() / NANOS_PER_SECOND) + 1];
        times.forEach(time -> counts[(int) Math.max(0, time / NANOS_PER_SECOND)]++);
        return Arrays.stream(counts).boxed().toList();
    }

    /** Returns the gap before each ack, and the gap from the last ack to the end of the ledger. */
    private List<Outage> gapsBetween(List<Long> ackTimes) {
        var gaps = new ArrayList<Outage>();
        long previous = 0;
        for (long ackTime : ackTimes) {
            gaps.add(new Outage(previous, ackTime, /* ended= */ true));
            previous = ackTime;
        }
        gaps.add(new Outage(previous, ledger.lastEntryAt(), /* ended= */ false));
        return gaps;
    }
}
