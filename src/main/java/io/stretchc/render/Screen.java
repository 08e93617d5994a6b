package io.stretchc.render;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a text is shown on.
 *
 * @param columns width of the terminal; 0 for a file or a pipe, where sentences have lines of 90 characters, and messages
 *     and tables take the width that they need
 */
public record Screen(int columns, boolean colour) {
    public static final Screen FILE = new Screen(0, false);

    private static final int SENTENCE = 90;

    private static final int FULL = 60;
    private static final String ITEM = "  - ";

    /**
     * A sentence as lines, broken between words.
     *
     * @param first what the first line begins with
     * @param rest what the others begin with
     */
    public String paragraph(String first, String rest, String text) {
        return broken(first, rest, text, columns == 0 ? SENTENCE : columns);
    }

    /** Lines for a person; what does not fit stands below, indented. In a file each line stays whole, for searches. */
    public String lines(String text) {
        return columns == 0
                ? text
                : text.lines().map(this::line).collect(Collectors.joining("\n")) + (text.endsWith("\n") ? "\n" : "");
    }

    /** A page that was written in lines of 90 characters: its sentences get the lines of the screen, and examples stay. */
    public String page(String text) {
        if (columns == 0) {
            return text;
        }
        var paragraphs = new ArrayList<String>();
        int written = 0;
        for (String line : text.lines().toList()) {
            int last = paragraphs.size() - 1;
            if (written > FULL && goesOn(paragraphs.get(last), line)) {
                paragraphs.set(last, paragraphs.get(last) + " " + line.strip());
            } else {
                paragraphs.add(line);
            }
            written = line.length();
        }
        return paragraphs.stream()
                .map(p -> p.startsWith(ITEM)
                        ? broken(ITEM, "    ", p.substring(ITEM.length()), columns)
                        : p.startsWith(" ") ? p + "\n" : broken("", "", p, columns))
                .collect(Collectors.joining());
    }

    /** Returns whether a line belongs to the paragraph or the item before it. */
    private static boolean goesOn(String paragraph, String line) {
        String indent = paragraph.startsWith(ITEM) ? "    " : "";
        return !paragraph.matches("(#| {4}).*")
                && line.startsWith(indent)
                && !line.substring(indent.length()).matches("|[ #-].*");
    }

    private String line(String line) {
        String text = line.strip();
        String indent = " ".repeat(line.indexOf(text));
        return broken(indent, indent + "  ", text, columns).stripTrailing()
                + line.substring(indent.length() + text.length());
    }

    /** A table without lines. */
    public Columns table() {
        return new Columns(this);
    }

    /**
     * The word in bold, in a colour if the screen has any.
     *
     * @param colour its number for a terminal
     */
    String painted(int colour, String word) {
        return this.colour ? "\u001b[1;" + colour + "m" + word + "\u001b[0m" : word;
    }

    private String broken(String first, String rest, String text, int width) {
        var all = new StringBuilder();
        String begin = first;
        for (String line : folded(text, width - length(first), width - rest.length())) {
            all.append((begin + line).stripTrailing()).append('\n');
            begin = rest;
        }
        return all.toString();
    }

    /** The lines of a text: the first may have another length than the others. */
    List<String> folded(String text, int first, int others) {
        var lines = new ArrayList<String>();
        var line = new StringBuilder();
        int end;
        for (int from = 0; from <= text.length(); from = end + 1) {
            end = end(text, from);
            int room = lines.isEmpty() ? first : others;
            if (!line.isEmpty() && length(line) + 1 + length(text.substring(from, end)) > room) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(text, from, end);
        }
        lines.add(line.toString());
        return lines;
    }

    /** The number of characters that are seen: colours are not. */
    static int length(CharSequence text) {
        int length = 0;
        boolean colour = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            colour |= c == '\u001b';
            length += colour || Character.isLowSurrogate(c) ? 0 : 1;
            colour &= c != 'm';
        }
        return length;
    }

    /**
     * The end of a word. On a terminal a command is one word, so that it can be copied: in backticks, or at the end of a line.
     */
    private int end(String text, int from) {
        if (columns == 0) {
            int space = text.indexOf(' ', from);
            return space < 0 ? text.length() : space;
        }
        if (text.startsWith("$ ", from)
                || (text.startsWith("stretchc ", from) && (from == 0 || text.startsWith(": ", from - 2)))) {
            return text.length();
        }
        int at = from;
        while (at < text.length() && text.charAt(at) != ' ') {
            int closing = text.charAt(at) == '`' ? text.indexOf('`', at + 1) : -1;
            at = Math.max(at, closing) + 1;
        }
        return at;
    }
}
