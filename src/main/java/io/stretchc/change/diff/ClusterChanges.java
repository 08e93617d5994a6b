package io.stretchc.change.diff;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.context.Lists;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the clusters that a change renames, adds to a super-cluster, retires, or takes over from another topology. */
public final class ClusterChanges {
    private ClusterChanges() {}

    /** Returns whether a backbone has gateways to a cluster that another topology manages. */
    public static boolean isExternal(String cluster, ClusterModel backbone) {
        return backbone.externalGateways().stream()
                .anyMatch(remote -> remote.name().equals(cluster));
    }

    /** Returns the warnings for a change between two topologies. */
    static List<Warning> warnings(ResolvedTopology before, ResolvedTopology after) {
        ClusterModel old = before.backbone();
        ClusterModel now = after.backbone();
        if (!before.source().namesClusters() && !after.source().namesClusters()) {
            return findRename(old.name(), now.name());
        }
        var clusters = new LinkedHashMap<ServerName, String>();
        old.servers().forEach(server -> clusters.put(server.name(), server.cluster()));
        var warnings = new ArrayList<>(findReassignedServers(clusters, now));
        if (warnings.isEmpty()) {
            warnings.addAll(findAddedAndRetired(
                    old.clusterNames().stream()
                            .filter(cluster -> !isExternal(cluster, now))
                            .toList(),
                    now.clusterNames().stream()
                            .filter(cluster -> !isExternal(cluster, old))
                            .toList()));
        }
        List<String> handedOver = Stream.concat(
                        now.clusterNames().stream().filter(cluster -> isExternal(cluster, old)),
                        old.clusterNames().stream().filter(cluster -> isExternal(cluster, now)))
                .toList();
        if (!handedOver.isEmpty()) {
            warnings.add(new IncompleteComparison.ManagedElsewhere(handedOver));
        }
        return warnings;
    }

    /** Returns the warnings for a change of an observed cluster. */
    static List<Warning> warnings(ClusterSnapshot snapshot, ResolvedTopology after) {
        if (snapshot.cluster().isEmpty()) {
            return List.of(); // A standalone server reports no cluster name.
        }
        if (!after.source().namesClusters()) {
            return findRename(snapshot.cluster(), after.backbone().name());
        }
        List<Warning> reassigned = findReassignedServers(snapshot, after);
        if (!reassigned.isEmpty()) {
            return reassigned;
        }
        // A cluster that is down is not new.
        Stream<String> withPeers = after.backbone().servers().stream()
                .filter(server -> snapshot.meta().mayHaveMember(server.name()))
                .map(ServerModel::cluster);
        List<String> running = Stream.concat(
                        snapshot.ownClusterServers().stream().map(ServerState::cluster), withPeers)
                .distinct()
                .toList();
        return findAddedAndRetired(running, after.backbone().clusterNames());
    }

    /** Returns the running servers that a topology with named clusters gives another cluster. No plan can do that. */
    public static List<Warning> findReassignedServers(ClusterSnapshot snapshot, ResolvedTopology after) {
        var clusters = new LinkedHashMap<ServerName, String>();
        snapshot.servers().stream()
                .filter(server ->
                        after.source().namesClusters() && !server.cluster().isEmpty())
                .filter(server -> Objects.equals(server.domain(), snapshot.domain()))
                .forEach(server -> clusters.put(server.name(), server.cluster()));
        return findReassignedServers(clusters, after.backbone());
    }

    private static List<Warning> findReassignedServers(Map<ServerName, String> clusters, ClusterModel after) {
        record Reassignment(String from, String to) {}
        var reassigned = new LinkedHashMap<Reassignment, List<ServerName>>();
        for (ServerModel server : after.servers()) {
            String cluster = clusters.get(server.name());
            if (cluster != null && !cluster.equals(server.cluster())) {
                reassigned
                        .computeIfAbsent(new Reassignment(cluster, server.cluster()), key -> new ArrayList<>())
                        .add(server.name());
            }
        }
        return reassigned.entrySet().stream()
                .<Warning>map(entry -> new DataLoss.ServersChangeCluster(
                        entry.getValue(), entry.getKey().from(), entry.getKey().to()))
                .toList();
    }

    private static List<Warning> findRename(String before, String after) {
        return before.equals(after) ? List.of() : List.of(new DataLoss.ClusterRenamed(before, after));
    }

    private static List<Warning> findAddedAndRetired(List<String> before, List<String> after) {
        var warnings = new ArrayList<Warning>();
        List<String> added = Lists.without(after, before);
        if (!added.isEmpty()) {
            warnings.add(new MembershipWarning.ClustersAdded(added));
        }
        List<String> retired = Lists.without(before, after);
        if (!retired.isEmpty()) {
            warnings.add(new MembershipWarning.ClustersRetired(retired));
        }
        return warnings;
    }

    /** Returns whether a server is only in one of two topologies because the other leaves its cluster to a third one. */
    static boolean isManagedElsewhere(ServerChange change, ClusterModel before, ClusterModel after) {
        Optional<String> old = before.server(change.name()).map(ServerModel::cluster);
        Optional<String> now = after.server(change.name()).map(ServerModel::cluster);
        return old.isEmpty()
                ? now.filter(cluster -> isExternal(cluster, before)).isPresent()
                : now.isEmpty() && isExternal(old.get(), after);
    }

    /** Returns the clusters to which a change gives a server its first gateway. */
    static List<String> findNewGateways(ServerChange change, ClusterModel after) {
        List<SettingChange> added = change.settings().stream()
                .map(ServerChange.ClassifiedChange::change)
                .filter(setting -> setting.how() == SettingChange.How.ADDED)
                .toList();
        return after.server(change.name()).stream()
                .flatMap(server -> after.gatewaysOf(server).stream())
                .map(GatewaySpec.Remote::name)
                .filter(cluster -> added.stream()
                        .map(SettingChange::name)
                        .anyMatch(Set.of("gateway", "gateway.gateways", "gateway.gateways." + cluster)::contains))
                .toList();
    }
}
