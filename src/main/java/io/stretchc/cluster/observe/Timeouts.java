package io.stretchc.cluster.observe;

import java.time.Duration;

/**
 * The timeouts of an observation.
 *
 * @param quiet the pause in ping replies after which the remaining servers count as unreachable
 * @param ping the total timeout of the ping
 * @param request the timeout of one request; it restarts while a large reply is arriving
 * @param perServer the total timeout of one server's requests other than JSZ
 * @param parallelism how many servers are queried at a time, which also bounds the number of large replies in memory
 */
public record Timeouts(Duration quiet, Duration ping, Duration request, Duration perServer, int parallelism) {
    /** Long enough for servers on other continents. */
    public static final Timeouts DEFAULT = new Timeouts(
            Duration.ofMillis(750), Duration.ofSeconds(5), Duration.ofSeconds(8), Duration.ofSeconds(20), 4);

    /** Returns these timeouts with a shorter one per request, for a cluster in which a request has timed out. */
    public Timeouts shortened() {
        return new Timeouts(quiet, ping, min(shortRequest(), request), perServer, parallelism);
    }

    /** Returns the timeout for a short reply from a server that is known to run, possibly behind a busy link. */
    public Duration shortRequest() {
        return quiet.multipliedBy(4);
    }

    public static Duration min(Duration first, Duration second) {
        return first.compareTo(second) < 0 ? first : second;
    }
}
