package io.stretchc.release;

import io.stretchc.language.topology.ServerVersion;
import java.util.List;

/** To which older versions of nats-server a cluster can return, and by which path. */
public final class Rollbacks {
    private Rollbacks() {}

    /**
     * Returns the oldest minor version to which one plan can take a server, as its newest patch. That is the previous
     * minor version if it is known to read the server's store, and otherwise the server's own.
     */
    public static ServerVersion furthestFrom(ServerVersion running) {
        return KnownVersions.newestOfPreviousMinor(running)
                .filter(previous -> KnownVersions.newestOfNextMinor(previous)
                        .filter(next -> isSameMinor(next, running))
                        .isPresent())
                .filter(ServerFact.NEXT_MINOR_ROLLED_BACK::isTrueFor)
                .orElse(running);
    }

    /** Returns whether one plan can take a server from a version to an older one. */
    public static boolean isPossible(ServerVersion running, ServerVersion target) {
        return isSameMinor(running, target) || isSameMinor(furthestFrom(running), target);
    }

    /**
     * Returns the versions to roll out in turn for a {@linkplain #isPossible possible} rollback, ending with the target.
     * A patch that is not known to take over from the next minor version is reached through the newest patch.
     */
    public static List<ServerVersion> path(ServerVersion newest, ServerVersion target) {
        return isSameMinor(newest, target) || ServerFact.NEXT_MINOR_ROLLED_BACK.isTrueFor(target)
                ? List.of(target)
                : List.of(furthestFrom(newest), target);
    }

    /** Returns whether servers rebuild the indexes of their streams from the message blocks. */
    public static boolean rebuildsIndexes(ServerVersion newest, ServerVersion target) {
        return !isSameMinor(newest, target) && !ServerFact.NEXT_MINOR_INDEX_READ.isTrueFor(target);
    }

    private static boolean isSameMinor(ServerVersion one, ServerVersion other) {
        return one.major() == other.major() && one.minor() == other.minor();
    }
}
