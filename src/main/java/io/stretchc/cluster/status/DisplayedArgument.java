package io.stretchc.cluster.status;

import io.stretchc.platform.text.Messages;
import java.util.regex.Pattern;

/**
 * Quotes an argument of a command that is displayed for the operator to copy. Unlike the quoting for commands that
 * stretchc executes, it escapes terminal control characters and truncates very long arguments.
 */
public final class DisplayedArgument {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=@%+,-]+");

    private DisplayedArgument() {}

    /** Returns the argument, quoted if a shell needs that. */
    public static String quote(String word) {
        return PLAIN.matcher(word).matches()
                ? word
                : "'" + Messages.sanitizeSentence(word).replace("'", "'\\''") + "'";
    }
}
