package io.stretchc.lab.ledger;

/** A ledger cannot be audited, because its lines are malformed or contradict each other. */
public final class LedgerException extends Exception {
    public LedgerException(String message) {
        super(message);
    }
}
