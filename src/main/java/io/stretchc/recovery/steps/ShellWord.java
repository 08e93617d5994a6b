package io.stretchc.recovery.steps;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Quotes words so that a POSIX shell takes them literally, whatever they contain. */
public final class ShellWord {
    /** The characters besides letters and digits that need no quotes. */
    private static final String SAFE_PUNCTUATION = "_./:=@%+,-";

    private ShellWord() {}

    /** Returns the word in single quotes, or unchanged if it needs none. */
    public static String quote(String word) {
        if (!word.isEmpty() && consistsOf(word, SAFE_PUNCTUATION)) {
            return word;
        }
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** Quotes the words and joins them to a command line. */
    public static String joinQuoted(String... words) {
        return Arrays.stream(words).map(ShellWord::quote).collect(Collectors.joining(" "));
    }

    /**
     * Splits a command line that {@link #joinQuoted} wrote into its words. Returns empty for any other line, because a shell
     * might interpret parts of it.
     */
    public static Optional<List<String>> splitLine(String line) {
        var words = new ArrayList<String>();
        var word = new StringBuilder();
        boolean inQuotes = false;
        for (int i = 0; i < line.length(); i++) {
            char character = line.charAt(i);
            if (character == '\'') {
                inQuotes = !inQuotes;
            } else if (character == ' ' && !inQuotes) {
                words.add(word.toString());
                word.setLength(0);
            } else if (character == '\\' && !inQuotes && i + 1 < line.length()) {
                i++;
                word.append(line.charAt(i));
            } else {
                word.append(character);
            }
        }
        words.add(word.toString());
        boolean isCanonical = joinQuoted(words.toArray(String[]::new)).equals(line);
        return isCanonical ? Optional.of(List.copyOf(words)) : Optional.empty();
    }

    /** Returns whether the text consists only of ASCII letters, digits and the given punctuation. */
    public static boolean consistsOf(String text, String punctuation) {
        return text.chars().allMatch(c -> isAsciiLetterOrDigit(c) || punctuation.indexOf(c) >= 0);
    }

    private static boolean isAsciiLetterOrDigit(int character) {
        return character < 0x80 && Character.isLetterOrDigit(character);
    }
}
