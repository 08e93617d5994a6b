package io.stretchc.release;

import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.template.PackagedText;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The releases of nats-server 2 from 2.9 on, from the table in {@code releases.txt}. */
public final class KnownReleases {
    private static final NavigableSet<ServerVersion> ALL =
            Collections.unmodifiableNavigableSet(PackagedText.table("release/releases.txt")
                    .lines()
                    .flatMap(KnownReleases::line)
                    .collect(TreeSet::new, TreeSet::add, TreeSet::addAll));

    private KnownReleases() {}

    /** The newest release. */
    public static ServerVersion newest() {
        return ALL.last();
    }

    /** Returns whether the tables of stretchc cover this version. */
    public static boolean knows(ServerVersion version) {
        return ALL.contains(version);
    }

    /** The newest release of each minor version, oldest first. */
    public static List<ServerVersion> newestOfEach() {
        return ALL.stream().filter(v -> v.equals(newestLike(v))).toList();
    }

    /** The newest release of the next minor version; empty if there is none. */
    public static Optional<ServerVersion> newestOfNext(ServerVersion version) {
        return newestOfEach().stream()
                .filter(v -> v.compareTo(version) > 0 && !v.equals(newestLike(version)))
                .findFirst();
    }

    /**
     * The release that a newer version is assumed to behave like: the newest of its minor version, or the newest of all.
     * Empty if the version is not newer.
     */
    public static Optional<ServerVersion> standsFor(ServerVersion version) {
        if (version.compareTo(newest()) > 0) {
            return Optional.of(newest());
        }
        ServerVersion like = newestLike(version);
        return like != null && version.compareTo(like) > 0 ? Optional.of(like) : Optional.empty();
    }

    /** Returns whether there is no such release, although there are older and newer ones. */
    public static boolean skips(ServerVersion version) {
        return !ALL.contains(version)
                && version.compareTo(ALL.first()) > 0
                && standsFor(version).isEmpty();
    }

    /** The releases next to a version that was skipped: the one before it and the one after it. */
    public static List<ServerVersion> nextTo(ServerVersion version) {
        return Stream.of(ALL.lower(version), ALL.higher(version))
                .filter(Objects::nonNull)
                .toList();
    }

    /** The newest release between two that may run beside both. */
    static ServerVersion newestBeside(ServerVersion older, ServerVersion newer) {
        return ALL.subSet(older, false, newer, false).descendingSet().stream()
                .filter(v -> Upgrades.runTogether(older, v) && Upgrades.runTogether(v, newer))
                .findFirst()
                .orElseThrow();
    }

    /** The newest release that lacks what this one has, and that may run beside it; empty if there is none. */
    public static Optional<ServerVersion> newestWithout(ServerFact fact, ServerVersion version) {
        return ALL.headSet(version, false).descendingSet().stream()
                .filter(v -> fact.isTrueFor(version) && !fact.isTrueFor(v) && Upgrades.runTogether(v, version))
                .findFirst();
    }

    private static @Nullable ServerVersion newestLike(ServerVersion version) {
        return ALL.descendingSet().stream()
                .filter(v -> v.major() == version.major() && v.minor() == version.minor())
                .findFirst()
                .orElse(null);
    }

    private static Stream<ServerVersion> line(String line) {
        String[] words = line.split(" +", -1);
        return Arrays.stream(words).skip(1).flatMapToInt(KnownReleases::patches).mapToObj(p -> version(words[0], p));
    }

    private static IntStream patches(String word) {
        String[] ends = word.split("-", -1);
        return IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]));
    }

    private static ServerVersion version(String minor, int patch) {
        return ServerVersion.parse(minor + "." + patch).orElseThrow();
    }
}
