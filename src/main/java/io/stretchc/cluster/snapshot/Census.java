package io.stretchc.cluster.snapshot;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.GatewaySpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the servers that responded with those that the topology expects. Every operation depends on this: a server
 * that is declared lost must not respond, two clusters must not be mistaken for one, and two meta leaders mean
 * split-brain.
 *
 * @param missing expected servers that did not respond
 * @param undeclared servers of this cluster that the topology does not declare; empty without a topology
 * @param duplicates names that more than one process uses; their peers take these processes for one member
 * @param foreignClusters clusters that responded instead of this one, or that only share its addresses; the empty name
 *     stands for servers outside any cluster
 * @param connectedClusters other clusters that are connected to this one by gateways or leaf nodes
 * @param partitioned servers of this cluster that accept connections but are not reachable through it
 * @param metaLeaderClaims all servers that claim to be the meta leader
 * @param versions the distinct versions of this cluster's servers, oldest first
 * @param presence whether the cluster is missing from its super-cluster
 * @param oldestConnectedVersion the oldest version of any server that responded
 */
public record Census(
        String cluster,
        List<ServerName> missing,
        List<ServerName> undeclared,
        List<ServerName> duplicates,
        List<String> foreignClusters,
        List<String> connectedClusters,
        List<ServerName> partitioned,
        List<ServerName> metaLeaderClaims,
        List<ServerVersion> versions,
        Presence presence,
        ServerVersion oldestConnectedVersion) {

    /** Whether a cluster is missing from its super-cluster. */
    public enum Presence {
        /** Servers of the cluster respond, or those that respond are not connected to it. */
        NOT_MISSING,
        /** Only connected clusters respond, and the servers are still peers of the meta group, or may be. */
        UNREACHABLE,
        /** Only connected clusters respond, and the servers were removed from the meta group or never joined it. */
        NOT_IN_META_GROUP
    }
    /**
     * The servers that a topology expects.
     *
     * @param servers the regular servers, which must run
     * @param standbys arbiters, stand-ins and replacements, which may run
     * @param gateways the clusters of other topologies to which it declares gateways
     */
    public record ExpectedServers(
            String cluster, List<ServerName> servers, List<ServerName> standbys, List<String> gateways) {

        /** Returns null for a topology of one standalone server. */
        public static @Nullable ExpectedServers of(ResolvedTopology topology) {
            ClusterModel backbone = topology.backbone();
            return backbone.isStandalone()
                    ? null
                    : new ExpectedServers(
                            backbone.name(),
                            ServerModel.names(backbone.servers()),
                            ServerModel.names(backbone.standbys()),
                            backbone.externalGateways().stream()
                                    .map(GatewaySpec.Remote::name)
                                    .toList());
        }
    }

    /**
     * Takes the census of a snapshot.
     *
     * @param expectedServers the expected servers; null without a topology, in which case only unconnected clusters are
     *     foreign
     */
    public static Census of(ClusterSnapshot snapshot, @Nullable ExpectedServers expectedServers) {
        String cluster = expectedServers == null ? snapshot.cluster() : expectedServers.cluster();
        var names = new TreeSet<ServerName>();
        var duplicates = new TreeSet<ServerName>();
        var foreign = new TreeSet<String>();
        var connected = new TreeSet<String>();
        var partitioned = new TreeSet<ServerName>();
        var versions = new TreeSet<ServerVersion>();
        for (ServerState server : snapshot.servers()) {
            boolean isOwn = cluster.equals(snapshot.cluster())
                    ? snapshot.covers(server.cluster())
                    : cluster.equals(server.cluster());
            if (!isOwn) {
                if (server.isGreetingOnly()) {
                    foreign.add(server.cluster());
                } else {
                    connected.add(server.cluster());
                }
                continue;
            }
            if (!names.add(server.name())) {
                duplicates.add(server.name());
            }
            if (server.isGreetingOnly() && !snapshot.meta().hasRecentHeartbeat(server.name())) {
                partitioned.add(server.name());
            }
            versions.add(server.version());
        }
        if (names.isEmpty()) { // only other clusters responded, so they are not connected to this one
            foreign.addAll(connected);
        }
        connected.removeAll(foreign);
        List<ServerName> expected = expectedServers == null ? List.of() : expectedServers.servers();
        return new Census(
                cluster,
                expected.stream().filter(s -> !names.contains(s)).sorted().toList(),
                names.stream()
                        .filter(n -> expectedServers != null
                                && !expected.contains(n)
                                && !expectedServers.standbys().contains(n))
                        .toList(),
                List.copyOf(duplicates),
                List.copyOf(foreign),
                List.copyOf(connected),
                List.copyOf(partitioned),
                snapshot.meta().live().claims(),
                List.copyOf(versions),
                expectedServers == null || !names.isEmpty()
                        ? Presence.NOT_MISSING
                        : findPresence(snapshot, expectedServers),
                snapshot.oldestVersion().orElse(ServerFact.SUPPORTED.since()));
    }

    /** The servers of a renamed cluster respond under their expected names. Those of a connected cluster do not. */
    private static Presence findPresence(ClusterSnapshot snapshot, ExpectedServers expected) {
        boolean isPeer = expected.servers().stream().anyMatch(snapshot.meta()::hasMember);
        boolean isConnected =
                isPeer || snapshot.servers().stream().map(ServerState::cluster).anyMatch(expected.gateways()::contains);
        if (!isConnected
                || snapshot.servers().isEmpty()
                || expected.servers().stream()
                        .anyMatch(name -> snapshot.server(name).isPresent())) {
            return Presence.NOT_MISSING;
        }
        return isPeer || snapshot.meta().live().leader() == null ? Presence.UNREACHABLE : Presence.NOT_IN_META_GROUP;
    }

    /** Returns whether only other clusters of the super-cluster responded. */
    public boolean isClusterDown() {
        return presence != Presence.NOT_MISSING;
    }

    /** Returns whether the addresses lead to more than one cluster, or to a cluster other than the topology's. */
    public boolean hasForeignClusters() {
        return !foreignClusters.isEmpty();
    }

    /** Returns a sentence about the connected clusters; empty if there are none. */
    public String describeConnectedClusters() {
        return connectedClusters.isEmpty()
                ? ""
                : "The connection also reaches " + describeClusters(connectedClusters)
                        + ". This command covers only cluster " + Messages.quote(cluster) + ".";
    }

    private static String describeClusters(List<String> clusters) {
        return clusters.stream()
                .map(name -> name.isEmpty() ? "standalone servers" : "cluster " + Messages.quote(name))
                .collect(Collectors.joining(", "));
    }

    /** Returns a message about the foreign clusters, with a remedy. */
    public String describeForeignClusters() {
        String others = describeClusters(foreignClusters);
        if (!versions.isEmpty()) {
            return Messages.format("The server addresses lead to more than one cluster: `%s` and %s.", cluster, others);
        }
        if (isClusterDown()) {
            return Messages.format("""
                    No server of cluster `%s` is up, and its streams cannot fail over to a connected cluster (%s).""", cluster, foreignClusters);
        }
        String joinRemedy = Messages.format("""
                To add one of them to the cluster, run `stretchc plan`, which explains what happens to its streams.""");
        String renameRemedy = Messages.format("""
                If you renamed the cluster in the topology, change the name back: a running cluster cannot be
                renamed.""");
        return Messages.format(
                "Cluster `%s` was not found: the server addresses lead to %s. %s",
                cluster, others, foreignClusters.equals(List.of("")) ? joinRemedy : renameRemedy);
    }

    /** Returns whether several servers claim to be the meta leader: split-brain, or an election in progress. */
    public boolean hasSeveralMetaLeaders() {
        return metaLeaderClaims.size() > 1;
    }

    /** Returns whether the servers run different versions. Only the features of the oldest are then reliable. */
    public boolean hasMixedVersions() {
        return versions.size() > 1;
    }

    /** Returns the oldest running version if stretchc does not support it, otherwise null. */
    public @Nullable ServerVersion unsupportedVersion() {
        return versions.isEmpty() || ServerFact.SUPPORTED.isTrueFor(versions.get(0)) ? null : versions.get(0);
    }
}
