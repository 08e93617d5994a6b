package io.stretchc.release;

import io.stretchc.language.topology.ServerVersion;
import java.util.List;

/** Decides whether a stream or consumer can get all its further replicas at once; see {@link ServerFact#SCALE_UP_KEEPS_LEADER}. */
public final class ScaleUp {
    /** A single empty replica is no quorum. */
    public static final int INTERIM_REPLICAS = 2;

    private ScaleUp() {}

    /** Returns the numbers of replicas to set one after the other, each once the replicas of the one before are current. */
    public static List<Integer> stages(ServerVersion version, int oldReplicas, int newReplicas) {
        return needsInterimReplicas(version, oldReplicas, newReplicas)
                ? List.of(INTERIM_REPLICAS, newReplicas)
                : List.of(newReplicas);
    }

    /** Returns whether even one new replica of a stream is elected if the server of the only old one stalls. */
    public static boolean needsResponsiveHolder(ServerVersion version, int oldReplicas, int newReplicas) {
        return oldReplicas == 1 && newReplicas > 1 && !ServerFact.SCALE_UP_PEERS_OBSERVE.isTrueFor(version);
    }

    /** Returns whether the new, empty replicas could elect one of themselves, unless the stream first gets only one. */
    public static boolean needsInterimReplicas(ServerVersion version, int oldReplicas, int newReplicas) {
        return oldReplicas == 1
                && newReplicas > INTERIM_REPLICAS
                && !ServerFact.SCALE_UP_KEEPS_LEADER.isTrueFor(version);
    }
}
