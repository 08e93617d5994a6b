package io.stretchc.compiler.conf;

import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.StretchcException;

/** The reason why a configuration cannot be read, with the file and the line. */
public final class ConfException extends StretchcException {
    public ConfException(String file, int line, String why) {
        super(Kind.INVALID, Messages.plain(file) + ":" + line + ": " + why);
    }

    /** A fault of a file as a whole. */
    public ConfException(String file, String why) {
        super(Kind.INVALID, Messages.plain(file) + ": " + why);
    }
}
