package io.stretchc.binary;

import io.stretchc.language.topology.ServerVersion;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The version that the user asks for: {@code 2.12.15} is exactly that release, {@code 2.12} is any release of that
 * minor version. Only an exact release can be fetched, since no source can name the newest release of a minor version
 * without the network.
 *
 * @param lowest the release, or the first release of the minor version
 * @param line whether any release of the minor version is accepted
 */
public record WantedVersion(ServerVersion lowest, boolean line) {
    private static final Pattern MINOR_VERSION = Pattern.compile("v?\\d+\\.\\d+");

    /** Returns the version that only this release matches. */
    public static WantedVersion exactly(ServerVersion version) {
        return new WantedVersion(version, false);
    }

    /** Reads {@code 2.12.15} or {@code 2.12}, with or without a leading {@code v}. */
    public static Optional<WantedVersion> parse(String text) {
        boolean anyPatch = MINOR_VERSION.matcher(text).matches();
        return ServerVersion.parse(text).map(v -> new WantedVersion(v, anyPatch));
    }

    /** Returns whether this version is accepted. */
    public boolean matches(ServerVersion version) {
        return line ? version.major() == lowest.major() && version.minor() == lowest.minor() : version.equals(lowest);
    }

    @Override
    public String toString() {
        return line ? lowest.major() + "." + lowest.minor() : lowest.toString();
    }
}
