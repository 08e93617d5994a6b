package io.stretchc.binary;

import io.stretchc.language.diag.StretchcException;

/** A source cannot provide a binary. The message is the reason, as a clause. */
sealed class BinarySourceException extends StretchcException permits ChecksumException {
    BinarySourceException(SourceFailure reason, String message) {
        super(Kind.UNREACHABLE, reason, message);
    }
}
