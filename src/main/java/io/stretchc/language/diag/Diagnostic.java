package io.stretchc.language.diag;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.platform.text.Messages;
import java.util.Arrays;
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
        implements Issue, Comparable<Diagnostic> {
    private static final String SEPARATOR = "\n\n";
    private static final Comparator<Diagnostic> ORDER = Comparator.comparing(Diagnostic::file)
            .thenComparing(Diagnostic::span)
            .thenComparing(Diagnostic::code)
            .thenComparing(Diagnostic::message)
            .thenComparing(Diagnostic::fix);

    /**
     * Creates a diagnostic with the severity of its code.
     *
     * @param text a template for {@link Messages#format}: the message, an empty line, and the fix. An empty line in a
     *     value separates them only if the template has none
     */
    @FormatMethod
    public static Diagnostic of(
            Code code,
            String file,
            Span span,
            List<Related> related,
            @FormatString String text,
            @Nullable Object... values) {
        String formatted = Messages.format(text, values);
        int separatorInTemplate = text.indexOf(SEPARATOR);
        int messageLength = separatorInTemplate < 0
                ? formatted.indexOf(SEPARATOR)
                : formatPrefix(text.substring(0, separatorInTemplate), values).length();
        String message = formatted.substring(0, messageLength);
        String fix = formatted.substring(messageLength + SEPARATOR.length());
        return new Diagnostic(code, code.severity(), file, span, message, fix, related);
    }

    /** Formats the start of a template with as many of the values as it has placeholders. */
    @SuppressWarnings("FormatStringAnnotation") // the whole template was checked at the call of `of`
    private static String formatPrefix(String prefix, @Nullable Object[] values) {
        int placeholders = prefix.split("%s", -1).length - 1;
        return Messages.format(prefix, Arrays.copyOf(values, placeholders));
    }

    /** Another location that is part of the diagnostic, such as the first of two equal names. */
    public record Related(String file, Span span, String message) {}

    /** Returns the line and the column. */
    @Override
    public String subject() {
        return span.line() + ":" + span.column();
    }

    @Override
    public String text() {
        return message;
    }

    @Override
    public String remedy() {
        return fix;
    }

    @Override
    public int compareTo(Diagnostic other) {
        return ORDER.compare(this, other);
    }
}
