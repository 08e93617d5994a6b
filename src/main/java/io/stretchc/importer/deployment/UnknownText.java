package io.stretchc.importer.deployment;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Marks the place in a text where a variable with an unknown value was substituted. The mark is the variable's name
 * between NUL characters, which no argument, path or environment variable can contain.
 */
final class UnknownText {
    private static final Pattern MARK = Pattern.compile("\0([^\0]*)\0");

    private UnknownText() {}

    static String of(String variable) {
        return "\0" + variable + "\0";
    }

    static boolean isIn(String text) {
        return text.indexOf('\0') >= 0;
    }

    /** Returns the unknown variables in a text. */
    static List<String> variablesIn(String text) {
        return MARK.matcher(text).results().map(mark -> mark.group(1)).toList();
    }

    /** Returns the variable if the text consists of nothing else. */
    static Optional<String> asVariable(String text) {
        Matcher mark = MARK.matcher(text);
        return mark.matches() ? Optional.of(mark.group(1)) : Optional.empty();
    }

    /** Returns the text with each unknown variable as {@code $NAME}. */
    static String display(String text) {
        return MARK.matcher(text).replaceAll("\\$$1");
    }
}
