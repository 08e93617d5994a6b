package io.stretchc.recovery.plan.context;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Order-preserving operations on lists. */
public final class Lists {
    private Lists() {}

    public static <T> List<T> concat(Collection<T> first, Collection<T> second) {
        var result = new ArrayList<T>(first);
        result.addAll(second);
        return result;
    }

    public static <T> List<T> without(Collection<T> elements, Collection<T> excluded) {
        return elements.stream().filter(element -> !excluded.contains(element)).toList();
    }
}
