package io.stretchc.render;

import io.stretchc.language.diag.Messages;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parts of a text in GitHub-flavoured Markdown. */
final class Markdown {
    /** A code span, which ends with as many backticks as it begins with, or an angle bracket outside of one. */
    private static final Pattern CODE_OR_ANGLE = Pattern.compile("(?<![`\\\\])(`++).+?(?<!`)\\1(?!`)|[<>]");

    /** What means something in Markdown; underscores do so only at the ends of a word. */
    private static final Pattern MARKUP = Pattern.compile("[\\\\`*\\[\\]<>|&~]|(?<![A-Za-z0-9])_|_(?![A-Za-z0-9])");

    private Markdown() {}

    /** A name from the cluster, in which nothing is markup. */
    static String plain(String text) {
        return MARKUP.matcher(Messages.shown(text)).replaceAll("\\\\$0");
    }

    /** A sentence of stretchc, in which backticks are markup: Markdown shows what is between them as it is written. */
    static String sentence(String text) {
        return CODE_OR_ANGLE.matcher(Messages.shown(text).replace("|", "\\|")).replaceAll(m -> switch (m.group()) {
            case "<" -> "&lt;";
            case ">" -> "&gt;";
            default -> Matcher.quoteReplacement(m.group());
        });
    }

    /** A fence that is longer than any row of backticks in the commands. */
    static String fence(List<String> commands) {
        String fence = "```";
        while (String.join("\n", commands).contains(fence)) {
            fence = fence + "`";
        }
        return fence;
    }

    /** A table after an empty line; nothing if it has no rows. */
    static String table(List<String> head, Stream<List<String>> rows) {
        String text = rows.map(Markdown::row).collect(Collectors.joining());
        return text.isEmpty() ? "" : "\n" + row(head) + "|" + "---|".repeat(head.size()) + "\n" + text;
    }

    private static String row(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
