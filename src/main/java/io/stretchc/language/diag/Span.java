package io.stretchc.language.diag;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A range of a source text. Lines and columns count from 1, columns in Unicode code points; the end is exclusive.
 */
public record Span(
        @JsonProperty("line") int line,
        @JsonProperty("column") int column,
        @JsonProperty("end_line") int endLine,
        @JsonProperty("end_column") int endColumn)
        implements Comparable<Span> {
    /** The position of a diagnostic about the entire file. */
    public static final Span START = new Span(1, 1, 1, 1);

    /** Returns the span from the start of this one to the end of the other. */
    public Span to(Span other) {
        return new Span(line, column, other.endLine, other.endColumn);
    }

    @Override
    public int compareTo(Span other) {
        int byLine = Integer.compare(line, other.line);
        return byLine != 0 ? byLine : Integer.compare(column, other.column);
    }
}
