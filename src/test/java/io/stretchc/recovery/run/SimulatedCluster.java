package io.stretchc.recovery.run;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.simulate.ActionEffects;
import io.stretchc.recovery.simulate.Meta;
import io.stretchc.recovery.simulate.Node;
import io.stretchc.recovery.simulate.Outcome;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.AwaitNaturalQuorum;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.ClusterAction.RemovePeerId;
import io.stretchc.recovery.steps.ClusterAction.RescueQuorum;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamAction.RecreateStream;
import io.stretchc.recovery.steps.StreamAction.RemoveStreamPeer;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.UpgradeServer;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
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
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * A cluster, driver and clock for the engine, backed by the simulator that proves plans. Elections and replication
 * advance one event per snapshot, while clients publish to every stream that has a leader.
 *
 * <p>A run passes a kill point before and after each call and journal entry, and before each snapshot. From the point
 * given to {@link #killAt} on, every method that the engine uses throws {@link KilledException}, as if the process had
 * died.
 */
public final class SimulatedCluster implements Cluster, Clock {
    /** Clients stop publishing at this sequence, so that the final states of different runs can be compared. */
    static final long LAST_WRITTEN_SEQUENCE = 9;

    /** The only setting that plans of these tests edit. */
    private static final String EDITED_SETTING = "max_age";

    private static final Duration RESCUE_DURATION = Duration.ofMinutes(5);
    private static final Duration LONG_DELAY = Duration.ofSeconds(10);
    private static final Duration LISTING_DELAY = Duration.ofSeconds(5);
    /** The meta leader reports a server that was killed as offline after up to four minutes. */
    private static final Duration OFFLINE_DETECTION_TIME = Duration.ofMinutes(4);

    private static final Duration SNAPSHOT_TIME = Duration.ofSeconds(1);
    private static final String STREAM_INFO_PREFIX = "$JS.API.STREAM.INFO.";
    private static final Pattern ERROR_CODE = Pattern.compile("\\((\\d{3})/(\\d+)\\)");
    private static final Pattern RELOAD_SUBJECT = Pattern.compile("\\$SYS\\.REQ\\.SERVER\\.(.+)\\.RELOAD");
    private static final Pattern MOVE_SUBJECT = Pattern.compile("\\$JS\\.API\\.ACCOUNT\\.STREAM\\.MOVE\\.(.+)\\..+");
    private static final ObjectMapper JSON = new ObjectMapper();

    public final List<Entry> journal = new ArrayList<>();
    public final Driver driver = new SimulatedDriver();

    /** Alters each snapshot, to show states that the simulator does not model. */
    UnaryOperator<ClusterSnapshot> snapshotFilter = seen -> seen;

    Runnable beforeCall = () -> {};
    /** Responds to a request, given its subject and payload, in place of the model; empty leaves it to the model. */
    BiFunction<String, String, Optional<String>> intercept = (subject, payload) -> Optional.empty();

    /** The number of entries that the meta leader has yet to apply. */
    long metaBacklog;

    /** Further streams of {@code APP} that have no replica, and that only a meta leader lists. */
    List<String> streamsWithoutReplica = List.of();

    /** Why streams of an account cannot be listed, a sentence each. */
    List<String> unlistableAccounts = List.of();

    /** Describes another run that holds the lock; null if there is none. */
    @Nullable
    String otherRun;

    /** The step before whose first call the process is suspended for a while. */
    String suspendedBefore = "";

    boolean listingFails;
    /** How often the engine has listed the streams without a replica. */
    int listingCount;

    /** The error with which every start fails; null if starts succeed. */
    @Nullable
    String driverFault;

    /** The error with which servers reject a reload; null if reloads succeed. */
    @Nullable
    String reloadFault;

    /** The number of restarts that were not interrupted while the server was down. */
    int completedRestarts;

    private World world;
    private Fault fault = Fault.NONE;
    private final List<String> calls = new ArrayList<>();
    private final List<Supplier<String>> log = new ArrayList<>();
    private final Set<String> harm = new TreeSet<>();
    private final Set<String> lostOnce = new HashSet<>();
    private final Map<StreamId, Long> acknowledged = new TreeMap<>();
    private final Set<StreamId> halfRestored = new HashSet<>();
    private final Set<ServerName> emptied = new HashSet<>();
    private final Map<StreamId, Long> listedFromNanos = new TreeMap<>();
    private final Map<StreamId, String> mirrors = new TreeMap<>();
    private final Map<StreamId, String> edited = new TreeMap<>();
    private final Map<ServerName, List<String>> written = new TreeMap<>();
    private long nanos;
    private long rescueNanos;
    private int points;
    private int killPoint = Integer.MAX_VALUE;
    private boolean isKilled;
    private final List<Integer> distinctPoints = new ArrayList<>();
    private int stateChanges;
    private int stateChangesAtLastPoint = -1;
    private World worldAtLastPoint;
    private @Nullable World worldOfSnapshot;
    private ClusterSnapshot snapshot;
    private @Nullable World settledWorld;

    public SimulatedCluster(World start) {
        this.world = start;
        var streams = new TreeMap<StreamId, StreamGroup>();
        start.streams().forEach((id, s) -> streams.put(id, withUnreachableReplicas(s)));
        this.world = with(streams);
        this.worldAtLastPoint = world;
        this.snapshot = currentSnapshot();
        world.streams().forEach((id, s) -> acknowledged.put(id, highestReachableSequence(s)));
    }

    /**
     * Gives the unreachable replicas their messages: as many as the reachable ones if those are a quorum, and otherwise
     * two more, which were acknowledged before the loss.
     */
    private StreamGroup withUnreachableReplicas(StreamGroup s) {
        SortedSet<ServerName> here = world.reachableServers();
        boolean majority = s.canElectLeader(here);
        long unseen = majority ? highestReachableSequence(s) : Math.max(5, highestReachableSequence(s)) + 2;
        var copies = new TreeMap<>(s.peers());
        copies.replaceAll((n, c) -> c.equals(StreamGroup.Replica.UNKNOWN) ? new StreamGroup.Replica(unseen) : c);
        return new StreamGroup(s.id(), s.replicas(), s.tags(), copies, s.leader(), s.recreated(), s.change());
    }

    /** Thrown from the kill point on. */
    static final class KilledException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        KilledException() {
            super(null, null, false, false);
        }
    }

    /** Kills the next run at the given kill point. */
    void killAt(int point) {
        isKilled = false;
        points = 0;
        distinctPoints.clear();
        stateChangesAtLastPoint = -1;
        killPoint = point;
    }

    /** Returns the number of kill points that the last run passed. */
    int points() {
        return points;
    }

    /** Returns the kill points at which the cluster or the journaled progress differs from the previous point. */
    List<Integer> distinctKillPoints() {
        return List.copyOf(distinctPoints);
    }

    /** Faults that can be injected in addition to kills. */
    enum Fault {
        NONE,
        /** A request is lost the first time. */
        REQUESTS_ARE_LOST,
        /** A request takes effect, and its reply is lost the first time. */
        REPLIES_ARE_LOST,
        /** A planted bug that no real server has: removing a server that is no member removes another one. */
        A_REMOVAL_TAKES_ANOTHER
    }

    void injectFault(Fault other) {
        fault = other;
    }

    World world() {
        return world;
    }

    /** All calls, in their order. */
    List<String> calls() {
        return calls;
    }

    /** The tags in the file of a server. */
    List<String> writtenTags(String server) {
        return Objects.requireNonNull(written.get(new ServerName(server)));
    }

    /** Starts or kills a server outside the plan. */
    void setServerState(String server, Node.State state) {
        var nodes = new TreeMap<>(world.nodes());
        nodes.computeIfPresent(
                new ServerName(server), (k, n) -> new Node(k, n.site(), n.version(), n.tags(), n.role(), state));
        World w = world;
        setWorld(new World(
                w.declared(),
                nodes,
                w.standbys(),
                w.meta(),
                w.streams(),
                new TreeSet<>(),
                w.attested(),
                w.removed(),
                w.forgetful()));
    }

    /** Makes removed servers members of the meta group again, while they stay unreachable. */
    void rejoin(String... servers) {
        var peers = new TreeSet<>(world.meta().peers());
        Stream.of(servers)
                .map(ServerName::new)
                .filter(n ->
                        world.removed().contains(n) && !world.reachableServers().contains(n))
                .forEach(peers::add);
        setWorld(with(peers));
    }

    /** Stops a server permanently and removes it, outside the plan. */
    void removeExternally(String server) {
        setServerState(server, Node.State.DOWN);
        var peers = new TreeSet<>(world.meta().peers());
        peers.remove(new ServerName(server));
        setWorld(with(peers));
    }

    /** An election gives the meta group another leader. */
    void elects(String server) {
        Meta m = world.meta();
        setWorld(with(new Meta(
                m.peers(), m.size(), m.peersWithLog(), m.loweredQuorums(), m.wasRescued(), new ServerName(server))));
    }

    @Nullable
    ServerName leader(StreamId stream) {
        return Objects.requireNonNull(world.streams().get(stream)).leader();
    }

    /** An election gives the stream the last of its other members as leader. */
    void elects(StreamId stream) {
        StreamGroup s = Objects.requireNonNull(world.streams().get(stream));
        var others = new TreeSet<>(s.peers().keySet());
        others.remove(s.leader());
        var streams = new TreeMap<>(world.streams());
        streams.put(
                stream,
                new StreamGroup(s.id(), s.replicas(), s.tags(), s.peers(), others.last(), s.recreated(), s.change()));
        setWorld(with(streams));
    }

    private World with(SortedSet<ServerName> peers) {
        World w = world;
        Meta m = w.meta();
        int size = m.size() + peers.size() - m.peers().size();
        long here = peers.stream().filter(n -> w.reachableServers().contains(n)).count();
        ServerName leader = here > size / 2 || !m.loweredQuorums().isEmpty() ? m.leader() : null;
        return with(new Meta(peers, size, m.peersWithLog(), m.loweredQuorums(), m.wasRescued(), leader));
    }

    private World with(Meta meta) {
        World w = world;
        return new World(
                w.declared(),
                w.nodes(),
                w.standbys(),
                meta,
                w.streams(),
                w.cuts(),
                w.attested(),
                w.removed(),
                w.forgetful());
    }

    /** Somebody else deletes the stream. */
    void deleteExternally(StreamId stream) {
        var streams = new TreeMap<>(world.streams());
        streams.remove(stream);
        setWorld(with(streams));
    }

    /** Advances the clock, and lets all elections and replication finish. */
    void passTime(Duration duration) {
        nanos += duration.toNanos();
        World before;
        do {
            before = world;
            runBackgroundActivity();
        } while (!world.equals(before));
    }

    private void passKillPoint() {
        throwIfKilled();
        if (stateChanges != stateChangesAtLastPoint || !world.equals(worldAtLastPoint)) {
            distinctPoints.add(points);
            stateChangesAtLastPoint = stateChanges;
            worldAtLastPoint = world;
        }
        if (points++ == killPoint) {
            isKilled = true;
            throw new KilledException();
        }
    }

    private void throwIfKilled() {
        if (isKilled) {
            throw new KilledException();
        }
    }

    /** Appends an entry to the journal. */
    void record(Entry entry) {
        passKillPoint();
        journal.add(entry);
        if (entry instanceof Entry.Call c && c.step().text().equals(suspendedBefore)) {
            nanos += LONG_DELAY.toNanos();
        }
        boolean counts = entry instanceof Entry.Call
                || entry instanceof Entry.RepairCall
                || entry instanceof Entry.ConsumerSaved
                || entry instanceof Entry.ConsumerRestored
                || entry instanceof Entry.Send
                || entry instanceof Entry.Done;
        stateChanges += counts ? 1 : 0;
        if (entry instanceof Entry.Done d) {
            log.add(() -> d.step() + ": " + describe(d));
        }
        if (entry instanceof Entry.Note n) {
            log.add(() -> "note: " + n.text());
        }
        passKillPoint();
    }

    /** Returns the log of finished steps, calls, failed replies and changes of the cluster. */
    String log() {
        return log.stream().map(Supplier::get).collect(Collectors.joining("\n"));
    }

    private static String describe(Entry.Done d) {
        String word = switch (d.how()) {
            case CALLED -> "done";
            case HELD -> "nothing to do";
            case SEEN -> "seen";
            case DECLINED -> "declined";
            case DELETED -> "its stream was deleted";
        };
        Duration took = Duration.ofMillis(d.millis());
        return word + (took.compareTo(LONG_DELAY) < 0 ? "" : ", after " + took.toSeconds() + " s");
    }

    // Changes of the cluster

    private Outcome applyEffects(Action action) {
        Outcome outcome = ActionEffects.apply(action, world);
        setWorld(outcome.world());
        return outcome;
    }

    private void setWorld(World now) {
        if (now.equals(world)) {
            return;
        }
        World before = world;
        log.add(() -> WorldText.describeChanges(before, now));
        world = now;
        checkForLostMessages();
    }

    private void checkForLostMessages() {
        world.streams().forEach((id, s) -> {
            if (s.leader() != null && highestReachableSequence(s) < acknowledged.getOrDefault(id, 0L)) {
                harm.add(id + " had messages up to " + acknowledged.get(id) + ", and is led with "
                        + highestReachableSequence(s));
            }
        });
    }

    /** Returns the highest sequence on a reachable replica; negative if none has any content. */
    private long highestReachableSequence(StreamGroup s) {
        return s.peers().entrySet().stream()
                .filter(e -> world.reachableServers().contains(e.getKey()))
                .mapToLong(e -> e.getValue().lastSequence())
                .filter(n -> n != StreamGroup.Replica.UNKNOWN.lastSequence())
                .max()
                .orElse(StreamGroup.Replica.EMPTY.lastSequence());
    }

    /** Returns the damage that no run may cause: lost messages, or a store that was emptied twice. */
    Set<String> harm() {
        var all = new TreeSet<>(harm);
        acknowledged.forEach((id, last) -> {
            StreamGroup s = world.streams().get(id);
            if (last > 0 && (s == null || highestReachableSequence(s) < last)) {
                all.add(id + " had messages up to " + last + ", and they are gone");
            }
        });
        return all;
    }

    private void runBackgroundActivity() {
        if (!world.meta().loweredQuorums().isEmpty() && nanos - rescueNanos >= RESCUE_DURATION.toNanos()) {
            applyEffects(new AwaitNaturalQuorum());
        }
        if (world.equals(settledWorld)) {
            return;
        }
        World before = world;
        if (world.meta().leader() == null) {
            Outcome elected = ActionEffects.apply(new AwaitMetaLeader(), world);
            if (elected.isSuccess()) {
                setWorld(elected.world());
            }
        }
        for (StreamId id : world.streams().keySet()) {
            if (world.equals(before)
                    && !hasEmptyLeader(Objects.requireNonNull(world.streams().get(id)))) {
                Outcome filled = ActionEffects.apply(new AwaitStream(id, 0, 0), world);
                if (filled.isSuccess()) {
                    setWorld(filled.world());
                }
            }
        }
        List.copyOf(world.streams().values()).forEach(this::publish);
        settledWorld = world.equals(before) ? world : null;
    }

    /** An empty leader never takes the messages that its followers have. */
    private boolean hasEmptyLeader(StreamGroup s) {
        return s.leader() != null
                && s.peers().getOrDefault(s.leader(), StreamGroup.Replica.EMPTY).lastSequence() == 0
                && highestReachableSequence(s) > 0;
    }

    /**
     * Publishes a message, which is acknowledged when a quorum has it. Nobody publishes to a stream that came back
     * empty until it has been recreated or restored.
     */
    private void publish(StreamGroup s) {
        long last = highestReachableSequence(s);
        var copies = new TreeMap<>(s.peers());
        copies.replaceAll((n, c) -> world.reachableServers().contains(n) && c.lastSequence() == last
                ? new StreamGroup.Replica(last + 1)
                : c);
        long have = copies.values().stream()
                .filter(c -> c.lastSequence() == last + 1)
                .count();
        if (s.leader() == null
                || (last <= 0 && !s.recreated())
                || last >= LAST_WRITTEN_SEQUENCE
                || have * 2 <= copies.size()) {
            return;
        }
        acknowledged.put(s.id(), last + 1);
        world = withStream(
                new StreamGroup(s.id(), s.replicas(), s.tags(), copies, s.leader(), s.recreated(), s.change()));
    }

    private World withStream(StreamGroup s) {
        var all = new TreeMap<>(world.streams());
        all.put(s.id(), s);
        return with(all);
    }

    private World with(SortedMap<StreamId, StreamGroup> streams) {
        World w = world;
        return new World(
                w.declared(),
                w.nodes(),
                w.standbys(),
                w.meta(),
                streams,
                w.cuts(),
                w.attested(),
                w.removed(),
                w.forgetful());
    }

    // Clock

    @Override
    public Instant now() {
        throwIfKilled();
        return Instant.EPOCH.plusNanos(nanos);
    }

    @Override
    public long nanos() {
        throwIfKilled();
        return nanos;
    }

    @Override
    public void pause(Duration duration) {
        throwIfKilled();
        nanos += duration.toNanos();
    }

    // Observation

    @Override
    public ClusterSnapshot look() {
        passKillPoint();
        nanos += SNAPSHOT_TIME.toNanos();
        runBackgroundActivity();
        return snapshotFilter.apply(currentSnapshot());
    }

    /** Returns the snapshot of the world. A stream that was just created is not listed yet. */
    private ClusterSnapshot currentSnapshot() {
        if (!world.equals(worldOfSnapshot)) {
            snapshot = AfterRecovery.observe(world);
            worldOfSnapshot = world;
        }
        ClusterSnapshot s = nanos < OFFLINE_DETECTION_TIME.toNanos() ? snapshot : AfterRecovery.observeLater(snapshot);
        List<StreamState> listed = s.streams().stream()
                .filter(st -> nanos >= listedFromNanos.getOrDefault(new StreamId(st.account(), st.name()), 0L))
                .map(this::withSettings)
                .toList();
        return new ClusterSnapshot(s.cluster(), s.domain(), s.servers(), s.meta(), listed, s.gaps());
    }

    /** The stream with its mirror and its edited settings, which a world does not have. */
    private StreamState withSettings(StreamState s) {
        var id = new StreamId(s.account(), s.name());
        String origin = mirrors.get(id);
        String json = origin == null
                ? edited.get(id)
                : "{\"mirror\":{\"name\":\"" + origin + "\"},\"name\":\"" + s.name() + "\"}";
        if (json == null) {
            return s;
        }
        StreamConfig c = s.config();
        var config = new StreamConfig(
                c.replicas(), c.placementCluster(), c.placementTags(), c.subjects(), c.storage(), c.retention(), json);
        return new StreamState(s.account(), s.name(), config, s.members(), s.consumers(), s.now());
    }

    @Override
    public Optional<String> otherRun() {
        return Optional.ofNullable(otherRun);
    }

    @Override
    public Unheld unheld() throws QueryFault {
        passKillPoint();
        if (listingFails) {
            throw QueryFault.unreachable("The streams cannot be listed.");
        }
        listingCount++;
        StreamState any = currentSnapshot().streams().get(0);
        var nothing = new StreamState.Now(null, List.of());
        var without = new ArrayList<>(currentSnapshot().streams());
        without.removeIf(s -> !s.now().replicas().isEmpty());
        streamsWithoutReplica.forEach(
                name -> without.add(new StreamState("APP", name, any.config(), List.of(), List.of(), nothing)));
        return new Unheld(without, unlistableAccounts);
    }

    // Driver

    /** Performs a call, with a kill point before its effect and one before its reply. */
    private <T> T call(String what, Supplier<T> effect) {
        passKillPoint();
        beforeCall.run();
        calls.add(what);
        log.add(() -> "  > " + what);
        T reply = effect.get();
        String answer = describeFailure(reply);
        if (!answer.isEmpty()) {
            log.add(() -> "  < " + answer);
        }
        passKillPoint();
        return reply;
    }

    /** Describes a failed reply for the log; empty for a success. */
    private static String describeFailure(Object reply) {
        if (reply instanceof ClusterQuery.Reply.Answer response) {
            return response.error().map(JetStreamApiError::text).orElse("");
        }
        if (reply instanceof ClusterQuery.Reply.TimedOut) {
            return "no answer";
        }
        if (reply instanceof Driver.Outcome.Failed failed) {
            return failed.why();
        }
        return reply instanceof Call.Reply callReply && !callReply.mayHaveSucceeded() ? callReply.text() : "";
    }

    /** Whether the first request of this kind is lost, or its reply. */
    private boolean isLostOnce(Fault kind, String what) {
        return fault == kind && lostOnce.add(what);
    }

    private static String reason(Outcome outcome) {
        if (outcome instanceof Outcome.Refused refused) {
            return refused.reason();
        }
        return outcome instanceof Outcome.Stuck stuck ? stuck.reason() : "";
    }

    private final class SimulatedDriver implements Driver {
        @Override
        public Driver.Outcome start(StartServer action) {
            return call("start " + action.server() + (action.blank() ? ", with an empty store" : ""), () -> {
                if (driverFault != null) {
                    return new Driver.Outcome.Failed(driverFault);
                }
                boolean down = !runs(action.server());
                Driver.Outcome outcome = acted(applyEffects(action), "started");
                if (down && outcome instanceof Driver.Outcome.Acted) {
                    if (action.blank() && !emptied.add(action.server())) {
                        harm.add(action.server() + " was emptied twice");
                    }
                }
                return outcome;
            });
        }

        private Driver.Outcome acted(io.stretchc.recovery.simulate.Outcome outcome, String what) {
            return outcome.isSuccess() ? new Driver.Outcome.Acted(what) : new Driver.Outcome.Failed(reason(outcome));
        }

        private boolean runs(ServerName server) {
            Node node = world.nodes().get(server);
            return node != null && node.state() != Node.State.DOWN;
        }

        @Override
        public Driver.Outcome stop(StopServer action) {
            return call("stop " + action.server(), () -> acted(applyEffects(action), "stopped"));
        }

        /** Has a kill point while the server is down. */
        @Override
        public Driver.Outcome restart(RestartServer action, boolean answers) {
            return call("restart " + action.server(), () -> restarted(action, action.server(), action.role()));
        }

        private Driver.Outcome restarted(Action action, ServerName server, Role role) {
            var outcome = ActionEffects.apply(action, world);
            if (!outcome.isSuccess()) {
                return new Driver.Outcome.Failed(reason(outcome));
            }
            applyEffects(new StopServer(server, role));
            passKillPoint();
            setWorld(outcome.world());
            if (written.containsKey(server)) {
                applyEffects(new ConfigureServer(
                        server, Objects.requireNonNull(written.get(server)), false)); // it reads its file
            }
            completedRestarts++;
            return new Driver.Outcome.Acted("restarted");
        }

        @Override
        public Driver.Outcome upgrade(UpgradeServer action, boolean answers) {
            return call(
                    "restart " + action.server() + " with " + action.to(),
                    () -> restarted(action, action.server(), action.role()));
        }

        @Override
        public Driver.Outcome retag(RetagServer action) {
            return call("write the tags " + action.tags() + " of " + action.server(), () -> {
                written.put(action.server(), action.tags());
                return new Driver.Outcome.Acted("written");
            });
        }

        @Override
        public Driver.Outcome reload(ServerName server) {
            return call("signal " + server + " to reload", () -> {
                applyEffects(new ConfigureServer(server, Objects.requireNonNull(written.get(server)), false));
                return new Driver.Outcome.Acted("reloaded");
            });
        }

        @Override
        public Driver.Outcome copy(ServerName server) {
            return call("copy the store of " + server, () -> new Driver.Outcome.Acted("copied"));
        }

        @Override
        public boolean copies() {
            return true;
        }
    }

    // JetStream API

    @Override
    public long metaBacklog(ServerState server) {
        return metaBacklog;
    }

    @Override
    public ClusterQuery system() {
        throwIfKilled();
        return new SimulatedApi("");
    }

    @Override
    public Optional<ClusterQuery> account(String name) {
        throwIfKilled();
        return Optional.of(new SimulatedApi(name));
    }

    /** From 2.15 on, a server stores content as it arrives, so there is a kill point when half of it has been sent. */
    @Override
    public Call.Reply restore(RestoreStream action, Sending sending) {
        return call("$JS.API.STREAM.RESTORE." + action.stream().name(), () -> {
            if (isLostOnce(Fault.REQUESTS_ARE_LOST, "restore")) {
                return Call.Reply.transientFailure("no answer");
            }
            if (world.streams().containsKey(action.stream())) {
                return Call.Reply.permanentFailure("400/10058 stream name already in use");
            }
            Outcome restored = ActionEffects.apply(action, with(action.stream(), action.replicas()));
            if (!restored.isSuccess()) {
                return Call.Reply.transientFailure(reason(restored));
            }
            try {
                sending.begins();
            } catch (RecorderFault e) {
                throw new IllegalStateException(e);
            }
            if (ServerFact.ARCHIVES_BY_MESSAGE.isTrueFor(world.version())) {
                StreamGroup s =
                        Objects.requireNonNull(restored.world().streams().get(action.stream()));
                var half = new TreeMap<>(s.peers());
                half.replaceAll((n, c) -> new StreamGroup.Replica(c.lastSequence() / 2));
                halfRestored.add(action.stream());
                setWorld(withStream(new StreamGroup(s.id(), s.replicas(), s.tags(), half, null, true, s.change())));
                passKillPoint();
            }
            halfRestored.remove(action.stream());
            listedFromNanos.put(action.stream(), nanos + LISTING_DELAY.toNanos());
            setWorld(restored.world());
            acknowledged.put(action.stream(), action.backup().lastSequence());
            return isLostOnce(Fault.REPLIES_ARE_LOST, "restore")
                    ? Call.Reply.transientFailure("no answer")
                    : Call.Reply.success("restored");
        });
    }

    /** Returns the world with a stream that is about to be created, and has no replica yet. */
    private World with(StreamId id, int replicas) {
        return withStream(
                new StreamGroup(id, replicas, List.of(), new TreeMap<>(), null, false, StreamGroup.PeerChange.NONE));
    }

    private final class SimulatedApi implements ClusterQuery {
        private final String account;

        SimulatedApi(String account) {
            this.account = account;
        }

        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
            int quorum = json(payload).path("quorum_needed").asInt();
            return call(subject + " " + payload, () -> {
                if (isLostOnce(Fault.REQUESTS_ARE_LOST, subject)) {
                    return List.of();
                }
                Outcome outcome = applyEffects(new RescueQuorum(quorum));
                rescueNanos = nanos;
                if (isLostOnce(Fault.REPLIES_ARE_LOST, subject)) {
                    return List.of();
                }
                return world.reachableServers().stream()
                        .map(s -> outcome.isSuccess()
                                ? "{\"server\":\"" + s + "\",\"prev_quorum\":4,\"new_quorum\":" + quorum + "}"
                                : error(reason(outcome)))
                        .toList();
            });
        }

        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            if (subject.startsWith(STREAM_INFO_PREFIX)) { // changes nothing
                return world.streams()
                                .containsKey(new StreamId(account, subject.substring(STREAM_INFO_PREFIX.length())))
                        ? new Reply.Answer(
                                "{\"config\":{\"name\":\"" + subject.substring(STREAM_INFO_PREFIX.length()) + "\"}}")
                        : streamNotFound();
            }
            String what = subject + (payload.isEmpty() ? "" : " " + summarize(payload));
            return call(what, () -> {
                if (isLostOnce(Fault.REQUESTS_ARE_LOST, what)) {
                    return new Reply.TimedOut();
                }
                Optional<String> intercepted = intercept.apply(subject, payload);
                stateChanges += intercepted.isPresent() ? 1 : 0;
                Reply reply = intercepted.isPresent() ? new Reply.Answer(intercepted.get()) : respond(subject, payload);
                return isLostOnce(Fault.REPLIES_ARE_LOST, what) ? new Reply.TimedOut() : reply;
            });
        }

        private Reply respond(String subject, String payload) {
            JsonNode json = json(payload);
            int last = subject.lastIndexOf('.');
            String name = subject.substring(last + 1);
            var stream = new StreamId(account, name);
            Matcher reload = RELOAD_SUBJECT.matcher(subject);
            if (reload.matches()) {
                return reload(reload.group(1));
            }
            if (subject.equals("$JS.API.SERVER.REMOVE")) {
                return removeServer(
                        json.path("peer").asText(), json.path("peer_id").asText());
            }
            if (subject.equals("$JS.API.META.LEADER.STEPDOWN")) {
                return reply(applyEffects(new MoveMetaLeader(chooseNextLeader(
                        json, world.meta().leader(), world.meta().peersWithLog()))));
            }
            Matcher move = MOVE_SUBJECT.matcher(subject);
            if (move.matches()) {
                List<String> tags = StreamSupport.stream(json.path("tags").spliterator(), false)
                        .map(JsonNode::asText)
                        .toList();
                var source = new ServerName(json.path("server").asText());
                return reply(
                        applyEffects(new MoveReplica(new StreamId(move.group(1), name), List.of(source), 0, tags)));
            }
            StreamGroup existing = world.streams().get(stream);
            if (subject.startsWith("$JS.API.STREAM.UPDATE.") && json.has(EDITED_SETTING)) {
                edited.put(stream, json.toString());
            }
            return switch (subject.substring(0, last)) {
                case "$JS.API.STREAM.UPDATE" -> reply(applyEffects(updateAction(stream, json)));
                case "$JS.API.STREAM.LEADER.STEPDOWN" ->
                    existing == null
                            ? streamNotFound()
                            : reply(applyEffects(new MoveStreamLeader(
                                    stream, chooseNextLeader(json, existing.leader(), currentReplicas(existing)))));
                case "$JS.API.STREAM.PEER.REMOVE" ->
                    removeStreamPeer(stream, json.path("peer").asText());
                case "$JS.API.STREAM.DELETE" -> existing == null ? streamNotFound() : deleteStream(existing);
                case "$JS.API.STREAM.CREATE" -> existing == null ? createStream(stream, json) : new Reply.Answer("{}");
                default -> throw new IllegalArgumentException(subject);
            };
        }

        private Reply reload(String id) {
            if (reloadFault != null) {
                return new Reply.Answer(error(reloadFault));
            }
            ServerName server = currentSnapshot().servers().stream()
                    .filter(s -> s.now().id().equals(id))
                    .map(ServerState::name)
                    .findFirst()
                    .orElseThrow();
            return reply(applyEffects(new ConfigureServer(server, Objects.requireNonNull(written.get(server)), false)));
        }

        private Reply removeServer(String name, String id) {
            boolean member = world.meta().peers().stream()
                    .anyMatch(p -> name.isEmpty() ? id.equals(peerId(p)) : name.equals(p.text()));
            if (!member && fault == Fault.A_REMOVAL_TAKES_ANOTHER) {
                return reply(applyEffects(new RemovePeer(world.meta().peers().last())));
            }
            if (!member && world.meta().leader() != null) {
                return new Reply.Answer(error("no member (400/10044)"));
            }
            return reply(applyEffects(name.isEmpty() ? new RemovePeerId(id) : new RemovePeer(new ServerName(name))));
        }

        private Reply removeStreamPeer(StreamId stream, String nameOrId) {
            StreamGroup existing = world.streams().get(stream);
            boolean byId = ServerFact.STREAM_PEER_REMOVED_BY_ID.isTrueFor(world.version());
            Optional<ServerName> member = existing == null
                    ? Optional.empty()
                    : existing.peers().keySet().stream()
                            .filter(n -> nameOrId.equals(n.text()) || (byId && nameOrId.equals(peerId(n))))
                            .findFirst();
            return member.isEmpty()
                    ? new Reply.Answer(error("peer not a member (400/10040)"))
                    : reply(applyEffects(new RemoveStreamPeer(stream, peerId(member.get()), member.get())));
        }

        /** Deleting a stream without a reachable replica gets no response. */
        private Reply deleteStream(StreamGroup existing) {
            if (world.meta().leader() == null) {
                return new Reply.Answer(error("no leader (503/10008)"));
            }
            if (highestReachableSequence(existing) > 0 && !halfRestored.remove(existing.id())) {
                harm.add(existing.id() + " was deleted, and " + highestReachableSequence(existing)
                        + " messages with it");
            }
            boolean copied = existing.peers().keySet().stream()
                    .anyMatch(c -> world.reachableServers().contains(c));
            var rest = new TreeMap<>(world.streams());
            rest.remove(existing.id());
            acknowledged.remove(existing.id());
            setWorld(with(rest));
            return copied ? new Reply.Answer("{}") : new Reply.TimedOut();
        }

        private Reply createStream(StreamId stream, JsonNode json) {
            World without = world;
            World with = with(stream, json.path("num_replicas").asInt());
            Outcome outcome = ActionEffects.apply(new RecreateStream(stream, tags(json)), with);
            setWorld(outcome.isSuccess() ? outcome.world() : without);
            listedFromNanos.put(stream, nanos + LISTING_DELAY.toNanos());
            String origin = json.path("mirror").path("name").asText();
            if (!origin.isEmpty()) {
                mirrors.put(stream, origin);
            }
            return reply(outcome);
        }

        /** Chooses the requested successor, or else the next peer by name. */
        private List<ServerName> chooseNextLeader(
                JsonNode json, @Nullable ServerName leader, Collection<ServerName> others) {
            String preferred = json.path("placement").path("preferred").asText();
            if (!preferred.isEmpty()) {
                return List.of(new ServerName(preferred));
            }
            List<ServerName> able = others.stream()
                    .filter(s -> world.reachableServers().contains(s) && !s.equals(leader))
                    .sorted()
                    .toList();
            return able.stream()
                    .filter(s -> leader != null && s.compareTo(leader) > 0)
                    .findFirst()
                    .map(List::of)
                    .orElse(able.stream().limit(1).toList());
        }

        private List<ServerName> currentReplicas(StreamGroup s) {
            return s.peers().keySet().stream()
                    .filter(n -> Objects.requireNonNull(s.peers().get(n)).lastSequence() == highestReachableSequence(s))
                    .toList();
        }

        @Override
        public void close() {}
    }

    private static String peerId(ServerName name) {
        String label = name.text();
        return label.startsWith("(peer ") ? label.substring(6, label.length() - 1) : name.peerId();
    }

    private static ClusterQuery.Reply streamNotFound() {
        return new ClusterQuery.Reply.Answer(error("stream not found (404/10059)"));
    }

    private static ClusterQuery.Reply reply(Outcome outcome) {
        return outcome instanceof Outcome.Stuck
                ? new ClusterQuery.Reply.TimedOut()
                : new ClusterQuery.Reply.Answer(outcome.isSuccess() ? "{}" : error(reason(outcome)));
    }

    private static String error(String reason) {
        Matcher code = ERROR_CODE.matcher(reason);
        boolean found = code.find();
        return JSON.createObjectNode()
                .set(
                        "error",
                        JSON.createObjectNode()
                                .put("code", found ? Integer.parseInt(code.group(1)) : 500)
                                .put("err_code", found ? Integer.parseInt(code.group(2)) : 0)
                                .put("description", code.replaceAll("").trim()))
                .toString();
    }

    private static JsonNode json(String payload) {
        try {
            return JSON.readTree(payload.isEmpty() ? "{}" : payload);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(payload, e);
        }
    }

    private static List<String> tags(JsonNode config) {
        return StreamSupport.stream(config.path("placement").path("tags").spliterator(), false)
                .map(JsonNode::asText)
                .toList();
    }

    /** Shortens a stream configuration in the log to the setting that the request changes. */
    private static String summarize(String payload) {
        JsonNode json = json(payload);
        if (json.has("num_replicas") && !json.has("subjects")) {
            return "replicas " + json.path("num_replicas").asInt();
        }
        if (json.has(EDITED_SETTING)) {
            return EDITED_SETTING + " " + json.path(EDITED_SETTING);
        }
        return json.has("name") ? "placement " + tags(json) : payload;
    }

    /** Returns the action that a stream update amounts to. */
    private static Action updateAction(StreamId stream, JsonNode config) {
        if (config.has("num_replicas")) {
            return new ScaleStream(stream, config.path("num_replicas").asInt());
        }
        return config.has(EDITED_SETTING)
                ? new EditStream(stream, List.of(EDITED_SETTING))
                : new MoveStream(stream, tags(config));
    }
}
