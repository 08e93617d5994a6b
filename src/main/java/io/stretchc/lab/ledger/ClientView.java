package io.stretchc.lab.ledger;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The load as its clients saw it.
 *
 * @param ledger its ledger, as far as it goes
 */
public record ClientView(LedgerIndex ledger) {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    /** Shorter gaps between acks are elections. */
    private static final long MAX_ELECTION_NANOS = 2 * NANOS_PER_SECOND;

    /** An acknowledged message. */
    public record Ack(long at, long sequence) {}

    /** When the load began, which is the time 0 of everything in this view. */
    public Instant started() {
        return ledger.header().started();
    }

    /** The first ack of a message, if there was one. */
    public Optional<Ack> firstAck(String stream, String writer, long counter) {
        return writersOf(stream)
                .filter(t -> t.writer.equals(writer) && counter <= t.size())
                .map(t -> t.message(counter))
                .filter(WriterHistory.Message::isAcked)
                .map(m -> new Ack(m.ackedAt, m.sequence))
                .findFirst();
    }

    private Stream<WriterHistory> writersOf(String stream) {
        return ledger.histories.stream()
                .filter(t -> ledger.header().streams().get(t.stream).name().equals(stream));
    }

    /**
     * The streams, in the order of the ledger.
     *
     * @param from time of the loss
     * @param until end of the recovery
     */
    public List<StreamTimeline> streams(long from, long until) {
        return ledger.header().streams().stream()
                .map(s -> timelineOf(s.name(), from, until))
                .toList();
    }

    /** Gaps that ended before the loss or began after the recovery do not count. */
    private StreamTimeline timelineOf(String name, long from, long until) {
        List<Long> acks = writersOf(name)
                .flatMap(WriterHistory::messages)
                .filter(WriterHistory.Message::isAcked)
                .map(m -> m.ackedAt)
                .sorted()
                .toList();
        List<Long> failures =
                writersOf(name).flatMap(t -> t.failureTimes.stream()).toList();
        List<StreamTimeline.Outage> gaps = gapsBetween(acks)
                .filter(g -> g.from() <= until && (g.to() >= from || !g.ended()))
                .toList();
        StreamTimeline.Outage longest = gaps.stream()
                .reduce(new StreamTimeline.Outage(from, from, true), (a, b) -> b.nanos() > a.nanos() ? b : a);
        long recoveredAt = gaps.stream()
                .filter(g -> g.nanos() >= MAX_ELECTION_NANOS || !g.ended())
                .mapToLong(StreamTimeline.Outage::to)
                .reduce(from, Math::max);
        return new StreamTimeline(
                name, acks.size(), countPerSecond(acks), countPerSecond(failures), longest, recoveredAt);
    }

    private List<Integer> countPerSecond(List<Long> times) {
        var counts = new int[(int) (ledger.lastEntryAt() / NANOS_PER_SECOND) + 1];
        times.forEach(t -> counts[(int) Math.max(0, t / NANOS_PER_SECOND)]++);
        return Arrays.stream(counts).boxed().toList();
    }

    /** The times between acks, the last of which is open. */
    private Stream<StreamTimeline.Outage> gapsBetween(List<Long> acks) {
        var gaps = new ArrayList<StreamTimeline.Outage>();
        long begin = 0;
        for (long ack : acks) {
            gaps.add(new StreamTimeline.Outage(begin, ack, true));
            begin = ack;
        }
        gaps.add(new StreamTimeline.Outage(begin, ledger.lastEntryAt(), false));
        return gaps.stream();
    }
}
