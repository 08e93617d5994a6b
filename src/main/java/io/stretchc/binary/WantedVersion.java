package io.stretchc.binary;

import io.stretchc.language.topology.ServerVersion;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The version that a user asks for: {@code 2.12.15} is exactly that version, and {@code 2.12} is any of its patches.
 * Only an exact version can be fetched, because no source can name the newest patch without the network.
 *
 * @param lowest the exact version, or patch 0 of the minor version
 * @param anyPatch whether any patch of the minor version is accepted
 */
public record WantedVersion(ServerVersion lowest, boolean anyPatch) {
    private static final Pattern MINOR_VERSION = Pattern.compile("v?\\d+\\.\\d+");

    public static WantedVersion exactly(ServerVersion version) {
        return new WantedVersion(version, false);
    }

    /** Reads {@code 2.12.15} or {@code 2.12}, with or without a leading {@code v}. */
    public static Optional<WantedVersion> parse(String text) {
        boolean anyPatch = MINOR_VERSION.matcher(text).matches();
        return ServerVersion.parse(text).map(v -> new WantedVersion(v, anyPatch));
    }

    public boolean matches(ServerVersion version) {
        return anyPatch
                ? version.major() == lowest.major() && version.minor() == lowest.minor()
                : version.equals(lowest);
    }

    @Override
    public String toString() {
        return anyPatch ? lowest.major() + "." + lowest.minor() : lowest.toString();
    }
}
