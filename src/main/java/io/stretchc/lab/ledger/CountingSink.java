package io.stretchc.lab.ledger;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts the entries of a ledger by stream, and optionally passes them on. Thread-safe. */
public final class CountingSink implements LedgerSink {
    private static final int MAX_REASONS = 20;

    private final @Nullable LedgerSink next;
    private final SortedMap<String, Counters> countersByStream = new TreeMap<>();
    private final Map<String, Counters> countersByWriter = new HashMap<>();
    private boolean ended;

    public CountingSink(@Nullable LedgerSink next) {
        this.next = next;
    }

    private static final class Counters {
        private final SortedMap<String, Long> refusalReasons = new TreeMap<>();
        private long attempts;
        private long acks;
        private long timeouts;
        private long refusals;
        private long consumed;

        void count(LedgerEntry entry) {
            if (entry instanceof LedgerEntry.Attempt) {
                attempts++;
            } else if (entry instanceof LedgerEntry.Ack) {
                acks++;
            } else if (entry instanceof LedgerEntry.Timeout) {
                timeouts++;
            } else if (entry instanceof LedgerEntry.Consumed) {
                consumed++;
            } else if (entry instanceof LedgerEntry.Refused refused) {
                refusals++;
                if (refusalReasons.size() < MAX_REASONS || refusalReasons.containsKey(refused.reason())) {
                    refusalReasons.merge(refused.reason(), 1L, Long::sum);
                }
            }
        }

        LoadCounts snapshot() {
            return new LoadCounts(attempts, acks, timeouts, refusals, consumed, refusalReasons);
        }
    }

    @Override
    public void begin(LedgerHeader header) {
        synchronized (this) {
            header.streams().forEach(stream -> countersByStream.put(stream.name(), new Counters()));
            for (LedgerHeader.Writer writer : header.writers()) {
                countersByWriter.put(writer.id(), Objects.requireNonNull(countersByStream.get(writer.stream())));
            }
        }
        if (next != null) {
            next.begin(header);
        }
    }

    /** Counts an entry and passes it on. Entries after the end, such as late acks, are dropped. */
    @Override
    public synchronized void add(LedgerEntry entry) {
        if (ended) {
            return;
        }
        if (next != null) {
            next.add(entry);
        }
        ended = entry instanceof LedgerEntry.End;
        Counters counters = countersFor(entry);
        if (counters != null) {
            counters.count(entry);
        }
    }

    private @Nullable Counters countersFor(LedgerEntry entry) {
        if (entry instanceof LedgerEntry.Sent sent) {
            return countersByWriter.get(sent.writer());
        }
        return entry instanceof LedgerEntry.Consumed delivery ? countersByStream.get(delivery.stream()) : null;
    }

    /** Returns the counts so far, by stream name. */
    public synchronized SortedMap<String, LoadCounts> counts() {
        var counts = new TreeMap<String, LoadCounts>();
        countersByStream.forEach((stream, counters) -> counts.put(stream, counters.snapshot()));
        return counts;
    }
}
