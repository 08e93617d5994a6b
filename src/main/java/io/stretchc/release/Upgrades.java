package io.stretchc.release;

import io.stretchc.language.topology.ServerVersion;
import java.util.List;
import java.util.Optional;

/** Which nats-server versions can share a cluster, and the upgrade paths that follow from that. */
public final class Upgrades {
    private Upgrades() {}

    /** Returns whether members of one cluster may run these two versions at the same time. */
    public static boolean areCompatible(ServerVersion one, ServerVersion other) {
        return describeIncompatibility(one, other)
                .or(() -> describeIncompatibility(other, one))
                .isEmpty();
    }

    /**
     * Describes, as a clause, what goes wrong if these versions share a cluster; empty if they are compatible.
     *
     * <p>When a mirror catches up across deleted messages, 2.15 sends entries that crash servers up to 2.12 at every
     * start (seen with 2.10.27 and 2.12.15 beside 2.15.1 and 2.15.3).
     */
    public static Optional<String> describeIncompatibility(ServerVersion older, ServerVersion newer) {
        if (ServerFact.DELETED_RANGES_REPLICATED.isTrueFor(newer)
                && !ServerFact.DELETED_RANGES_UNDERSTOOD.isTrueFor(older)) {
            return Optional.of(newer + " sends Raft entries that put " + older + " in a crash loop");
        }
        if (ServerFact.GROUP_CHANGES_DESIRED.isTrueFor(newer)
                && !ServerFact.DESIRED_GROUPS_RESPECTED.isTrueFor(older)) {
            return Optional.of("a stream leader on " + older + " can silently drop a change of replicas");
        }
        return Optional.empty();
    }

    /**
     * Returns whether this version has the feature flag that lets it run beside incompatible ones. The source code of
     * 2.15.4 announces its removal in 2.16, and nats-server ignores a flag that it does not know.
     */
    public static boolean allowsDirectUpgradeTo(ServerVersion target) {
        return target.compareTo(new ServerVersion(2, 16, 0)) < 0;
    }

    public static boolean isUpgrade(ServerVersion from, ServerVersion to) {
        return from.compareTo(to) < 0;
    }

    /**
     * Returns the versions to roll out in turn, ending with the target. If the target is incompatible with the oldest
     * running version, the newest version that is compatible with both comes first.
     */
    public static List<ServerVersion> path(ServerVersion oldest, ServerVersion target) {
        return areCompatible(oldest, target)
                ? List.of(target)
                : List.of(KnownVersions.newestCompatibleWithBoth(oldest, target), target);
    }
}
