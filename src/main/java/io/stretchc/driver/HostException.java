package io.stretchc.driver;

import io.stretchc.language.diag.StretchcException;

/** A host cannot be reached, or an operation on it has failed. The message is for the operator, and has no secret. */
public class HostException extends StretchcException {
    public HostException(String message) {
        super(Kind.UNREACHABLE, message);
    }
}
