package io.stretchc.language.diag;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An expected failure, as opposed to a bug in stretchc. The message is shown to the operator without a stack trace. It
 * says what happened and what to do, and contains no secrets.
 */
public class StretchcException extends Exception {
    private final Kind kind;
    private final transient @Nullable FailureReason reason;

    public StretchcException(Kind kind, String message) {
        super(message);
        this.kind = kind;
        this.reason = null;
    }

    public StretchcException(Kind kind, FailureReason reason, String message) {
        super(message);
        this.kind = kind;
        this.reason = reason;
    }

    /** Returns the specific cause, if the module distinguishes several causes of this kind. */
    public final Optional<FailureReason> failureReason() {
        return Optional.ofNullable(reason);
    }

    public final Kind kind() {
        return kind;
    }

    @Override
    public final String getMessage() {
        return String.valueOf(super.getMessage());
    }

    /** The kinds of failures. Each determines the exit code of the same name. */
    public enum Kind {
        /** An input file is invalid. */
        INVALID,
        /** An argument names something that does not exist or is ambiguous. */
        USAGE,
        /** The operation would be unsafe, or its preconditions are not met. */
        REFUSED,
        /** The operation stopped part-way, and another run can resume it. */
        STOPPED,
        /** The cluster or host is unreachable, or denies access. */
        UNREACHABLE
    }
}
