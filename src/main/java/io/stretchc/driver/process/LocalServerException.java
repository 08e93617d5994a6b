package io.stretchc.driver.process;

import io.stretchc.language.diag.StretchcException;

/** A lab cannot do what was asked. The message is a sentence for the operator and says what to do. */
public final class LocalServerException extends StretchcException {
    private LocalServerException(Kind kind, String message) {
        super(kind, message);
    }

    /** The fault of a wrong command. */
    public static LocalServerException invalid(String message) {
        return new LocalServerException(Kind.USAGE, message);
    }

    /** The fault of a command that cannot be carried out in this state. */
    public static LocalServerException refused(String message) {
        return new LocalServerException(Kind.REFUSED, message);
    }

    /** The fault of a machine that does not do what it should. */
    public static LocalServerException unreachable(String message) {
        return new LocalServerException(Kind.UNREACHABLE, message);
    }
}
