package io.stretchc.language.syntax;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Collects the findings of one document; checking does not stop at the first. */
public final class Diagnostics {
    private final SourceDocument document;
    private final Predicate<Path> settled;
    private final List<Diagnostic> found = new ArrayList<>();

    public Diagnostics(SourceDocument document) {
        this(document, p -> false);
    }

    /**
     * A collector that drops findings about values that were already reported.
     *
     * @param settled tells whether a finding at this path is dropped
     */
    public Diagnostics(SourceDocument document, Predicate<Path> settled) {
        this.document = document;
        this.settled = settled;
    }

    /**
     * Adds a finding at a path with the code's own severity.
     *
     * @param text the fact, an empty line, and the way to fix it, with places for values as in {@link Messages#text}
     */
    @FormatMethod
    public void add(Code code, Path at, @FormatString String text, @Nullable Object... values) {
        add(code, at, null, text, values);
    }

    /** The same with another place that is part of the finding. */
    @FormatMethod
    public void add(Code code, Path at, @Nullable Link link, @FormatString String text, @Nullable Object... values) {
        if (!settled.test(at)) {
            List<Diagnostic.Related> related = link == null
                    ? List.of()
                    : List.of(new Diagnostic.Related(document.file(), document.span(link.at()), link.message()));
            found.add(Diagnostic.of(code, document.file(), document.span(at), related, text, values));
        }
    }

    /** The document that the findings are about. */
    public SourceDocument document() {
        return document;
    }

    /** All findings so far, in order, each once. */
    public List<Diagnostic> sorted() {
        return List.copyOf(new TreeSet<>(found));
    }

    /** A related place, named by its path. */
    public record Link(Path at, String message) {}
}
