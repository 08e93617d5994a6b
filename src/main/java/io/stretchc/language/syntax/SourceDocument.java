package io.stretchc.language.syntax;

import io.stretchc.language.diag.Path;
import io.stretchc.language.diag.Span;
import io.stretchc.language.syntax.SourceNode.Entry;
import io.stretchc.language.syntax.SourceNode.Mapping;
import io.stretchc.language.syntax.SourceNode.Sequence;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A parsed YAML file, which resolves paths to source positions. */
public record SourceDocument(String file, SourceNode root) {
    /** Keys of mappings whose own keys the user chooses. */
    private static final List<String> FREE_FORM_KEYS = List.of("extra", "metadata");

    private static final int MAX_INDEX_DIGITS = 7;

    /** Returns a hash of the content that does not depend on comments, layout or the order of keys. */
    public String hash() {
        return ContentHash.of(root);
    }

    /**
     * Returns the position of a value, or of its key for a path from {@link Path#key}. A path that is not in the
     * document resolves to its nearest ancestor that is.
     */
    public Span span(Path path) {
        SourceNode node = root;
        Span introducedBy = root instanceof Mapping ? Span.START : root.span();
        for (String segment : path.segments()) {
            Step step = descend(node, segment);
            if (step == null) {
                return introducedBy;
            }
            node = step.value;
            introducedBy = step.introducedBy;
        }
        return path.pointsAtKey() || path.parent() == null || node == root
                ? introducedBy
                : valueSpan(node, introducedBy);
    }

    /** Returns the text of the scalar at a path; empty if there is none. */
    public Optional<String> findText(Path path) {
        SourceNode node = root;
        for (String segment : path.segments()) {
            Step step = descend(node, segment);
            if (step == null) {
                return Optional.empty();
            }
            node = step.value;
        }
        return node instanceof SourceNode.Scalar scalar ? Optional.of(scalar.text()) : Optional.empty();
    }

    /** Returns whether the document has this top-level key. */
    public boolean has(String key) {
        return root instanceof Mapping mapping && mapping.entry(key) != null;
    }

    /** Receives the scalars of a document. */
    public interface Visitor {
        /**
         * Receives one non-empty scalar.
         *
         * @param key its key; for a list item, the key of the list
         */
        void accept(String key, Path at, String text);
    }

    /** Visits all non-empty scalars, except in {@code extra} and {@code metadata}. */
    public void visitScalars(Visitor visitor) {
        visit(root, "", Path.ROOT, visitor);
    }

    private static void visit(SourceNode node, String key, Path at, Visitor visitor) {
        if (node instanceof Mapping mapping && !FREE_FORM_KEYS.contains(key)) {
            mapping.entries()
                    .forEach(e ->
                            visit(e.value(), e.key().text(), at.child(e.key().text()), visitor));
        } else if (node instanceof Sequence sequence) {
            at.forEachItem(sequence.items(), (item, itemAt) -> visit(item, key, itemAt, visitor));
        } else if (node instanceof SourceNode.Scalar scalar
                && scalar.isWithinLengthLimit()
                && !scalar.text().isEmpty()) {
            visitor.accept(key, at, scalar.text());
        }
    }

    /** Points at a scalar itself, but at the key or first line of a mapping or list, which may span many lines. */
    private static Span valueSpan(SourceNode node, Span introducedBy) {
        return node instanceof SourceNode.Scalar s && !s.text().isEmpty() ? s.span() : introducedBy;
    }

    /** A child node, with the position of the key or first line that introduces it. */
    private record Step(SourceNode value, Span introducedBy) {}

    private static @Nullable Step descend(SourceNode node, String segment) {
        if (node instanceof Mapping mapping) {
            Entry entry = mapping.entry(segment);
            return entry == null ? null : new Step(entry.value(), entry.key().span());
        }
        if (node instanceof Sequence sequence
                && segment.length() <= MAX_INDEX_DIGITS
                && segment.chars().allMatch(c -> c >= '0' && c <= '9')) {
            int index = Integer.parseInt(segment);
            if (index < sequence.items().size()) {
                SourceNode item = sequence.items().get(index);
                return new Step(item, firstLine(item));
            }
        }
        return null;
    }

    private static Span firstLine(SourceNode item) {
        if (item instanceof Mapping mapping && !mapping.entries().isEmpty()) {
            Entry first = mapping.entries().get(0);
            Span key = first.key().span();
            return key.to(first.value() instanceof SourceNode.Scalar scalar ? scalar.span() : key);
        }
        return item.span();
    }
}
