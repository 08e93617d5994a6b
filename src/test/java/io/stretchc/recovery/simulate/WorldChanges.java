package io.stretchc.recovery.simulate;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.simulate.StreamGroup.Replica;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The changes of a world that no step of a plan makes: crashes, elections, and what applications do. */
public final class WorldChanges {
    private WorldChanges() {}

    /** Lets leaders without a quorum step down, and streams with a quorum elect one. */
    public static World settled(World world) {
        return world.settled();
    }

    public static World with(World world, Node node) {
        return world.with(node);
    }

    public static World with(World world, StreamGroup stream) {
        return world.with(stream);
    }

    public static World with(World world, Meta meta) {
        return world.with(meta);
    }

    public static World without(World world, StreamId stream) {
        var streams = new TreeMap<>(world.streams());
        streams.remove(stream);
        return world.with(streams);
    }

    public static World withMetaLeader(World world, @Nullable ServerName leader) {
        return world.with(world.meta().withLeader(leader));
    }

    public static World withLeader(World world, StreamGroup stream, @Nullable ServerName leader) {
        return world.with(stream.withLeader(leader));
    }

    public static World withReplicas(World world, StreamGroup stream, SortedMap<ServerName, Replica> replicas) {
        return world.with(stream.withPeers(replicas, stream.leader(), stream.change()));
    }

    public static World withPeers(
            World world,
            StreamGroup stream,
            SortedMap<ServerName, Replica> peers,
            @Nullable ServerName leader,
            StreamGroup.PeerChange change) {
        return world.with(stream.withPeers(peers, leader, change));
    }

    /** Sets the state of a server and ends every partition. It does not change any leader. */
    public static World withState(World world, Node node, Node.State state) {
        World changed = world.with(node.withState(state));
        return new World(
                changed.declared(),
                changed.nodes(),
                changed.standbys(),
                changed.meta(),
                changed.streams(),
                new TreeSet<>(),
                changed.attested(),
                changed.removed(),
                changed.restartedSinceRemoval());
    }

    /** Ends the process of a server. It leads nothing any more, and forgets a lowered quorum. Its store stays. */
    public static World crashed(World world, Node node) {
        Meta meta = world.meta();
        var lowered = new TreeMap<>(meta.loweredQuorums());
        lowered.remove(node.name());
        return world.with(node.withState(Node.State.DOWN))
                .with(new Meta(
                        meta.peers(), meta.size(), meta.peersWithLog(), lowered, meta.wasRescued(), meta.leader()))
                .settled();
    }

    /** Starts a stopped server with its store. Unless it was removed, it joins the meta group if that has a leader. */
    public static World restarted(World world, Node node, ServerVersion version) {
        ServerName name = node.name();
        World started = world.with(node.afterStart().withVersion(version))
                .withRestartedPeer(name)
                .settled()
                .afterElection();
        boolean joins = started.meta().leader() != null && !started.removed().contains(name);
        return joins ? started.with(started.meta().withPeer(name).withLogOn(name)) : started;
    }

    /** Starts a server whose name the meta group remembers as removed. It runs, but is no member. */
    public static World startedWithoutAdmission(World world, StartServer start) {
        World withoutLeader = withMetaLeader(world.withReadmitted(start.server()), null);
        return withMetaLeader(
                        ActionEffects.apply(start, withoutLeader).world(),
                        world.meta().leader())
                .withRemovalsRemembered(List.of(start.server()));
    }

    /** Returns a peer as a snapshot shows it. A world names a peer whose server name is unknown after its id. */
    public static Member member(ServerName peer, boolean isCurrent) {
        Member.Live live = Member.Live.withoutLag(isCurrent);
        return UnnamedPeers.decode(peer)
                .map(id -> new Member(null, id, live))
                .orElseGet(() -> new Member(peer, peer.peerId(), live));
    }
}
