package io.stretchc.change.diff;

import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.EntryName;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.syntax.SourceNode.Mapping;
import io.stretchc.language.syntax.SourceNode.Scalar;
import io.stretchc.language.syntax.SourceNode.Sequence;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Finds the edited line of a topology file that is the likely cause of a finding. A removed value is represented by the
 * line of what contained it.
 */
final class EditedLines {
    private static final Path STREAMS = Path.ROOT.child("streams");

    /** The keys that identify an item of a list, so that it is recognized at another position. */
    private static final List<String> IDENTITY_KEYS = Lists.concat(EntryName.KEYS, List.of("account"));

    private final SourceDocument document;
    private final Map<String, Path> declarationByStream = new HashMap<>();
    private final List<Path> edits = new ArrayList<>();

    /**
     * Compares two versions of a file.
     *
     * @param streams the streams of the new version, in its order
     */
    EditedLines(SourceDocument before, SourceDocument after, List<StreamSpec> streams) {
        document = after;
        STREAMS.forEachItem(
                streams,
                (stream, path) -> declarationByStream.put(StreamId.of(stream).path(), path));
        compare(before.root(), after.root(), Path.ROOT);
    }

    /** Returns the lines of the new file, in ascending order. There is at least one. */
    List<ChangeReview.Line> linesOf(CriticalWarning cause, UnaryOperator<String> toPath) {
        Set<String> keys = cause.causingKeys();
        Stream<Path> causes = cause.streams().isEmpty()
                ? Stream.of(findCause(edits, keys).orElse(Path.ROOT))
                : cause.streams().stream().map(stream -> findCauseForStream(stream, keys));
        return causes.map(path -> document.span(path.key()))
                .sorted()
                .map(span -> new ChangeReview.Line(
                        toPath.apply(span.fileOr(document.file())), span.line(), span.base() != null))
                .distinct()
                .toList();
    }

    /** Prefers an edit of the stream itself to one of the servers or placements. */
    private Path findCauseForStream(String stream, Set<String> keys) {
        Path declaration = declarationByStream.getOrDefault(stream, STREAMS);
        List<Path> own =
                edits.stream().filter(edit -> isWithin(edit, declaration)).toList();
        List<Path> shared =
                edits.stream().filter(edit -> !isWithin(edit, STREAMS)).toList();
        return findWithKey(own, keys)
                .or(() -> findWithKey(shared, keys))
                .or(() -> own.stream().findFirst())
                .orElse(declaration);
    }

    private static Optional<Path> findCause(List<Path> candidates, Set<String> keys) {
        return findWithKey(candidates, keys).or(() -> candidates.stream().findFirst());
    }

    /** Prefers an edit of one of the keys to an edit somewhere below one. */
    private static Optional<Path> findWithKey(List<Path> candidates, Set<String> keys) {
        return candidates.stream()
                .filter(edit -> keys.contains(innermostKey(edit)))
                .findFirst()
                .or(() -> candidates.stream()
                        .filter(edit -> !Collections.disjoint(keys, edit.segments()))
                        .findFirst());
    }

    private static String innermostKey(Path path) {
        Path parent = path.parent();
        boolean isListItem = path.segment().chars().allMatch(Character::isDigit);
        return isListItem && parent != null ? parent.segment() : path.segment();
    }

    private static boolean isWithin(Path path, Path ancestor) {
        return Collections.indexOfSubList(path.segments(), ancestor.segments()) == 0;
    }

    private void compare(SourceNode before, SourceNode after, Path path) {
        if (before instanceof Mapping old && after instanceof Mapping mapping) {
            compareMappings(old, mapping, path);
        } else if (before instanceof Sequence old && after instanceof Sequence sequence) {
            compareSequences(old, sequence, path);
        } else if (!(before instanceof Scalar old
                && after instanceof Scalar scalar
                && old.text().equals(scalar.text()))) {
            edits.add(path);
        }
    }

    private void compareMappings(Mapping before, Mapping after, Path path) {
        for (SourceNode.Entry entry : after.entries()) {
            String key = entry.key().text();
            SourceNode.Entry old = before.entry(key);
            if (old == null) {
                edits.add(path.child(key));
            } else {
                compare(old.value(), entry.value(), path.child(key));
            }
        }
        before.entries().stream()
                .map(entry -> entry.key().text())
                .filter(key -> after.entry(key) == null)
                .forEach(key -> edits.add(path.child(key)));
    }

    private void compareSequences(Sequence before, Sequence after, Path path) {
        var unmatched = new HashMap<List<String>, SourceNode>();
        before.items().forEach(item -> unmatched.put(identityOf(item), item));
        path.forEachItem(after.items(), (item, itemPath) -> {
            SourceNode old = unmatched.remove(identityOf(item));
            if (old == null) {
                edits.add(itemPath);
            } else {
                compare(old, item, itemPath);
            }
        });
        if (!unmatched.isEmpty()) {
            edits.add(path);
        }
    }

    /** An item without an identity key is identified by all of its scalars. */
    private static List<String> identityOf(SourceNode item) {
        if (!(item instanceof Mapping mapping)) {
            return scalarsOf(item).toList();
        }
        List<String> identity = IDENTITY_KEYS.stream()
                .flatMap(key -> Stream.ofNullable(mapping.entry(key)))
                .flatMap(entry -> scalarsOf(entry.value()))
                .toList();
        return identity.isEmpty() ? scalarsOf(item).toList() : identity;
    }

    private static Stream<String> scalarsOf(SourceNode node) {
        if (node instanceof Mapping mapping) {
            return mapping.entries().stream().flatMap(entry -> scalarsOf(entry.value()));
        }
        return node instanceof Sequence sequence
                ? sequence.items().stream().flatMap(EditedLines::scalarsOf)
                : Stream.of(((Scalar) node).text());
    }
}
