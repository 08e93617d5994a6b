package io.stretchc.compiler.conf;

import io.stretchc.language.diag.StretchcException;
import io.stretchc.platform.text.Messages;

/** Thrown if a nats-server configuration cannot be read. The message starts with the file and the line. */
public final class ConfException extends StretchcException {
    ConfException(String file, int line, SyntaxProblem problem, String description) {
        super(Kind.INVALID, problem, Messages.sanitize(file) + ":" + line + ": " + description);
    }

    /** Creates an error that concerns no particular line. */
    public ConfException(String file, String reason) {
        super(Kind.INVALID, Messages.sanitize(file) + ": " + reason);
    }
}
