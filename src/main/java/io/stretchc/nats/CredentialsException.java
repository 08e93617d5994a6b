package io.stretchc.nats;

import io.stretchc.language.diag.StretchcException;

/** A login cannot be used: a context, a key or a variable is missing or not valid. The message is a sentence. */
public final class CredentialsException extends StretchcException {
    /** The fault of a login that is missing; the message says what to do about it. */
    public CredentialsException(String message) {
        this(Kind.UNREACHABLE, message);
    }

    /** The fault of a file that is not what it should be is {@link Kind#INVALID}. */
    CredentialsException(Kind kind, String message) {
        super(kind, message);
    }
}
