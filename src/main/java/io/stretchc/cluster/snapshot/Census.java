package io.stretchc.cluster.snapshot;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Compares the servers that answered with those that should. Nothing may be done to a cluster before this is clear: a
 * server called lost must not answer, two clusters must not be taken for one, and two leaders mean a split.
 *
 * @param missing servers that are expected and did not answer
 * @param strangers servers that answered as members of the cluster but are not expected; empty if nothing is expected
 * @param doubles names under which more than one process answers; the others take each for a member of the same groups
 * @param foreign names of clusters that answered instead of this one, or that only share its addresses; empty name for
 * servers outside any cluster
 * @param connected names of the other clusters that this one is connected to, by gateways or leaf nodes
 * @param cutOff servers of this cluster that accept connections but are not reachable through it
 * @param claims all servers that claim to be the leader of the meta group
 * @param versions versions of the members, oldest first, without duplicates
 */
public record Census(
        String cluster,
        List<ServerName> missing,
        List<ServerName> strangers,
        List<ServerName> doubles,
        List<String> foreign,
        List<String> connected,
        List<ServerName> cutOff,
        List<ServerName> claims,
        List<ServerVersion> versions) {
    /**
     * The servers that a topology expects.
     *
     * @param cluster name of the cluster
     * @param servers servers that run; reserves that are not started are not expected
     * @param reserves arbiters, stand-ins and replacements, which are no strangers when they run
     */
    public record Roll(String cluster, List<ServerName> servers, List<ServerName> reserves) {
        /** The roll of a topology; null for a server without a cluster. */
        public static @Nullable Roll of(ResolvedTopology topology) {
            ClusterModel c = topology.backbone();
            return c.lone()
                    ? null
                    : new Roll(c.name(), ServerModel.names(c.servers()), ServerModel.names(c.reserves()));
        }
    }

    /**
     * Takes the census of a snapshot.
     *
     * @param roll the expected servers; null without a topology, and then only clusters that do not know each other are
     * foreign
     */
    public static Census of(ClusterSnapshot snapshot, @Nullable Roll roll) {
        String cluster = roll == null ? snapshot.cluster() : roll.cluster();
        var names = new TreeSet<ServerName>();
        var doubles = new TreeSet<ServerName>();
        var apart = new TreeSet<String>();
        var connected = new TreeSet<String>();
        var cutOff = new TreeSet<ServerName>();
        var versions = new TreeSet<ServerVersion>();
        for (ServerState server : snapshot.servers()) {
            if (!server.cluster().equals(cluster)) {
                (server.greetedOnly() ? apart : connected).add(server.cluster());
                continue;
            }
            if (!names.add(server.name())) {
                doubles.add(server.name());
            }
            if (server.greetedOnly() && !snapshot.meta().hears(server.name())) {
                cutOff.add(server.name());
            }
            versions.add(server.version());
        }
        if (names.isEmpty()) { // whoever answers is no neighbour, but another cluster
            apart.addAll(connected);
        }
        connected.removeAll(apart);
        List<ServerName> expected = roll == null ? List.of() : roll.servers();
        return new Census(
                cluster,
                expected.stream().filter(s -> !names.contains(s)).sorted().toList(),
                names.stream()
                        .filter(n -> roll != null
                                && !expected.contains(n)
                                && !roll.reserves().contains(n))
                        .toList(),
                List.copyOf(doubles),
                List.copyOf(apart),
                List.copyOf(connected),
                List.copyOf(cutOff),
                snapshot.meta().now().claims(),
                List.copyOf(versions));
    }

    /** Returns whether the addresses lead to more than one cluster, or to a cluster other than the topology's. */
    public boolean twoClusters() {
        return !foreign.isEmpty();
    }

    /** Says which connected clusters answer, too; empty if none does. */
    public String neighbours() {
        return connected.isEmpty()
                ? ""
                : "The login also reaches " + named(connected) + ". This is about " + Messages.of(cluster) + " only.";
    }

    private static String named(List<String> clusters) {
        return String.join(
                ", ",
                clusters.stream()
                        .map(c -> c.isEmpty()
                                ? "servers outside any cluster"
                                : "servers of the cluster " + Messages.of(c))
                        .toList());
    }

    /** Says which other clusters answer, besides the expected one or instead of it, and what to do. */
    public String otherClusters() {
        String others = named(foreign);
        if (!versions.isEmpty()) {
            return Messages.text(
                    "The addresses lead to more than one cluster: to `%s`, and also to %s.", cluster, others);
        }
        String joins = Messages.text("""
                If one of them is to become part of the cluster: `stretchc plan converge` says what becomes of its
                streams.""");
        String renamed = Messages.text("""
                If you renamed the cluster in the topology, change the name back: a running cluster must keep its
                name.""");
        return Messages.text(
                "No server of the cluster `%s` answers, only %s. %s",
                cluster, others, foreign.equals(List.of("")) ? joins : renamed);
    }

    /**
     * Returns whether more than one server claims to be the leader of the meta group: a split, or an election under
     * way.
     */
    public boolean twoLeaders() {
        return claims.size() > 1;
    }

    /**
     * Returns whether the members run different versions, in which case only the features of the oldest are reliable.
     */
    public boolean mixedVersions() {
        return versions.size() > 1;
    }

    /** The oldest version, if it is older than the supported ones; otherwise null. */
    public @Nullable ServerVersion tooOld() {
        return versions.isEmpty() || ServerFact.SUPPORTED.isTrueFor(versions.get(0)) ? null : versions.get(0);
    }
}
