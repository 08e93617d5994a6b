package io.stretchc.language.diag;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One finding about an input: the fact, in one sentence with its numbers, and the way to fix it. The order of
 * diagnostics is total: by file, position, code, then text.
 */
public record Diagnostic(
        Code code, Severity severity, String file, Span span, String message, String fix, List<Related> related)
        implements Comparable<Diagnostic> {
    /**
     * A finding with the severity of its code.
     *
     * @param text the fact, an empty line, and the way to fix it, with places for values as in {@link Messages#text}
     */
    @FormatMethod
    public static Diagnostic of(
            Code code,
            String file,
            Span span,
            List<Related> related,
            @FormatString String text,
            @Nullable Object... values) {
        String[] parts = Messages.text(text, values).split("\n\n", 2);
        return new Diagnostic(code, code.severity(), file, span, parts[0], parts[1], related);
    }

    /** Another place that is part of the finding, such as the first of two equal names. */
    public record Related(String file, Span span, String message) {}

    @Override
    public int compareTo(Diagnostic other) {
        int order = file.compareTo(other.file);
        order = order != 0 ? order : span.compareTo(other.span);
        order = order != 0 ? order : code.compareTo(other.code);
        order = order != 0 ? order : message.compareTo(other.message);
        return order != 0 ? order : fix.compareTo(other.fix);
    }
}
