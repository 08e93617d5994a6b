package io.stretchc.cluster.observe;

import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster and servers that a topology expects an observation to find.
 *
 * @param cluster name of the cluster; null without a topology
 * @param sites the site of each expected server
 * @param subjects in a super-cluster, the subjects of the declared streams by account; otherwise empty
 * @param superCluster null to observe only one cluster
 */
public record ExpectedCluster(
        @Nullable String cluster,
        SortedMap<ServerName, SiteName> sites,
        Map<String, List<String>> subjects,
        @Nullable SuperCluster superCluster) {

    /**
     * A super-cluster that is observed as one. It also covers undeclared clusters that have gateways to its members,
     * such as one that is being retired.
     *
     * @param members the declared clusters; empty to begin at the cluster of the connected server
     * @param external the clusters that other topologies manage
     */
    public record SuperCluster(List<String> members, List<String> external) {
        /** All clusters that gateways connect to the connected server. */
        public static final SuperCluster ANY = new SuperCluster(List.of(), List.of());
    }

    /** For an observation without a topology. */
    public static final ExpectedCluster NONE = new ExpectedCluster(null, Collections.emptySortedMap());

    public ExpectedCluster {
        sites = Collections.unmodifiableSortedMap(new TreeMap<>(sites));
    }

    /** Expects a cluster that shares its subjects with no other. */
    public ExpectedCluster(@Nullable String cluster, SortedMap<ServerName, SiteName> sites) {
        this(cluster, sites, Map.of(), null);
    }

    /** Returns what an observation of the backbone of a topology should find. */
    public static ExpectedCluster of(ResolvedTopology topology) {
        ClusterModel cluster = topology.backbone();
        var sites = new TreeMap<ServerName, SiteName>();
        for (ServerModel server : cluster.servers()) {
            sites.put(server.name(), server.site() == null ? new SiteName(cluster.name()) : server.site());
        }
        var subjects = new TreeMap<String, List<String>>();
        if (cluster.gateway() != null) {
            for (StreamSpec stream : topology.source().streams()) {
                subjects.computeIfAbsent(stream.account().text(), account -> new ArrayList<>())
                        .addAll(stream.storedSubjects());
            }
        }
        if (cluster.isSuperCluster()) {
            subjects.values().forEach(declared -> declared.add(ConnectedStream.PARKED_SUBJECTS));
        }
        List<String> external = cluster.externalGateways().stream()
                .map(GatewaySpec.Remote::name)
                .toList();
        return new ExpectedCluster(
                cluster.isStandalone() ? null : cluster.name(),
                sites,
                subjects,
                topology.source().namesClusters() && !cluster.isStandalone()
                        ? new SuperCluster(cluster.clusterNames(), external)
                        : null);
    }

    /** Returns the expected super-cluster if one of the servers is in it, otherwise a single cluster. */
    public ObservedClusters selectClusters(Collection<ServerState> servers, Predicate<ServerState> isConnected) {
        String single = selectCluster(servers, isConnected);
        if (superCluster == null) {
            return new ObservedClusters(single, List.of());
        }
        List<String> declared = superCluster.members().isEmpty() ? List.of(single) : superCluster.members();
        List<ServerState> responding =
                servers.stream().filter(s -> declared.contains(s.cluster())).toList();
        if (responding.isEmpty()) {
            return new ObservedClusters(single, List.of());
        }
        var members = new TreeSet<String>();
        responding.stream()
                .flatMap(server -> Stream.ofNullable(server.live().links()))
                .forEach(links -> members.addAll(links.gateways()));
        superCluster.external().forEach(members::remove);
        members.addAll(declared);
        return new ObservedClusters(Objects.requireNonNullElse(cluster, single), List.copyOf(members));
    }

    /** Returns the expected servers that are not among the given ones. */
    public List<ServerName> findMissing(Collection<ServerState> servers) {
        return sites.keySet().stream()
                .filter(n -> servers.stream().noneMatch(s -> s.name().equals(n)))
                .toList();
    }

    /** A standalone server with leaf node remotes reports its own name as its cluster, although it has none. */
    public String normalizeCluster(ServerName server, String reported) {
        boolean isExpectedStandalone = cluster == null && sites.containsKey(server);
        return isExpectedStandalone && reported.equals(server.text()) ? "" : reported;
    }

    /** Returns the expected cluster if one of the servers is in it, otherwise the cluster of the connected server. */
    private String selectCluster(Collection<ServerState> servers, Predicate<ServerState> isConnected) {
        boolean isExpectedPresent = servers.stream().anyMatch(s -> s.cluster().equals(cluster));
        ServerState fallback = servers.stream()
                .filter(isConnected)
                .findFirst()
                .orElse(servers.iterator().next());
        return isExpectedPresent && cluster != null ? cluster : fallback.cluster();
    }
}
