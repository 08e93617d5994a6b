package io.stretchc.language.diag;

/** Something that cannot be done, through no bug of stretchc. The message is a sentence for the operator, without secrets. */
public class StretchcException extends Exception {
    private final Kind kind;

    /** Creates a fault; the message also says what to do about it. */
    public StretchcException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** The kind of the fault, which decides about the exit code. */
    public final Kind kind() {
        return kind;
    }

    @Override
    public final String getMessage() {
        return String.valueOf(super.getMessage());
    }

    /** The kinds of faults. Each has the name of its exit code. */
    public enum Kind {
        /** A file is not what it should be. */
        INVALID,
        /** What was named does not exist or is ambiguous. */
        USAGE,
        /** It would do harm, or things are not as they must be for it. */
        REFUSED,
        /** Stopped part-way; another run continues it. */
        STOPPED,
        /** The cluster or the machine does not answer, or does not permit it. */
        UNREACHABLE
    }
}
