package io.stretchc.recovery.simulate;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Topology;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link World} that comes from the topology, and that no step changes.
 *
 * @param uniquePrefix the prefix of the tag that must differ between the replicas of a stream; empty if there is none
 * @param servers the servers that should run
 * @param topology the source of declared streams and placements; null for a world without any
 * @param clusters in a super-cluster, the cluster of each server and standby; otherwise empty
 */
public record Declaration(
        String uniquePrefix,
        SortedSet<ServerName> servers,
        @Nullable Topology topology,
        SortedMap<ServerName, String> clusters) {

    /** Returns the declared cluster of each server and standby if the topology names its clusters; otherwise none. */
    static SortedMap<ServerName, String> clustersOf(ResolvedTopology topology) {
        var clusters = new TreeMap<ServerName, String>();
        topology.backbone()
                .all()
                .filter(server -> topology.source().namesClusters() && server.isDeclared())
                .forEach(server -> clusters.put(server.name(), server.cluster()));
        return clusters;
    }

    /** Returns whether a server is in the cluster of a stream. */
    boolean isInClusterOf(StreamGroup stream, ServerName server) {
        String cluster = stream.cluster();
        return cluster == null || cluster.equals(clusters.get(server));
    }
}
