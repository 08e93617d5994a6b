package io.stretchc.change.survival;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds the slots for the replicas of a placement. A slot is a set of servers that takes at most one replica. */
final class PlacementSlots {
    private final ClusterModel cluster;
    private final Map<Scope, List<Set<ServerName>>> slotsByScope = new HashMap<>();

    private record Scope(String cluster, List<String> tags) {}

    PlacementSlots(ClusterModel cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns the servers that have all of these tags, in a super-cluster only those of one cluster. Servers that share
     * a unique tag form one slot.
     */
    List<Set<ServerName>> of(String clusterName, List<String> tags) {
        return slotsByScope.computeIfAbsent(new Scope(clusterName, tags), scope -> find(clusterName, tags));
    }

    private List<Set<ServerName>> find(String clusterName, List<String> tags) {
        String prefix = cluster.uniqueTag().prefix();
        boolean unique = tags.stream().noneMatch(t -> Tag.disablesUniqueness(t, prefix));
        Map<String, Set<ServerName>> places = new LinkedHashMap<>();
        for (ServerModel server : cluster.voters()) {
            boolean isInCluster = !cluster.isSuperCluster() || server.cluster().equals(clusterName);
            if (isInCluster && Tag.matches(server.tags(), tags)) {
                Tag.findUniqueValue(server.tags(), unique ? prefix : "", server.name())
                        .ifPresent(place -> places.computeIfAbsent(place, p -> new TreeSet<>())
                                .add(server.name()));
            }
        }
        return List.copyOf(places.values());
    }
}
