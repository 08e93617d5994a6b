package io.stretchc.backups.archive;

/** What is wrong with an archive. */
public enum ArchiveDamage {
    /** The archive has no content. */
    EMPTY("is empty"),
    /** The archive ends before its end marker. */
    TRUNCATED("is cut off"),
    /** The file does not have the identifier of an S2 stream. */
    NOT_S2("is not an S2 stream"),
    /** A chunk exceeds the size limit of S2. */
    CHUNK_TOO_LARGE("holds a chunk that is too large"),
    /** A chunk can be neither read nor skipped. */
    UNKNOWN_CHUNK("holds a chunk of an unknown type"),
    /** A compressed block cannot be decoded. */
    CORRUPT_BLOCK("holds a block that cannot be unpacked"),
    /** A chunk differs from its CRC-32C. */
    WRONG_CHECKSUM("was changed: a checksum in it is wrong"),
    /** The content is neither a well-formed tar nor a well-formed list of messages. */
    MALFORMED("is not what a nats-server writes"),
    /** The tar contains {@code errors.txt}. */
    SERVER_ERROR("is not complete: the server that wrote it reported an error"),
    /** The tar lacks {@code meta.inf}. */
    NO_STREAM_CONFIG("has no configuration of a stream in it");

    private final String description;

    ArchiveDamage(String description) {
        this.description = description;
    }

    /** Returns the end of a sentence that begins with "the archive". */
    String description() {
        return description;
    }
}
