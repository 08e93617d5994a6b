package io.stretchc.cluster.status;

import com.fasterxml.jackson.databind.node.TextNode;
import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ComparedReplicas;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MessageFlow;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.ServerState.MetaView;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.assessment.StatusReader;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A mutable fake cluster into which a test introduces defects. It starts as a healthy {@link Topologies#STRETCH}: six
 * servers, led by {@code emea_1}, and the stream {@code foo} on {@code emea_1}, {@code us_1} and {@code us_2} with a
 * consumer.
 */
public final class ClusterFixture {
    public static final ResolvedTopology TOPOLOGY = Topologies.resolve(Topologies.STRETCH);

    private final Map<String, Server> servers = new TreeMap<>();
    private final Map<String, Stream> streams = new TreeMap<>();
    private final List<String> members = new ArrayList<>();
    private final List<String> claims = new ArrayList<>();
    private final List<Gap> gaps = new ArrayList<>();
    private final List<String> offline = new ArrayList<>();
    private final List<AccountState> accounts = new ArrayList<>();
    private String cluster = "STRETCH";
    private boolean isMetaLogSaved = true;
    private int size = 6;
    private boolean rescue;
    private final List<String> partitioned = new ArrayList<>();
    private final List<String> empty = new ArrayList<>();
    private int needed;

    /** The time since the meta leader heard from its members; zero if it never did. */
    private Duration lastHeartbeat = Duration.ZERO;

    private ClusterFixture() {}

    public static ClusterFixture healthy() {
        return of(TOPOLOGY).with("foo", new Stream("emea_1", "us_1", "us_2"));
    }

    /** The healthy cluster of a topology, without streams. Its first server leads the meta group. */
    public static ClusterFixture of(ResolvedTopology topology) {
        var world = new ClusterFixture();
        topology.backbone().servers().forEach(s -> world.servers.put(s.name().text(), new Server(s.tags())));
        ServerVersion version = topology.backbone().version();
        if (version != null) {
            world.servers.values().forEach(s -> s.version = version.toString());
        }
        world.members.addAll(world.servers.keySet());
        world.cluster = topology.backbone().name();
        world.size = world.members.size();
        world.claims.add(world.members.get(0));
        return world;
    }

    /** The state that a server reports. */
    public static final class Server {
        public List<String> tags;
        public String version = "2.10.27";
        public JetStream jetstream = JetStream.ENABLED;
        public @Nullable String digest;
        public @Nullable List<String> fingerprints;
        public @Nullable String configured = "2026-01-01T00:00:00Z";
        public @Nullable String settings;
        /** Set if it belongs to another cluster that shares the meta group. */
        public @Nullable String cluster;
        /** File storage in use. It is full unless {@link #limit} is higher. */
        public long storage;

        /** Memory storage in use. Any value above zero makes it full. */
        public long memory;

        public long limit;
        public ServerState.@Nullable Links links;
        public @Nullable ServerLimits limits;
        public @Nullable ServerHealth health;

        Server(List<String> tags) {
            this.tags = tags;
        }
    }

    /** The state of a stream. */
    public static final class Stream {
        public String account = "APP";
        public @Nullable String leader;
        public List<String> members;
        public List<String> behind = new ArrayList<>();
        public long lag = 4000;
        /** Members that lag by a few entries but keep up. */
        public List<String> following = new ArrayList<>();

        /** Members that have all Raft entries, but do not reach the leader's last sequence. */
        public List<String> lackingMessages = new ArrayList<>();
        /** Members whose last message has the timestamp of the leader's. */
        public List<String> renumbered = new ArrayList<>();

        public TreeMap<String, Long> messages = new TreeMap<>();
        public int replicas = 3;
        public List<String> placement = List.of("ha:1");
        public List<String> subjects = List.of("foo.>");
        public String retention = "limits";
        public String storage = "file";
        public @Nullable Boolean listed = true;
        /** The first sequence of each replica. */
        public long first = 1;

        /** Members whose replica has discarded all its messages. */
        public List<String> discarded = new ArrayList<>();

        /** How many messages each replica lacks between its first and last. */
        public Map<String, Long> gaps = new TreeMap<>();

        public @Nullable ComparedReplicas comparison;
        public List<EnlargedGroup> enlargedGroups = List.of();
        public @Nullable Instant created;
        public @Nullable String raftGroup;
        public @Nullable Instant firstMessageTime;
        public long ackPending = 2;
        public boolean consumerStalled;
        public long ackFloor = 3;
        public long delivered = 5;
        public List<String> consumerMembers;
        public int consumerReplicas;
        public String more = "";
        public boolean consumer = true;
        public String consumerConfig = "{}";
        public boolean consumerLed = true;

        /** The time since the leader heard from the other members; zero if it never did. */
        public Duration heard = Duration.ZERO;
        /** Consumers that only the meta leader knows. */
        public List<String> unseen = new ArrayList<>();
        /** The reason that servers give for not serving it. */
        public @Nullable String refused;

        public List<StreamState.Origin> origins = new ArrayList<>();
        public @Nullable MessageFlow flow;

        public Stream(String leader, String... others) {
            this.leader = leader;
            members = new ArrayList<>(List.of(others));
            members.add(leader);
            members.forEach(m -> messages.put(m, 5L));
            consumerMembers = members;
        }
    }

    public Server server(String name) {
        return Objects.requireNonNull(servers.get(name), name);
    }

    public Stream stream(String name) {
        return Objects.requireNonNull(streams.get(name), name);
    }

    public ClusterFixture with(String name, Stream stream) {
        streams.put(name, stream);
        return this;
    }

    public ClusterFixture without(String name) {
        streams.remove(name);
        return this;
    }

    /** Starts a standby or undeclared server, and makes it a member of the meta group. */
    public ClusterFixture joined(String name) {
        started(name);
        members.add(name);
        size++;
        return this;
    }

    /** Adds a server of another cluster to the meta group. */
    public ClusterFixture partner(String name, String of) {
        joined(name);
        server(name).cluster = of;
        return this;
    }

    /** Starts a server without making it a member. */
    public ClusterFixture started(String name) {
        ClusterModel cluster = TOPOLOGY.backbone();
        List<String> tags = cluster.standbys().stream()
                .filter(r -> r.name().text().equals(name))
                .map(ServerModel::tags)
                .findFirst()
                .orElse(List.of());
        servers.put(name, new Server(tags));
        return this;
    }

    /** Partitions servers from the cluster; they still accept connections. */
    public ClusterFixture partitioned(String... names) {
        killed(names);
        partitioned.addAll(List.of(names));
        return this;
    }

    /** Kills servers as with SIGKILL: they do not respond, but the others still report them as current. */
    public ClusterFixture killed(String... names) {
        for (String name : names) {
            servers.remove(name);
            claims.remove(name);
            for (Stream stream : streams.values()) {
                stream.messages.remove(name);
                stream.leader = name.equals(stream.leader) ? null : stream.leader;
            }
        }
        return this;
    }

    /** Makes servers respond to the ping, but not to JSZ. */
    public ClusterFixture withoutJszReply(String... names) {
        for (String name : names) {
            Server server = server(name);
            killed(name);
            servers.put(name, server);
            server.jetstream = JetStream.UNKNOWN;
        }
        return this;
    }

    /** Sets the time since the meta leader last heard from each member. */
    public ClusterFixture lastHeartbeat(Duration ago) {
        lastHeartbeat = ago;
        return this;
    }

    /** Makes a server report this time. */
    public ClusterFixture withClock(String server, Instant now) {
        server(server).links =
                new ServerState.Links(now.toString(), List.of(), List.of(), List.of(), null, 0, List.of());
        return this;
    }

    /** The meta log has entries that no Raft snapshot has. */
    public ClusterFixture withUnsavedMetaLog() {
        isMetaLogSaved = false;
        return this;
    }

    public ClusterFixture leaderless() {
        claims.clear();
        return this;
    }

    /** Sets the servers that claim to be the meta leader. */
    public ClusterFixture claimedBy(String... names) {
        claims.clear();
        claims.addAll(List.of(names));
        return this;
    }

    /** Sets the size and the members of the meta group. */
    public ClusterFixture withMetaMembers(int count, String... names) {
        members.clear();
        members.addAll(List.of(names));
        size = count;
        return this;
    }

    /** Gives servers an empty Raft log, as after a restart with an empty store. */
    public ClusterFixture empty(String... names) {
        empty.addAll(List.of(names));
        return this;
    }

    public ClusterFixture rescued(int quorum) {
        rescue = true;
        needed = quorum;
        return this;
    }

    /** The meta leader reports these servers as offline. */
    public ClusterFixture offline(String... names) {
        offline.addAll(List.of(names));
        return this;
    }

    /** Adds an account of a cluster in operator mode. */
    public ClusterFixture account(String id, String name, AccountState.Status status, @Nullable Instant expires) {
        accounts.add(new AccountState(id, name, status, expires, List.of(), List.of()));
        return this;
    }

    public ClusterFixture gap(String subject, String reason) {
        gaps.add(new Gap(subject, reason));
        return this;
    }

    /** Takes messages from the middle of a replica, and compares the replicas as the observer does. */
    public ClusterFixture damaged(String stream, String server, long missing) {
        Stream state = stream(stream);
        state.gaps.put(server, missing);
        state.comparison = null;
        ClusterSnapshot snapshot = snapshot();
        state.comparison = ReplicaReadings.compareIdle(
                        snapshot, snapshot.stream(state.account, stream).orElseThrow())
                .orElseThrow();
        return this;
    }

    /** Makes a server report that its replica of a stream has stopped after a write error. */
    public ClusterFixture stopped(String stream, String server) {
        var error = new ServerHealth.Failure(
                "APP",
                stream,
                "",
                "stream write error: disk",
                /* stopped= */ true,
                /* unloaded= */ false,
                /* rejected= */ false);
        server(server).health = new ServerHealth(/* answered= */ true, List.of(error));
        stream(stream).behind.add(server);
        return this;
    }

    /** Makes a server report that its replica has stopped at a message with a wrong {@code Nats-Expected-Last-Msg-Id}. */
    public ClusterFixture rejecting(String stream, String server) {
        var error = new ServerHealth.Failure(
                "APP",
                stream,
                "",
                "stream write error: last msgid mismatch",
                /* stopped= */ true,
                /* unloaded= */ false,
                /* rejected= */ true);
        server(server).health = new ServerHealth(/* answered= */ true, List.of(error));
        stream(stream).behind.add(server);
        return this;
    }

    public ClusterSnapshot snapshot() {
        var states = new ArrayList<ServerState>();
        servers.forEach((name, s) -> states.add(state(name, s)));
        var all = new ArrayList<StreamState>();
        streams.forEach((name, s) -> all.add(state(name, s)));
        ServerName leader = claims.size() == 1 ? new ServerName(claims.get(0)) : null;
        var live =
                new MetaGroup.Live(leader, claims.stream().map(ServerName::new).toList());
        var meta = new MetaGroup(
                size,
                members.stream()
                        .map(m ->
                                member(m, new Member.Live(!offline.contains(m), offline.contains(m), 0, lastHeartbeat)))
                        .toList(),
                live);
        partitioned.forEach(n -> states.add(greeted(n)));
        return new ClusterSnapshot(cluster, "hub", states, meta, all, gaps, accounts);
    }

    /** A server that is only known from its greeting. */
    private static ServerState greeted(String name) {
        return new ServerState(
                new ServerName(name),
                new ServerName(name).peerId(),
                new ServerVersion(2, 10, 27),
                "STRETCH",
                null,
                null,
                List.of(),
                JetStream.UNKNOWN,
                new ServerState.Live("N" + name, null, null, null, 0, 0));
    }

    private ServerState state(String name, Server s) {
        String claimant =
                claims.contains(name) ? name : claims.stream().findFirst().orElse(null);
        long lastEntry = empty.contains(name) ? 0 : 9;
        var log = empty.isEmpty() ? null : new ServerState.MetaLog(lastEntry, 0);
        var view = new MetaView(
                claimant == null ? null : new ServerName(claimant),
                size,
                needed,
                rescue,
                log,
                isMetaLogSaved,
                /* lastSavedSecond= */ null);
        return new ServerState(
                new ServerName(name),
                new ServerName(name).peerId(),
                ServerVersion.parse(s.version).orElseThrow(),
                Objects.requireNonNullElse(s.cluster, cluster),
                "hub",
                null,
                s.tags,
                s.jetstream,
                new ServerState.Live(
                        "N" + name,
                        "2026-01-01T00:00:00Z",
                        s.digest,
                        s.configured,
                        view,
                        new ServerState.Usage(s.storage, s.memory, Math.max(s.limit, s.storage), s.memory),
                        s.settings,
                        s.links,
                        s.limits,
                        s.health,
                        s.fingerprints));
    }

    /** A name in parentheses is a peer id without a known name. */
    private static Member member(String name, Member.Live live) {
        return name.startsWith("(")
                ? new Member(null, name.substring(1, name.length() - 1), live)
                : new Member(new ServerName(name), new ServerName(name).peerId(), live);
    }

    private static StreamState state(String name, Stream s) {
        boolean led = s.leader != null;
        var members =
                s.members.stream().map(m -> member(m, replicationState(s, m))).toList();
        String placement = s.placement.isEmpty() || s.more.contains("\"placement\"")
                ? ""
                : ",\"placement\":{\"tags\":[\"" + String.join("\",\"", s.placement) + "\"]}";
        String discard = s.more.contains("\"discard\"") ? "" : "\"discard\":\"old\",";
        String json = "{" + discard + "\"max_msgs_per_subject\":-1" + s.more + ",\"name\":"
                + new TextNode(name) + placement + ",\"retention\":\"" + s.retention + "\",\"storage\":\"" + s.storage
                + "\",\"subjects\":["
                + String.join(",", s.subjects.stream().map(t -> "\"" + t + "\"").toList()) + "]}";
        var config = new StreamConfig(s.replicas, null, s.placement, s.subjects, s.storage, s.retention, json);
        var copies = new ArrayList<StreamState.Replica>();
        s.messages.forEach((server, n) -> copies.add(new StreamState.Replica(
                new ServerName(server),
                s.discarded.contains(server) ? 0 : n - s.first + 1 - s.gaps.getOrDefault(server, 0L),
                n * 10,
                n == 0 && server.endsWith("3") ? 0 : s.first, // servers report either for an empty stream
                n,
                s.renumbered.contains(server),
                s.firstMessageTime)));
        ServerName leader = s.leader == null ? null : new ServerName(s.leader);
        var consumer = new ConsumerState(
                "dur",
                true,
                s.consumerReplicas,
                s.consumerConfig,
                s.consumerMembers.stream()
                        .map(m -> member(m, Member.Live.withoutLag(led)))
                        .toList(),
                leader == null || !s.consumerLed
                        ? null
                        : new ConsumerState.Live(
                                leader,
                                s.delivered,
                                s.delivered,
                                s.ackFloor,
                                s.ackFloor,
                                s.consumerStalled ? 7 : 0,
                                s.ackPending,
                                s.consumerStalled));
        var consumers = new ArrayList<>(s.consumer ? List.of(consumer) : List.of());
        s.unseen.forEach(u -> consumers.add(ConsumerState.listedOnly(u)));
        return new StreamState(
                s.account,
                name,
                config,
                members,
                consumers,
                new StreamState.Live(
                                s.listed,
                                leader,
                                copies,
                                s.refused,
                                s.origins,
                                null,
                                /* unassigned= */ false,
                                s.created,
                                s.raftGroup,
                                s.flow,
                                s.comparison)
                        .withEnlargedGroups(s.enlargedGroups));
    }

    public Census census() {
        return Census.of(snapshot(), Census.ExpectedServers.of(TOPOLOGY));
    }

    public ClusterStatus status() {
        return StatusReader.read(TOPOLOGY, snapshot(), null, "stretch.yaml", List.of());
    }

    private static Member.Live replicationState(Stream stream, String member) {
        if (stream.following.contains(member)) {
            return new Member.Live(/* current= */ false, /* offline= */ false, 3, stream.heard, /* keepsUp= */ true);
        }
        if (stream.lackingMessages.contains(member)) {
            return new Member.Live(/* current= */ true, /* offline= */ false, 0, stream.heard, /* keepsUp= */ false);
        }
        boolean isBehind = stream.behind.contains(member);
        return new Member.Live(
                stream.leader != null && !isBehind, /* offline= */ false, isBehind ? stream.lag : 0, stream.heard);
    }
}
