package io.stretchc.change.diff;

import java.util.List;
import java.util.regex.Pattern;

/** Reads and writes the lines with which the description of a pull request acknowledges critical findings. */
public final class Acknowledgements {
    private static final String KEYWORD = "stretchc-acknowledge:";

    /** Any text may follow the id, such as a reason. */
    private static final Pattern LINE =
            Pattern.compile("(?m)^[ \\t]*+`?" + KEYWORD + "[ \\t]*+([a-z0-9-]{1,64})(?![\\w-])");

    /** Reviewers do not see an HTML comment, so it acknowledges nothing. */
    private static final Pattern HTML_COMMENT = Pattern.compile("(?s)<!--.*?(?:-->|\\z)");

    private Acknowledgements() {}

    /** Returns the ids that a text acknowledges. */
    public static List<String> parse(String text) {
        String visible = HTML_COMMENT.matcher(text).replaceAll("");
        return LINE.matcher(visible)
                .results()
                .map(line -> line.group(1))
                .distinct()
                .toList();
    }

    /** Returns the line that acknowledges an id. */
    public static String format(String id) {
        return KEYWORD + " " + id;
    }
}
