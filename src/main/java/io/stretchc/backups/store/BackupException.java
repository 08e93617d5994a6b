package io.stretchc.backups.store;

import io.stretchc.language.diag.StretchcException;

/** A backup cannot be made or used. The message is one or more sentences for the operator. */
public final class BackupException extends StretchcException {
    /** Creates a fault; the message says what to do about it. */
    public BackupException(String message) {
        super(Kind.INVALID, message);
    }
}
