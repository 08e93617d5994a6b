package io.stretchc.language.diag;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A range of a source text. Lines and columns count from 1, columns in Unicode code points; the end is exclusive.
 *
 * @param base the file of an inherited value; null for the file that was named
 */
public record Span(
        @JsonProperty("line") int line,
        @JsonProperty("column") int column,
        @JsonProperty("end_line") int endLine,
        @JsonProperty("end_column") int endColumn,
        @JsonIgnore @Nullable String base)
        implements Comparable<Span> {
    /** The position of a diagnostic about the entire file. */
    public static final Span START = new Span(1, 1, 1, 1);

    public Span(int line, int column, int endLine, int endColumn) {
        this(line, column, endLine, endColumn, null);
    }

    /** Returns this range as one in a base, unless it comes from a base of that base. */
    public Span inheritedFrom(String file) {
        return base == null ? new Span(line, column, endLine, endColumn, file) : this;
    }

    /** Returns the file that has this range. */
    public String fileOr(String namedFile) {
        return base == null ? namedFile : base;
    }

    /** Returns the span from the start of this one to the end of the other, if both are in one file. */
    public Span to(Span other) {
        return Objects.equals(base, other.base) ? new Span(line, column, other.endLine, other.endColumn, base) : this;
    }

    @Override
    public int compareTo(Span other) {
        int byLine = Integer.compare(line, other.line);
        return byLine != 0 ? byLine : Integer.compare(column, other.column);
    }
}
