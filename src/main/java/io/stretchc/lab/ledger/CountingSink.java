package io.stretchc.lab.ledger;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts the events of each stream. */
public final class CountingSink implements LedgerSink {
    private static final int MOST_REASONS = 20;

    /** What becomes of a message, in the order of the counts. */
    private static final List<Class<?>> KINDS = List.of(
            LedgerEntry.Attempt.class, LedgerEntry.Ack.class, LedgerEntry.Timeout.class, LedgerEntry.Refused.class);

    private final @Nullable LedgerSink next;
    private final SortedMap<String, long[]> counts = new TreeMap<>();
    private final SortedMap<String, String> streams = new TreeMap<>();
    private final SortedMap<String, SortedMap<String, Long>> reasons = new TreeMap<>();
    private boolean ended;

    /**
     * Counts nothing yet.
     *
     * @param next gets the events too
     */
    public CountingSink(@Nullable LedgerSink next) {
        this.next = next;
    }

    @Override
    public void begin(Header header) {
        synchronized (this) {
            header.streams().forEach(s -> counts.put(s.name(), new long[KINDS.size() + 1]));
            header.writers().forEach(w -> streams.put(w.id(), w.stream()));
        }
        if (next != null) {
            next.begin(header);
        }
    }

    /** Adds an entry. Nothing is added after the end, so a later answer counts as none. */
    @Override
    public synchronized void add(LedgerEntry entry) {
        if (ended) {
            return;
        }
        if (next != null) {
            next.add(entry);
        }
        ended = entry instanceof LedgerEntry.End;
        if (entry instanceof LedgerEntry.Sent sent) {
            count(streams.get(sent.writer()), KINDS.indexOf(sent.getClass()));
        } else if (entry instanceof LedgerEntry.Taken ack) {
            count(ack.stream(), KINDS.size());
        }
        if (entry instanceof LedgerEntry.Refused refused && streams.containsKey(refused.writer())) {
            SortedMap<String, Long> all = reasons.computeIfAbsent(streams.get(refused.writer()), s -> new TreeMap<>());
            if (all.size() < MOST_REASONS || all.containsKey(refused.reason())) {
                all.merge(refused.reason(), 1L, Long::sum);
            }
        }
    }

    private void count(@Nullable String stream, int what) {
        long[] n = stream == null ? null : counts.get(stream);
        if (n != null) {
            n[what]++;
        }
    }

    /** The counts so far. */
    public synchronized SortedMap<String, Counted> counts() {
        var all = new TreeMap<String, Counted>();
        counts.forEach((stream, n) -> all.put(
                stream, new Counted(n[0], n[1], n[2], n[3], n[4], reasons.getOrDefault(stream, new TreeMap<>()))));
        return all;
    }
}
