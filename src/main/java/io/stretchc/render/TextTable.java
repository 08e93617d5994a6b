package io.stretchc.render;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * A text table without borders. Each column is as wide as its widest cell. If the table is wider than the terminal, the
 * widest columns shrink and their cells wrap.
 */
public final class TextTable {
    private static final String COLUMN_GAP = "  ";

    private final Screen screen;
    private final List<List<String>> rows = new ArrayList<>();

    TextTable(Screen screen) {
        this.screen = screen;
    }

    /** Adds a row. */
    public TextTable addRow(String... cells) {
        rows.add(List.of(cells));
        return this;
    }

    /** Returns whether the table has a row below its header. */
    public boolean hasBody() {
        return rows.size() > 1;
    }

    /** Renders the table with the indent before each line, and without trailing spaces. */
    public String render(String indent) {
        int[] widths = computeWidths(indent.length());
        var text = new StringBuilder();
        for (List<String> row : rows) {
            appendRow(text, row, widths, indent);
        }
        return text.toString();
    }

    private void appendRow(StringBuilder text, List<String> row, int[] widths, String indent) {
        List<List<String>> wrappedCells = IntStream.range(0, row.size())
                .mapToObj(i -> screen.splitIntoLines(row.get(i), widths[i], widths[i]))
                .toList();
        int height = wrappedCells.stream().mapToInt(List::size).max().orElse(0);
        for (int lineIndex = 0; lineIndex < height; lineIndex++) {
            var line = new StringBuilder(indent);
            for (int column = 0; column < wrappedCells.size(); column++) {
                List<String> cellLines = wrappedCells.get(column);
                String part = lineIndex < cellLines.size() ? cellLines.get(lineIndex) : "";
                int padding = Math.max(0, widths[column] - Screen.visibleLength(part));
                line.append(part).append(" ".repeat(padding)).append(COLUMN_GAP);
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
    }

    private int[] computeWidths(int indentWidth) {
        int columnCount = rows.stream().mapToInt(List::size).max().orElse(0);
        int[] widths = new int[columnCount];
        int[] longestWords = new int[columnCount];
        for (List<String> row : rows) {
            for (int i = 0; i < row.size(); i++) {
                widths[i] = Math.max(widths[i], Screen.visibleLength(row.get(i)));
                for (String word : screen.splitIntoLines(row.get(i), 0, 0)) {
                    longestWords[i] = Math.max(longestWords[i], Screen.visibleLength(word));
                }
            }
        }
        if (screen.isTerminal()) {
            shrinkToFit(widths, longestWords, screen.columns() - indentWidth - COLUMN_GAP.length() * (columnCount - 1));
        }
        return widths;
    }

    /** Narrows the widest column by one until the columns fit, or until all have their minimum width. */
    private static void shrinkToFit(int[] widths, int[] minimumWidths, int availableWidth) {
        while (Arrays.stream(widths).sum() > availableWidth) {
            OptionalInt widest = IntStream.range(0, widths.length)
                    .filter(i -> widths[i] > minimumWidths[i])
                    .reduce((left, right) -> widths[right] > widths[left] ? right : left);
            if (widest.isEmpty()) {
                return;
            }
            widths[widest.getAsInt()]--;
        }
    }
}
