package io.stretchc.codec;

import java.io.IOException;

/** A file does not have the expected format. The message is a clause for a sentence about that file. */
public final class FormatException extends IOException {
    public FormatException(String message) {
        super(message);
    }
}
