package io.stretchc.driver.ssh;

import io.stretchc.language.diag.StretchcException;

/** A host cannot be reached, or an operation on it has failed. The message is for the operator, and has no secret. */
public final class HostException extends StretchcException {
    HostException(String message) {
        super(Kind.UNREACHABLE, message);
    }
}
