package io.stretchc.application.drill;

import io.stretchc.language.diag.StretchcException;

/** A drill cannot continue. The first line of the message is a sentence for the report; other lines are details. */
final class DrillException extends StretchcException {
    private final boolean guaranteeViolated;

    /** Creates the exception for a command that failed or a wait that timed out. */
    DrillException(String message) {
        this(message, /* guaranteeViolated= */ false);
    }

    private DrillException(String message, boolean guaranteeViolated) {
        super(Kind.STOPPED, message);
        this.guaranteeViolated = guaranteeViolated;
    }

    /** Creates the exception for a violated invariant or guarantee, which is what drills exist to find. */
    static DrillException violation(String message) {
        return new DrillException(message, /* guaranteeViolated= */ true);
    }

    boolean isViolation() {
        return guaranteeViolated;
    }
}
