package io.stretchc.lab.ledger;

/**
 * A ledger cannot be audited: it has lines of another format, or lines that contradict each other. The message is a
 * sentence.
 */
public final class LedgerException extends Exception {
    /** A fault. */
    public LedgerException(String message) {
        super(message);
    }
}
