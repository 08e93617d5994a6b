package io.stretchc.render;

import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Escapes text for GitHub-flavoured Markdown, and builds tables and code fences. */
public final class Markdown {
    /** A code span, which ends with as many backticks as it begins with, or an angle bracket outside of one. */
    private static final Pattern CODE_SPAN_OR_ANGLE_BRACKET =
            Pattern.compile("(?<![`\\\\])(`++).+?(?<!`)\\1(?!`)|[<>]");

    /** The characters that are markup. An underscore is markup only at either end of a word. */
    private static final Pattern MARKUP = Pattern.compile("[\\\\`*\\[\\]<>|&~]|(?<![A-Za-z0-9])_|_(?![A-Za-z0-9])");

    private Markdown() {}

    /** Escapes all markup, for names and other text that comes from a topology or a cluster. */
    public static String escapeName(String text) {
        return MARKUP.matcher(Messages.escapeControls(text)).replaceAll("\\\\$0");
    }

    /** Escapes a message of stretchc. Its backticks stay, because Markdown shows the names between them literally. */
    public static String escapeSentence(String text) {
        String safeInTables = Messages.escapeControls(text).replace("|", "\\|");
        return CODE_SPAN_OR_ANGLE_BRACKET.matcher(safeInTables).replaceAll(match -> switch (match.group()) {
            case "<" -> "&lt;";
            case ">" -> "&gt;";
            default -> Matcher.quoteReplacement(match.group());
        });
    }

    /** Returns a code fence that is longer than any run of backticks in the lines. */
    public static String fenceFor(List<String> lines) {
        String code = String.join("\n", lines);
        String fence = "```";
        while (code.contains(fence)) {
            fence = fence + "`";
        }
        return fence;
    }

    /** Renders a table of escaped cells after an empty line, or returns an empty string if it has no rows. */
    public static String table(List<String> header, List<List<String>> rows) {
        if (rows.isEmpty()) {
            return "";
        }
        String separator = "|" + "---|".repeat(header.size()) + "\n";
        return "\n" + row(header) + separator + rows.stream().map(Markdown::row).collect(Collectors.joining());
    }

    private static String row(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
