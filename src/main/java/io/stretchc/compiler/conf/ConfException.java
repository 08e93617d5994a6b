package io.stretchc.compiler.conf;

import io.stretchc.language.diag.FailureReason;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.platform.text.Messages;

/** Thrown if a nats-server configuration cannot be read. The message starts with the file and the line. */
public final class ConfException extends StretchcException {
    private final String location;
    private final String description;

    ConfException(String file, int line, SyntaxProblem problem, String description) {
        this(file + ":" + line, problem, description);
    }

    ConfException(String location, InputLimit limit) {
        this(location, limit, "the input exceeds the limit of " + limit.describe());
    }

    private ConfException(String location, FailureReason reason, String description) {
        super(Kind.INVALID, reason, Messages.sanitize(location) + ": " + description);
        this.location = location;
        this.description = description;
    }

    /** Creates an error that concerns no particular line. */
    public ConfException(String file, String description) {
        super(Kind.INVALID, Messages.sanitize(file) + ": " + description);
        this.location = file;
        this.description = description;
    }

    /** Returns the file, with the line if it is known. */
    public String location() {
        return location;
    }

    /** Returns the message without the location. */
    public String description() {
        return description;
    }

    /** Returns whether the input exceeds an {@link InputLimit}, in which case nothing more may be read. */
    public boolean exceedsLimit() {
        return failureReason().orElse(null) instanceof InputLimit;
    }
}
