package io.stretchc.language.syntax;

import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Result;
import io.stretchc.language.syntax.SourceNode.Entry;
import io.stretchc.language.syntax.SourceNode.Mapping;
import io.stretchc.language.syntax.SourceNode.Scalar;
import io.stretchc.language.syntax.SourceNode.Sequence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Merges a topology into the base that it extends. Mappings merge by key, and lists of {@linkplain EntryName named
 * entries} by name. Any other value replaces that of the base, and {@code null} removes it.
 */
public final class Inheritance {
    /** The top-level key that names the base. */
    public static final String KEY = "extends";

    private final String file;
    private final List<Diagnostic> diagnostics = new ArrayList<>();

    private Inheritance(String file) {
        this.file = file;
    }

    /** Returns the value of {@value #KEY}. */
    public static Optional<SourceNode> findReference(SourceDocument document) {
        return document.root() instanceof Mapping root
                ? Optional.ofNullable(root.entry(KEY)).map(Entry::value)
                : Optional.empty();
    }

    /** Returns a document without {@value #KEY}, in which each value has its position in the file that it comes from. */
    public static Result<SourceDocument> merge(SourceDocument base, SourceDocument variation) {
        var inheritance = new Inheritance(variation.file());
        var root = (Mapping) variation.root();
        var own = new Mapping(
                root.entries().stream()
                        .filter(entry -> !entry.key().text().equals(KEY))
                        .toList(),
                root.span());
        SourceNode merged = inheritance.mergeValues(inherit(base.root(), base.file()), own);
        List<Diagnostic> errors = inheritance.diagnostics;
        return new Result<>(errors.isEmpty() ? new SourceDocument(variation.file(), merged) : null, errors);
    }

    private static SourceNode inherit(SourceNode node, String base) {
        if (node instanceof Mapping mapping) {
            return new Mapping(
                    mapping.entries().stream()
                            .map(entry -> new Entry(inherit(entry.key(), base), inherit(entry.value(), base)))
                            .toList(),
                    node.span().inheritedFrom(base));
        }
        if (node instanceof Sequence sequence) {
            return new Sequence(
                    sequence.items().stream().map(item -> inherit(item, base)).toList(),
                    node.span().inheritedFrom(base));
        }
        return inherit((Scalar) node, base);
    }

    private static Scalar inherit(Scalar scalar, String base) {
        return new Scalar(scalar.text(), scalar.plain(), scalar.span().inheritedFrom(base));
    }

    private SourceNode mergeValues(SourceNode inherited, SourceNode own) {
        if (inherited instanceof Mapping base && own instanceof Mapping mapping) {
            return mergeMappings(base, mapping);
        }
        if (inherited instanceof Sequence base
                && own instanceof Sequence list
                && areNamed(base)
                && !list.items().isEmpty()) {
            return mergeLists(base, list);
        }
        return own;
    }

    private Mapping mergeMappings(Mapping base, Mapping own) {
        var entries = new LinkedHashMap<String, Entry>();
        base.entries().forEach(entry -> entries.put(entry.key().text(), entry));
        for (Entry entry : own.entries()) {
            String key = entry.key().text();
            Entry inherited = entries.get(key);
            if (inherited == null) {
                entries.put(key, entry);
            } else if (isWrittenNull(entry.value())) {
                entries.remove(key);
            } else {
                entries.put(key, new Entry(entry.key(), mergeValues(inherited.value(), entry.value())));
            }
        }
        return new Mapping(List.copyOf(entries.values()), own.span());
    }

    /** A key without any value is more likely unfinished than meant to remove all that the base has there. */
    private static boolean isWrittenNull(SourceNode node) {
        return node instanceof Scalar scalar
                && scalar.kind() == ScalarKind.NULL
                && !scalar.text().isEmpty();
    }

    /** Only the base decides, so that a forgotten name is an error of the schema, and does not replace the list. */
    private static boolean areNamed(Sequence list) {
        return list.items().stream().anyMatch(item -> EntryName.of(item).isPresent());
    }

    /** A second entry with the same name is added, so that validation reports the duplicate. */
    private Sequence mergeLists(Sequence base, Sequence own) {
        var items = new ArrayList<>(base.items());
        Map<EntryName, List<Integer>> positions = new HashMap<>();
        for (int position = 0; position < items.size(); position++) {
            int found = position;
            EntryName.of(items.get(position))
                    .ifPresent(name -> positions
                            .computeIfAbsent(name, key -> new ArrayList<>())
                            .add(found));
        }
        List<SourceNode> renamed =
                base.items().stream().filter(EntryName::isRenamed).toList();
        Set<Integer> merged = new HashSet<>();
        for (SourceNode item : own.items()) {
            Optional<EntryName> name = EntryName.of(item);
            List<Integer> matches = name.map(positions::get).orElse(List.of()).stream()
                    .filter(position -> EntryName.mayShareAccount(base.items().get(position), item))
                    .toList();
            if (matches.size() > 1) {
                reportAmbiguity(
                        item,
                        name.orElseThrow(),
                        matches.stream().map(base.items()::get).toList());
            } else if (matches.size() == 1 && merged.add(matches.get(0))) {
                items.set(matches.get(0), mergeValues(items.get(matches.get(0)), item));
            } else {
                if (matches.isEmpty()) {
                    rejectFormerName(item, renamed);
                }
                items.add(item);
            }
        }
        return new Sequence(items, own.span());
    }

    /** An entry that still has the former name of a stream would declare a second one, and keep the rename from happening. */
    private void rejectFormerName(SourceNode item, List<SourceNode> renamed) {
        List<Diagnostic.Related> successors = renamed.stream()
                .filter(entry -> EntryName.isRenamedFrom(entry, item))
                .map(entry -> new Diagnostic.Related(entry.span().fileOr(file), entry.span(), "has the new name"))
                .toList();
        boolean isNewStream = item instanceof Mapping mapping && mapping.entry("subjects") != null;
        if (!successors.isEmpty() && !isNewStream) {
            diagnostics.add(Diagnostic.of(Code.YM108, file, item.span(), successors, """
    This entry overrides nothing, because the base has renamed its stream.

    Give it the new name. To declare another stream under the former name, give it `subjects`."""));
        }
    }

    private void reportAmbiguity(SourceNode item, EntryName name, List<SourceNode> candidates) {
        List<Diagnostic.Related> related = candidates.stream()
                .map(candidate ->
                        new Diagnostic.Related(candidate.span().fileOr(file), candidate.span(), "has this name"))
                .toList();
        diagnostics.add(Diagnostic.of(Code.YM108, file, item.span(), related, """
    This entry cannot be merged: the base has %s entries named `%s`.

    If it is a stream, add its `account`. Otherwise, move the list from the base to this file.""", candidates.size(), name.value()));
    }
}
