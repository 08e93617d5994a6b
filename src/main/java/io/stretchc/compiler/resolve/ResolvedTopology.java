package io.stretchc.compiler.resolve;

import io.stretchc.language.diag.Path;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSpec;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.language.topology.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A topology with all defaults applied.
 *
 * @param source the topology as it was declared
 * @param backbone the stretched cluster, which the leaf clusters connect to
 * @param doubts the paths that have schema errors
 */
public record ResolvedTopology(Topology source, ClusterModel backbone, List<ClusterModel> leafClusters, Doubts doubts) {
    /** Returns the declared name. It is that of the backbone, unless the topology has mirrored clusters. */
    public String name() {
        return source.cluster().name();
    }

    /** Returns whether this is a pair of mirrored clusters. Commands for one cluster need the topology of one site. */
    public boolean isMirrored() {
        return source.cluster().mirroring() != null;
    }

    /** Returns a copy with these streams instead of the declared ones. */
    public ResolvedTopology withStreams(Collection<StreamSpec> streams) {
        return new ResolvedTopology(source.withStreams(streams), backbone, leafClusters, doubts);
    }

    /** Returns a copy in which the backbone has other accounts. */
    public ResolvedTopology withAccess(Access access) {
        return new ResolvedTopology(source.withAccess(access), backbone.withAccess(access), leafClusters, doubts);
    }

    /** Returns a copy with additional standby servers. One whose name and role already exist is skipped. */
    public ResolvedTopology withStandbys(List<ServerModel> standbys) {
        var combined = new ArrayList<>(backbone.standbys());
        for (ServerModel standby : standbys) {
            if (combined.stream().noneMatch(r -> r.name().equals(standby.name()) && r.role() == standby.role())) {
                combined.add(standby);
            }
        }
        return new ResolvedTopology(source, backbone.withStandbys(combined), leafClusters, doubts);
    }

    /** Returns whether the servers of a cluster are unknown, because the part that lists them has a schema error. */
    public boolean membersUnclear(ClusterModel cluster) {
        return cluster.path().equals(backbone.path())
                ? source.sites().isEmpty() || doubts.affectsEntries(Path.ROOT.child("sites"))
                : doubts.affectsKeys(cluster.path());
    }

    /** Returns the names of all servers and standbys of the backbone, including those of earlier generations. */
    public List<ServerName> everyName() {
        var names = new TreeSet<ServerName>();
        backbone.all().forEach(m -> names.add(m.name()));
        for (Site site : source.sites()) {
            for (ServerSpec spec : site.servers()) {
                for (int generation = 0; generation <= spec.generation(); generation++) {
                    names.add(spec.nameForGeneration(generation));
                }
            }
        }
        return List.copyOf(names);
    }

    /**
     * Returns the cluster of the backbone in which a stream is created: that of its placement, or else the first that can
     * hold it.
     */
    public String findClusterFor(StreamSpec stream) {
        return findClusterFor(stream, List.of());
    }

    /** Like {@link #findClusterFor(StreamSpec)}, but takes one of the given clusters only if no other will do. */
    public String findClusterFor(StreamSpec stream, List<String> lastChoices) {
        return source.placementCluster(stream).orElseGet(() -> {
            List<String> clusters = backbone.clusterNames().stream()
                    .sorted(Comparator.comparing(lastChoices::contains))
                    .toList();
            return clusters.stream()
                    .filter(cluster -> clusters.size() == 1 || canHold(cluster, stream))
                    .findFirst()
                    .orElse(clusters.get(0));
        });
    }

    /** Returns whether one cluster of the backbone has servers for all replicas of a stream that match its tags. */
    public boolean canHold(String cluster, StreamSpec stream) {
        var tags = new TreeMap<ServerName, List<String>>();
        backbone.serversOfCluster(cluster).stream()
                .filter(ServerModel::votes)
                .forEach(server -> tags.put(server.name(), server.tags()));
        List<ServerName> candidates = Tag.findCandidates(
                tags.keySet(),
                List.of(),
                source.placementTags(stream),
                backbone.uniqueTag().prefix(),
                server -> tags.getOrDefault(server, List.of()));
        return candidates.size() >= stream.replicas();
    }

    /** Returns the backbone, followed by the leaf clusters. */
    public List<ClusterModel> clusters() {
        return Stream.concat(Stream.of(backbone), leafClusters.stream()).toList();
    }

    /** Returns the clusters whose servers are declared in sites: the backbone, or both mirrored clusters. */
    public List<ClusterModel> siteClusters() {
        return isMirrored() ? clusters() : List.of(backbone);
    }
}
