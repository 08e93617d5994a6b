package io.stretchc.language.jetstream;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A tree of subjects by token, which finds overlapping subjects without comparing all pairs. */
public final class SubjectTrie<T> {
    private final Map<String, SubjectTrie<T>> children = new LinkedHashMap<>();
    private @Nullable T value;

    public void add(String subject, T value) {
        SubjectTrie<T> node = this;
        for (String token : subject.split("\\.", -1)) {
            node = node.children.computeIfAbsent(token, t -> new SubjectTrie<>());
        }
        node.value = value;
    }

    /** Returns the value of a stored subject that can match the same message as this one, or null if there is none. */
    public @Nullable T findOverlap(String subject) {
        return findOverlap(subject, any -> true);
    }

    /** Like {@link #findOverlap(String)}, but ignores the values that are not wanted. */
    public @Nullable T findOverlap(String subject, Predicate<T> wanted) {
        return find(subject.split("\\.", -1), 0, wanted);
    }

    private @Nullable T find(String[] tokens, int index, Predicate<T> wanted) {
        if (index == tokens.length) {
            return has(wanted) ? value : null;
        }
        SubjectTrie<T> fullWildcard = children.get(">");
        if (fullWildcard != null && fullWildcard.has(wanted)) {
            return fullWildcard.value;
        }
        if (tokens[index].equals(">")) {
            return findAnyBelow(wanted);
        }
        Stream<SubjectTrie<T>> matchingChildren = tokens[index].equals("*")
                ? children.values().stream()
                : Stream.of(tokens[index], "*").flatMap(t -> Stream.ofNullable(children.get(t)));
        return matchingChildren
                .map(child -> child.find(tokens, index + 1, wanted))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private @Nullable T findAnyBelow(Predicate<T> wanted) {
        return children.values().stream()
                .map(child -> child.has(wanted) ? child.value : child.findAnyBelow(wanted))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private boolean has(Predicate<T> wanted) {
        return value != null && wanted.test(value);
    }
}
