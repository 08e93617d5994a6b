package io.stretchc.application.drill;

import io.stretchc.language.diag.StretchcException;

/** A drill cannot continue. The first line of the message is a sentence for the report; other lines are details. */
final class DrillException extends StretchcException {
    private enum Cause {
        FAILURE,
        VIOLATION,
        REFUSED_PLAN
    }

    private final Cause drillCause;

    /** Creates the exception for a command that failed or a wait that timed out. */
    DrillException(String message) {
        this(message, Cause.FAILURE);
    }

    private DrillException(String message, Cause drillCause) {
        super(Kind.STOPPED, message);
        this.drillCause = drillCause;
    }

    /** Creates the exception for a violated invariant or guarantee, which is what drills exist to find. */
    static DrillException violation(String message) {
        return new DrillException(message, Cause.VIOLATION);
    }

    /** Creates the exception for a plan that stretchc refuses to create. */
    static DrillException refusedPlan(String message) {
        return new DrillException(message, Cause.REFUSED_PLAN);
    }

    boolean isRefusedPlan() {
        return drillCause == Cause.REFUSED_PLAN;
    }

    boolean isViolation() {
        return drillCause == Cause.VIOLATION;
    }
}
