package io.stretchc.release;

import io.stretchc.language.topology.ServerVersion;

/** Decides whether a stream can get all its further replicas at once; see {@link ServerFact#SCALE_UP_KEEPS_LEADER}. */
public final class ScaleUp {
    /** A single empty replica is no quorum. */
    public static final int INTERIM_REPLICAS = 2;

    private ScaleUp() {}

    /** Returns whether the new, empty replicas could elect one of themselves, unless the stream first gets only one. */
    public static boolean needsInterimReplicas(ServerVersion version, int oldReplicas, int newReplicas) {
        return oldReplicas == 1
                && newReplicas > INTERIM_REPLICAS
                && !ServerFact.SCALE_UP_KEEPS_LEADER.isTrueFor(version);
    }
}
