package io.stretchc.lab.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A stream as its writers saw it.
 *
 * @param acked number of acknowledged messages
 * @param acksPerSecond number of acks in each second of the load
 * @param failuresPerSecond number of attempts that were refused or timed out in each second of the load
 * @param longestOutage the longest time without an ack during the loss and the recovery
 * @param recoveredAt when the last such outage ended; a stream may come back and go away once more
 */
public record StreamTimeline(
        @JsonProperty("name") String name,
        @JsonProperty("acked") long acked,
        @JsonProperty("acks") List<Integer> acksPerSecond,
        @JsonProperty("failures") List<Integer> failuresPerSecond,
        @JsonProperty("outage") Outage longestOutage,
        @JsonProperty("back") long recoveredAt) {
    /**
     * A time in which nothing was acknowledged, in nanoseconds since the load began.
     *
     * @param ended whether an ack ended it; otherwise the load ended first
     */
    public record Outage(
            @JsonProperty("from") long from,
            @JsonProperty("to") long to,
            @JsonProperty("ended") boolean ended) {
        /** The duration. */
        public long nanos() {
            return to - from;
        }
    }
}
