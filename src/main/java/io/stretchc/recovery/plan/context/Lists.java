package io.stretchc.recovery.plan.context;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Lists that are made of others. */
public final class Lists {
    private Lists() {}

    public static <T> List<T> with(Collection<T> some, Collection<T> more) {
        var all = new ArrayList<T>(some);
        all.addAll(more);
        return all;
    }

    public static <T> List<T> without(Collection<T> all, Collection<T> some) {
        return all.stream().filter(n -> !some.contains(n)).toList();
    }
}
