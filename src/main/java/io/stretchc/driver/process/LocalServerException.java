package io.stretchc.driver.process;

import io.stretchc.language.diag.StretchcException;

/** An operation on a lab or a local server has failed. The message is for the operator, and includes the remedy. */
public final class LocalServerException extends StretchcException {
    private LocalServerException(Kind kind, String message) {
        super(kind, message);
    }

    /** The request itself is wrong. */
    public static LocalServerException invalid(String message) {
        return new LocalServerException(Kind.USAGE, message);
    }

    /** The request is not possible in the current state. */
    public static LocalServerException refused(String message) {
        return new LocalServerException(Kind.REFUSED, message);
    }

    /** The operating system or a process did not behave as expected. */
    public static LocalServerException unreachable(String message) {
        return new LocalServerException(Kind.UNREACHABLE, message);
    }
}
