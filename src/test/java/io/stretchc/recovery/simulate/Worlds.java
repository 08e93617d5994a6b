package io.stretchc.recovery.simulate;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.simulate.StreamGroup.PeerChange;
import io.stretchc.recovery.simulate.StreamGroup.Replica;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds worlds: sites with numbered servers, each with the tag {@code dc:SITE}, streams on named servers. */
public final class Worlds {
    static final String ACCOUNT = "APP";

    private final ServerVersion version;
    private final TreeMap<ServerName, Node> nodes = new TreeMap<>();
    private final List<Node> reserves = new ArrayList<>();
    private final TreeMap<StreamId, StreamGroup> streams = new TreeMap<>();
    private final TreeSet<SiteName> cuts = new TreeSet<>();
    private @Nullable ServerName leader;

    private Worlds(String version) {
        this.version = ServerVersion.parse(version).orElseThrow();
    }

    /** Creates a world whose servers are all declared, and in which no peer has restarted since a removal. */
    public static World world(
            String uniquePrefix,
            SortedMap<ServerName, Node> nodes,
            List<Node> reserves,
            Meta meta,
            SortedMap<StreamId, StreamGroup> streams,
            SortedSet<SiteName> cuts,
            SortedSet<SiteName> attested,
            SortedSet<ServerName> removed) {
        var servers = new TreeSet<ServerName>();
        nodes.values().stream()
                .filter(n -> n.role() == Role.SERVER && n.site() != null)
                .forEach(n -> servers.add(n.name()));
        var declared = new Declaration(uniquePrefix, servers, null, new TreeMap<>());
        return new World(declared, nodes, reserves, meta, streams, cuts, attested, removed, new TreeSet<>());
    }

    /** Makes a site unreachable, with its servers either dead or alive behind a partition. */
    static World cut(World world, SiteName site, boolean alive) {
        var cuts = new TreeSet<>(world.unreachableSites());
        cuts.add(site);
        var nodes = new TreeMap<>(world.nodes());
        Node.State state = alive ? Node.State.UP : Node.State.DOWN;
        world.of(site).forEach(name -> nodes.computeIfPresent(name, (k, n) -> n.withState(state)));
        return new World(
                world.declared(),
                nodes,
                world.standbys(),
                world.meta(),
                world.streams(),
                cuts,
                world.attested(),
                world.removed(),
                world.restartedSinceRemoval());
    }

    static Worlds on(String version) {
        return new Worlds(version);
    }

    /** Two sites of three servers, and streams with two, one and no replicas in {@code emea}. */
    static Worlds walkthrough(String version) {
        return on(version).site("emea", 3).site("us", 3).stream("foo", "ha:1", "emea_1 us_1 us_2").stream(
                "em2", "ha:2", "emea_2 emea_3 us_3")
                .stream("usr3", "dc:us", "us_1 us_2 us_3")
                .stream("r1us", "dc:us", "us_1")
                .stream("r1em", "dc:emea", "emea_2");
    }

    Worlds site(String site, int servers) {
        for (int i = 1; i <= servers; i++) {
            var name = new ServerName(site + "_" + i);
            nodes.put(name, node(name, site, Role.SERVER, "dc:" + site, "live"));
        }
        return this;
    }

    private Node node(ServerName name, String site, Role role, String... tags) {
        return new Node(
                name,
                new SiteName(site),
                version,
                Stream.concat(Stream.of("unique:" + name), Arrays.stream(tags)).toList(),
                role,
                role == Role.SERVER ? Node.State.UP : Node.State.DOWN);
    }

    Worlds replacement(String site, String name) {
        reserves.add(node(new ServerName(name), site, Role.REPLACEMENT, "dc:" + site, "live"));
        return this;
    }

    Worlds stream(String name, String tags, String servers) {
        var copies = new TreeMap<ServerName, Replica>();
        List<ServerName> members = names(servers);
        members.forEach(stream -> copies.put(stream, new Replica(5)));
        var id = new StreamId(ACCOUNT, name);
        streams.put(
                id, new StreamGroup(id, members.size(), List.of(tags), copies, members.get(0), false, PeerChange.NONE));
        return this;
    }

    Worlds led(String server) {
        leader = new ServerName(server);
        return this;
    }

    Worlds lose(String site) {
        cuts.add(new SiteName(site));
        return this;
    }

    Worlds kill(String server) {
        nodes.computeIfPresent(new ServerName(server), (k, n) -> n.withState(Node.State.DOWN));
        return this;
    }

    World world() {
        var peers = new TreeSet<>(nodes.keySet());
        var meta = new Meta(peers, peers.size(), peers, new TreeMap<>(), false, leader);
        World world =
                world("unique:", nodes, reserves, meta, streams, new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        if (leader == null) {
            world = world.afterElection();
        }
        for (SiteName site : cuts) {
            world = cut(world, site, false);
        }
        var seen = new TreeMap<StreamId, StreamGroup>();
        for (StreamGroup stream : world.streams().values()) {
            var copies = new TreeMap<>(stream.peers());
            var here = world.reachableServers();
            copies.replaceAll((k, c) -> here.contains(k) ? c : Replica.UNKNOWN);
            seen.put(stream.id(), stream.withPeers(copies, stream.leader(), stream.change()));
        }
        return world.with(seen).settled();
    }

    static StreamGroup stream(World world, String name) {
        return java.util.Objects.requireNonNull(world.streams().get(new StreamId(ACCOUNT, name)));
    }

    static List<ServerName> names(String text) {
        return text.isBlank()
                ? List.of()
                : Arrays.stream(text.split(" ")).map(ServerName::new).toList();
    }
}
