package io.stretchc.language.topology;

import org.jspecify.annotations.Nullable;

/**
 * The cluster-wide settings.
 *
 * @param version the nats-server version; null if it is missing or invalid
 * @param mirroring null if the sites form one cluster
 */
public record ClusterSpec(
        String name,
        @Nullable String domain,
        @Nullable ServerVersion version,
        UniqueTag uniqueTag,
        RouteSeeds routes,
        @Nullable RouteCredentials routeCredentials,
        Recovery recovery,
        @Nullable Boolean fencing,
        @Nullable Mirroring mirroring) {
    /** Returns whether a server must prove that it is still a member before it starts after a boot. On by default. */
    public boolean isFencingEnabled() {
        return !Boolean.FALSE.equals(fencing);
    }
}
