package io.stretchc.cluster.observe.probe;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.monitoring.ServerReplyParser;
import io.stretchc.cluster.snapshot.ServerState;
import java.time.Duration;

/** Measures how far a server is behind in applying the changes of the meta group. */
public final class MetaBacklog {
    private MetaBacklog() {}

    /** Returns the number of committed entries that are not applied yet; 0 before 2.10.18, which does not report it. */
    public static long read(ClusterQuery system, ServerState server, Duration timeout) throws QueryFault {
        JsonNode group = ServerReplyParser.request(system, server, "RAFTZ", "{\"group\":\"_meta_\"}", timeout)
                .tree()
                .path("data")
                .findPath("_meta_");
        return Math.max(
                0, group.path("committed").asLong() - group.path("applied").asLong());
    }
}
