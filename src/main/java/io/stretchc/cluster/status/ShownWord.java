package io.stretchc.cluster.status;

import io.stretchc.language.diag.Messages;
import java.util.regex.Pattern;

/**
 * A word of a command line that a person reads and may copy into a shell. Unlike {@code steps.ShellWord}, which is for
 * commands that a shell executes, it escapes characters that a terminal would act on, and cuts very long words.
 */
public final class ShownWord {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=@%+,-]+");

    private ShownWord() {}

    /** The word, in quotes where a shell needs them. */
    public static String of(String word) {
        return PLAIN.matcher(word).matches()
                ? word
                : "'" + Messages.sentence(word).replace("'", "'\\''") + "'";
    }
}
