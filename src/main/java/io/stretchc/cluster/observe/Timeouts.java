package io.stretchc.cluster.observe;

import java.time.Duration;

/**
 * The time limits of an observation.
 *
 * @param quiet the time without any answer after which the remaining servers count as not answering
 * @param census the longest time for the answers of all servers together
 * @param answer the longest time of one server for one answer; it begins anew while a large answer comes in
 * @param server the longest time of one server for what it tells beside its streams
 * @param parallel how many servers are asked at a time, which also bounds the number of large answers in memory
 */
public record Timeouts(Duration quiet, Duration census, Duration answer, Duration server, int parallel) {
    /** Long enough for servers on other continents. */
    public static final Timeouts USUAL = new Timeouts(
            Duration.ofMillis(750), Duration.ofSeconds(5), Duration.ofSeconds(8), Duration.ofSeconds(20), 4);

    /** The same, for a cluster in which a request was not answered in time. An answer that comes in still has its time. */
    Timeouts shorter() {
        return new Timeouts(quiet, census, known().compareTo(answer) < 0 ? known() : answer, server, parallel);
    }

    /** The time for a short answer of a server that is known to run: behind a busy link, it comes late. */
    Duration known() {
        return quiet.multipliedBy(4);
    }
}
