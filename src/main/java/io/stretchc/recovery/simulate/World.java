package io.stretchc.recovery.simulate;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.KnownVersions;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The simulator's model of a cluster at one moment: its servers, Raft groups and replicas. It is immutable.
 *
 * @param declared what the topology declares
 * @param nodes the servers that run or have run
 * @param standbys the standby servers that a plan may start, with their tags
 * @param unreachableSites the sites in which no server is reachable
 * @param attested the sites that the operator has attested to be down
 * @param removed the names that the meta group remembers as removed. They are refused for five minutes; on 2.9 to
 *     2.10.27 and 2.11.0 to 2.11.1, until every peer has restarted. A plan must not rely on either to end
 * @param restartedSinceRemoval the peers that have restarted since the last removal; as the leader, they admit removed names
 */
public record World(
        Declaration declared,
        SortedMap<ServerName, Node> nodes,
        List<Node> standbys,
        Meta meta,
        SortedMap<StreamId, StreamGroup> streams,
        SortedSet<SiteName> unreachableSites,
        SortedSet<SiteName> attested,
        SortedSet<ServerName> removed,
        SortedSet<ServerName> restartedSinceRemoval) {
    /** Returns the prefix of the tag that must differ between the replicas of a stream; empty if there is none. */
    public String uniquePrefix() {
        return declared.uniquePrefix();
    }

    /** Builds the world that a snapshot shows. Unreachable servers count as down. */
    public static World of(ClusterSnapshot snapshot, ResolvedTopology topology) {
        return new WorldReader(snapshot, topology).read();
    }

    /** Builds a world without streams in which these servers are the peers of the meta group, and all are stopped. */
    static World beforeStart(ResolvedTopology topology, List<ServerLocation> servers) {
        ClusterModel cluster = topology.backbone();
        ServerVersion version = Objects.requireNonNullElseGet(cluster.version(), KnownVersions::newest);
        var nodes = new TreeMap<ServerName, Node>();
        var peers = new TreeSet<ServerName>();
        cluster.all()
                .filter(model -> servers.contains(ServerLocation.of(model)))
                .forEach(model -> {
                    nodes.put(
                            model.name(),
                            new Node(model.name(), model.site(), version, model.tags(), model.role(), Node.State.DOWN));
                    if (model.votes()) {
                        peers.add(model.name());
                    }
                });
        var declaration = new Declaration(
                Tag.normalize(cluster.uniqueTag().prefix()),
                new TreeSet<>(nodes.keySet()),
                topology.source(),
                Declaration.clustersOf(topology));
        var meta = new Meta(peers, peers.size(), peers, new TreeMap<>(), /* wasRescued= */ false, null);
        return new World(
                declaration,
                nodes,
                List.of(),
                meta,
                new TreeMap<>(),
                new TreeSet<>(),
                new TreeSet<>(),
                new TreeSet<>(),
                new TreeSet<>());
    }

    /** Returns the election rules of the cluster, which are those of its oldest running version. */
    public Generation generation() {
        return Generation.of(version());
    }

    /** Returns the oldest version among the reachable servers, or among all if none is reachable. */
    public ServerVersion version() {
        SortedSet<ServerName> reachable = reachableServers();
        return nodes.values().stream()
                .filter(n -> reachable.isEmpty() || reachable.contains(n.name()))
                .map(Node::version)
                .min(Comparator.naturalOrder())
                .orElseThrow(() -> new IllegalStateException("a world without servers"));
    }

    /** Returns a stream; null if it does not exist, or the id is null. */
    @Nullable
    StreamGroup stream(@Nullable StreamId id) {
        return id == null ? null : streams.get(id);
    }

    /** Returns the reachable servers: those that run with JetStream, outside the unreachable sites. */
    public SortedSet<ServerName> reachableServers() {
        var reachable = new TreeSet<ServerName>();
        nodes.values().stream()
                .filter(n -> n.state() == Node.State.UP)
                .filter(n -> n.site() == null || !unreachableSites.contains(n.site()))
                .forEach(n -> reachable.add(n.name()));
        return reachable;
    }

    /** Returns the peers of the meta group in those clusters of a super-cluster in which no server runs. */
    SortedSet<ServerName> offlineClusterPeers() {
        Map<ServerName, String> clusters = declared.clusters();
        Set<String> running = nodes.values().stream()
                .filter(node -> node.state() != Node.State.DOWN)
                .flatMap(node -> Stream.ofNullable(clusters.get(node.name())))
                .collect(Collectors.toSet());
        return meta.peers().stream()
                .filter(peer ->
                        !running.isEmpty() && clusters.containsKey(peer) && !running.contains(clusters.get(peer)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether these servers, seeing only each other, can elect a leader of the meta group. */
    public boolean canElectMetaLeader(Set<ServerName> voters) {
        return ElectionModel.of(this, voters).canElectLeader();
    }

    /** Applies what groups do by themselves: leaders without a quorum step down, and streams elect new ones. */
    World settled() {
        SortedSet<ServerName> reachable = reachableServers();
        ServerName leader = meta.leader();
        World now = leader != null && (!reachable.contains(leader) || !canElectMetaLeader(reachable))
                ? with(meta.withLeader(null))
                : this;
        return now.mapStreams(s -> s.settled(reachable));
    }

    /**
     * Elects a meta leader if there is none and the reachable servers can. Running servers that were not removed then
     * join and receive the Raft log.
     */
    World afterElection() {
        if (meta.leader() != null || !canElectMetaLeader(reachableServers())) {
            return this;
        }
        SortedSet<ServerName> reachable = reachableServers();
        Meta group = meta.withLeader(reachable.stream()
                .filter(s -> meta.peers().contains(s) && meta.peersWithLog().contains(s))
                .findFirst()
                .orElse(null));
        for (ServerName server : reachable) {
            if (!removed.contains(server)) {
                group = group.withPeer(server).withLogOn(server);
            }
        }
        return with(group);
    }

    /**
     * Chooses peers for a stream as nats-server does: peers of the meta group in its cluster that have every tag and differ in the
     * unique tag. A real server stays a candidate for 150 s and more after a SIGKILL (2.10.27, 2.15.1), but plans wait
     * for what they place, so here only running servers are candidates.
     *
     * @param members the current peers of the stream, which stay if they match
     * @return as many servers as wanted, or fewer if no more match
     */
    List<ServerName> choosePeers(StreamGroup stream, Collection<ServerName> members, List<String> tags, int wanted) {
        List<ServerName> remaining = candidates(
                stream, reachableServers().stream().filter(members::contains).toList(), List.of(), tags);
        return Stream.concat(remaining.stream(), candidates(stream, reachableServers(), remaining, tags).stream())
                .limit(wanted)
                .toList();
    }

    /** Chooses one more peer for a stream, other than the remaining ones and the one that leaves. */
    Optional<ServerName> chooseAdditionalPeer(
            StreamGroup stream, Collection<ServerName> remaining, @Nullable ServerName leaving, List<String> tags) {
        List<ServerName> others =
                reachableServers().stream().filter(n -> !n.equals(leaving)).toList();
        return candidates(stream, others, remaining, tags).stream().findFirst();
    }

    private List<ServerName> candidates(
            StreamGroup stream, Collection<ServerName> servers, Collection<ServerName> remaining, List<String> tags) {
        return Tag.findCandidates(
                servers.stream()
                        .filter(n -> meta.peers().contains(n) && declared.isInClusterOf(stream, n))
                        .toList(),
                remaining,
                tags,
                uniquePrefix(),
                n -> {
                    Node node = nodes.get(n);
                    return node == null ? List.of() : node.tags();
                });
    }

    /** Returns the name of a peer; null for null. */
    @Nullable
    ServerName nameOf(@Nullable Peer peer) {
        if (peer == null) {
            return null;
        }
        return peer.name() == null ? nameOf(peer.id()) : peer.name();
    }

    /** Returns the name of the server with a peer id. A peer whose name is unknown is named after its id. */
    ServerName nameOf(String peer) {
        return Stream.concat(nodes.keySet().stream(), meta.peers().stream())
                .filter(n -> peer.equals(n.peerId()))
                .findFirst()
                .orElseGet(() -> UnnamedPeers.encode(peer));
    }

    static <T> SortedSet<T> with(SortedSet<T> set, T element) {
        var all = new TreeSet<>(set);
        all.add(element);
        return all;
    }

    static <T> SortedSet<T> without(SortedSet<T> set, T element) {
        var rest = new TreeSet<>(set);
        rest.remove(element);
        return rest;
    }

    /** Returns whether a move of the meta leader to these servers serves to readmit a removed name. */
    boolean wouldAdmitRemovedNames(List<ServerName> leaders) {
        return !removed.isEmpty() && restartedSinceRemoval.containsAll(leaders);
    }

    /** Returns the servers of a site, whether or not they run. */
    SortedSet<ServerName> of(SiteName site) {
        var names = new TreeSet<ServerName>();
        nodes.values().stream().filter(n -> site.equals(n.site())).forEach(n -> names.add(n.name()));
        return names;
    }

    /** Adds or replaces a server that was started, which makes its site reachable. */
    World withStartedServer(Node node) {
        var left = new TreeSet<>(unreachableSites);
        left.removeIf(site -> site.equals(node.site()));
        return new World(declared, nodes, standbys, meta, streams, left, attested, removed, restartedSinceRemoval)
                .with(node);
    }

    World with(Node node) {
        var all = new TreeMap<>(nodes);
        all.put(node.name(), node);
        return new World(
                declared, all, standbys, meta, streams, unreachableSites, attested, removed, restartedSinceRemoval);
    }

    World with(Meta other) {
        return new World(
                declared, nodes, standbys, other, streams, unreachableSites, attested, removed, restartedSinceRemoval);
    }

    World with(StreamGroup stream) {
        var all = new TreeMap<>(streams);
        all.put(stream.id(), stream);
        return with(all);
    }

    World with(SortedMap<StreamId, StreamGroup> others) {
        return new World(
                declared, nodes, standbys, meta, others, unreachableSites, attested, removed, restartedSinceRemoval);
    }

    World mapStreams(UnaryOperator<StreamGroup> change) {
        var all = new TreeMap<>(streams);
        all.replaceAll((id, stream) -> change.apply(stream));
        return with(all);
    }

    World attested(SiteName site) {
        return new World(
                declared,
                nodes,
                standbys,
                meta,
                streams,
                unreachableSites,
                with(attested, site),
                removed,
                restartedSinceRemoval);
    }

    World removed(ServerName server) {
        return new World(
                declared,
                nodes,
                standbys,
                meta,
                streams,
                unreachableSites,
                attested,
                with(removed, server),
                new TreeSet<>());
    }

    /** Forgets that a name was removed. The leader that admits it tells all other peers. */
    World withReadmitted(ServerName server) {
        return new World(
                declared,
                nodes,
                standbys,
                meta,
                streams,
                unreachableSites,
                attested,
                without(removed, server),
                restartedSinceRemoval);
    }

    /** Marks those of these names as removed that are not peers. */
    World withRemovalsRemembered(Collection<ServerName> names) {
        var all = new TreeSet<>(removed);
        names.stream().filter(n -> !meta.peers().contains(n)).forEach(all::add);
        return new World(
                declared, nodes, standbys, meta, streams, unreachableSites, attested, all, restartedSinceRemoval);
    }

    World clearRestartedMembers() {
        return new World(
                declared, nodes, standbys, meta, streams, unreachableSites, attested, removed, new TreeSet<>());
    }

    /** Records that a peer has restarted, and so has forgotten the removed names. */
    World withRestartedPeer(ServerName server) {
        return new World(
                declared,
                nodes,
                standbys,
                meta,
                streams,
                unreachableSites,
                attested,
                removed,
                with(restartedSinceRemoval, server));
    }
}
