package io.stretchc.backups.store;

/**
 * The transfer of an archive failed. The message is half a sentence, in the words of the server if it gave a reason.
 */
public final class TransferException extends Exception {
    private final boolean passing;

    /**
     * Creates a fault.
     *
     * @param passing whether another attempt may succeed
     */
    public TransferException(boolean passing, String message) {
        super(message);
        this.passing = passing;
    }

    /** Returns whether another attempt may succeed. */
    public boolean passing() {
        return passing;
    }
}
