package io.stretchc.change.stop;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import java.util.List;

/**
 * The answer to whether servers can be stopped now.
 *
 * @param servers the servers that were asked about
 * @param looks number of observations
 * @param obstacles what stands against stopping all of them at once; empty if nothing does
 * @param atOnce a largest set of them that can be stopped at once
 * @param margin how many more members the meta group can lose once the servers are stopped; 0 if they cannot be stopped
 * @param tight the number of streams that then stop with the next replica; 0 if the servers cannot be stopped
 */
public record StopAnswer(
        @JsonProperty("cluster") String cluster,
        @JsonProperty("servers") List<ServerName> servers,
        @JsonProperty("looks") int looks,
        @JsonProperty("obstacles") List<Obstacle> obstacles,
        @JsonProperty("at_once") List<ServerName> atOnce,
        @JsonProperty("margin") int margin,
        @JsonProperty("tight_streams") int tight) {
    /** Returns whether all of them can be stopped at once. */
    public boolean yes() {
        return obstacles.isEmpty();
    }
}
