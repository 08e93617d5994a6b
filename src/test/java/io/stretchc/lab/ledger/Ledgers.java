package io.stretchc.lab.ledger;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the ledger of a run with one stream and two writers. A message is sent every 10 ms, and acknowledged 1 ms
 * later.
 */
final class Ledgers {
    static final long NANOS_PER_MILLI = 1_000_000;
    static final String STREAM = "LOAD_R3";

    final LedgerIndex ledger;

    private long clock;
    private long sequence;

    Ledgers(StreamKind kind) throws LedgerException {
        this(kind, /* limited= */ false);
    }

    private Ledgers(StreamKind kind, boolean limited) throws LedgerException {
        ledger = new LedgerIndex(header(kind, limited));
    }

    private static LedgerHeader header(StreamKind kind, boolean limited) {
        return new LedgerHeader(
                "run1",
                Instant.parse("2026-01-31T12:00:00Z"),
                "acc1",
                "STRETCH",
                List.of(new LedgerHeader.Stream(STREAM, kind, 3, kind == StreamKind.LATEST ? 4 : 0, "LOAD", limited)),
                List.of(new LedgerHeader.Writer("w1", "us", STREAM), new LedgerHeader.Writer("w2", "emea", STREAM)));
    }

    /** Sends messages of a writer that are all acknowledged. */
    Ledgers acked(String writer, int from, int to) throws LedgerException {
        for (int counter = from; counter <= to; counter++) {
            attempt(writer, counter);
            ack(writer, counter);
        }
        return this;
    }

    Ledgers attempt(String writer, int counter) throws LedgerException {
        clock += 9 * NANOS_PER_MILLI;
        ledger.add(new LedgerEntry.Attempt(clock, writer, counter));
        return this;
    }

    Ledgers ack(String writer, int counter) throws LedgerException {
        clock += NANOS_PER_MILLI;
        ledger.add(new LedgerEntry.Ack(clock, writer, counter, STREAM, ++sequence, false));
        return this;
    }

    Ledgers timeout(String writer, int counter) throws LedgerException {
        ledger.add(new LedgerEntry.Timeout(clock, writer, counter));
        return this;
    }

    Ledgers pause(long millis) {
        clock += millis * NANOS_PER_MILLI;
        return this;
    }

    Ledgers end() throws LedgerException {
        ledger.add(new LedgerEntry.End(clock));
        return this;
    }

    long clock() {
        return clock;
    }

    ReplicaContent replica(String server, String... messages) {
        return replica(server, 1, messages);
    }

    /**
     * Creates a replica from messages such as {@code w1:7} or {@code w1:1-9}, with consecutive sequences from {@code
     * first}.
     */
    ReplicaContent replica(String server, long first, String... messages) {
        var content = new ReplicaContent(ledger, server);
        long nextSequence = first;
        for (String range : messages) {
            String[] parts = range.split("[:-]", -1);
            int to = Integer.parseInt(parts[parts.length - 1]);
            for (int counter = Integer.parseInt(parts[1]); counter <= to; counter++) {
                content.add(nextSequence++, "", new Payload("run1", parts[0], counter).text());
            }
        }
        return content;
    }

    StreamAudit audit(@Nullable ReplicaContent leader, ReplicaContent... others) {
        return audit(leader, Map.of(), others);
    }

    StreamAudit audit(@Nullable ReplicaContent leader, Map<String, Long> floors, ReplicaContent... others) {
        return report(leader, floors, others).streams().get(0);
    }

    AuditReport report(@Nullable ReplicaContent leader, Map<String, Long> floors, ReplicaContent... others) {
        return Audit.of(
                ledger,
                List.of(new StreamReplicas(STREAM, leader, List.of(others), new TreeMap<>(), new TreeMap<>(floors))));
    }

    static Ledgers ofStreamWithLimits() throws LedgerException {
        return new Ledgers(StreamKind.LOG, /* limited= */ true);
    }
}
