package io.stretchc.backups.store;

import io.stretchc.language.diag.FailureReason;

/** Why a stored backup cannot be used. */
enum BackupDefect implements FailureReason {
    /** The manifest cannot be parsed, or was edited. */
    DAMAGED_MANIFEST,
    /** The manifest describes other files or another stream. */
    FOREIGN_MANIFEST,
    /** The directory lacks {@code backup.json}. */
    NO_BACKUP_JSON,
    /** {@code backup.json} is not in the format of the {@code nats} CLI. */
    MALFORMED_BACKUP_JSON,
    /** The directory has no archive that is a regular file. */
    NO_ARCHIVE,
    /** The directory has an archive of each format. */
    TWO_ARCHIVES,
    /** The archive cannot be read to its end. */
    DAMAGED_ARCHIVE,
    /** The archive has fewer messages than the stream had. */
    MESSAGES_MISSING,
    /** A file has another size than the manifest states. */
    WRONG_SIZE,
    /** A file has another SHA-256 than the manifest states. */
    WRONG_CHECKSUM,
    /** A file cannot be read. */
    UNREADABLE
}
