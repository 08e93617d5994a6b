package io.stretchc.cluster.observe.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.monitoring.RaftGroupReader;
import io.stretchc.cluster.snapshot.ServerState;
import java.time.Duration;

/** Measures how far a server is behind in applying the changes of the meta group. */
public final class MetaBacklog {
    private MetaBacklog() {}

    /**
     * Returns the number of committed entries that are not applied yet; 0 before 2.10.26, which does not report it, and
     * without the permission to ask. Fails if the server does not answer.
     */
    public static long read(ClusterQuery system, ServerState server, Duration timeout) throws QueryFault {
        var reader = new RaftGroupReader(system, timeout);
        JsonNode group = reader.read(
                        server, "RAFTZ", JsonNodeFactory.instance.objectNode().put("group", "_meta_"))
                .findPath("_meta_");
        RaftGroupReader.requireAnswers(reader.gaps());
        return Math.max(
                0, group.path("committed").asLong() - group.path("applied").asLong());
    }
}
