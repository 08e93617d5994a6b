package io.stretchc.recovery.steps;

import java.time.Duration;

/**
 * The rule that derives the timeout of an {@link StreamAction.AwaitStream} step from the size of its stream, and the
 * inverse of that rule.
 *
 * <p>A plan file stores the timeout but not the size, and the plan id is a hash of the file. The estimate of how much
 * data a plan copies is therefore computed from the timeouts. Change both methods together; saved plans then show a
 * wrong estimate, but run as before.
 */
public final class ReplicationTimeout {
    /**
     * The slowest expected replication rate. 300 MB took 67 s between sites with a round-trip time of 84 ms (2.12.15).
     * {@code apply} extends the timeout while replicas make progress.
     */
    public static final long SLOWEST_BYTES_PER_SECOND = 2_000_000;

    /** How long a replica may receive none of its missing messages before it counts as stalled. */
    public static final Duration STALL = Duration.ofMinutes(1);

    private static final Duration EMPTY_STREAM_TIMEOUT = Duration.ofMinutes(1);

    private ReplicationTimeout() {}

    /** Returns how long new replicas of a stream of this size may take to catch up. */
    public static Duration forStreamSize(long bytes) {
        return EMPTY_STREAM_TIMEOUT.plusSeconds(bytes / SLOWEST_BYTES_PER_SECOND);
    }

    /**
     * Returns the size in bytes for which {@link #forStreamSize} gives this timeout, rounded down to a multiple of 2
     * MB.
     */
    public static long estimateStreamSize(Duration timeout) {
        return timeout.minus(EMPTY_STREAM_TIMEOUT).toSeconds() * SLOWEST_BYTES_PER_SECOND;
    }
}
