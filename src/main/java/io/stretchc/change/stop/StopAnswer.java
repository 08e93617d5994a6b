package io.stretchc.change.stop;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import java.util.List;

/**
 * The result of {@code ok-to-stop}.
 *
 * @param servers the servers that were asked about, or the subset that suffices
 * @param snapshotCount the number of snapshots that were checked
 * @param obstacles the reasons not to stop all of them at once
 * @param stoppable a maximal subset that can be stopped at once
 * @param metaFaultTolerance how many more peers the meta group can lose once the servers are stopped; 0 if they cannot be stopped
 * @param streamsWithoutTolerance the number of streams that can then lose no further replica; 0 if the servers cannot be stopped
 */
public record StopAnswer(
        @JsonProperty("cluster") String cluster,
        @JsonProperty("servers") List<ServerName> servers,
        @JsonProperty("looks") int snapshotCount,
        @JsonProperty("obstacles") List<Obstacle> obstacles,
        @JsonProperty("at_once") List<ServerName> stoppable,
        @JsonProperty("margin") int metaFaultTolerance,
        @JsonProperty("tight_streams") int streamsWithoutTolerance) {
    /** Returns whether all of them can be stopped at once. */
    public boolean isSafe() {
        return obstacles.isEmpty();
    }
}
