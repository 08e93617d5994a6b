package io.stretchc.render;

import io.stretchc.language.diag.Messages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Things of which the same is said: their sentences differ only in names, which stand in backticks.
 *
 * @param sentence what is said of each
 */
record FindingGroup<T>(List<T> all, Function<T, String> sentence) {
    private static final Pattern NAME = Pattern.compile("`[^`]*`");

    /**
     * The groups, in the order of their first things.
     *
     * @param cause what else must be the same in a group
     */
    static <T> List<FindingGroup<T>> of(List<T> things, Function<T, String> sentence, Function<T, Object> cause) {
        Function<T, Object> shape =
                t -> List.of(cause.apply(t), NAME.matcher(sentence.apply(t)).replaceAll("`"));
        return groups(things.stream(), shape).stream()
                .map(all -> new FindingGroup<>(all, sentence))
                .toList();
    }

    /** The things that are the same in this, in the order of the first ones. */
    static <T> List<List<T>> groups(Stream<T> things, Function<T, Object> by) {
        return List.copyOf(things.collect(Collectors.groupingBy(by, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    T first() {
        return all.get(0);
    }

    /** A paragraph about the others; empty if there are none. */
    String same(Screen screen, String indent, Function<T, String> label, int most) {
        return all.size() == 1 ? "" : screen.paragraph(indent, indent, "the same: " + others(label, most));
    }

    /**
     * The others on one line: each with its label and the names that are different in its sentence.
     *
     * @param most how many are shown
     */
    String others(Function<T, String> label, int most) {
        List<String> names = names(first());
        List<String> others = all.stream()
                .skip(1)
                .map(other -> label.apply(other) + different(names, names(other)))
                .toList();
        return Messages.some(others, most, most);
    }

    private static String different(List<String> names, List<String> others) {
        String different = IntStream.range(0, names.size())
                .filter(i -> !names.get(i).equals(others.get(i)))
                .mapToObj(others::get)
                .distinct()
                .collect(Collectors.joining(", "));
        return different.isEmpty() ? "" : " (" + different + ")";
    }

    private List<String> names(T thing) {
        return NAME.matcher(sentence.apply(thing))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
