package io.stretchc.backups.archive;

/** What is wrong with an archive. */
public enum ArchiveDamage {
    /** The archive has no content. */
    EMPTY("is empty"),
    /** The archive ends before its end marker. */
    TRUNCATED("is truncated"),
    /** The file does not have the identifier of an S2 stream. */
    NOT_S2("is not an S2 stream"),
    /** A chunk exceeds the size limit of S2. */
    CHUNK_TOO_LARGE("contains an oversized chunk"),
    /** A chunk can be neither read nor skipped. */
    UNKNOWN_CHUNK("contains a chunk of an unknown type"),
    /** A compressed block cannot be decoded. */
    CORRUPT_BLOCK("contains a block that cannot be decompressed"),
    /** A chunk differs from its CRC-32C. */
    WRONG_CHECKSUM("is corrupt (checksum mismatch)"),
    /** The content is neither a well-formed tar nor a well-formed list of messages. */
    MALFORMED("is not in the format of nats-server"),
    /** The tar contains {@code errors.txt}. */
    SERVER_ERROR("is incomplete (the server reported an error while writing it)"),
    /** The tar lacks {@code meta.inf}. */
    NO_STREAM_CONFIG("contains no stream configuration");

    private final String description;

    ArchiveDamage(String description) {
        this.description = description;
    }

    /** Returns the end of a sentence that begins with "the archive". */
    String description() {
        return description;
    }
}
