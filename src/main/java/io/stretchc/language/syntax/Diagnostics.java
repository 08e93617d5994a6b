package io.stretchc.language.syntax;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Path;
import io.stretchc.language.diag.Span;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Collects the diagnostics of one document, so that checking need not stop at the first. */
public final class Diagnostics {
    private final SourceDocument document;
    private final Predicate<Path> isAlreadyReported;
    private final List<Diagnostic> diagnostics = new ArrayList<>();

    public Diagnostics(SourceDocument document) {
        this(document, p -> false);
    }

    /**
     * Creates a collector that avoids follow-up errors.
     *
     * @param isAlreadyReported whether further diagnostics at a path are dropped
     */
    public Diagnostics(SourceDocument document, Predicate<Path> isAlreadyReported) {
        this.document = document;
        this.isAlreadyReported = isAlreadyReported;
    }

    /**
     * Adds a diagnostic with the severity of its code.
     *
     * @param text a template for {@link Messages#format}: the message, an empty line, and the fix
     */
    @FormatMethod
    public void add(Code code, Path at, @FormatString String text, @Nullable Object... values) {
        add(code, at, null, text, values);
    }

    /** Adds a diagnostic that may also point at a related location. */
    @FormatMethod
    public void add(Code code, Path at, @Nullable Link link, @FormatString String text, @Nullable Object... values) {
        if (!isAlreadyReported.test(at)) {
            List<Diagnostic.Related> related = link == null ? List.of() : List.of(toRelated(link));
            Span span = document.span(at);
            diagnostics.add(Diagnostic.of(code, span.fileOr(document.file()), span, related, text, values));
        }
    }

    private Diagnostic.Related toRelated(Link link) {
        Span span = document.span(link.at());
        return new Diagnostic.Related(span.fileOr(document.file()), span, link.message());
    }

    public void add(Diagnostic diagnostic) {
        diagnostics.add(diagnostic);
    }

    public SourceDocument document() {
        return document;
    }

    /** Returns the diagnostics in order, without duplicates. */
    public List<Diagnostic> sorted() {
        return List.copyOf(new TreeSet<>(diagnostics));
    }

    /** A related location, given by its path. */
    public record Link(Path at, String message) {}
}
