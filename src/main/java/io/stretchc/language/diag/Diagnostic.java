package io.stretchc.language.diag;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.platform.text.Messages;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One finding about an input file. Diagnostics are ordered by file, position, code and text.
 *
 * @param message what is wrong, in one sentence
 * @param fix what the user should do about it
 */
public record Diagnostic(
        Code code, Severity severity, String file, Span span, String message, String fix, List<Related> related)
        implements Comparable<Diagnostic> {
    private static final Comparator<Diagnostic> ORDER = Comparator.comparing(Diagnostic::file)
            .thenComparing(Diagnostic::span)
            .thenComparing(Diagnostic::code)
            .thenComparing(Diagnostic::message)
            .thenComparing(Diagnostic::fix);
    /**
     * Creates a diagnostic with the severity of its code.
     *
     * @param text a template for {@link Messages#format}: the message, an empty line, and the fix
     */
    @FormatMethod
    public static Diagnostic of(
            Code code,
            String file,
            Span span,
            List<Related> related,
            @FormatString String text,
            @Nullable Object... values) {
        String[] parts = Messages.format(text, values).split("\n\n", 2);
        return new Diagnostic(code, code.severity(), file, span, parts[0], parts[1], related);
    }

    /** Another location that is part of the diagnostic, such as the first of two equal names. */
    public record Related(String file, Span span, String message) {}

    @Override
    public int compareTo(Diagnostic other) {
        return ORDER.compare(this, other);
    }
}
