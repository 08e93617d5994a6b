package io.stretchc.language.jetstream;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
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
        return find(subject.split("\\.", -1), 0);
    }

    private @Nullable T find(String[] tokens, int index) {
        if (index == tokens.length) {
            return value;
        }
        SubjectTrie<T> fullWildcard = children.get(">");
        if (fullWildcard != null) {
            return fullWildcard.value;
        }
        if (tokens[index].equals(">")) {
            return findAnyBelow();
        }
        Stream<SubjectTrie<T>> matchingChildren = tokens[index].equals("*")
                ? children.values().stream()
                : Stream.of(tokens[index], "*").flatMap(t -> Stream.ofNullable(children.get(t)));
        return matchingChildren
                .map(child -> child.find(tokens, index + 1))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private @Nullable T findAnyBelow() {
        return children.values().stream()
                .map(child -> child.value != null ? child.value : child.findAnyBelow())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }
}
