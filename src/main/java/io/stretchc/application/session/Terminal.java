package io.stretchc.application.session;

/**
 * Which of the two output streams are terminals. The launcher reports this, since Java cannot tell: before Java 22 it
 * answers for both streams at once, and from 22 on it always says yes.
 *
 * @param columns their width; 0 if it is unknown
 */
public record Terminal(boolean out, boolean err, int columns) {
    /** Neither stream: output goes to files or pipes. */
    public static final Terminal NONE = new Terminal(/* out= */ false, /* err= */ false, 0);

    /** Narrower widths count as unknown, since some pseudo-terminals report no width or only a few columns. */
    private static final int MIN_COLUMNS = 40;

    /** Parses the launcher's report: {@code out}, {@code err} and the width, joined by commas, or nothing. */
    public static Terminal of(String property) {
        String columns = property.replaceAll("\\D", "");
        int width = columns.isEmpty() || columns.length() > 6 ? 0 : Integer.parseInt(columns);
        return new Terminal(property.contains("out"), property.contains("err"), width < MIN_COLUMNS ? 0 : width);
    }
}
