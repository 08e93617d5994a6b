package io.stretchc.lab.ledger;

/** Receives the events of a load in the order in which they happen. Several threads call it. */
public interface LedgerSink {
    void begin(Header header);

    void add(LedgerEntry entry);
}
