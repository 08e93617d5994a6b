package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.simulate.ActionEffects;
import io.stretchc.recovery.simulate.Node;
import io.stretchc.recovery.simulate.Outcome;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.StreamGroup.Replica;
import io.stretchc.recovery.simulate.ViolationCause;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.simulate.WorldChanges;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.AwaitNaturalQuorum;
import io.stretchc.recovery.steps.ClusterAction.RescueQuorum;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of the simulated servers, and what they do by themselves. It is a {@link World} of the simulator that proves
 * plans, together with what that lacks: consumers, stream configurations, crashes, and clients that publish.
 */
public final class SimulatedServers {
    /** Clients stop publishing at this sequence, so that the final states of different runs can be compared. */
    static final long LAST_WRITTEN_SEQUENCE = 9;

    private static final Duration RESCUE_DURATION = Duration.ofMinutes(5);
    private static final Duration LISTING_DELAY = Duration.ofSeconds(5);
    /** The meta leader reports a server that was killed as offline after up to four minutes. */
    private static final Duration OFFLINE_DETECTION_TIME = Duration.ofMinutes(4);

    public final SimulatedConsumers consumers = new SimulatedConsumers();
    final StreamConfigs configs = new StreamConfigs();
    /** What {@code apply} has done that needs an approval, in its order. */
    final List<Effect> effects = new ArrayList<>();

    private final Timeline timeline;
    private final Consumer<Supplier<String>> log;
    private final Set<String> harm = new TreeSet<>();
    private final Map<StreamId, Long> acknowledged = new TreeMap<>();
    private final Map<StreamId, Long> listedFromNanos = new TreeMap<>();
    /** The tags in the configuration file of each server for which the driver has written one. */
    private final Map<ServerName, List<String>> writtenTags = new TreeMap<>();
    /** The servers that have crashed or are being restarted. They are down, and still have their stores. */
    private final SortedSet<ServerName> interrupted = new TreeSet<>();

    private final Set<ServerName> stopped = new TreeSet<>();
    private final Set<ServerName> emptied = new HashSet<>();
    /** The servers that were started under a removed name, and that the meta leader has not admitted yet. */
    private final Map<ServerName, StartServer> awaitingAdmission = new TreeMap<>();

    private int startCount;
    private int configLoadCount;
    private long rescueNanos;
    private long offlineFromNanos = OFFLINE_DETECTION_TIME.toNanos();
    private World world;
    private @Nullable World settledWorld;
    private @Nullable World observedWorld;
    private ClusterSnapshot observed;

    SimulatedServers(World start, Timeline timeline, Consumer<Supplier<String>> log) {
        this.timeline = timeline;
        this.log = log;
        this.world = start;
        for (StreamGroup stream : start.streams().values()) {
            world = WorldChanges.withReplicas(world, stream, withUnreachableReplicas(stream));
            acknowledged.put(stream.id(), highestSequence(stream, start.reachableServers()));
        }
        this.observed = AfterRecovery.observe(world);
    }

    /**
     * Gives the unreachable replicas their messages: as many as the reachable ones if those are a quorum, and otherwise
     * two more, which were acknowledged before the loss.
     */
    private SortedMap<ServerName, Replica> withUnreachableReplicas(StreamGroup stream) {
        SortedSet<ServerName> reachable = world.reachableServers();
        long highest = highestSequence(stream, reachable);
        long unseen = stream.canElectLeader(reachable) ? highest : Math.max(5, highest) + 2;
        var replicas = new TreeMap<>(stream.peers());
        replicas.replaceAll((server, replica) -> replica.equals(Replica.UNKNOWN) ? new Replica(unseen) : replica);
        return replicas;
    }

    World world() {
        return world;
    }

    public Optional<StreamGroup> stream(StreamId id) {
        return Optional.ofNullable(world.streams().get(id));
    }

    Node node(ServerName server) {
        return Objects.requireNonNull(world.nodes().get(server));
    }

    boolean runs(ServerName server) {
        return world.nodes().containsKey(server) && node(server).state() != Node.State.DOWN;
    }

    Outcome apply(Action action) {
        Outcome outcome = ActionEffects.apply(action, world);
        set(outcome.world());
        return outcome;
    }

    void set(World changed) {
        if (changed.equals(world)) {
            return;
        }
        World before = world;
        log.accept(() -> WorldText.describeChanges(before, changed));
        world = changed;
        consumers.retainStreams(world.streams().keySet());
        SortedSet<ServerName> survivors = survivors();
        for (StreamGroup stream : world.streams().values()) {
            long highest = highestSequence(stream, survivors);
            if (stream.leader() != null && highest < acknowledged(stream.id())) {
                harm.add(stream.id() + " had messages up to " + acknowledged(stream.id()) + ", and is led with "
                        + highest);
            }
        }
    }

    // Processes

    /** Returns the servers that have crashed or are being restarted. */
    SortedSet<ServerName> interruptedServers() {
        return new TreeSet<>(interrupted);
    }

    /** Returns the declared servers that the driver has stopped, and that are still members of the meta group. */
    List<ServerName> stoppedMembers() {
        return stopped.stream()
                .filter(server -> node(server).role() == Role.SERVER
                        && world.meta().peers().contains(server))
                .toList();
    }

    /** Returns the servers whose stores are not lost: the reachable ones, and those that can be started again. */
    SortedSet<ServerName> survivors() {
        SortedSet<ServerName> survivors = world.reachableServers();
        survivors.addAll(interrupted);
        survivors.addAll(stoppedMembers());
        return survivors;
    }

    public void crash(ServerName server) {
        interrupted.add(server);
        emptied.remove(server);
        set(WorldChanges.crashed(world, node(server)));
    }

    /** Returns whether the server is down by accident, and the meta group has not removed it since. */
    boolean canStartAgain(ServerName server) {
        return interrupted.contains(server)
                && (!world.removed().contains(server) || awaitingAdmission.containsKey(server));
    }

    /** Stops a server in order to start it again. */
    void beginRestart(ServerName server) {
        interrupted.add(server);
        apply(new StopServer(server, node(server).role()));
    }

    /** Starts a stopped server with its store and its configuration file. */
    void startAgain(ServerName server, ServerVersion version) {
        set(WorldChanges.restarted(world, node(server), version));
        afterStart(server);
    }

    Outcome start(StartServer action) {
        if (!action.blank()) {
            set(WorldChanges.settled(world)); // A leader without a quorum steps down long before its peers return.
        }
        boolean wasDown = !runs(action.server());
        Outcome outcome = apply(action);
        if (outcome.cause().equals(Optional.of(ViolationCause.NAME_NOT_ADMITTED))) {
            outcome = new Outcome.Done(WorldChanges.startedWithoutAdmission(world, action));
            set(outcome.world());
            awaitingAdmission.put(action.server(), action);
        }
        if (wasDown && outcome.isSuccess()) {
            afterStart(action.server());
            if (action.blank()) {
                effects.add(new Effect.StoreEmptied(action.server()));
                if (!emptied.add(action.server())) {
                    harm.add(action.server() + " was emptied twice");
                }
            }
        }
        return outcome;
    }

    /** Returns whether the meta leader admits the running server now. */
    private boolean tryAdmission(StartServer start) {
        Node node = node(start.server());
        if (node.state() != Node.State.UP) {
            return false;
        }
        Outcome outcome = ActionEffects.apply(start, WorldChanges.crashed(world, node));
        if (outcome.isSuccess()) {
            set(WorldChanges.with(outcome.world(), node));
        }
        return outcome.isSuccess();
    }

    Outcome stop(StopServer action) {
        if (world.nodes().containsKey(action.server()) && node(action.server()).role() == action.role()) {
            interrupted.remove(action.server());
            stopped.add(action.server());
        }
        return apply(action);
    }

    private void afterStart(ServerName server) {
        interrupted.remove(server);
        stopped.remove(server);
        loadConfiguration(server, "N" + server + "-process" + ++startCount);
    }

    void writeTags(ServerName server, List<String> tags) {
        writtenTags.put(server, tags);
    }

    List<String> writtenTags(ServerName server) {
        return Objects.requireNonNull(writtenTags.get(server));
    }

    void reload(ServerName server) {
        loadConfiguration(server, node(server).processId());
    }

    private void loadConfiguration(ServerName server, String processId) {
        Node node = node(server);
        List<String> tags = writtenTags.getOrDefault(server, node.tags());
        String loadTime = "load " + ++configLoadCount;
        set(WorldChanges.with(
                world,
                new Node(server, node.site(), node.version(), tags, node.role(), node.state(), processId, loadTime)));
    }

    void markDeadServersOffline() {
        offlineFromNanos = Math.min(offlineFromNanos, timeline.nanos());
    }

    Outcome rescue(int quorum) {
        rescueNanos = timeline.nanos();
        Outcome outcome = apply(new RescueQuorum(quorum));
        if (outcome instanceof Outcome.Done) {
            effects.add(new Effect.QuorumLowered(quorum));
        }
        return outcome;
    }

    // Streams and their messages

    /** Records that a stream was created with these messages. Snapshots list it only after some seconds. */
    void recordCreation(StreamId stream, long lastSequence) {
        listedFromNanos.put(stream, timeline.nanos() + LISTING_DELAY.toNanos());
        acknowledged.put(stream, lastSequence);
    }

    /** Adds a stream that an application has created and written to. */
    public void add(StreamGroup stream) {
        acknowledged.put(stream.id(), highestSequence(stream, world.reachableServers()));
        set(WorldChanges.with(world, stream));
    }

    void delete(StreamId stream) {
        acknowledged.remove(stream);
        configs.remove(stream);
        set(WorldChanges.without(world, stream));
    }

    /** Returns the last sequence that was acknowledged and survived the loss before the run; not positive if none. */
    long acknowledged(StreamId stream) {
        return acknowledged.getOrDefault(stream, Replica.EMPTY.lastSequence());
    }

    /** Returns the highest sequence of a stream on these servers; negative if none has any content. */
    static long highestSequence(StreamGroup stream, Set<ServerName> servers) {
        long highest = Replica.EMPTY.lastSequence();
        for (Map.Entry<ServerName, Replica> peer : stream.peers().entrySet()) {
            if (servers.contains(peer.getKey()) && !peer.getValue().equals(Replica.UNKNOWN)) {
                highest = Math.max(highest, peer.getValue().lastSequence());
            }
        }
        return highest;
    }

    /** Returns the reachable peers that can win an election, because no other reachable peer has more messages. */
    List<ServerName> currentPeers(StreamGroup stream) {
        SortedSet<ServerName> reachable = world.reachableServers();
        long highest = highestSequence(stream, reachable);
        return stream.peers().entrySet().stream()
                .filter(peer ->
                        reachable.contains(peer.getKey()) && peer.getValue().lastSequence() == highest)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Another plan may empty a store again. */
    void beginPlan() {
        emptied.clear();
    }

    void recordHarm(String description) {
        harm.add(description);
    }

    /**
     * Returns the damage that no run may cause: lost messages, or a store that was emptied twice. Messages on a server
     * that can be started again are not lost.
     */
    Set<String> harm() {
        var all = new TreeSet<>(harm);
        SortedSet<ServerName> survivors = survivors();
        acknowledged.forEach((id, last) -> {
            if (last > 0
                    && stream(id)
                                    .map(stream -> highestSequence(stream, survivors))
                                    .orElse(0L)
                            < last) {
                all.add(id + " had messages up to " + last + ", and they are gone");
            }
        });
        return all;
    }

    // Background activity

    /** Lets all elections and replication finish. */
    void settle() {
        World before;
        do {
            before = world;
            advance();
        } while (!world.equals(before));
        advanceConsumers(); // the last round may have given them other peers
    }

    /** Completes one election or one replication, and lets clients publish to every stream that has a leader. */
    public void advance() {
        if (!world.meta().loweredQuorums().isEmpty() && timeline.nanos() - rescueNanos >= RESCUE_DURATION.toNanos()) {
            apply(new AwaitNaturalQuorum());
        }
        awaitingAdmission.values().removeIf(this::tryAdmission);
        advanceConsumers();
        if (world.equals(settledWorld)) {
            return;
        }
        World before = world;
        if (world.meta().leader() == null) {
            applyIfPossible(new AwaitMetaLeader());
        }
        for (StreamGroup stream : before.streams().values()) {
            if (world.equals(before) && !hasEmptyLeader(stream)) {
                replicate(stream);
            }
        }
        world.streams().values().forEach(this::publish);
        boolean awaitsConsumers = world.streams().values().stream().anyMatch(SimulatedServers::isMoving);
        settledWorld = world.equals(before) && !awaitsConsumers ? world : null;
    }

    /** Lets each consumer follow its stream, or elect a leader. */
    void advanceConsumers() {
        consumers.follow(world, this::destinationOf);
    }

    /**
     * Begins a move. A world drops the unreachable peers at once, but a server keeps them until the move ends, so they
     * count for its quorum, and can get new consumers (source code of 2.10.27).
     */
    Outcome move(StreamGroup stream, List<String> tags) {
        Outcome outcome = ActionEffects.apply(new MoveStream(stream.id(), tags), world);
        World after = outcome.world();
        if (outcome instanceof Outcome.Done) {
            StreamGroup moving = Objects.requireNonNull(after.streams().get(stream.id()));
            var peers = new TreeMap<>(stream.peers());
            peers.putAll(moving.peers());
            after = WorldChanges.settled(WorldChanges.withReplicas(after, moving, peers));
        }
        set(after);
        return outcome;
    }

    static boolean isMoving(StreamGroup stream) {
        return stream.peers().size() > stream.replicas();
    }

    /** Returns the peers that a stream has once its move has ended. They were chosen before any of them crashed. */
    private Set<ServerName> destinationOf(StreamGroup stream) {
        if (!isMoving(stream)) {
            return stream.peers().keySet();
        }
        World withoutCrashes = world;
        for (ServerName server : interrupted) {
            withoutCrashes = WorldChanges.withState(withoutCrashes, node(server), Node.State.UP);
        }
        World after = ActionEffects.apply(new AwaitStream(stream.id(), 0, 0), withoutCrashes)
                .world();
        return Objects.requireNonNull(after.streams().get(stream.id())).peers().keySet();
    }

    /**
     * Fills the new peers, and ends a move unless a new peer is down or consumers block it. A new peer takes over the
     * leadership in any case.
     */
    private void replicate(StreamGroup stream) {
        Set<ServerName> destination = destinationOf(stream);
        SortedSet<ServerName> reachable = world.reachableServers();
        boolean isHeldUp = isMoving(stream)
                && (!Collections.disjoint(destination, interrupted) || consumers.blockMove(stream.id(), destination));
        if (!isHeldUp) {
            applyIfPossible(new AwaitStream(stream.id(), 0, 0));
        } else if (stream.leader() != null) {
            var fullest = new Replica(highestSequence(stream, reachable));
            var replicas = new TreeMap<>(stream.peers());
            replicas.replaceAll((server, replica) -> reachable.contains(server) ? fullest : replica);
            ServerName leader = Stream.concat(Stream.of(stream.leader()), replicas.keySet().stream())
                    .filter(server -> destination.contains(server) && reachable.contains(server))
                    .findFirst()
                    .orElse(stream.leader());
            set(WorldChanges.withPeers(world, stream, replicas, leader, stream.change()));
        }
    }

    /** Ends a move on the peers that it was to replace, and on as many new ones as the stream then lacks. */
    void cancelMove(StreamGroup stream) {
        Set<ServerName> destination = destinationOf(stream);
        var kept = new TreeMap<ServerName, Replica>();
        stream.peers().entrySet().stream()
                .sorted(Comparator.comparing(peer -> destination.contains(peer.getKey())))
                .limit(stream.replicas())
                .forEach(peer -> kept.put(peer.getKey(), peer.getValue()));
        set(WorldChanges.settled(
                WorldChanges.withPeers(world, stream, kept, stream.leader(), StreamGroup.PeerChange.REPLACING)));
    }

    private void applyIfPossible(Action action) {
        Outcome outcome = ActionEffects.apply(action, world);
        if (outcome.isSuccess()) {
            set(outcome.world());
        }
    }

    /** An empty leader never takes the messages that its followers have. */
    private boolean hasEmptyLeader(StreamGroup stream) {
        return stream.leader() != null
                && stream.peers().getOrDefault(stream.leader(), Replica.EMPTY).lastSequence() == 0
                && highestSequence(stream, world.reachableServers()) > 0;
    }

    /**
     * Publishes a message, which is acknowledged when a quorum has it. Nobody publishes to a stream that came back
     * empty until it has been recreated or restored.
     */
    private void publish(StreamGroup stream) {
        long last = highestSequence(stream, world.reachableServers());
        if (stream.leader() == null || (last <= 0 && !stream.recreated()) || last >= LAST_WRITTEN_SEQUENCE) {
            return;
        }
        List<ServerName> current = currentPeers(stream);
        if (current.size() * 2 > stream.peers().size()) {
            var replicas = new TreeMap<>(stream.peers());
            current.forEach(server -> replicas.put(server, new Replica(last + 1)));
            acknowledged.merge(stream.id(), last + 1, Math::max);
            world = WorldChanges.withReplicas(world, stream, replicas);
        }
    }

    // Observation

    /** Returns the snapshot of this moment. A stream that was just created is not listed yet. */
    ClusterSnapshot snapshot() {
        if (!world.equals(observedWorld)) {
            observed = AfterRecovery.observe(world);
            observedWorld = world;
        }
        long nanos = timeline.nanos();
        ClusterSnapshot seen = nanos < offlineFromNanos ? observed : AfterRecovery.observeLater(observed);
        SortedSet<ServerName> reachable = world.reachableServers();
        var streams = new ArrayList<StreamState>();
        for (StreamState state : seen.streams()) {
            StreamId id = StreamId.of(state);
            if (nanos >= listedFromNanos.getOrDefault(id, 0L)) {
                streams.add(new StreamState(
                        state.account(),
                        state.name(),
                        configs.of(stream(id).orElseThrow()),
                        state.members(),
                        consumers.observe(id, reachable),
                        state.live()));
            }
        }
        return new ClusterSnapshot(seen.cluster(), seen.domain(), seen.servers(), seen.meta(), streams, seen.gaps());
    }
}
