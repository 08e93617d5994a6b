package io.stretchc.recovery.simulate;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.HaltedStream;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.snapshot.UnloadedReplicas;
import io.stretchc.cluster.status.membership.ConnectedClusters;
import io.stretchc.cluster.status.membership.MembershipView;
import io.stretchc.cluster.status.membership.OfflineClusters;
import io.stretchc.cluster.status.placement.DeclaredStreamIndex;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.simulate.Node.State;
import io.stretchc.recovery.simulate.StreamGroup.PeerChange;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a {@link World} from a snapshot and its topology. */
final class WorldReader {
    private final ClusterSnapshot snapshot;
    private final UnloadedReplicas unloaded;
    private final ResolvedTopology topology;
    private final MembershipView membership;
    private final DeclaredStreamIndex declared;
    private final ServerVersion oldestVersion;
    private List<Node> unreachablePeers = List.of();

    private final TreeMap<ServerName, Node> nodes = new TreeMap<>();
    private final TreeMap<ServerName, String> clusters = new TreeMap<>();

    WorldReader(ClusterSnapshot snapshot, ResolvedTopology topology) {
        this.snapshot = new ConnectedClusters(topology, snapshot).ownSnapshot().withMemberNames(topology.everyName());
        unloaded = new UnloadedReplicas(this.snapshot);
        this.topology = topology;
        membership = new MembershipView(topology.backbone(), this.snapshot);
        declared = new DeclaredStreamIndex(topology);
        oldestVersion = snapshot.oldestVersion()
                .or(() -> Optional.ofNullable(topology.backbone().version()))
                .orElse(ServerFact.SUPPORTED.since());
    }

    World read() {
        clusters.putAll(Declaration.clustersOf(topology));
        if (!snapshot.memberClusters().isEmpty()) {
            snapshot.ownClusterServers().forEach(server -> clusters.put(server.name(), server.cluster()));
        }
        var reserves = new ArrayList<>(
                topology.backbone().standbys().stream().map(this::stoppedNode).toList());
        topology.backbone().voters().forEach(s -> nodes.put(s.name(), stoppedNode(s)));
        snapshot.ownClusterServers().forEach(s -> nodes.put(s.name(), reachableNode(s)));
        // A server of a connected cluster votes in the meta group, but holds no stream of this cluster.
        snapshot.connectedClusterVoters()
                .forEach(s -> nodes.put(s.name(), toNode(s, null, List.of(Tag.NO_STREAMS), Role.SERVER, State.UP)));
        // The original of a running stand-in may take its place again.
        topology.backbone().voters().stream()
                .filter(s -> Objects.requireNonNull(nodes.get(s.name())).role() == Role.STAND_IN)
                .forEach(s -> reserves.add(stoppedNode(s)));
        Meta meta = readMetaGroup();
        meta.peers().forEach(this::addUnknownServer);
        unreachablePeers = meta.peers().stream()
                .flatMap(p -> Optional.ofNullable(nodes.get(p)).stream())
                .filter(n -> !isUp(n))
                .toList();
        var streams = new TreeMap<StreamId, StreamGroup>();
        for (StreamState s : snapshot.streams()) {
            if (snapshot.isInActiveAccount(s)
                    && !unloaded.isOffline(s)
                    && HaltedStream.find(snapshot, s).isEmpty()) {
                StreamGroup group = readStream(s);
                streams.put(group.id(), group);
            }
        }
        var unreachableSites = new TreeSet<SiteName>();
        for (Node node : nodes.values()) {
            SiteName site = node.site();
            if (site != null && nodes.values().stream().noneMatch(n -> site.equals(n.site()) && isUp(n))) {
                unreachableSites.add(site);
            }
        }
        if (!unreachableSites.isEmpty()
                && OfflineClusters.of(topology, snapshot).isEmpty()) {
            addUnreportedStreams(streams);
        }
        var declaredServers = new TreeSet<ServerName>();
        topology.backbone().servers().forEach(s -> declaredServers.add(s.name()));
        snapshot.connectedClusterVoters().forEach(s -> declaredServers.add(s.name()));
        return new World(
                new Declaration(
                        Tag.normalize(topology.backbone().uniqueTag().prefix()),
                        declaredServers,
                        topology.source(),
                        clusters),
                nodes,
                reserves,
                meta,
                streams,
                unreachableSites,
                new TreeSet<>(),
                new TreeSet<>(),
                new TreeSet<>());
    }

    private static boolean isUp(Node node) {
        return node.state() != State.DOWN;
    }

    private Node stoppedNode(ServerModel server) {
        return new Node(server.name(), server.site(), oldestVersion, server.tags(), server.role(), State.DOWN);
    }

    private Node reachableNode(ServerState server) {
        ServerModel model = membership.declarationOf(server).orElse(null);
        SiteName site = model == null ? topology.source().siteOf(server.tags()).orElse(server.site()) : model.site();
        boolean plain = model != null && !model.votes();
        State stateWithoutJetStream = plain ? State.PLAIN : State.DISABLED;
        State state = server.jetstream() == JetStream.DISABLED ? stateWithoutJetStream : State.UP;
        Role role = model == null ? Role.SERVER : model.role();
        return toNode(server, site, server.tags(), role, state);
    }

    private static Node toNode(ServerState server, @Nullable SiteName site, List<String> tags, Role role, State state) {
        String configured = Objects.requireNonNullElse(server.live().configLoadTime(), "");
        return new Node(
                server.name(),
                site,
                server.version(),
                tags,
                role,
                state,
                server.live().id(),
                configured);
    }

    private void addUnknownServer(ServerName name) {
        nodes.computeIfAbsent(name, n -> new Node(n, null, oldestVersion, List.of(), Role.SERVER, State.DOWN));
    }

    private static ServerName nameOf(Member member) {
        return member.name() != null ? member.name() : UnnamedPeers.encode(member.peer());
    }

    private Meta readMetaGroup() {
        var peers = new TreeSet<ServerName>();
        snapshot.meta().members().forEach(m -> peers.add(nameOf(m)));
        if (peers.isEmpty()) {
            List<ServerName> declared =
                    topology.backbone().voters().stream().map(ServerModel::name).toList();
            peers.addAll(snapshot.metaMembers(declared).orElse(new TreeSet<>(declared)));
        }
        int size = snapshot.meta().size() > 0 ? snapshot.meta().size() : peers.size();
        var rescue = new TreeMap<ServerName, Integer>();
        for (ServerState server : snapshot.voters()) {
            ServerState.MetaView view = server.live().meta();
            if (view != null && view.rescue()) {
                rescue.put(server.name(), view.quorumNeeded());
            }
        }
        var informed = new TreeSet<>(peers);
        snapshot.ownClusterServers().stream()
                .filter(ServerState::hasEmptyMetaLog)
                .forEach(server -> informed.remove(server.name()));
        // A standalone server is its own leader.
        ServerName leader = snapshot.hasNoMetaGroup() && !peers.isEmpty()
                ? peers.first()
                : snapshot.meta().live().leader();
        return new Meta(peers, size, informed, rescue, /* wasRescued= */ false, leader);
    }

    /** Adds the declared streams that no reachable server reports. Without a meta leader, they may exist unlisted. */
    private void addUnreportedStreams(Map<StreamId, StreamGroup> streams) {
        for (StreamSpec spec : declared.findPossiblyLost(snapshot)) {
            var id = StreamId.of(spec);
            List<String> tags = declared.placementTags(spec);
            String cluster = clusters.isEmpty() ? null : topology.findClusterFor(spec);
            streams.putIfAbsent(
                    id,
                    new StreamGroup(
                            id,
                            spec.replicas(),
                            tags,
                            guessPeers(tags, cluster, spec.replicas()),
                            null,
                            /* recreated= */ false,
                            PeerChange.NONE,
                            cluster));
        }
    }

    /**
     * Guesses the peers of a stream without a reachable replica: unreachable servers, those with its tags first.
     * Arbiters and stand-ins never host a stream.
     */
    private SortedMap<ServerName, StreamGroup.Replica> guessPeers(
            List<String> tags, @Nullable String cluster, int replicas) {
        // An unreachable arbiter is known only by its name, so its node has the role of a server.
        var arbiters = ServerModel.names(topology.backbone().standbys(Role.ARBITER));
        var peers = new TreeMap<ServerName, StreamGroup.Replica>();
        unreachablePeers.stream()
                .filter(node -> !node.role().votesOnly() && !arbiters.contains(node.name()))
                .filter(node -> cluster == null || cluster.equals(clusters.get(node.name())))
                .sorted(Comparator.comparing(n -> !n.tags().containsAll(tags)))
                .limit(replicas)
                .forEach(n -> peers.put(n.name(), StreamGroup.Replica.UNKNOWN));
        return peers;
    }

    private StreamGroup readStream(StreamState stream) {
        var peers = new TreeMap<ServerName, StreamGroup.Replica>();
        for (Member member : stream.members()) {
            ServerName name = nameOf(member);
            addUnknownServer(name);
            // A reachable server reports its replicas, so one that reports none has an empty store.
            boolean isReachable = isUp(Objects.requireNonNull(nodes.get(name)));
            peers.put(name, isReachable ? StreamGroup.Replica.EMPTY : StreamGroup.Replica.UNKNOWN);
        }
        stream.live()
                .replicas()
                .forEach(c -> peers.computeIfPresent(c.server(), (n, k) -> new StreamGroup.Replica(c.lastSequence())));
        levelCurrentReplicas(stream, peers);
        levelStoppedReplicas(stream, peers);
        // The meta leader lists a stream even if no reachable server has its configuration.
        boolean isConfigUnknown = stream.config().replicas() == 0;
        Optional<StreamSpec> spec = isConfigUnknown ? declared.find(stream) : Optional.empty();
        List<String> tags = spec.map(declared::placementTags)
                .orElse(Tag.normalizeAll(stream.config().placementTags()));
        int replicas = isConfigUnknown
                ? spec.map(StreamSpec::replicas).orElse(peers.size())
                : stream.config().replicas();
        String cluster = clusters.isEmpty()
                ? null
                : snapshot.clusterOf(stream)
                        .or(() -> spec.map(topology::findClusterFor))
                        .orElse(null);
        if (stream.live().unassigned()) {
            peers.putAll(guessPeers(tags, cluster, Math.max(0, replicas - peers.size())));
        }
        return new StreamGroup(
                StreamId.of(stream),
                replicas,
                tags,
                peers.isEmpty() ? guessPeers(tags, cluster, replicas) : peers,
                stream.live().leader(),
                /* recreated= */ false,
                peers.size() > replicas ? PeerChange.FILLING : PeerChange.NONE, // a move is under way
                cluster);
    }

    /** A world has no write or load errors. Plans restart such a server before they rely on its replica, which then catches up. */
    private void levelStoppedReplicas(StreamState stream, NavigableMap<ServerName, StreamGroup.Replica> peers) {
        var fullest = new StreamGroup.Replica(stream.maxOverReplicas(StreamState.Replica::lastSequence));
        Stream.concat(snapshot.serversWithStoppedReplicaOf(stream).stream(), unloaded.serversOf(stream).stream())
                .forEach(server -> peers.computeIfPresent(server, (name, replica) -> fullest));
        // A restart waits for the other replicas only while they have a leader to catch up with.
        if (!snapshot.serversWithStoppedReplicaOf(stream).isEmpty()) {
            stream.live().replicas().forEach(held -> peers.computeIfPresent(held.server(), (name, replica) -> fullest));
        }
    }

    /**
     * Gives all current replicas the same last sequence. Servers are observed one after another while messages arrive,
     * so a later one reports more, although none of them lags.
     */
    private void levelCurrentReplicas(StreamState stream, NavigableMap<ServerName, StreamGroup.Replica> peers) {
        if (stream.live().leader() == null) {
            return;
        }
        List<ServerName> current = stream.members().stream()
                .filter(Member::keepsUp)
                .map(WorldReader::nameOf)
                .filter(n -> stream.live().replicas().stream()
                        .anyMatch(c -> c.server().equals(n)))
                .toList();
        current.stream()
                .map(peers::get)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .ifPresent(fullest -> current.forEach(n -> peers.put(n, fullest)));
    }
}
