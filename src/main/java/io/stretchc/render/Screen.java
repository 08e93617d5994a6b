package io.stretchc.render;

import io.stretchc.language.diag.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The output device, and how text is wrapped for it.
 *
 * @param columns the width of the terminal, or 0 for a file or a pipe. There, paragraphs are wrapped at 90 characters,
 *     and messages and tables are as wide as they need to be
 * @param colour whether ANSI colours may be used
 */
public record Screen(int columns, boolean colour) {
    public static final Screen FILE = new Screen(0, /* colour= */ false);

    private static final int FILE_PARAGRAPH_WIDTH = 90;

    /** A line of a page that is longer than this was wrapped by its author, so its paragraph may continue. */
    private static final int LONGEST_UNWRAPPED_LINE = 60;

    private static final String BULLET = "  - ";
    private static final String BULLET_INDENT = "    ";
    private static final char ESCAPE = '\u001b';

    /** The start of a command line, as opposed to a sentence about stretchc. */
    private static final Pattern COMMAND_START = Pattern.compile("stretchc (?!cannot |does |did )");

    private static final Pattern HEADING_OR_EXAMPLE = Pattern.compile("(#| {4}).*");
    private static final Pattern BLANK_OR_NEW_BLOCK = Pattern.compile("|[ #-].*");

    /** The colours of highlighted words. */
    public enum Colour {
        RED(31),
        GREEN(32),
        YELLOW(33),
        CYAN(36);

        private final int ansiCode;

        Colour(int ansiCode) {
            this.ansiCode = ansiCode;
        }

        public static Colour of(Severity severity) {
            return switch (severity) {
                case ERROR -> RED;
                case WARNING -> YELLOW;
                case HINT -> CYAN;
            };
        }
    }

    /**
     * Wraps a paragraph between words.
     *
     * @param firstPrefix the start of the first line
     * @param otherPrefix the start of the other lines
     */
    public String wrapParagraph(String firstPrefix, String otherPrefix, String text) {
        return wrap(firstPrefix, otherPrefix, text, isTerminal() ? columns : FILE_PARAGRAPH_WIDTH);
    }

    /** Wraps each line that is wider than the terminal, with a hanging indent. Lines in a file stay intact for grep. */
    public String wrapLines(String text) {
        if (!isTerminal()) {
            return text;
        }
        String wrapped = text.lines().map(this::wrapLine).collect(Collectors.joining("\n"));
        return text.endsWith("\n") ? wrapped + "\n" : wrapped;
    }

    /**
     * Reflows the paragraphs and bullets of a page that was written for 90 columns. Indented examples stay as they are.
     */
    public String reflowPage(String text) {
        if (!isTerminal()) {
            return text;
        }
        var blocks = new ArrayList<String>();
        int previousLength = 0;
        for (String line : text.lines().toList()) {
            int last = blocks.size() - 1;
            if (previousLength > LONGEST_UNWRAPPED_LINE && continuesBlock(blocks.get(last), line)) {
                blocks.set(last, blocks.get(last) + " " + line.strip());
            } else {
                blocks.add(line);
            }
            previousLength = line.length();
        }
        return blocks.stream().map(this::wrapBlock).collect(Collectors.joining());
    }

    /** Creates an empty table that fits this screen. */
    public TextTable newTable() {
        return new TextTable(this);
    }

    public boolean isTerminal() {
        return columns != 0;
    }

    /** Returns the word in bold and in the colour, or unchanged if the screen has no colours. */
    public String highlight(Colour wordColour, String word) {
        return colour ? ESCAPE + "[1;" + wordColour.ansiCode + "m" + word + ESCAPE + "[0m" : word;
    }

    /** Splits a text between words. A word that is wider than a line gets a line of its own. */
    List<String> splitIntoLines(String text, int firstWidth, int otherWidth) {
        var lines = new ArrayList<String>();
        var line = new StringBuilder();
        int start = 0;
        while (start <= text.length()) {
            int end = findWordEnd(text, start);
            String word = text.substring(start, end);
            int width = lines.isEmpty() ? firstWidth : otherWidth;
            if (!line.isEmpty() && visibleLength(line) + 1 + visibleLength(word) > width) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
            start = end + 1;
        }
        lines.add(line.toString());
        return lines;
    }

    /** Returns the number of code points, not counting ANSI colour sequences. */
    static int visibleLength(CharSequence text) {
        int length = 0;
        boolean inColourSequence = false;
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character == ESCAPE) {
                inColourSequence = true;
            } else if (inColourSequence) {
                inColourSequence = character != 'm';
            } else if (!Character.isLowSurrogate(character)) {
                length++;
            }
        }
        return length;
    }

    private static boolean continuesBlock(String block, String line) {
        String indent = block.startsWith(BULLET) ? BULLET_INDENT : "";
        return !HEADING_OR_EXAMPLE.matcher(block).matches()
                && line.startsWith(indent)
                && !BLANK_OR_NEW_BLOCK.matcher(line.substring(indent.length())).matches();
    }

    private String wrapBlock(String block) {
        if (block.startsWith(BULLET)) {
            return wrap(BULLET, BULLET_INDENT, block.substring(BULLET.length()), columns);
        }
        boolean isExample = block.startsWith(" ");
        return isExample ? block + "\n" : wrap("", "", block, columns);
    }

    /** Keeps trailing spaces, because a prompt ends with one. */
    private String wrapLine(String line) {
        String text = line.strip();
        String indent = " ".repeat(line.indexOf(text));
        String trailingSpaces = line.substring(indent.length() + text.length());
        return wrap(indent, indent + "  ", text, columns).stripTrailing() + trailingSpaces;
    }

    private String wrap(String firstPrefix, String otherPrefix, String text, int width) {
        var wrapped = new StringBuilder();
        String prefix = firstPrefix;
        for (String line : splitIntoLines(text, width - visibleLength(firstPrefix), width - otherPrefix.length())) {
            wrapped.append((prefix + line).stripTrailing()).append('\n');
            prefix = otherPrefix;
        }
        return wrapped.toString();
    }

    /**
     * Returns the index after the word that begins at {@code start}. On a terminal, a command counts as one word so
     * that it can be copied: either in backticks, or as the rest of the line.
     */
    private int findWordEnd(String text, int start) {
        if (!isTerminal()) {
            int space = text.indexOf(' ', start);
            return space < 0 ? text.length() : space;
        }
        if (isCommandAt(text, start)) {
            return text.length();
        }
        int end = start;
        while (end < text.length() && text.charAt(end) != ' ') {
            int closingBacktick = text.charAt(end) == '`' ? text.indexOf('`', end + 1) : -1;
            end = Math.max(end, closingBacktick) + 1;
        }
        return end;
    }

    private static boolean isCommandAt(String text, int start) {
        boolean isAtStartOrAfterColon = start == 0 || text.startsWith(": ", start - 2);
        return text.startsWith("$ ", start)
                || (isAtStartOrAfterColon
                        && COMMAND_START
                                .matcher(text)
                                .region(start, text.length())
                                .lookingAt());
    }
}
