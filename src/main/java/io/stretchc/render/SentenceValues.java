package io.stretchc.render;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the names and numbers in a finished sentence, so that renderers can merge sentences that differ only in them.
 *
 * <p>Saved plans of formats 1 and 2 hold reasons only as text, and so do diagnostics, which are part of the public API.
 * This class relies on two conventions of these texts: names are in backticks, and a number of messages is followed by
 * that noun. Nothing else about their wording matters, and the result only affects the layout.
 */
public final class SentenceValues {
    private static final Pattern NAME = Pattern.compile("`[^`]*`");

    /** A name in backticks, or a number with the noun that follows it if it counts messages. */
    private static final Pattern NAME_OR_NUMBER = Pattern.compile("`[^`]*`|\\d+(?: messages?)?");

    private SentenceValues() {}

    /** Returns the names in the order of the sentence, with their backticks. */
    static List<String> findNames(String sentence) {
        return NAME.matcher(sentence).results().map(MatchResult::group).toList();
    }

    /** Replaces each name, including its backticks. */
    public static String replaceNames(String sentence, UnaryOperator<String> replacement) {
        return NAME.matcher(sentence).replaceAll(name -> Matcher.quoteReplacement(replacement.apply(name.group())));
    }

    public static String removeNamesAndNumbers(String sentence) {
        return NAME_OR_NUMBER.matcher(sentence).replaceAll("");
    }
}
