package io.stretchc.recovery.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.change.survival.SimulatedLoss;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A cluster in the simulator's model that lives through several plans. Unlike a world that is read from a snapshot, it
 * remembers what stopped servers have in their stores, and which names were removed.
 */
public final class ModelCluster {
    /** The last sequence of every stream at the start. */
    public static final long LAST_SEQUENCE = 5;

    private World world;

    /** Starts all declared servers, without streams. */
    public ModelCluster(ResolvedTopology topology, ServerVersion version) {
        world = World.of(SimulatedLoss.ofDeclaredCluster(topology, version, Set.of()), topology)
                .with(new TreeMap<StreamId, StreamGroup>());
    }

    public World world() {
        return world;
    }

    public void addStream(StreamId id, List<String> tags, List<ServerName> peers) {
        var replicas = new TreeMap<ServerName, StreamGroup.Replica>();
        peers.forEach(peer -> replicas.put(peer, new StreamGroup.Replica(LAST_SEQUENCE)));
        world = world.with(new StreamGroup(
                id, peers.size(), tags, replicas, peers.get(0), /* recreated= */ false, StreamGroup.PeerChange.NONE));
    }

    /** Returns the running servers that have one of these names, or run in a site that has. */
    public List<ServerName> findRunning(Collection<String> serversAndSites) {
        return world.reachableServers().stream()
                .filter(server -> serversAndSites.contains(server.text())
                        || serversAndSites.contains(String.valueOf(node(server).site())))
                .toList();
    }

    public void kill(Collection<ServerName> servers) {
        setState(servers, Node.State.DOWN);
    }

    /** Starts servers with their stores. */
    public void start(Collection<ServerName> servers) {
        setState(servers, Node.State.UP);
    }

    private void setState(Collection<ServerName> servers, Node.State state) {
        for (ServerName server : servers) {
            world = world.with(node(server).withState(state));
        }
        settle();
    }

    private Node node(ServerName server) {
        return Objects.requireNonNull(world.nodes().get(server));
    }

    /** Applies a plan that may start the standbys of a topology. */
    public void apply(Plan plan, ResolvedTopology topology) {
        World observed = World.of(observe(), topology);
        var nodes = new TreeMap<>(world.nodes());
        nodes.replaceAll(
                (name, node) -> node.role() == Role.STAND_IN ? observed.nodes().getOrDefault(name, node) : node);
        world = new World(
                world.declared(),
                nodes,
                observed.standbys(),
                world.meta(),
                world.streams(),
                world.unreachableSites(),
                new TreeSet<>(),
                world.removed(),
                new TreeSet<>());
        plan.steps().forEach(step -> run(step.action()));
        world = AfterRecovery.withInitialProcessIds(world);
        settle();
    }

    /** Runs a command of the operator, or of the owner of a stream. */
    public void runCommand(Action action) {
        run(action);
        settle();
    }

    private void run(Action action) {
        Outcome outcome = ActionEffects.apply(action, world);
        assertThat(outcome.isSuccess())
                .withFailMessage(() -> action.describe() + " fails: " + outcome.reason())
                .isTrue();
        world = outcome.world();
    }

    /** Lets groups elect leaders, and new replicas catch up. */
    private void settle() {
        world = world.mapStreams(this::asObserved).settled().afterElection();
        for (StreamGroup stream : world.streams().values()) {
            world = new StreamEffects(world, stream).await(0).world();
        }
        world = world.settled().mapStreams(this::withoutOutvotedMessages);
    }

    /** A leader without the messages overwrites those of a peer that returns. */
    private StreamGroup withoutOutvotedMessages(StreamGroup stream) {
        return stream.leader() == null || hasMessages(stream.id())
                ? stream
                : asObserved(stream.withEmptyStoresOn(stream.peers().keySet()));
    }

    /**
     * Within a plan, the simulator assumes that a stream which has lost a peer takes no update, and that a new peer has
     * no replica until a step waits for it. Later, only what a snapshot shows counts.
     */
    private StreamGroup asObserved(StreamGroup stream) {
        var peers = new TreeMap<>(stream.peers());
        peers.replaceAll((peer, replica) -> replica.isEmpty() ? new StreamGroup.Replica(0) : replica);
        StreamGroup.PeerChange change =
                stream.change() == StreamGroup.PeerChange.STUCK ? StreamGroup.PeerChange.NONE : stream.change();
        return new StreamGroup(
                stream.id(), stream.replicas(), stream.tags(), peers, stream.leader(), /* recreated= */ false, change);
    }

    /** Returns whether a running server has all messages that a stream had at the start. */
    public boolean hasMessages(StreamId id) {
        StreamGroup stream = world.stream(id);
        return stream != null
                && stream.replicasWithData(world.reachableServers())
                        .containsValue(new StreamGroup.Replica(LAST_SEQUENCE));
    }

    /** Returns a snapshot in which the meta leader reports dead servers as offline. */
    public ClusterSnapshot observe() {
        ClusterSnapshot detailed = AfterRecovery.observeLater(world);
        Map<StreamId, StreamState> nameOnly = SnapshotProjection.of(world, detailed.cluster()).streams().stream()
                .filter(stream -> stream.members().isEmpty())
                .collect(Collectors.toMap(StreamId::of, stream -> stream));
        return detailed.with(
                detailed.servers(),
                metaGroupOf(detailed),
                detailed.streams().stream()
                        .map(stream -> nameOnly.getOrDefault(StreamId.of(stream), stream))
                        .toList());
    }

    /** Without a leader, RAFTZ lists the peers. Up to 2.9, only their number is known. */
    private MetaGroup metaGroupOf(ClusterSnapshot snapshot) {
        if (!snapshot.meta().members().isEmpty() || world.version().compareTo(new ServerVersion(2, 10, 0)) < 0) {
            return snapshot.meta();
        }
        var notCurrent = new Member.Live(/* current= */ false, /* offline= */ false, 0, Duration.ZERO);
        List<Member> members = world.meta().peers().stream()
                .map(peer -> new Member(peer, peer.peerId(), notCurrent))
                .toList();
        return new MetaGroup(snapshot.meta().size(), members, snapshot.meta().live());
    }
}
