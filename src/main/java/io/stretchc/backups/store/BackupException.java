package io.stretchc.backups.store;

import io.stretchc.language.diag.StretchcException;

/** A backup cannot be created or used. The message tells the operator why, and what to do. */
public final class BackupException extends StretchcException {
    public BackupException(String message) {
        super(Kind.INVALID, message);
    }

    BackupException(BackupDefect defect, String message) {
        super(Kind.INVALID, defect, message);
    }
}
