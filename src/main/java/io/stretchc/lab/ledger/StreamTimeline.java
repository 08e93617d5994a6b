package io.stretchc.lab.ledger;

import java.util.List;

/**
 * The availability of a stream, as its writers experienced it.
 *
 * @param acked the number of acknowledged messages
 * @param failuresPerSecond the attempts that were refused or timed out, in each second of the load
 * @param longestOutage the longest time without an ack during the disruption and the recovery
 * @param recoveredAt when the last outage ended; a stream may become unavailable more than once
 */
public record StreamTimeline(
        String name,
        long acked,
        List<Integer> acksPerSecond,
        List<Integer> failuresPerSecond,
        Outage longestOutage,
        long recoveredAt) {
    /**
     * A time in which nothing was acknowledged, in nanoseconds since the load began.
     *
     * @param ended whether an ack ended it; otherwise the load ended first
     */
    public record Outage(long from, long to, boolean ended) {
        public long nanos() {
            return to - from;
        }
    }
}
