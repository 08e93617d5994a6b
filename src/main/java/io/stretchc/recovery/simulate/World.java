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
        SortedSet<ServerName> here = here();
        return nodes.values().stream()
                .filter(n -> here.isEmpty() || here.contains(n.name()))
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
        var here = new TreeSet<ServerName>();
        nodes.values().stream()
                .filter(n -> n.state() == Node.State.UP)
                .filter(n -> n.site() == null || !cuts.contains(n.site()))
                .forEach(n -> here.add(n.name()));
        return here;
    }

    /** Returns whether these servers, seeing only each other, can elect a leader of the meta group. */
    public boolean elects(Set<ServerName> voters) {
        return ElectionModel.of(this, voters).elects();
    }

    /** The world after the changes that groups make by themselves: leaders without a quorum step down, and streams elect others. */
    World settled() {
        SortedSet<ServerName> here = here();
        ServerName leader = meta.leader();
        World now = leader != null && (!here.contains(leader) || !elects(here)) ? with(meta.led(null)) : this;
        return now.each(s -> s.settled(here));
    }

    /** Elects a leader of the meta group if there is none and these servers can; running servers that were not removed then join and learn the group's state. */
    World elected() {
        if (meta.leader() != null || !elects(here())) {
            return this;
        }
        SortedSet<ServerName> here = here();
        Meta group = meta.led(here.stream()
                .filter(s -> meta.peers().contains(s) && meta.informed().contains(s))
                .findFirst()
                .orElse(null));
        for (ServerName server : here) {
            if (!removed.contains(server)) {
                group = group.joined(server).informed(server);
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
    List<ServerName> choose(Collection<ServerName> members, List<String> tags, int wanted) {
        List<ServerName> stay =
                candidates(here().stream().filter(members::contains).toList(), List.of(), tags);
        return Stream.concat(stay.stream(), candidates(here(), stay, tags).stream())
                .limit(wanted)
                .toList();
    }

    /** Another server for a stream, besides the members that stay and instead of the one that leaves. */
    Optional<ServerName> another(Collection<ServerName> stay, @Nullable ServerName leaves, List<String> tags) {
        List<ServerName> others = here().stream().filter(n -> !n.equals(leaves)).toList();
        return candidates(others, stay, tags).stream().findFirst();
    }

    private List<ServerName> candidates(
            Collection<ServerName> servers, Collection<ServerName> stay, List<String> tags) {
        return Tag.candidates(
                servers.stream().filter(n -> meta.peers().contains(n)).toList(), stay, tags, uniquePrefix(), n -> {
                    Node node = nodes.get(n);
                    return node == null ? List.of() : node.tags();
                });
    }

    /** The name of a peer; null for null. */
    @Nullable
    ServerName named(@Nullable Peer peer) {
        return peer == null ? null : peer.name() == null ? named(peer.id()) : peer.name();
    }

    /** The member or node with this id; if there is none, the name that it would have: a peer with an unknown name is called by its id. */
    ServerName named(String peer) {
        return Stream.concat(nodes.keySet().stream(), meta.peers().stream())
                .filter(n -> peer.equals(n.peerId()))
                .findFirst()
                .orElseGet(() -> new ServerName(new Peer(peer, null).label()));
    }

    static <T> SortedSet<T> with(SortedSet<T> some, T one) {
        var all = new TreeSet<>(some);
        all.add(one);
        return all;
    }

    static <T> SortedSet<T> without(SortedSet<T> some, T one) {
        var rest = new TreeSet<>(some);
        rest.remove(one);
        return rest;
    }

    /** Returns whether these servers admit removed names: a follower is made leader for that, which is no way home. */
    boolean admitsBy(List<ServerName> leaders) {
        return !removed.isEmpty() && forgetful.containsAll(leaders);
    }

    /** Servers of a site. */
    SortedSet<ServerName> of(SiteName site) {
        var there = new TreeSet<ServerName>();
        nodes.values().stream().filter(n -> site.equals(n.site())).forEach(n -> there.add(n.name()));
        return there;
    }

    /** The same world, in which a server was started, and with it its site. */
    World started(Node node) {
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
    World each(UnaryOperator<StreamGroup> change) {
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
    World admitted(ServerName server) {
        return new World(declared, nodes, reserves, meta, streams, cuts, attested, without(removed, server), forgetful);
    }

    /** The same world, in which the group remembers that these were removed, unless they are members. */
    World remembering(Collection<ServerName> names) {
        var all = new TreeSet<>(removed);
        names.stream().filter(n -> !meta.peers().contains(n)).forEach(all::add);
        return new World(declared, nodes, reserves, meta, streams, cuts, attested, all, forgetful);
    }

    /** The same world, in which no member was restarted since a removal. */
    World mindful() {
        return new World(declared, nodes, reserves, meta, streams, cuts, attested, removed, new TreeSet<>());
    }

    /** The world in which a member was restarted and has forgotten the removals. */
    World restarted(ServerName server) {
        return new World(declared, nodes, reserves, meta, streams, cuts, attested, removed, with(forgetful, server));
    }
}
