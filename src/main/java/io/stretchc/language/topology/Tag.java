package io.stretchc.language.topology;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/** The rules by which nats-server matches placement tags against server tags. All versions ignore case. */
public final class Tag {
    /** Marks a server that votes in the meta group but is never assigned a stream (2.9 to 2.15). */
    public static final String NO_STREAMS = "!jetstream";

    private Tag() {}

    /** Trims a tag and converts it to lower case. Like Go, it converts each code point regardless of its context. */
    public static String normalize(String tag) {
        if (isPlain(tag)) {
            return tag;
        }
        int from = 0;
        int to = tag.length();
        while (from < to && isWhitespace(tag.charAt(from))) {
            from++;
        }
        while (to > from && isWhitespace(tag.charAt(to - 1))) {
            to--;
        }
        var normalized = new StringBuilder(to - from);
        for (int i = from; i < to; i = tag.offsetByCodePoints(i, 1)) {
            normalized.appendCodePoint(Character.toLowerCase(tag.codePointAt(i)));
        }
        return normalized.toString();
    }

    /** Most tags need no copy, and placing streams compares each of them many times. */
    private static boolean isPlain(String tag) {
        for (int i = 0; i < tag.length(); i++) {
            char c = tag.charAt(i);
            if (c <= ' ' || c > '~' || (c >= 'A' && c <= 'Z')) {
                return false;
            }
        }
        return true;
    }

    /** Returns the normalized tags, sorted and without duplicates. */
    public static List<String> normalizeAll(List<String> tags) {
        return List.copyOf(new TreeSet<>(tags.stream().map(Tag::normalize).toList()));
    }

    /** Returns whether two lists are equal, ignoring case, order and duplicates. */
    public static boolean areEquivalent(List<String> one, List<String> other) {
        return one.equals(other) || normalizeAll(one).equals(normalizeAll(other));
    }

    /** Returns whether two lists are equivalent if {@code !jetstream} is ignored. */
    public static boolean areEquivalentIgnoringDrain(List<String> one, List<String> other) {
        return withoutNoStreamsTag(one).equals(withoutNoStreamsTag(other));
    }

    private static List<String> withoutNoStreamsTag(List<String> tags) {
        return normalizeAll(tags).stream().filter(t -> !t.equals(NO_STREAMS)).toList();
    }

    private static boolean isWhitespace(char c) {
        return Character.isSpaceChar(c) || (c >= '\t' && c <= '\r') || c == '\u0085';
    }

    /**
     * Returns whether a server is eligible for a placement: it has every required tag, none that is excluded as {@code
     * !tag} (2.12 and later), and not {@code !jetstream}.
     */
    public static boolean matches(List<String> serverTags, List<String> placementTags) {
        var normalizedServerTags = new ArrayList<>(serverTags);
        normalizedServerTags.replaceAll(Tag::normalize);
        if (normalizedServerTags.contains(NO_STREAMS)) {
            return false;
        }
        for (String tag : placementTags) {
            String normalized = normalize(tag);
            boolean isExclusion = normalized.startsWith("!");
            if (normalizedServerTags.contains(isExclusion ? normalized.substring(1) : normalized) == isExclusion) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the servers that can take additional replicas of a stream together. Each matches the placement, and has a
     * unique tag that differs from those of the other candidates and of the kept replicas.
     *
     * @param kept the servers that keep their replica
     */
    public static List<ServerName> findCandidates(
            Collection<ServerName> servers,
            Collection<ServerName> kept,
            List<String> placementTags,
            String uniquePrefix,
            Function<ServerName, List<String>> tagsOf) {
        var usedUniqueValues = new HashSet<String>();
        kept.forEach(server ->
                findUniqueValue(tagsOf.apply(server), uniquePrefix, server).ifPresent(usedUniqueValues::add));
        var candidates = new ArrayList<ServerName>();
        for (ServerName server : servers) {
            if (kept.contains(server) || !matches(tagsOf.apply(server), placementTags)) {
                continue;
            }
            Optional<String> uniqueValue = findUniqueValue(tagsOf.apply(server), uniquePrefix, server);
            if (uniqueValue.isPresent() && usedUniqueValues.add(uniqueValue.get())) {
                candidates.add(server);
            }
        }
        return List.copyOf(candidates);
    }

    /**
     * Returns whether a server may be given this tag temporarily. That excludes tags that identify a server (the unique
     * tag), locate it ({@code dc}, {@code region}), or are exclusions ({@code !tag}, 2.12).
     */
    public static boolean canBeTemporary(String tag, String uniquePrefix) {
        String normalized = normalize(tag);
        return !normalized.startsWith("dc:")
                && !normalized.startsWith("region:")
                && !normalized.startsWith("!")
                && !isUnique(normalized, uniquePrefix);
    }

    /**
     * Returns whether a placement tag disables the uniqueness check for its streams. Any tag with the unique prefix
     * does, even an exclusion such as {@code !unique:us_1} (2.12).
     */
    public static boolean disablesUniqueness(String placementTag, String uniquePrefix) {
        return isUnique(normalize(placementTag).replaceFirst("^!", ""), uniquePrefix);
    }

    /** Returns whether a tag has the unique prefix. An empty prefix means that the cluster has no unique tag. */
    public static boolean isUnique(String tag, String uniquePrefix) {
        return !uniquePrefix.isEmpty() && normalize(tag).startsWith(normalize(uniquePrefix));
    }

    /**
     * Returns the value that must differ between the replicas of a stream: the server's unique tag, or its name if the
     * cluster has no unique tag. Empty if the server lacks the tag, in which case it is never assigned a replica.
     */
    public static Optional<String> findUniqueValue(List<String> serverTags, String uniquePrefix, ServerName server) {
        return uniquePrefix.isEmpty()
                ? Optional.of(server.text())
                : serverTags.stream()
                        .map(Tag::normalize)
                        .filter(t -> isUnique(t, uniquePrefix))
                        .findFirst();
    }
}
