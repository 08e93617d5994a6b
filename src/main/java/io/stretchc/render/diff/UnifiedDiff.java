package io.stretchc.render.diff;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import java.util.ArrayList;
import java.util.List;

/** Renders the difference between two texts as a unified diff that {@code git} and {@code patch} accept. */
public final class UnifiedDiff {
    private static final int CONTEXT_LINES = 3;

    private UnifiedDiff() {}

    /**
     * Returns the diff, or an empty string if the texts are equal. An empty name stands for a file that does not exist.
     */
    public static String render(String nameBefore, String nameAfter, String before, String after) {
        List<String> linesBefore = splitLines(before);
        List<String> linesAfter = splitLines(after);
        List<String> diff = UnifiedDiffUtils.generateUnifiedDiff(
                headerPath("a/", nameBefore),
                headerPath("b/", nameAfter),
                linesBefore,
                DiffUtils.diff(linesBefore, linesAfter),
                CONTEXT_LINES);
        if (diff.isEmpty()) {
            return "";
        }
        var text = new ArrayList<>(diff);
        // The library counts the lines of an empty text from 1, patch and git from 0.
        text.set(2, text.get(2).replace("@@ -1,0 ", "@@ -0,0 ").replace(" +1,0 @@", " +0,0 @@"));
        return String.join("\n", text) + "\n";
    }

    /**
     * Returns the path for a header line. A path with a space ends in a tab; otherwise {@code patch} takes the rest for
     * a date.
     */
    private static String headerPath(String prefix, String name) {
        if (name.isEmpty()) {
            return "/dev/null";
        }
        String relative = name.replaceFirst("^/+", "");
        return prefix + relative + (relative.contains(" ") ? "\t" : "");
    }

    /** Splits a text at line feeds only. A carriage return is part of its line, so that it shows as a difference. */
    private static List<String> splitLines(String text) {
        if (text.isEmpty()) {
            return List.of();
        }
        boolean endsWithLineFeed = text.endsWith("\n");
        String content = endsWithLineFeed ? text.substring(0, text.length() - 1) : text;
        var lines = new ArrayList<>(List.of(content.split("\n", -1)));
        if (!endsWithLineFeed) {
            lines.set(lines.size() - 1, lines.get(lines.size() - 1) + "\n\\ No newline at end of file");
        }
        return lines;
    }
}
