package io.stretchc.recovery.run;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.probe.RaftGroupProbe.Undercount;
import io.stretchc.cluster.served.AssetId;
import io.stretchc.cluster.served.ClientDeletion;
import io.stretchc.cluster.served.Logins;
import io.stretchc.cluster.served.Reading;
import io.stretchc.cluster.served.Removals;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerDeletion;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.flow.StreamContents;
import io.stretchc.recovery.simulate.Meta;
import io.stretchc.recovery.simulate.Node;
import io.stretchc.recovery.simulate.StreamGroup;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.simulate.WorldChanges;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster, driver, journal and clock for the engine, backed by {@link SimulatedServers}. Elections and replication
 * advance one event per snapshot. Calls reach the servers through a {@link Network}.
 *
 * <p>A run passes a kill point before and after each call and journal entry, and before each snapshot. From the point
 * given to {@link #killAt} on, every method that the engine uses throws {@link KilledException}, as if the process had
 * died.
 */
public final class SimulatedCluster implements Cluster, Clock {
    private static final Duration LONG_DELAY = Duration.ofSeconds(10);
    private static final Duration SNAPSHOT_TIME = Duration.ofSeconds(1);
    private static final Duration RESTORE_TIMEOUT = Duration.ofSeconds(4);

    public final List<Entry> journal = new ArrayList<>();
    public final Driver driver;
    final Timeline timeline = new Timeline();
    public final SimulatedServers servers;

    Network network = Network.PERFECT;

    /** Runs at each kill point that the run survives. */
    public Runnable atKillPoint = () -> {};

    /** Runs before each snapshot. */
    public Runnable backgroundActivity;

    /** Alters each snapshot, to show states that the simulator does not model. */
    public UnaryOperator<ClusterSnapshot> snapshotFilter = seen -> seen;

    public Runnable beforeCall = () -> {};
    /** Responds to a request, given its subject and payload, in place of the model; empty leaves it to the model. */
    BiFunction<String, String, Optional<String>> intercept = (subject, payload) -> Optional.empty();

    /** The number of entries that the meta leader has yet to apply. */
    public long metaBacklog;

    /** Further streams of {@code APP} that have no replica, and that only a meta leader lists. */
    List<String> streamsWithoutReplica = List.of();

    /** Why streams of an account cannot be listed, a sentence each. */
    List<String> unlistableAccounts = List.of();

    /** Describes another run that holds the lock; null if there is none. */
    @Nullable
    public String otherRun;

    /** The purges and deletions of clients that a run overhears. */
    final Map<AssetId, List<ClientDeletion>> clientDeletions = new HashMap<>();

    /** What the probes for miscounted peers find. */
    UnaryOperator<ClusterSnapshot> enlargedGroups = UnaryOperator.identity();

    Function<ClusterSnapshot, List<ReplicaGroup>> undercountedGroups = snapshot -> List.of();

    List<Gap> peerCountGaps = List.of();

    boolean reportsPeerCounts = true;

    /** The step before whose first call the process is suspended for a while. */
    String suspendedBefore = "";

    /** The messages of the streams; null if they are not simulated. */
    public StreamContents.@Nullable Provider contents;

    /** What the client port of every server does. */
    public Logins logins = Logins.UNKNOWN;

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
    public int completedRestarts;

    /** The accounts in which the watch of deletions cannot connect. */
    public Set<String> unwatchedAccounts = Set.of();

    /** The accounts to which the run has no connection. */
    public Set<String> accountsWithoutCredentials = Set.of();

    /** The deletions by clients that the run has heard. */
    final List<ConsumerDeletion> consumerDeletions = new ArrayList<>();

    /** What applications have asked to delete. */
    final Set<AssetId> deletedByClients = new HashSet<>();

    final Set<String> rebootedHosts = new HashSet<>();

    /** A planted fault that no real server has: removing a server that is no member removes another one. */
    boolean removesAnotherServer;

    private final SimulatedApi api;
    private volatile List<StreamState> latestStreams = List.of();
    private final List<String> calls = new ArrayList<>();
    private final List<Supplier<String>> log = new ArrayList<>();
    private int points;
    private int killPoint = Integer.MAX_VALUE;
    private boolean isKilled;
    private final List<Integer> distinctPoints = new ArrayList<>();
    private int stateChanges;
    private int stateChangesAtLastPoint = -1;
    private World worldAtLastPoint;

    public SimulatedCluster(World start) {
        this.servers = new SimulatedServers(start, timeline, log::add);
        this.worldAtLastPoint = servers.world();
        this.backgroundActivity = servers::advance;
        this.driver = new SimulatedDriver(this, servers);
        this.api = new SimulatedApi(this, servers);
    }

    // Kill points

    /** Thrown from the kill point on. */
    public static final class KilledException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        KilledException() {
            super(null, null, false, false);
        }
    }

    /** Kills the next run at the given kill point. */
    public void killAt(int point) {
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

    void passKillPoint() {
        throwIfKilled();
        if (stateChanges != stateChangesAtLastPoint || !world().equals(worldAtLastPoint)) {
            distinctPoints.add(points);
            stateChangesAtLastPoint = stateChanges;
            worldAtLastPoint = world();
        }
        if (points++ == killPoint) {
            isKilled = true;
            throw new KilledException();
        }
        atKillPoint.run();
    }

    private void throwIfKilled() {
        if (isKilled) {
            throw new KilledException();
        }
    }

    // State, and changes outside the plan

    public World world() {
        return servers.world();
    }

    /** See {@link SimulatedServers#harm}. */
    public Set<String> harm() {
        return servers.harm();
    }

    /** All calls, in their order. */
    public List<String> calls() {
        return calls;
    }

    /** The tags in the file of a server. */
    List<String> writtenTags(String server) {
        return servers.writtenTags(new ServerName(server));
    }

    /** Starts or kills a server. Unlike after {@link SimulatedServers#crash}, no Raft group has noticed that yet. */
    public void setServerState(String server, Node.State state) {
        servers.set(WorldChanges.withState(world(), servers.node(new ServerName(server)), state));
    }

    /** Makes removed servers members of the meta group again, while they stay unreachable. */
    void rejoin(String... names) {
        var peers = new TreeSet<>(world().meta().peers());
        Stream.of(names)
                .map(ServerName::new)
                .filter(name -> world().removed().contains(name)
                        && !world().reachableServers().contains(name))
                .forEach(peers::add);
        setMetaPeers(peers);
    }

    /** Stops a server permanently and removes it. */
    public void removeExternally(String server) {
        setServerState(server, Node.State.DOWN);
        var peers = new TreeSet<>(world().meta().peers());
        peers.remove(new ServerName(server));
        setMetaPeers(peers);
    }

    private void setMetaPeers(SortedSet<ServerName> peers) {
        Meta meta = world().meta();
        int size = meta.size() + peers.size() - meta.peers().size();
        long reachable = peers.stream()
                .filter(peer -> world().reachableServers().contains(peer))
                .count();
        ServerName leader = reachable > size / 2 || !meta.loweredQuorums().isEmpty() ? meta.leader() : null;
        servers.set(WorldChanges.with(
                world(), new Meta(peers, size, meta.peersWithLog(), meta.loweredQuorums(), meta.wasRescued(), leader)));
    }

    /** An election gives the meta group another leader. */
    public void elects(String server) {
        servers.set(WorldChanges.withMetaLeader(world(), new ServerName(server)));
    }

    public @Nullable ServerName leader(StreamId stream) {
        return servers.stream(stream).orElseThrow().leader();
    }

    /** An election gives the stream the last of its other members as leader. */
    void elects(StreamId id) {
        StreamGroup stream = servers.stream(id).orElseThrow();
        var others = new TreeSet<>(stream.peers().keySet());
        others.remove(stream.leader());
        servers.set(WorldChanges.withLeader(world(), stream, others.last()));
    }

    /** Somebody else deletes the stream. */
    public void deleteExternally(StreamId stream) {
        servers.delete(stream);
    }

    /** Advances the clock, and lets all elections and replication finish. */
    public void passTime(Duration duration) {
        timeline.advance(duration);
        servers.settle();
    }

    // Journal and log

    /** Appends an entry to the journal. */
    void record(Entry entry) {
        passKillPoint();
        journal.add(entry);
        if (entry instanceof Entry.Call c && c.step().text().equals(suspendedBefore)) {
            timeline.advance(LONG_DELAY);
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
        if (entry instanceof Entry.Successor successor) {
            log.add(() -> "successor: " + successor.reason());
        }
        if (entry instanceof Entry.Note n) {
            log.add(() -> "note: " + n.text());
        }
        passKillPoint();
    }

    /** Returns the log of finished steps, calls, failed replies and changes of the cluster. */
    public String log() {
        return log.stream().map(Supplier::get).filter(line -> !line.isEmpty()).collect(Collectors.joining("\n"));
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

    /** Adds a line to the log. */
    void log(String line) {
        log.add(() -> line);
    }

    // Clock

    @Override
    public Instant now() {
        return Instant.EPOCH.plusNanos(nanos());
    }

    @Override
    public long nanos() {
        throwIfKilled();
        return timeline.nanos();
    }

    @Override
    public void pause(Duration duration) {
        throwIfKilled();
        timeline.advance(duration);
    }

    // Observation

    @Override
    public ClusterSnapshot look() {
        ClusterSnapshot snapshot = takeSnapshot();
        latestStreams = snapshot.streams();
        return snapshot;
    }

    private ClusterSnapshot takeSnapshot() {
        passKillPoint();
        pause(SNAPSHOT_TIME);
        backgroundActivity.run();
        return snapshotFilter.apply(servers.snapshot());
    }

    @Override
    public Optional<String> otherRun() {
        return Optional.ofNullable(otherRun);
    }

    @Override
    public LostStreams findLostStreams() throws QueryFault {
        passKillPoint();
        if (listingFails) {
            throw QueryFault.unreachable("The streams cannot be listed.");
        }
        listingCount++;
        List<StreamState> all = servers.snapshot().streams();
        var nothing = new StreamState.Live(null, List.of());
        var without = new ArrayList<>(all);
        without.removeIf(stream -> !stream.live().replicas().isEmpty());
        streamsWithoutReplica.forEach(
                name -> without.add(new StreamState("APP", name, all.get(0).config(), List.of(), List.of(), nothing)));
        return new LostStreams(without, unlistableAccounts);
    }

    @Override
    public Optional<StreamContents.Provider> streamContents() {
        return Optional.ofNullable(contents);
    }

    @Override
    public List<ConsumerDeletion> consumerDeletions() {
        return List.copyOf(consumerDeletions);
    }

    @Override
    public Set<String> accountsWithUnheardDeletions() {
        return unwatchedAccounts;
    }

    @Override
    public long metaBacklog(ServerState server) {
        return metaBacklog;
    }

    // Calls

    /** Performs a call that cannot be lost, with a kill point before its effect and one before its reply. */
    <T> T call(String what, Supplier<T> effect) {
        network.transmit();
        passKillPoint();
        beforeCall.run();
        calls.add(what);
        log("  > " + what);
        T reply = effect.get();
        String failure = describeFailure(reply);
        if (!failure.isEmpty()) {
            log("  < " + failure);
        }
        passKillPoint();
        network.transmit();
        return reply;
    }

    /** Performs a call whose request or reply the network may lose. It then ends with {@code unanswered}. */
    private <T> T request(String what, Duration timeout, T unanswered, Supplier<T> effect) {
        Network.Loss loss = network.chooseLoss(what);
        T reply = call(what, () -> {
            T response = loss == Network.Loss.REQUEST ? unanswered : effect.get();
            return loss == Network.Loss.REPLY ? unanswered : response;
        });
        if (reply.equals(unanswered)) {
            network.await(timeout);
        }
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

    @Override
    public ClusterQuery system() {
        throwIfKilled();
        return new Connection("");
    }

    @Override
    public Optional<ClusterQuery> account(String name) {
        throwIfKilled();
        return accountsWithoutCredentials.contains(name) ? Optional.empty() : Optional.of(new Connection(name));
    }

    @Override
    public Call.Reply restore(RestoreStream action, Sending sending) {
        return request(
                "$JS.API.STREAM.RESTORE." + action.stream().name(),
                RESTORE_TIMEOUT,
                Call.Reply.transientFailure("no answer"),
                () -> api.restore(action, sending));
    }

    private final class Connection implements ClusterQuery {
        private final String account;

        Connection(String account) {
            this.account = account;
        }

        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
            return request(subject + " " + payload, deadline, List.of(), () -> api.rescue(payload));
        }

        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            if (subject.endsWith(".JSZ")) { // sent from several threads, so it must not use the seeded network
                return SimulatedApi.reportIdleStreams(latestStreams, subject, payload);
            }
            if (SimulatedApi.onlyReads(subject)) { // no call
                network.transmit();
                return api.respond(account, subject, payload);
            }
            return request(api.describe(account, subject, payload), deadline, new Reply.TimedOut(), () -> {
                Optional<String> intercepted = intercept.apply(subject, payload);
                stateChanges += intercepted.isPresent() ? 1 : 0;
                return intercepted.isPresent()
                        ? new Reply.Answer(intercepted.get())
                        : api.respond(account, subject, payload);
            });
        }

        @Override
        public void close() {}
    }

    @Override
    public Reading readServed(ServerState server) {
        return SimulatedServed.read(server, latestStreams);
    }

    @Override
    public Logins tryLogins(ServerName server) {
        return logins;
    }

    @Override
    public Removals removals() {
        return new Removals(
                Removals.Coverage.PARTIAL,
                Set.copyOf(deletedByClients),
                Set.of(),
                Set.of(),
                Map.copyOf(clientDeletions));
    }

    @Override
    public ClusterSnapshot withEnlargedGroups(ClusterSnapshot snapshot) {
        return enlargedGroups.apply(snapshot);
    }

    @Override
    public Undercount countPeers(List<ReplicaGroup> groups, ClusterSnapshot snapshot) throws QueryFault {
        if (!reportsPeerCounts) {
            throw QueryFault.lost("A server did not report its Raft groups.");
        }
        return new Undercount(undercountedGroups.apply(snapshot), peerCountGaps);
    }
}
