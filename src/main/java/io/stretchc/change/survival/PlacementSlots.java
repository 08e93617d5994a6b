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
    private final Map<List<String>, List<Set<ServerName>>> slotsByTags = new HashMap<>();

    PlacementSlots(ClusterModel cluster) {
        this.cluster = cluster;
    }

    /** Returns the servers that have all of these tags. Those that share a unique tag form one slot. */
    List<Set<ServerName>> of(List<String> tags) {
        return slotsByTags.computeIfAbsent(tags, this::find);
    }

    private List<Set<ServerName>> find(List<String> tags) {
        String prefix = cluster.uniqueTag().prefix();
        boolean unique = tags.stream().noneMatch(t -> Tag.disablesUniqueness(t, prefix));
        Map<String, Set<ServerName>> places = new LinkedHashMap<>();
        for (ServerModel server : cluster.voters()) {
            if (Tag.matches(server.tags(), tags)) {
                Tag.findUniqueValue(server.tags(), unique ? prefix : "", server.name())
                        .ifPresent(place -> places.computeIfAbsent(place, p -> new TreeSet<>())
                                .add(server.name()));
            }
        }
        return List.copyOf(places.values());
    }
}
