package io.stretchc.recovery.run;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.AfterRecovery;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.simulate.Effects;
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
 * The simulated world behind the engine's ports. A call has the effect that the simulator proves plans with; what groups
 * do by themselves, one thing after the other, happens between looks, while clients write to every stream that has a leader.
 *
 * <p>A run can be cut off at each of its {@link #points}: from there on every port throws {@link Cut}, as nothing is done
 * any more by a process that was killed.
 */
public final class SimulatedCluster implements Cluster, Clock {
    /** Up to this sequence clients write to a stream; later they are content, so that ends can be compared. */
    static final long WRITTEN = 9;

    /** The only setting that plans of these tests edit. */
    private static final String EDITED = "max_age";

    private static final Duration RESCUE = Duration.ofMinutes(5);
    private static final Duration LONG = Duration.ofSeconds(10);
    private static final Duration LISTING = Duration.ofSeconds(5);
    /** The meta leader reports a server that was killed as offline after up to four minutes. */
    private static final Duration KNOWN_DEAD = Duration.ofMinutes(4);

    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final String INFO = "$JS.API.STREAM.INFO.";
    private static final Pattern CODE = Pattern.compile("\\((\\d{3})/(\\d+)\\)");
    private static final Pattern RELOAD = Pattern.compile("\\$SYS\\.REQ\\.SERVER\\.(.+)\\.RELOAD");
    private static final ObjectMapper JSON = new ObjectMapper();

    public final List<Entry> journal = new ArrayList<>();
    public final Driver driver = new Servers();

    /** What a look makes of the world. */
    UnaryOperator<ClusterSnapshot> shows = seen -> seen;

    Runnable beforeCall = () -> {};
    /** Responds to a request, given its subject and payload, in place of the model; empty leaves it to the model. */
    BiFunction<String, String, Optional<String>> intercept = (subject, payload) -> Optional.empty();

    /** Further streams of {@code APP} without a copy, which only a meta leader lists. */
    List<String> unlisted = List.of();

    /** Why streams of an account cannot be listed, a sentence each. */
    List<String> unseen = List.of();

    /** The announcement of another run; none when there is none. */
    @Nullable
    String otherRun;

    /** The step before whose first call the process is suspended for a while. */
    String suspendedBefore = "";

    /** How often streams without copies were asked for. */
    int lists;

    /** Why no server can be started; none when one can. */
    @Nullable
    String driverFault;

    /** What a server says to a request to reload; none when it does. */
    @Nullable
    String reloadFault;

    /** The number of restarts that were not interrupted while the server was down. */
    int completedRestarts;

    private World world;
    private Fault fault = Fault.NONE;
    private final List<String> calls = new ArrayList<>();
    private final List<Supplier<String>> log = new ArrayList<>();
    private final Set<String> harm = new TreeSet<>();
    private final Set<String> lost = new HashSet<>();
    private final Map<StreamId, Long> acknowledged = new TreeMap<>();
    private final Set<StreamId> halfRestored = new HashSet<>();
    private final Set<ServerName> emptied = new HashSet<>();
    private final Map<StreamId, Long> made = new TreeMap<>();
    private final Map<StreamId, String> mirrors = new TreeMap<>();
    private final Map<StreamId, String> edited = new TreeMap<>();
    private final Map<ServerName, List<String>> written = new TreeMap<>();
    private long nanos;
    private long rescued;
    private int points;
    private int cut = Integer.MAX_VALUE;
    private boolean dead;
    private final List<Integer> different = new ArrayList<>();
    private int counted;
    private int known = -1;
    private World lately;
    private @Nullable World shown;
    private ClusterSnapshot snapshot;
    private @Nullable World quiet;

    public SimulatedCluster(World start) {
        this.world = start;
        var streams = new TreeMap<StreamId, StreamGroup>();
        start.streams().forEach((id, s) -> streams.put(id, filled(s)));
        this.world = with(streams);
        this.lately = world;
        this.snapshot = seen();
        world.streams().forEach((id, s) -> acknowledged.put(id, held(s)));
    }

    /**
     * What the servers that are away hold, which nobody sees: as much as the others where those are a majority, and else two
     * messages more, which were acknowledged before they were lost.
     */
    private StreamGroup filled(StreamGroup s) {
        SortedSet<ServerName> here = world.here();
        boolean majority = s.elects(here);
        long unseen = majority ? held(s) : Math.max(5, held(s)) + 2;
        var copies = new TreeMap<>(s.copies());
        copies.replaceAll((n, c) -> c.equals(StreamGroup.Copy.UNSEEN) ? new StreamGroup.Copy(unseen) : c);
        return new StreamGroup(s.id(), s.replicas(), s.tags(), copies, s.leader(), s.recreated(), s.change());
    }

    /** The run was cut off. */
    static final class Cut extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Cut() {
            super(null, null, false, false);
        }
    }

    /** Cuts the next run off at its point of this number. */
    void cutAt(int point) {
        dead = false;
        points = 0;
        different.clear();
        known = -1;
        cut = point;
    }

    /** How many points the last run has had. */
    int points() {
        return points;
    }

    /**
     * Those of them at which something is different from the point before: the cluster, or what the journal makes of the
     * run. A cut between them leaves nothing else behind.
     */
    List<Integer> differentPoints() {
        return List.copyOf(different);
    }

    /** What goes wrong, beside cuts. */
    enum Fault {
        NONE,
        /** A request is lost the first time. */
        REQUESTS_ARE_LOST,
        /** A request is carried out, and its reply is lost the first time. */
        REPLIES_ARE_LOST,
        /** No real server does so: the removal of one that is no member takes another one. */
        A_REMOVAL_TAKES_ANOTHER
    }

    void has(Fault other) {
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
    List<String> written(String server) {
        return Objects.requireNonNull(written.get(new ServerName(server)));
    }

    /** A server starts or dies, and nobody of the plan did it. */
    void turns(String server, Node.State state) {
        var nodes = new TreeMap<>(world.nodes());
        nodes.computeIfPresent(
                new ServerName(server), (k, n) -> new Node(k, n.site(), n.version(), n.tags(), n.role(), state));
        World w = world;
        become(new World(
                w.declared(),
                nodes,
                w.reserves(),
                w.meta(),
                w.streams(),
                new TreeSet<>(),
                w.attested(),
                w.removed(),
                w.forgetful()));
    }

    /** Servers that were removed are members of the meta group again, and do not answer any more. */
    void takesBack(String... servers) {
        var peers = new TreeSet<>(world.meta().peers());
        Stream.of(servers)
                .map(ServerName::new)
                .filter(n -> world.removed().contains(n) && !world.here().contains(n))
                .forEach(peers::add);
        become(with(peers));
    }

    /** Somebody else stops the server for good, and removes it. */
    void isReplaced(String server) {
        turns(server, Node.State.DOWN);
        var peers = new TreeSet<>(world.meta().peers());
        peers.remove(new ServerName(server));
        become(with(peers));
    }

    /** An election gives the meta group another leader. */
    void elects(String server) {
        Meta m = world.meta();
        become(with(new Meta(m.peers(), m.size(), m.informed(), m.rescue(), m.rescued(), new ServerName(server))));
    }

    @Nullable
    ServerName leader(StreamId stream) {
        return Objects.requireNonNull(world.streams().get(stream)).leader();
    }

    /** An election gives the stream the last of its other members as leader. */
    void elects(StreamId stream) {
        StreamGroup s = Objects.requireNonNull(world.streams().get(stream));
        var others = new TreeSet<>(s.copies().keySet());
        others.remove(s.leader());
        var streams = new TreeMap<>(world.streams());
        streams.put(
                stream,
                new StreamGroup(s.id(), s.replicas(), s.tags(), s.copies(), others.last(), s.recreated(), s.change()));
        become(with(streams));
    }

    private World with(SortedSet<ServerName> peers) {
        World w = world;
        Meta m = w.meta();
        int size = m.size() + peers.size() - m.peers().size();
        long here = peers.stream().filter(n -> w.here().contains(n)).count();
        ServerName leader = here > size / 2 || !m.rescue().isEmpty() ? m.leader() : null;
        return with(new Meta(peers, size, m.informed(), m.rescue(), m.rescued(), leader));
    }

    private World with(Meta meta) {
        World w = world;
        return new World(
                w.declared(),
                w.nodes(),
                w.reserves(),
                meta,
                w.streams(),
                w.cuts(),
                w.attested(),
                w.removed(),
                w.forgetful());
    }

    /** Somebody else deletes the stream. */
    void isDeleted(StreamId stream) {
        var streams = new TreeMap<>(world.streams());
        streams.remove(stream);
        become(with(streams));
    }

    /** Time passes, and everything that happens by itself has happened. */
    void rest(Duration duration) {
        nanos += duration.toNanos();
        World before;
        do {
            before = world;
            happenings();
        } while (!world.equals(before));
    }

    private void point() {
        alive();
        if (counted != known || !world.equals(lately)) {
            different.add(points);
            known = counted;
            lately = world;
        }
        if (points++ == cut) {
            dead = true;
            throw new Cut();
        }
    }

    private void alive() {
        if (dead) {
            throw new Cut();
        }
    }

    /** The journal. */
    void record(Entry entry) {
        point();
        journal.add(entry);
        if (entry instanceof Entry.Call c && c.step().text().equals(suspendedBefore)) {
            nanos += LONG.toNanos();
        }
        boolean counts = entry instanceof Entry.Call
                || entry instanceof Entry.RepairCall
                || entry instanceof Entry.ConsumerSaved
                || entry instanceof Entry.ConsumerRestored
                || entry instanceof Entry.Send
                || entry instanceof Entry.Done;
        counted += counts ? 1 : 0;
        if (entry instanceof Entry.Done d) {
            log.add(() -> d.step() + ": " + told(d));
        }
        if (entry instanceof Entry.Note n) {
            log.add(() -> "note: " + n.text());
        }
        point();
    }

    /** Steps that are done, calls with answers that are no success, and what became of them or happened by itself. */
    String log() {
        return log.stream().map(Supplier::get).collect(Collectors.joining("\n"));
    }

    private static String told(Entry.Done d) {
        String word = switch (d.how()) {
            case CALLED -> "done";
            case HELD -> "nothing to do";
            case SEEN -> "seen";
            case DECLINED -> "declined";
            case DELETED -> "its stream was deleted";
        };
        Duration took = Duration.ofMillis(d.millis());
        return word + (took.compareTo(LONG) < 0 ? "" : ", after " + took.toSeconds() + " s");
    }

    // what happens

    private Outcome happen(Action action) {
        Outcome outcome = Effects.of(action, world);
        become(outcome.world());
        return outcome;
    }

    private void become(World now) {
        if (now.equals(world)) {
            return;
        }
        World before = world;
        log.add(() -> WorldText.changes(before, now));
        world = now;
        watch();
    }

    private void watch() {
        world.streams().forEach((id, s) -> {
            if (s.leader() != null && held(s) < acknowledged.getOrDefault(id, 0L)) {
                harm.add(id + " had messages up to " + acknowledged.get(id) + ", and is led with " + held(s));
            }
        });
    }

    /** The highest sequence that a server holds that is there; negative where none has a copy with content. */
    private long held(StreamGroup s) {
        return s.copies().entrySet().stream()
                .filter(e -> world.here().contains(e.getKey()))
                .mapToLong(e -> e.getValue().last())
                .filter(n -> n != StreamGroup.Copy.UNSEEN.last())
                .max()
                .orElse(StreamGroup.Copy.BLANK.last());
    }

    /** What must never be seen: messages that are gone, or something done twice that may be done once only. */
    Set<String> harm() {
        var all = new TreeSet<>(harm);
        acknowledged.forEach((id, last) -> {
            StreamGroup s = world.streams().get(id);
            if (last > 0 && (s == null || held(s) < last)) {
                all.add(id + " had messages up to " + last + ", and they are gone");
            }
        });
        return all;
    }

    private void happenings() {
        if (!world.meta().rescue().isEmpty() && nanos - rescued >= RESCUE.toNanos()) {
            happen(new AwaitNaturalQuorum());
        }
        if (world.equals(quiet)) {
            return;
        }
        World before = world;
        if (world.meta().leader() == null) {
            Outcome elected = Effects.of(new AwaitMetaLeader(), world);
            if (elected.fine()) {
                become(elected.world());
            }
        }
        for (StreamId id : world.streams().keySet()) {
            if (world.equals(before)
                    && !ledEmpty(Objects.requireNonNull(world.streams().get(id)))) {
                Outcome filled = Effects.of(new AwaitStream(id, 0, 0), world);
                if (filled.fine()) {
                    become(filled.world());
                }
            }
        }
        List.copyOf(world.streams().values()).forEach(this::write);
        quiet = world.equals(before) ? world : null;
    }

    /** An empty leader never takes the messages that its followers have. */
    private boolean ledEmpty(StreamGroup s) {
        return s.leader() != null
                && s.copies().getOrDefault(s.leader(), StreamGroup.Copy.BLANK).last() == 0
                && held(s) > 0;
    }

    /**
     * A client writes a message: it is acknowledged when most members have it. Nobody writes to a stream that came back
     * empty before it was made anew or restored.
     */
    private void write(StreamGroup s) {
        long last = held(s);
        var copies = new TreeMap<>(s.copies());
        copies.replaceAll((n, c) -> world.here().contains(n) && c.last() == last ? new StreamGroup.Copy(last + 1) : c);
        long have = copies.values().stream().filter(c -> c.last() == last + 1).count();
        if (s.leader() == null || (last <= 0 && !s.recreated()) || last >= WRITTEN || have * 2 <= copies.size()) {
            return;
        }
        acknowledged.put(s.id(), last + 1);
        world = changed(new StreamGroup(s.id(), s.replicas(), s.tags(), copies, s.leader(), s.recreated(), s.change()));
    }

    private World changed(StreamGroup s) {
        var all = new TreeMap<>(world.streams());
        all.put(s.id(), s);
        return with(all);
    }

    private World with(SortedMap<StreamId, StreamGroup> streams) {
        World w = world;
        return new World(
                w.declared(),
                w.nodes(),
                w.reserves(),
                w.meta(),
                streams,
                w.cuts(),
                w.attested(),
                w.removed(),
                w.forgetful());
    }

    // time

    @Override
    public Instant now() {
        alive();
        return Instant.EPOCH.plusNanos(nanos);
    }

    @Override
    public long nanos() {
        alive();
        return nanos;
    }

    @Override
    public void pause(Duration duration) {
        alive();
        nanos += duration.toNanos();
    }

    // what is seen

    @Override
    public ClusterSnapshot look() {
        point();
        nanos += LOOK.toNanos();
        happenings();
        return shows.apply(seen());
    }

    /** The world as it answers now; what was made a moment ago is not listed yet. */
    private ClusterSnapshot seen() {
        if (!world.equals(shown)) {
            snapshot = AfterRecovery.look(world);
            shown = world;
        }
        ClusterSnapshot s = nanos < KNOWN_DEAD.toNanos() ? snapshot : AfterRecovery.later(snapshot);
        List<StreamState> listed = s.streams().stream()
                .filter(st -> nanos >= made.getOrDefault(new StreamId(st.account(), st.name()), 0L))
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
    public Unheld unheld() {
        point();
        lists++;
        StreamState any = seen().streams().get(0);
        var nothing = new StreamState.Now(null, List.of());
        var without = new ArrayList<>(seen().streams());
        without.removeIf(s -> !s.now().copies().isEmpty());
        unlisted.forEach(
                name -> without.add(new StreamState("APP", name, any.config(), List.of(), List.of(), nothing)));
        return new Unheld(without, unseen);
    }

    // what drivers do

    /** A call: a run can be cut off before it is carried out, and after it, before its reply. */
    private <T> T call(String what, Supplier<T> effect) {
        point();
        beforeCall.run();
        calls.add(what);
        log.add(() -> "  > " + what);
        T reply = effect.get();
        String answer = answer(reply);
        if (!answer.isEmpty()) {
            log.add(() -> "  < " + answer);
        }
        point();
        return reply;
    }

    /** Describes a failed reply for the log; empty for a success. */
    private static String answer(Object reply) {
        if (reply instanceof ClusterQuery.Reply.Answer response) {
            return response.error().map(JetStreamApiError::text).orElse("");
        }
        if (reply instanceof ClusterQuery.Reply.TimedOut) {
            return "no answer";
        }
        if (reply instanceof Driver.Outcome.Failed failed) {
            return failed.why();
        }
        return reply instanceof Call.Reply callReply && !callReply.good() ? callReply.text() : "";
    }

    /** Whether the first request of this kind is lost, or its reply. */
    private boolean loses(Fault kind, String what) {
        return fault == kind && lost.add(what);
    }

    private static String reason(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused
                ? refused.reason()
                : outcome instanceof Outcome.Stuck stuck ? stuck.reason() : "";
    }

    private final class Servers implements Driver {
        @Override
        public Driver.Outcome start(StartServer action) {
            return call("start " + action.server() + (action.blank() ? ", with an empty store" : ""), () -> {
                if (driverFault != null) {
                    return new Driver.Outcome.Failed(driverFault);
                }
                boolean down = !runs(action.server());
                Driver.Outcome outcome = acted(happen(action), "started");
                if (down && outcome instanceof Driver.Outcome.Acted) {
                    if (action.blank() && !emptied.add(action.server())) {
                        harm.add(action.server() + " was emptied twice");
                    }
                }
                return outcome;
            });
        }

        private Driver.Outcome acted(io.stretchc.recovery.simulate.Outcome outcome, String what) {
            return outcome.fine() ? new Driver.Outcome.Acted(what) : new Driver.Outcome.Failed(reason(outcome));
        }

        private boolean runs(ServerName server) {
            Node node = world.nodes().get(server);
            return node != null && node.state() != Node.State.DOWN;
        }

        @Override
        public Driver.Outcome stop(StopServer action) {
            return call("stop " + action.server(), () -> acted(happen(action), "stopped"));
        }

        /** A run can be cut off while the server is down. */
        @Override
        public Driver.Outcome restart(RestartServer action, boolean answers) {
            return call("restart " + action.server(), () -> restarted(action, action.server(), action.role()));
        }

        private Driver.Outcome restarted(Action action, ServerName server, Role role) {
            var outcome = Effects.of(action, world);
            if (!outcome.fine()) {
                return new Driver.Outcome.Failed(reason(outcome));
            }
            happen(new StopServer(server, role));
            point();
            become(outcome.world());
            if (written.containsKey(server)) {
                happen(new ConfigureServer(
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
                happen(new ConfigureServer(server, Objects.requireNonNull(written.get(server)), false));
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

    // what servers answer

    @Override
    public ClusterQuery system() {
        alive();
        return new Api("");
    }

    @Override
    public Optional<ClusterQuery> account(String name) {
        alive();
        return Optional.of(new Api(name));
    }

    /** From 2.15 on a server stores what comes as it comes, and a run can be cut off when half of it has come. */
    @Override
    public Call.Reply restore(RestoreStream action, Sending sending) {
        return call("$JS.API.STREAM.RESTORE." + action.stream().name(), () -> {
            if (loses(Fault.REQUESTS_ARE_LOST, "restore")) {
                return Call.Reply.passing("no answer");
            }
            if (world.streams().containsKey(action.stream())) {
                return Call.Reply.fatal("400/10058 stream name already in use");
            }
            Outcome whole = Effects.of(action, with(action.stream(), action.replicas()));
            if (!whole.fine()) {
                return Call.Reply.passing(reason(whole));
            }
            try {
                sending.begins();
            } catch (RecorderFault e) {
                throw new IllegalStateException(e);
            }
            if (ServerFact.ARCHIVES_BY_MESSAGE.isTrueFor(world.version())) {
                StreamGroup s = Objects.requireNonNull(whole.world().streams().get(action.stream()));
                var half = new TreeMap<>(s.copies());
                half.replaceAll((n, c) -> new StreamGroup.Copy(c.last() / 2));
                halfRestored.add(action.stream());
                become(changed(new StreamGroup(s.id(), s.replicas(), s.tags(), half, null, true, s.change())));
                point();
            }
            halfRestored.remove(action.stream());
            made.put(action.stream(), nanos + LISTING.toNanos());
            become(whole.world());
            acknowledged.put(action.stream(), action.backup().lastSequence());
            return loses(Fault.REPLIES_ARE_LOST, "restore")
                    ? Call.Reply.passing("no answer")
                    : Call.Reply.good("restored");
        });
    }

    /** With a stream of which nobody has a copy, which is about to be made. */
    private World with(StreamId id, int replicas) {
        return changed(new StreamGroup(id, replicas, List.of(), new TreeMap<>(), null, false, StreamGroup.Change.NONE));
    }

    private final class Api implements ClusterQuery {
        private final String account;

        Api(String account) {
            this.account = account;
        }

        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
            int quorum = json(payload).path("quorum_needed").asInt();
            return call(subject + " " + payload, () -> {
                if (loses(Fault.REQUESTS_ARE_LOST, subject)) {
                    return List.of();
                }
                Outcome outcome = happen(new RescueQuorum(quorum));
                rescued = nanos;
                if (loses(Fault.REPLIES_ARE_LOST, subject)) {
                    return List.of();
                }
                return world.here().stream()
                        .map(s -> outcome.fine()
                                ? "{\"server\":\"" + s + "\",\"prev_quorum\":4,\"new_quorum\":" + quorum + "}"
                                : error(reason(outcome)))
                        .toList();
            });
        }

        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            if (subject.startsWith(INFO)) { // changes nothing
                return world.streams().containsKey(new StreamId(account, subject.substring(INFO.length())))
                        ? new Reply.Answer("{\"config\":{\"name\":\"" + subject.substring(INFO.length()) + "\"}}")
                        : missing();
            }
            String what = subject + (payload.isEmpty() ? "" : " " + brief(payload));
            return call(what, () -> {
                if (loses(Fault.REQUESTS_ARE_LOST, what)) {
                    return new Reply.TimedOut();
                }
                Optional<String> intercepted = intercept.apply(subject, payload);
                counted += intercepted.isPresent() ? 1 : 0;
                Reply reply = intercepted.isPresent() ? new Reply.Answer(intercepted.get()) : replied(subject, payload);
                return loses(Fault.REPLIES_ARE_LOST, what) ? new Reply.TimedOut() : reply;
            });
        }

        private Reply replied(String subject, String payload) {
            JsonNode json = json(payload);
            int last = subject.lastIndexOf('.');
            String name = subject.substring(last + 1);
            var stream = new StreamId(account, name);
            Matcher reload = RELOAD.matcher(subject);
            if (reload.matches()) {
                return reloaded(reload.group(1));
            }
            if (subject.equals("$JS.API.SERVER.REMOVE")) {
                return removed(json.path("peer").asText(), json.path("peer_id").asText());
            }
            if (subject.equals("$JS.API.META.LEADER.STEPDOWN")) {
                return reply(happen(new MoveMetaLeader(
                        next(json, world.meta().leader(), world.meta().informed()))));
            }
            StreamGroup there = world.streams().get(stream);
            if (subject.startsWith("$JS.API.STREAM.UPDATE.") && json.has(EDITED)) {
                edited.put(stream, json.toString());
            }
            return switch (subject.substring(0, last)) {
                case "$JS.API.STREAM.UPDATE" ->
                    reply(happen(
                            json.has("num_replicas")
                                    ? new ScaleStream(
                                            stream, json.path("num_replicas").asInt())
                                    : json.has(EDITED)
                                            ? new EditStream(stream, List.of(EDITED))
                                            : new MoveStream(stream, tags(json))));
                case "$JS.API.STREAM.LEADER.STEPDOWN" ->
                    there == null
                            ? missing()
                            : reply(happen(new MoveStreamLeader(stream, next(json, there.leader(), current(there)))));
                case "$JS.API.STREAM.PEER.REMOVE" ->
                    left(stream, json.path("peer").asText());
                case "$JS.API.STREAM.DELETE" -> there == null ? missing() : deleted(there);
                case "$JS.API.STREAM.CREATE" -> there == null ? created(stream, json) : new Reply.Answer("{}");
                default -> throw new IllegalArgumentException(subject);
            };
        }

        private Reply reloaded(String id) {
            if (reloadFault != null) {
                return new Reply.Answer(error(reloadFault));
            }
            ServerName server = seen().servers().stream()
                    .filter(s -> s.now().id().equals(id))
                    .map(ServerState::name)
                    .findFirst()
                    .orElseThrow();
            return reply(happen(new ConfigureServer(server, Objects.requireNonNull(written.get(server)), false)));
        }

        private Reply removed(String name, String id) {
            boolean member = world.meta().peers().stream()
                    .anyMatch(p -> name.isEmpty() ? id.equals(peerId(p)) : name.equals(p.text()));
            if (!member && fault == Fault.A_REMOVAL_TAKES_ANOTHER) {
                return reply(happen(new RemovePeer(world.meta().peers().last())));
            }
            if (!member && world.meta().leader() != null) {
                return new Reply.Answer(error("no member (400/10044)"));
            }
            return reply(happen(name.isEmpty() ? new RemovePeerId(id) : new RemovePeer(new ServerName(name))));
        }

        private Reply left(StreamId stream, String nameOrId) {
            StreamGroup there = world.streams().get(stream);
            boolean byId = ServerFact.STREAM_PEER_REMOVED_BY_ID.isTrueFor(world.version());
            Optional<ServerName> member = there == null
                    ? Optional.empty()
                    : there.copies().keySet().stream()
                            .filter(n -> nameOrId.equals(n.text()) || (byId && nameOrId.equals(peerId(n))))
                            .findFirst();
            return member.isEmpty()
                    ? new Reply.Answer(error("peer not a member (400/10040)"))
                    : reply(happen(new RemoveStreamPeer(stream, peerId(member.get()), member.get())));
        }

        /** Of a stream without a copy nobody is there to say so. */
        private Reply deleted(StreamGroup there) {
            if (world.meta().leader() == null) {
                return new Reply.Answer(error("no leader (503/10008)"));
            }
            if (held(there) > 0 && !halfRestored.remove(there.id())) {
                harm.add(there.id() + " was deleted, and " + held(there) + " messages with it");
            }
            boolean copied =
                    there.copies().keySet().stream().anyMatch(c -> world.here().contains(c));
            var rest = new TreeMap<>(world.streams());
            rest.remove(there.id());
            acknowledged.remove(there.id());
            become(with(rest));
            return copied ? new Reply.Answer("{}") : new Reply.TimedOut();
        }

        private Reply created(StreamId stream, JsonNode json) {
            World without = world;
            World with = with(stream, json.path("num_replicas").asInt());
            Outcome outcome = Effects.of(new RecreateStream(stream, tags(json)), with);
            become(outcome.fine() ? outcome.world() : without);
            made.put(stream, nanos + LISTING.toNanos());
            String origin = json.path("mirror").path("name").asText();
            if (!origin.isEmpty()) {
                mirrors.put(stream, origin);
            }
            return reply(outcome);
        }

        /** Who leads next: the one that is asked for, else another one, in turn. */
        private List<ServerName> next(JsonNode json, @Nullable ServerName leader, Collection<ServerName> others) {
            String preferred = json.path("placement").path("preferred").asText();
            if (!preferred.isEmpty()) {
                return List.of(new ServerName(preferred));
            }
            List<ServerName> able = others.stream()
                    .filter(s -> world.here().contains(s) && !s.equals(leader))
                    .sorted()
                    .toList();
            return able.stream()
                    .filter(s -> leader != null && s.compareTo(leader) > 0)
                    .findFirst()
                    .map(List::of)
                    .orElse(able.stream().limit(1).toList());
        }

        private List<ServerName> current(StreamGroup s) {
            return s.copies().keySet().stream()
                    .filter(n -> Objects.requireNonNull(s.copies().get(n)).last() == held(s))
                    .toList();
        }

        @Override
        public void close() {}
    }

    private static String peerId(ServerName name) {
        String label = name.text();
        return label.startsWith("(peer ") ? label.substring(6, label.length() - 1) : name.peerId();
    }

    private static ClusterQuery.Reply missing() {
        return new ClusterQuery.Reply.Answer(error("stream not found (404/10059)"));
    }

    private static ClusterQuery.Reply reply(Outcome outcome) {
        return outcome instanceof Outcome.Stuck
                ? new ClusterQuery.Reply.TimedOut()
                : new ClusterQuery.Reply.Answer(outcome.fine() ? "{}" : error(reason(outcome)));
    }

    private static String error(String reason) {
        Matcher code = CODE.matcher(reason);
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

    /** Of a configuration only the placement is worth reading. */
    private static String brief(String payload) {
        JsonNode json = json(payload);
        return json.has("num_replicas") && !json.has("subjects")
                ? "replicas " + json.path("num_replicas").asInt()
                : json.has(EDITED)
                        ? EDITED + " " + json.path(EDITED)
                        : json.has("name") ? "placement " + tags(json) : payload;
    }
}
