package io.stretchc.nats;

import io.stretchc.language.diag.FailureReason;
import io.stretchc.language.diag.StretchcException;

/** Credentials cannot be used: a context, a key or a variable is missing or invalid. */
public final class CredentialsException extends StretchcException {
    /** Creates an exception for missing credentials. The message should include a remedy. */
    public CredentialsException(String message) {
        this(Kind.UNREACHABLE, message);
    }

    /** Creates an exception of the given kind; that of a malformed file is {@link Kind#INVALID}. */
    CredentialsException(Kind kind, String message) {
        super(kind, message);
    }

    CredentialsException(Kind kind, FailureReason reason, String message) {
        super(kind, reason, message);
    }
}
