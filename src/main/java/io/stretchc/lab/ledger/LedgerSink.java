package io.stretchc.lab.ledger;

/** Receives the entries of a ledger in chronological order. Implementations must be thread-safe. */
public interface LedgerSink {
    void begin(LedgerHeader header);

    void add(LedgerEntry entry);
}
