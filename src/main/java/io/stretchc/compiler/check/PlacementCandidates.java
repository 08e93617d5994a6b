package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The servers on which a placement can put replicas. A server with a schema error counts as a match, so that the error
 * is reported once and not again for each stream.
 *
 * @param cluster in a super-cluster, the one cluster whose servers count; otherwise null
 * @param matching the voters that have all tags of the placement
 * @param uniquePrefix the prefix of the cluster's {@code unique_tag}
 * @param uniqueTagEnforced false if a placement tag starts with the prefix, which disables the unique tag (all
 *     versions)
 * @param maxReplicas the most replicas of one stream that the matching servers can hold
 * @param maxReplicasBySite the most replicas of one stream that the matching servers of each site can hold
 */
record PlacementCandidates(
        @Nullable String cluster,
        List<ServerModel> matching,
        String uniquePrefix,
        boolean uniqueTagEnforced,
        int maxReplicas,
        Map<SiteName, Integer> maxReplicasBySite) {
    /** Returns the candidates in the cluster of a placement, or else in all clusters. */
    static PlacementCandidates of(ClusterModel cluster, @Nullable Placement placement) {
        return of(cluster, placement, placement == null ? null : placement.cluster());
    }

    /** Returns the cluster in which a stream is created. If none can hold it, that is the one that comes closest. */
    static String findCluster(ResolvedTopology topology, StreamSpec stream) {
        String cluster = topology.findClusterFor(stream);
        if (topology.source().placementCluster(stream).isPresent() || topology.canHold(cluster, stream)) {
            return cluster;
        }
        Placement placement = topology.source().placement(stream.placement()).orElse(null);
        return topology.backbone().clusterNames().stream()
                .max(Comparator.comparingInt(
                        name -> of(topology.backbone(), placement, name).maxReplicas()))
                .orElse(cluster);
    }

    /** Returns the cluster in which to look for the candidates of a stream; null unless there are several. */
    static @Nullable String scopeOf(ResolvedTopology topology, StreamSpec stream) {
        return topology.backbone().isSuperCluster() ? findCluster(topology, stream) : null;
    }

    /** Returns the candidates in one cluster of a super-cluster; in all for null. */
    static PlacementCandidates of(ClusterModel cluster, @Nullable Placement placement, @Nullable String member) {
        String scope = cluster.isSuperCluster() ? member : null;
        List<String> tags = placement == null ? List.of() : placement.tags();
        String prefix = cluster.uniqueTag().prefix();
        boolean unique = tags.stream().noneMatch(t -> Tag.disablesUniqueness(t, prefix));
        List<ServerModel> matching = cluster.voters().stream()
                .filter(s -> scope == null || s.cluster().equals(scope))
                .filter(s -> s.hasSchemaErrors() || Tag.matches(s.tags(), tags))
                .toList();
        ToIntFunction<List<ServerModel>> maxReplicas =
                servers -> unique ? countDistinctUniqueValues(servers, prefix) : servers.size();
        var bySite = new LinkedHashMap<SiteName, Integer>();
        matching.stream()
                .filter(s -> s.site() != null)
                .collect(Collectors.groupingBy(ServerModel::site, LinkedHashMap::new, Collectors.toList()))
                .forEach((site, servers) -> bySite.put(site, maxReplicas.applyAsInt(servers)));
        return new PlacementCandidates(scope, matching, prefix, unique, maxReplicas.applyAsInt(matching), bySite);
    }

    /** Returns the unique tags of a server. Without a prefix, every server is distinct by its name. */
    static List<String> uniqueValues(ServerModel server, String prefix) {
        return prefix.isEmpty()
                ? List.of(server.name().text())
                : server.tags().stream()
                        .map(Tag::normalize)
                        .filter(t -> Tag.isUnique(t, prefix))
                        .distinct()
                        .toList();
    }

    /** Returns the words that limit a statement about servers to the cluster; empty without a super-cluster. */
    String inCluster() {
        return cluster == null ? "" : " in cluster " + Messages.quote(cluster);
    }

    /** Returns whether the cluster is not declared, which {@link ReferenceRules} or {@link StreamRules} reports. */
    boolean isInUnknownCluster(ClusterModel backbone) {
        return cluster != null && !backbone.clusterNames().contains(cluster);
    }

    List<String> serverNames() {
        return matching.stream().map(s -> s.name().text()).toList();
    }

    List<SiteName> sites() {
        return List.copyOf(maxReplicasBySite.keySet());
    }

    boolean hasDoubtfulServer() {
        return matching.stream().anyMatch(ServerModel::hasSchemaErrors);
    }

    int maxReplicasIn(SiteName site) {
        return maxReplicasBySite.getOrDefault(site, 0);
    }

    /** Counts the distinct unique tags, which is the most replicas of one stream that these servers can hold. */
    static int countDistinctUniqueValues(Collection<ServerModel> servers, String prefix) {
        var values = new HashSet<String>();
        int doubtful = 0;
        for (ServerModel server : servers) {
            if (server.hasSchemaErrors()) {
                doubtful++;
            } else {
                uniqueValues(server, prefix).stream().findFirst().ifPresent(values::add);
            }
        }
        return values.size() + doubtful;
    }
}
