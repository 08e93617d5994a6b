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

/** The published versions of nats-server from 2.9 on, as listed in {@code releases.txt}. */
public final class KnownVersions {
    private static final NavigableSet<ServerVersion> ALL =
            Collections.unmodifiableNavigableSet(PackagedText.readTable("release/releases.txt")
                    .lines()
                    .flatMap(KnownVersions::parseLine)
                    .collect(TreeSet::new, TreeSet::add, TreeSet::addAll));

    private KnownVersions() {}

    public static ServerVersion newest() {
        return ALL.last();
    }

    /** Returns whether the version is listed, so that the other tables of this package cover it. */
    public static boolean isKnown(ServerVersion version) {
        return ALL.contains(version);
    }

    /** Returns the newest patch of each minor version, oldest first. */
    public static List<ServerVersion> newestOfEachMinor() {
        return ALL.stream().filter(v -> v.equals(newestOfSameMinor(v))).toList();
    }

    /** Returns the newest patch of the next minor version, if there is one. */
    public static Optional<ServerVersion> newestOfNextMinor(ServerVersion version) {
        return newestOfEachMinor().stream()
                .filter(v -> v.compareTo(version) > 0 && !v.equals(newestOfSameMinor(version)))
                .findFirst();
    }

    /** Returns the newest patch of the last known minor version before that of the given version. */
    static Optional<ServerVersion> newestOfPreviousMinor(ServerVersion version) {
        return Optional.ofNullable(ALL.lower(new ServerVersion(version.major(), version.minor(), 0)));
    }

    /**
     * For a version that is newer than the known ones, returns the version that it is assumed to behave like: the
     * newest patch of its minor version, or the newest of all. Empty for any other version.
     */
    public static Optional<ServerVersion> findAssumedEquivalent(ServerVersion version) {
        if (version.compareTo(newest()) > 0) {
            return Optional.of(newest());
        }
        ServerVersion newestPatch = newestOfSameMinor(version);
        return newestPatch != null && version.compareTo(newestPatch) > 0 ? Optional.of(newestPatch) : Optional.empty();
    }

    /** Returns whether the version was never published, although older and newer ones were. */
    public static boolean wasSkipped(ServerVersion version) {
        return !ALL.contains(version)
                && version.compareTo(ALL.first()) > 0
                && findAssumedEquivalent(version).isEmpty();
    }

    /** Returns the known versions immediately before and after a version. */
    public static List<ServerVersion> neighboursOf(ServerVersion version) {
        return Stream.of(ALL.lower(version), ALL.higher(version))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns the newest version between two others that can share a cluster with each of them. */
    static ServerVersion newestCompatibleWithBoth(ServerVersion older, ServerVersion newer) {
        return ALL.subSet(older, false, newer, false).descendingSet().stream()
                .filter(v -> Upgrades.areCompatible(older, v) && Upgrades.areCompatible(v, newer))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns the newest older version that can share a cluster with this one, and for which a fact about this one is
     * not true.
     */
    public static Optional<ServerVersion> newestCompatibleWithout(ServerFact fact, ServerVersion version) {
        return ALL.headSet(version, false).descendingSet().stream()
                .filter(v -> fact.isTrueFor(version) && !fact.isTrueFor(v) && Upgrades.areCompatible(v, version))
                .findFirst();
    }

    private static @Nullable ServerVersion newestOfSameMinor(ServerVersion version) {
        return ALL.descendingSet().stream()
                .filter(v -> v.major() == version.major() && v.minor() == version.minor())
                .findFirst()
                .orElse(null);
    }

    /** Parses a line such as {@code 2.9 0-12 14-25}. */
    private static Stream<ServerVersion> parseLine(String line) {
        String[] words = line.split(" +", -1);
        return Arrays.stream(words)
                .skip(1)
                .flatMapToInt(KnownVersions::parsePatchRange)
                .mapToObj(p -> version(words[0], p));
    }

    private static IntStream parsePatchRange(String word) {
        String[] ends = word.split("-", -1);
        return IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]));
    }

    private static ServerVersion version(String minor, int patch) {
        return ServerVersion.parse(minor + "." + patch).orElseThrow();
    }
}
