package io.stretchc.render;

import java.util.List;

/**
 * Renders a failure: {@code Error: } and the first line of its message, then an empty line and the indented details.
 * On a terminal, lines are wrapped without breaking commands. In a file or a pipe, they stay intact for grep.
 */
public final class ErrorText {
    private static final String PREFIX = "Error: ";
    private static final String DETAIL_INDENT = "  ";

    private ErrorText() {}

    /** Returns the text without a final line break. */
    public static String render(String message, Screen screen) {
        List<String> lines = message.strip().lines().toList();
        String summary = lines.isEmpty() ? "" : lines.get(0);
        List<String> details = lines.stream().skip(1).dropWhile(String::isBlank).toList();

        var text = new StringBuilder(wrap(PREFIX, " ".repeat(PREFIX.length()), summary, screen));
        if (!details.isEmpty()) {
            text.append('\n');
        }
        details.forEach(line -> text.append(renderDetail(line, screen)));
        return text.toString().stripTrailing();
    }

    /** A line with its own indentation is an item of a list, and gets a hanging indent. */
    private static String renderDetail(String line, Screen screen) {
        if (line.isBlank()) {
            return "\n";
        }
        String ownIndent = " ".repeat(line.length() - line.stripLeading().length());
        String indent = DETAIL_INDENT + ownIndent;
        return wrap(indent, ownIndent.isEmpty() ? indent : indent + DETAIL_INDENT, line.strip(), screen);
    }

    private static String wrap(String firstPrefix, String otherPrefix, String line, Screen screen) {
        return screen.isTerminal() ? screen.wrapParagraph(firstPrefix, otherPrefix, line) : firstPrefix + line + "\n";
    }
}
