package io.stretchc.binary;

import io.stretchc.language.diag.StretchcException;

/** A source does not have what was asked for. The message is the reason, in half a sentence. */
sealed class BinarySourceException extends StretchcException permits ChecksumException {
    BinarySourceException(String reason) {
        super(Kind.UNREACHABLE, reason);
    }
}
