package io.stretchc.cluster.status.placement;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import java.time.Duration;
import java.time.Instant;

/**
 * How soon a stream must be spread, if one site has its quorum. Some applications create and delete streams all the
 * time, and nats-server places them without regard to sites. If each of those counted, {@code verify} would never pass
 * and no plan would be empty.
 */
public enum SpreadUrgency {
    /** The stream may be gone before a plan could move it. */
    NOT_YET,
    /** A plan that changes the cluster anyway spreads it, so that it does not become due right after that plan. */
    WITH_OTHER_CHANGES,
    /** {@code verify} fails, and the stream alone is a reason for a plan. */
    DUE;

    /** The age at which an undeclared stream is {@link #DUE}. */
    public static final Duration GRACE_PERIOD = Duration.ofMinutes(10);

    private static final Duration MIN_AGE = Duration.ofMinutes(1);

    /** Judges a stream that the topology does not declare. If its age is unknown, it is due. */
    public static SpreadUrgency ofUndeclared(ClusterSnapshot snapshot, StreamState stream) {
        Instant created = stream.live().latestCreation();
        if (created == null) {
            return DUE;
        }
        return snapshot.latestServerTime()
                .map(now -> ofAge(Duration.between(created, now)))
                .orElse(DUE);
    }

    private static SpreadUrgency ofAge(Duration age) {
        if (age.compareTo(MIN_AGE) < 0) {
            return NOT_YET;
        }
        return age.compareTo(GRACE_PERIOD) < 0 ? WITH_OTHER_CHANGES : DUE;
    }
}
