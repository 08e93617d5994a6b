package io.stretchc.platform.text;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;

/** Groups values without changing their order, so that the output is deterministic. */
public final class Grouping {
    private Grouping() {}

    /** Returns the lists of values with equal keys, in the order of the first value of each. */
    public static <T> List<List<T>> byKey(List<T> values, Function<T, ?> key) {
        var groups = new LinkedHashMap<Object, List<T>>();
        for (T value : values) {
            groups.computeIfAbsent(key.apply(value), unused -> new ArrayList<>())
                    .add(value);
        }
        return List.copyOf(groups.values());
    }
}
