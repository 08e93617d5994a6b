package io.stretchc.language.topology;

import org.jspecify.annotations.Nullable;

/** The settings of the cluster as a whole. */
public record ClusterSpec(
        String name,
        @Nullable String domain,
        @Nullable ServerVersion version,
        UniqueTag uniqueTag,
        RouteSeeds routes,
        Recovery recovery,
        @Nullable Boolean fencing) {
    /** Returns whether a server needs evidence of its membership to start after a boot, which is the default. */
    public boolean fenced() {
        return !Boolean.FALSE.equals(fencing);
    }
}
