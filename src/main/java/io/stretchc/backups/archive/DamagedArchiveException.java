package io.stretchc.backups.archive;

import java.io.IOException;

/**
 * An archive is not as a nats-server wrote it: it was cut off or changed, or it is another kind of file. The message is
 * half a sentence.
 */
public final class DamagedArchiveException extends IOException {
    /** Creates a fault; the message continues a sentence that begins with "the archive". */
    public DamagedArchiveException(String message) {
        super(message);
    }

    static DamagedArchiveException malformed() {
        return new DamagedArchiveException("is not what a nats-server writes");
    }
}
