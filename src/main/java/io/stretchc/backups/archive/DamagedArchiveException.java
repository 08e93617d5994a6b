package io.stretchc.backups.archive;

import java.io.IOException;

/** An archive was truncated or modified, or is another kind of file. */
public final class DamagedArchiveException extends IOException {
    /** Creates the exception. The message continues a sentence that begins with "the archive". */
    public DamagedArchiveException(String message) {
        super(message);
    }

    static DamagedArchiveException malformed() {
        return new DamagedArchiveException("is not what a nats-server writes");
    }
}
