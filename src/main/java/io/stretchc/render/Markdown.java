package io.stretchc.render;

import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes GitHub-flavoured Markdown in which every text stays text. A text is divided into code and prose. Code gets
 * delimiters that it cannot end, and prose has all its markup escaped, so no content can become a link, an image or HTML.
 */
public final class Markdown {
    private static final Pattern WORD = Pattern.compile("\\S+");

    /** What GitHub and GitLab turn into links, mentions, references, emojis or formulas, even if it is escaped. */
    private static final Pattern LINKED = Pattern.compile("(?i)@|://|www\\.|[#!]\\d|:[a-z_+-]\\w*:|.\\$");

    /** The characters that are markup. An underscore is markup only at either end of a word. */
    private static final Pattern MARKUP = Pattern.compile("[\\\\`*\\[\\]<>&~]|(?<![A-Za-z0-9])_|_(?![A-Za-z0-9])");

    /** What begins a heading or a list at the start of a line, or ends a heading. The last character is escaped. */
    private static final Pattern BLOCK_MARKER = Pattern.compile("^\\s*(?:#+|[-+]|\\d+[.)])(?=\\s)|\\s#(?=#*\\s*$)");

    private Markdown() {}

    /** Escapes a text in which backticks have no meaning, such as a name from a topology or a cluster. */
    public static String escapeName(String text) {
        return render(List.of(Fragment.prose(Messages.escapeControls(text))));
    }

    /** Escapes a message of stretchc, which has names and commands between backticks. */
    public static String escapeSentence(String text) {
        return render(Fragment.split(text));
    }

    private static void addProse(String prose, List<Fragment> fragments) {
        int position = 0;
        for (Matcher word = WORD.matcher(prose); word.find(); ) {
            if (LINKED.matcher(word.group()).find()) {
                add(Fragment.prose(prose.substring(position, word.start())), fragments);
                add(Fragment.code(word.group()), fragments);
                position = word.end();
            }
        }
        add(Fragment.prose(prose.substring(position)), fragments);
    }

    /** Joins adjacent code, whose delimiters would run together. */
    private static void add(Fragment next, List<Fragment> fragments) {
        int last = fragments.size() - 1;
        if (next.isCode() && last >= 0 && fragments.get(last).isCode()) {
            fragments.set(last, Fragment.code(fragments.get(last).text() + next.text()));
        } else if (!next.text().isEmpty()) {
            fragments.add(next);
        }
    }

    private static String render(List<Fragment> parts) {
        var fragments = new ArrayList<Fragment>();
        for (Fragment part : parts) {
            if (part.isCode()) {
                add(part, fragments);
            } else {
                addProse(part.text(), fragments);
            }
        }
        String line = fragments.stream().map(Markdown::render).collect(Collectors.joining());
        return BLOCK_MARKER.matcher(line).replaceAll(marker -> {
            int last = marker.group().length() - 1;
            return marker.group().substring(0, last) + "\\\\" + marker.group().charAt(last);
        });
    }

    private static String render(Fragment fragment) {
        return fragment.isCode()
                ? Messages.quoteVerbatim(fragment.text())
                : MARKUP.matcher(fragment.text()).replaceAll("\\\\$0");
    }

    /** Returns a code fence that is longer than any run of backticks in the lines. */
    public static String fenceFor(List<String> lines) {
        return Messages.backticksNotIn(String.join("\n", lines), "```");
    }

    /** Renders a table of escaped cells after an empty line, or returns an empty string if it has no rows. */
    public static String table(List<String> header, List<List<String>> rows) {
        if (rows.isEmpty()) {
            return "";
        }
        String separator = "|" + "---|".repeat(header.size()) + "\n";
        return "\n" + row(header) + separator + rows.stream().map(Markdown::row).collect(Collectors.joining());
    }

    /** A bar ends a cell even within a code span. Outside a table, a code span would show its backslash. */
    private static String row(List<String> cells) {
        return cells.stream().map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
