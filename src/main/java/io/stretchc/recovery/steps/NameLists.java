package io.stretchc.recovery.steps;

import io.stretchc.language.topology.ServerName;
import java.util.Collection;
import java.util.stream.Collectors;

/** Joins names for titles and sentences, without escaping them. */
public final class NameLists {
    private NameLists() {}

    /** Joins server names with commas, or returns {@code none}. */
    public static String joinAll(Collection<ServerName> names) {
        return names.isEmpty() ? "none" : names.stream().map(ServerName::text).collect(Collectors.joining(", "));
    }

    /** Joins server names with {@code or}. */
    public static String joinAlternatives(Collection<ServerName> names) {
        return names.stream().map(ServerName::text).collect(Collectors.joining(" or "));
    }

    /** Joins tags with commas, or returns {@code no tags}. */
    static String joinTags(Collection<String> tags) {
        return tags.isEmpty() ? "no tags" : String.join(", ", tags);
    }
}
