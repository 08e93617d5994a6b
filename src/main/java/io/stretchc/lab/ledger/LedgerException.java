package io.stretchc.lab.ledger;

/** A ledger cannot be audited, because its lines are malformed or contradict each other. */
public final class LedgerException extends Exception {
    private final LedgerDefect defect;

    public LedgerException(LedgerDefect defect, String message) {
        super(message);
        this.defect = defect;
    }

    /** Creates the exception for a file that cannot be read. */
    public LedgerException(String message) {
        this(LedgerDefect.UNREADABLE, message);
    }

    public LedgerDefect defect() {
        return defect;
    }
}
