package io.stretchc.recovery.plan.context;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;

/** Order-preserving operations on lists. */
public final class Lists {
    /** For more searches than these, it pays to hash a list. */
    private static final int MAX_SCANS = 8;

    private Lists() {}

    public static <T> List<T> concat(Collection<T> first, Collection<T> second) {
        var result = new ArrayList<T>(first);
        result.addAll(second);
        return result;
    }

    public static <T> List<T> without(Collection<T> elements, Collection<T> excluded) {
        Collection<T> lookup =
                excluded instanceof List && elements.size() > MAX_SCANS ? new HashSet<>(excluded) : excluded;
        return elements.stream().filter(element -> !lookup.contains(element)).toList();
    }
}
