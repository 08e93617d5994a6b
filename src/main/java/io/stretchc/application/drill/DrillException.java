package io.stretchc.application.drill;

import io.stretchc.language.diag.StretchcException;

/** The reason why a drill cannot go on; the message is a sentence. */
final class DrillException extends StretchcException {
    final boolean broken;

    DrillException(String message) {
        this(message, false);
    }

    /**
     * A fault.
     *
     * @param broken whether an invariant or a promise is broken, rather than a command that failed
     */
    DrillException(String message, boolean broken) {
        super(Kind.STOPPED, message);
        this.broken = broken;
    }
}
