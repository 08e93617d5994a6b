package io.stretchc.recovery.plan.context;

import io.stretchc.language.topology.Tag;
import java.util.List;

/** Set operations on server tags, which nats-server compares without regard to case. */
public final class TagLists {
    private TagLists() {}

    /** Returns the wanted tags that are not among the present ones. */
    public static List<String> missing(List<String> present, List<String> wanted) {
        List<String> folded = Tag.normalizeAll(present);
        return wanted.stream()
                .filter(tag -> !folded.contains(Tag.normalize(tag)))
                .toList();
    }

    /** Returns the present tags followed by the missing ones. */
    public static List<String> union(List<String> present, List<String> wanted) {
        return Lists.concat(present, missing(present, wanted));
    }
}
