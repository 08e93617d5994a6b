package io.stretchc.change.survival;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sites and servers that are lost together.
 *
 * @param sites the sites that are lost entirely
 * @param singleServers the servers that are lost in addition
 * @param servers all lost servers, including those of the sites
 */
public record LossCase(
        @JsonProperty("sites") List<SiteName> sites,
        @JsonProperty("single") Set<ServerName> singleServers,
        @JsonProperty("servers") Set<ServerName> servers) {
    public LossCase {
        singleServers = Collections.unmodifiableSortedSet(new TreeSet<>(singleServers));
        servers = Collections.unmodifiableSortedSet(new TreeSet<>(servers));
    }

    /** Returns the name of this loss as the argument of {@code plan --lost}. */
    public SiteName name() {
        return FailureScope.encode(Stream.concat(
                        sites.stream().map(SiteName::text),
                        singleServers.stream().map(ServerName::text))
                .toList());
    }

    public static LossCase of(Collection<ServerName> servers) {
        return new LossCase(List.of(), new TreeSet<>(servers), new TreeSet<>(servers));
    }

    /**
     * Creates the loss of sites and further servers. The arbiters and replacements in a site are lost with it. Its
     * stand-ins are left out, because they have the names of servers in other sites.
     */
    public static LossCase of(ResolvedTopology topology, List<SiteName> sites, Collection<ServerName> servers) {
        var all = new TreeSet<>(servers);
        topology.siteClusters().stream()
                .flatMap(ClusterModel::all)
                .filter(s -> sites.contains(s.site()) && s.role() != Role.STAND_IN)
                .map(ServerModel::name)
                .forEach(all::add);
        return new LossCase(sites, new TreeSet<>(servers), all);
    }

    /** Returns the loss of several sites at once. */
    static LossCase ofAll(List<LossCase> sites) {
        return new LossCase(
                sites.stream().flatMap(site -> site.sites().stream()).toList(),
                Set.of(),
                sites.stream().flatMap(site -> site.servers().stream()).collect(Collectors.toSet()));
    }

    /** Returns the loss of each site, in the order of the topology. */
    public static List<LossCase> ofSites(ResolvedTopology topology) {
        return topology.source().sites().stream()
                .map(Site::name)
                .map(s -> of(topology, List.of(s), List.of()))
                .toList();
    }

    /** Returns the loss of a cluster of a super-cluster: the sites that have no other servers, and its servers elsewhere. */
    public static LossCase ofCluster(ResolvedTopology topology, String cluster) {
        ClusterModel backbone = topology.backbone();
        List<ServerModel> servers = backbone.serversOfCluster(cluster);
        List<SiteName> sites = backbone.sitesOf(ServerModel.names(servers)).stream()
                .filter(site -> servers.containsAll(backbone.serversIn(site)))
                .toList();
        List<ServerModel> elsewhere = servers.stream()
                .filter(server -> !sites.contains(server.site()))
                .toList();
        return of(topology, sites, ServerModel.names(elsewhere));
    }

    /** Returns the loss of each cluster of a super-cluster that has servers in several sites. */
    static List<LossCase> ofStretchedClusters(ResolvedTopology topology) {
        ClusterModel backbone = topology.backbone();
        return backbone.clusterNames().stream()
                .filter(cluster -> backbone.isSuperCluster()
                        && backbone.sitesOf(ServerModel.names(backbone.serversOfCluster(cluster)))
                                        .size()
                                > 1)
                .map(cluster -> ofCluster(topology, cluster))
                .toList();
    }

    /** Returns the loss of each server, in the order of the topology. */
    public static List<LossCase> ofServers(ResolvedTopology topology) {
        return topology.backbone().servers().stream()
                .map(s -> of(List.of(s.name())))
                .toList();
    }
}
