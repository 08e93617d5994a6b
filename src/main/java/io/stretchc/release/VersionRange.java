package io.stretchc.release;

import io.stretchc.language.topology.ServerVersion;
import org.jspecify.annotations.Nullable;

/**
 * A range of nats-server versions.
 *
 * @param from the first version, inclusive
 * @param before the end, exclusive; null if the range is open
 */
public record VersionRange(ServerVersion from, @Nullable ServerVersion before) {
    /** Parses {@code 2.12.14}, which is an open range, or {@code 2.12.14 to 2.14.0}. */
    static VersionRange parse(String text) {
        String[] ends = text.split(" to ", -1);
        return new VersionRange(version(ends[0]), ends.length == 1 ? null : version(ends[1]));
    }

    boolean contains(ServerVersion version) {
        return from.compareTo(version) <= 0 && (before == null || version.compareTo(before) < 0);
    }

    private static ServerVersion version(String text) {
        return ServerVersion.parse(text).orElseThrow();
    }

    @Override
    public String toString() {
        return before == null ? from + " and later" : from + " to before " + before;
    }
}
