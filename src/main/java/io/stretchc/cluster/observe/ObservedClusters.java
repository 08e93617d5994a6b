package io.stretchc.cluster.observe;

import io.stretchc.cluster.snapshot.ServerState;
import java.util.List;

/**
 * The clusters whose servers and streams an observation reads in full.
 *
 * @param name the name of the only cluster, or of the super-cluster
 * @param members the clusters of a super-cluster that is observed as one; otherwise empty
 */
public record ObservedClusters(String name, List<String> members) {
    public boolean contains(ServerState server) {
        return members.isEmpty() ? name.equals(server.cluster()) : members.contains(server.cluster());
    }
}
