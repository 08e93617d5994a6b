package io.stretchc.lab.ledger;

/** Why a ledger cannot be audited. */
public enum LedgerDefect {
    /** The file cannot be read. */
    UNREADABLE,
    /** The file has no lines. */
    EMPTY,
    /** A line is neither the header nor an entry. */
    MALFORMED_LINE,
    /** The header has two streams or two writers of one name. */
    DUPLICATE_NAME,
    /** A writer or a delivery has a stream that is not in the header. */
    UNKNOWN_STREAM,
    /** An entry has a writer that is not in the header. */
    UNKNOWN_WRITER,
    /** An ack is from another stream than the one to which its writer sends. */
    WRONG_STREAM,
    /** An entry is about a message that is beyond its writer's next one. */
    COUNTER_SKIPPED
}
