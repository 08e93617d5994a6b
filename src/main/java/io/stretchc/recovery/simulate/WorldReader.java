package io.stretchc.recovery.simulate;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Declared;
import io.stretchc.cluster.status.MembershipView;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.simulate.Node.State;
import io.stretchc.recovery.simulate.StreamGroup.Change;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Turns a snapshot and its topology into a world. */
final class WorldReader {
    private final ClusterSnapshot snapshot;
    private final ResolvedTopology topology;
    private final MembershipView who;
    private final Declared declared;
    private final ServerVersion oldest;
    private List<Node> away = List.of();
    private final Map<List<String>, List<String>> folded = new HashMap<>();
    private final TreeMap<ServerName, Node> nodes = new TreeMap<>();

    WorldReader(ClusterSnapshot snapshot, ResolvedTopology topology) {
        this.snapshot = snapshot.naming(topology.everyName());
        this.topology = topology;
        who = new MembershipView(topology.backbone(), this.snapshot);
        declared = new Declared(topology);
        oldest = snapshot.release()
                .or(() -> Optional.ofNullable(topology.backbone().version()))
                .orElse(ServerFact.SUPPORTED.since());
    }

    World read() {
        var reserves = new ArrayList<>(
                topology.backbone().reserves().stream().map(this::down).toList());
        topology.backbone().voters().forEach(s -> nodes.put(s.name(), down(s)));
        snapshot.members().forEach(s -> nodes.put(s.name(), answering(s)));
        // a server of a connected cluster votes in the same meta group, and no stream of this cluster can be there
        snapshot.partners()
                .forEach(s -> nodes.put(s.name(), node(s, null, List.of(Tag.NO_STREAMS), Role.SERVER, State.UP)));
        // the original of a running stand-in may take its place again
        topology.backbone().voters().stream()
                .filter(s -> Objects.requireNonNull(nodes.get(s.name())).role() == Role.STAND_IN)
                .forEach(s -> reserves.add(down(s)));
        Meta meta = meta();
        meta.peers().forEach(this::known);
        away = meta.peers().stream()
                .flatMap(p -> Optional.ofNullable(nodes.get(p)).stream())
                .filter(n -> !up(n))
                .toList();
        var streams = new TreeMap<StreamId, StreamGroup>();
        for (StreamState s : snapshot.streams()) {
            StreamGroup group = group(s);
            streams.put(group.id(), group);
        }
        var cuts = new TreeSet<SiteName>();
        for (Node node : nodes.values()) {
            SiteName site = node.site();
            if (site != null && nodes.values().stream().noneMatch(n -> site.equals(n.site()) && up(n))) {
                cuts.add(site);
            }
        }
        // a meta leader lists all streams of the accounts that could be asked
        boolean listed = snapshot.meta().now().leader() != null
                && snapshot.gaps().stream().noneMatch(g -> g.subject().startsWith("account "))
                && snapshot.streams().stream()
                        .anyMatch(s -> Boolean.TRUE.equals(s.now().listed()));
        if (!cuts.isEmpty() && !listed) {
            unseen(streams);
        }
        var run = new TreeSet<ServerName>();
        topology.backbone().servers().forEach(s -> run.add(s.name()));
        snapshot.partners().forEach(s -> run.add(s.name()));
        return new World(
                new Declaration(Tag.fold(topology.backbone().uniqueTag().prefix()), run, topology.source()),
                nodes,
                reserves,
                meta,
                streams,
                cuts,
                new TreeSet<>(),
                new TreeSet<>(),
                new TreeSet<>());
    }

    private static boolean up(Node node) {
        return node.state() != State.DOWN;
    }

    private Node down(ServerModel s) {
        return new Node(s.name(), s.site(), oldest, s.tags(), s.role(), State.DOWN);
    }

    private Node answering(ServerState s) {
        ServerModel model = who.model(s).orElse(null);
        SiteName site = model == null ? topology.source().siteOf(s.tags()).orElse(s.site()) : model.site();
        boolean plain = model != null && !model.votes();
        State state = s.jetstream() != JetStream.DISABLED ? State.UP : plain ? State.PLAIN : State.DISABLED;
        Role role = model == null ? Role.SERVER : model.role();
        return node(s, site, s.tags(), role, state);
    }

    private static Node node(ServerState s, @Nullable SiteName site, List<String> tags, Role role, State state) {
        String configured = Objects.requireNonNullElse(s.now().configured(), "");
        return new Node(s.name(), site, s.version(), tags, role, state, s.now().id(), configured);
    }

    private void known(ServerName name) {
        nodes.computeIfAbsent(name, n -> new Node(n, null, oldest, List.of(), Role.SERVER, State.DOWN));
    }

    private static ServerName name(Member member) {
        return member.name() != null ? member.name() : new ServerName(member.label());
    }

    private Meta meta() {
        var peers = new TreeSet<ServerName>();
        snapshot.meta().members().forEach(m -> peers.add(name(m)));
        if (peers.isEmpty()) {
            List<ServerName> declared =
                    topology.backbone().voters().stream().map(ServerModel::name).toList();
            peers.addAll(snapshot.metaMembers(declared).orElse(new TreeSet<>(declared)));
        }
        int size = snapshot.meta().size() > 0 ? snapshot.meta().size() : peers.size();
        var rescue = new TreeMap<ServerName, Integer>();
        for (ServerState s : snapshot.voters()) {
            ServerState.MetaView view = s.now().meta();
            if (view != null && view.rescue()) {
                rescue.put(s.name(), view.quorumNeeded());
            }
        }
        var informed = new TreeSet<>(peers);
        snapshot.members().stream().filter(ServerState::emptyVoter).forEach(s -> informed.remove(s.name()));
        // a server outside any cluster decides alone
        ServerName leader = snapshot.ungrouped() && !peers.isEmpty()
                ? peers.first()
                : snapshot.meta().now().leader();
        return new Meta(peers, size, informed, rescue, false, leader);
    }

    /** Declared streams without a copy on an answering server: without a meta leader, no server reports that they exist. */
    private void unseen(Map<StreamId, StreamGroup> streams) {
        for (StreamSpec spec : declared.all()) {
            var id = StreamId.of(spec);
            List<String> tags = declared.tags(spec);
            streams.putIfAbsent(
                    id,
                    new StreamGroup(
                            id, spec.replicas(), tags, guessed(tags, spec.replicas()), null, false, Change.NONE));
        }
    }

    /** The holders of a stream without a copy on an answering server, which are unknown: members that are away, best with its tags. */
    private SortedMap<ServerName, StreamGroup.Copy> guessed(List<String> tags, int replicas) {
        var copies = new TreeMap<ServerName, StreamGroup.Copy>();
        away.stream()
                .sorted(Comparator.comparing(n -> !n.tags().containsAll(tags)))
                .limit(replicas)
                .forEach(n -> copies.put(n.name(), StreamGroup.Copy.UNSEEN));
        return copies;
    }

    private StreamGroup group(StreamState s) {
        var copies = new TreeMap<ServerName, StreamGroup.Copy>();
        for (Member member : s.members()) {
            ServerName name = name(member);
            known(name);
            // a server that answers has reported its copies: after its store was emptied, it has none
            boolean answers = up(Objects.requireNonNull(nodes.get(name)));
            copies.put(name, answers ? StreamGroup.Copy.BLANK : StreamGroup.Copy.UNSEEN);
        }
        s.now()
                .copies()
                .forEach(c -> copies.computeIfPresent(c.server(), (n, k) -> new StreamGroup.Copy(c.lastSequence())));
        level(s, copies);
        // the meta leader names a stream whose copies and configuration no answering server has
        boolean unknown = s.config().replicas() == 0;
        Optional<StreamSpec> spec = unknown ? declared.of(s) : Optional.empty();
        List<String> tags = spec.map(declared::tags)
                .orElse(folded.computeIfAbsent(s.config().placementTags(), Tag::folded));
        int replicas = unknown
                ? spec.map(StreamSpec::replicas).orElse(copies.size())
                : s.config().replicas();
        return new StreamGroup(
                StreamId.of(s),
                replicas,
                tags,
                copies.isEmpty() ? guessed(tags, replicas) : copies,
                s.now().leader(),
                false,
                copies.size() > replicas ? Change.FILLING : Change.NONE); // a move is under way
    }

    /**
     * Servers are observed one after another while the stream goes on: among members that keep up, a later one reports more, but none of them stays behind.
     */
    private void level(StreamState s, NavigableMap<ServerName, StreamGroup.Copy> copies) {
        if (s.now().leader() == null) {
            return;
        }
        List<ServerName> current = s.members().stream()
                .filter(Member::keepsUp)
                .map(WorldReader::name)
                .filter(n -> s.now().copies().stream().anyMatch(c -> c.server().equals(n)))
                .toList();
        current.stream()
                .map(copies::get)
                .filter(java.util.Objects::nonNull)
                .max(Comparator.naturalOrder())
                .ifPresent(most -> current.forEach(n -> copies.put(n, most)));
    }
}
