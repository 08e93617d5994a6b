package io.stretchc.cluster.observe;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The cluster and servers that a topology expects an observation to find.
 *
 * @param cluster name of the cluster; null without a topology
 * @param sites the site of each expected server
 * @param subjects in a super-cluster, the subjects of the declared streams by account; otherwise empty
 */
public record ExpectedCluster(
        @Nullable String cluster, SortedMap<ServerName, SiteName> sites, Map<String, List<String>> subjects) {
    /** For an observation without a topology. */
    public static final ExpectedCluster NONE = new ExpectedCluster(null, Collections.emptySortedMap());

    public ExpectedCluster {
        sites = Collections.unmodifiableSortedMap(new TreeMap<>(sites));
    }

    /** Expects a cluster that shares its subjects with no other. */
    public ExpectedCluster(@Nullable String cluster, SortedMap<ServerName, SiteName> sites) {
        this(cluster, sites, Map.of());
    }

    /** Returns the expected servers that are not among the given ones. */
    List<ServerName> findMissing(Collection<ServerState> servers) {
        return sites.keySet().stream()
                .filter(n -> servers.stream().noneMatch(s -> s.name().equals(n)))
                .toList();
    }

    /** A standalone server with leaf node remotes reports its own name as its cluster, although it has none. */
    String normalizeCluster(ServerName server, String reported) {
        boolean isExpectedStandalone = cluster == null && sites.containsKey(server);
        return isExpectedStandalone && reported.equals(server.text()) ? "" : reported;
    }

    /** Returns the expected cluster if one of the servers is in it, otherwise the cluster of the connected server. */
    String selectCluster(Collection<ServerState> servers, Predicate<ServerState> isConnected) {
        boolean isExpectedPresent = servers.stream().anyMatch(s -> s.cluster().equals(cluster));
        ServerState fallback = servers.stream()
                .filter(isConnected)
                .findFirst()
                .orElse(servers.iterator().next());
        return isExpectedPresent && cluster != null ? cluster : fallback.cluster();
    }
}
