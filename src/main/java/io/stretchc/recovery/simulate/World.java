package io.stretchc.recovery.simulate;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.StreamId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster at one moment, as far as elections, copies and plans are concerned. Immutable: a change gives another world.
 *
 * @param declared what the topology says
 * @param reserves the servers that a plan may start, and their tags
 * @param cuts the sites of which no server answers
 * @param attested the sites that a person called gone for good
 * @param removed the names that the group remembers as removed. They are refused for five minutes; on 2.9 to 2.10.27 and 2.11.0 to 2.11.1, until every member was restarted. A plan must not rely on the end of either
 * @param forgetful the members that were restarted since: a leader among them has forgotten the removals
 */
public record World(
        Declaration declared,
        SortedMap<ServerName, Node> nodes,
        List<Node> reserves,
        Meta meta,
        SortedMap<StreamId, StreamGroup> streams,
        SortedSet<SiteName> cuts,
        SortedSet<SiteName> attested,
        SortedSet<ServerName> removed,
        SortedSet<ServerName> forgetful) {
    /** The prefix of the tag whose values must differ between the replicas of a stream; empty if there is none. */
    public String uniquePrefix() {
        return declared.uniquePrefix();
    }

    /** The world that a snapshot shows; servers that did not answer count as dead. */
    public static World of(ClusterSnapshot snapshot, ResolvedTopology topology) {
        return new WorldReader(snapshot, topology).read();
    }

    /** The election rules of all servers: those of the oldest. */
    public Generation generation() {
        return Generation.of(version());
    }

    /** The oldest version of the servers that run. */
    public ServerVersion version() {
        SortedSet<ServerName> reachable = here();
        return nodes.values().stream()
                .filter(n -> reachable.isEmpty() || reachable.contains(n.name()))
                .map(Node::version)
                .min(Comparator.naturalOrder())
                .orElseThrow(() -> new IllegalStateException("a world without servers"));
    }

    /** The stream of this name; empty if there is none. */
    @Nullable
    StreamGroup stream(@Nullable StreamId id) {
        return id == null ? null : streams.get(id);
    }

    /** Servers that run, take part in JetStream, and see each other: all except those of sites that are cut off. */
    public SortedSet<ServerName> here() {
        var reachable = new TreeSet<ServerName>();
        nodes.values().stream()
                .filter(n -> n.state() == Node.State.UP)
                .filter(n -> n.site() == null || !cuts.contains(n.site()))
                .forEach(n -> reachable.add(n.name()));
        return reachable;
    }

    /** Returns whether these servers, seeing only each other, can elect a leader of the meta group. */
    public boolean elects(Set<ServerName> voters) {
        return ElectionModel.of(this, voters).canElectLeader();
    }

    /** The world after the changes that groups make by themselves: leaders without a quorum step down, and streams elect others. */
    World settled() {
        SortedSet<ServerName> reachable = here();
        ServerName leader = meta.leader();
        World now = leader != null && (!reachable.contains(leader) || !elects(reachable))
                ? with(meta.withLeader(null))
                : this;
        return now.mapStreams(s -> s.settled(reachable));
    }

    /** Elects a leader of the meta group if there is none and these servers can; running servers that were not removed then join and learn the group's state. */
    World afterElection() {
        if (meta.leader() != null || !elects(here())) {
            return this;
        }
        SortedSet<ServerName> reachable = here();
        Meta group = meta.withLeader(reachable.stream()
                .filter(s -> meta.peers().contains(s) && meta.informed().contains(s))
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
     * Chooses servers for replicas like nats-server: members of the meta group that answer, have every tag, and differ in the unique tag. On real servers, a server stays a candidate for 150 s and more after a SIGKILL (2.10.27, 2.15.1); plans wait for what they place, so here only running servers are candidates.
     *
     * @param members the members of the stream, which stay if they match
     * @return as many servers as wanted, or fewer if there are no more
     */
    List<ServerName> choosePeers(Collection<ServerName> members, List<String> tags, int wanted) {
        List<ServerName> remaining =
                candidates(here().stream().filter(members::contains).toList(), List.of(), tags);
        return Stream.concat(remaining.stream(), candidates(here(), remaining, tags).stream())
                .limit(wanted)
                .toList();
    }

    /** Another server for a stream, besides the members that stay and instead of the one that leaves. */
    Optional<ServerName> chooseAdditionalPeer(
            Collection<ServerName> remaining, @Nullable ServerName leaving, List<String> tags) {
        List<ServerName> others =
                here().stream().filter(n -> !n.equals(leaving)).toList();
        return candidates(others, remaining, tags).stream().findFirst();
    }

    private List<ServerName> candidates(
            Collection<ServerName> servers, Collection<ServerName> remaining, List<String> tags) {
        return Tag.candidates(
                servers.stream().filter(n -> meta.peers().contains(n)).toList(), remaining, tags, uniquePrefix(), n -> {
                    Node node = nodes.get(n);
                    return node == null ? List.of() : node.tags();
                });
    }

    /** The name of a peer; null for null. */
    @Nullable
    ServerName nameOf(@Nullable Peer peer) {
        return peer == null ? null : peer.name() == null ? nameOf(peer.id()) : peer.name();
    }

    /** The member or node with this id; if there is none, the name that it would have: a peer with an unknown name is called by its id. */
    ServerName nameOf(String peer) {
        return Stream.concat(nodes.keySet().stream(), meta.peers().stream())
                .filter(n -> peer.equals(n.peerId()))
                .findFirst()
                .orElseGet(() -> new ServerName(new Peer(peer, null).label()));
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

    /** Returns whether these servers admit removed names: a follower is made leader for that, which is no way home. */
    boolean wouldAdmitRemovedNames(List<ServerName> leaders) {
        return !removed.isEmpty() && forgetful.containsAll(leaders);
    }

    /** Servers of a site. */
    SortedSet<ServerName> of(SiteName site) {
        var names = new TreeSet<ServerName>();
        nodes.values().stream().filter(n -> site.equals(n.site())).forEach(n -> names.add(n.name()));
        return names;
    }

    /** The same world, in which a server was started, and with it its site. */
    World withStartedServer(Node node) {
        var left = new TreeSet<>(cuts);
        left.removeIf(site -> site.equals(node.site()));
        return new World(declared, nodes, reserves, meta, streams, left, attested, removed, forgetful).with(node);
    }

    World with(Node node) {
        var all = new TreeMap<>(nodes);
        all.put(node.name(), node);
        return new World(declared, all, reserves, meta, streams, cuts, attested, removed, forgetful);
    }

    World with(Meta other) {
        return new World(declared, nodes, reserves, other, streams, cuts, attested, removed, forgetful);
    }

    World with(StreamGroup stream) {
        var all = new TreeMap<>(streams);
        all.put(stream.id(), stream);
        return with(all);
    }

    World with(SortedMap<StreamId, StreamGroup> others) {
        return new World(declared, nodes, reserves, meta, others, cuts, attested, removed, forgetful);
    }

    /** The same world, in which each stream has become another. */
    World mapStreams(UnaryOperator<StreamGroup> change) {
        var all = new TreeMap<>(streams);
        all.replaceAll((id, stream) -> change.apply(stream));
        return with(all);
    }

    World attested(SiteName site) {
        return new World(declared, nodes, reserves, meta, streams, cuts, with(attested, site), removed, forgetful);
    }

    World removed(ServerName server) {
        return new World(
                declared, nodes, reserves, meta, streams, cuts, attested, with(removed, server), new TreeSet<>());
    }

    /** The world in which a removed name is admitted again: the leader tells all others. */
    World withReadmitted(ServerName server) {
        return new World(declared, nodes, reserves, meta, streams, cuts, attested, without(removed, server), forgetful);
    }

    /** The same world, in which the group remembers that these were removed, unless they are members. */
    World withRemovalsRemembered(Collection<ServerName> names) {
        var all = new TreeSet<>(removed);
        names.stream().filter(n -> !meta.peers().contains(n)).forEach(all::add);
        return new World(declared, nodes, reserves, meta, streams, cuts, attested, all, forgetful);
    }

    /** The same world, in which no member was restarted since a removal. */
    World clearRestartedMembers() {
        return new World(declared, nodes, reserves, meta, streams, cuts, attested, removed, new TreeSet<>());
    }

    /** The world in which a member was restarted and has forgotten the removals. */
    World withRestartedPeer(ServerName server) {
        return new World(declared, nodes, reserves, meta, streams, cuts, attested, removed, with(forgetful, server));
    }
}
