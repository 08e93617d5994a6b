package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.function.Predicate;

/**
 * Makes the move of a replica unnecessary once its destination has enough replicas of the stream. With it, a plan can
 * spread a stream whose peers the meta leader has yet to choose.
 *
 * @param servers the servers of the site that the replica moves to
 * @param replicas how many replicas on these servers are enough
 */
public record DestinationLimit(
        @JsonProperty("servers") List<ServerName> servers,
        @JsonProperty("replicas") int replicas) {

    /** Returns whether enough of the servers are peers of the stream. */
    public boolean isReached(Predicate<ServerName> isPeer) {
        return servers.stream().filter(isPeer).count() >= replicas;
    }

    /** Describes the limit, as in {@code at least 1 replica on `a`, `b`}. */
    public String describe() {
        return Messages.format("at least %s [replica|replicas] on %s", replicas, servers);
    }
}
