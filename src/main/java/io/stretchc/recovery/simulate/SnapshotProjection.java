package io.stretchc.recovery.simulate;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.MetaGroup.Live;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.simulate.StreamGroup.Replica;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Predicate;

/**
 * Projects a world to the snapshot that {@code observe} would take of it, so that the conditions of steps can be
 * evaluated. This is the inverse of {@link World#of}. What a world does not model, such as subjects and sizes, is
 * empty.
 */
public final class SnapshotProjection {
    private static final String DOMAIN = "hub";

    private final World world;
    private final SortedSet<ServerName> reachable;

    private final DeadPeerStatus deadPeerStatus;

    /** How the meta leader reports a peer that was killed. */
    enum DeadPeerStatus {
        /** The peer still counts as current, as it does right after the kill. */
        STILL_CURRENT,
        /** The peer is no longer current, but not yet offline. */
        NOT_CURRENT,
        /** The peer is offline, as it is from 150 s to 240 s after the kill. */
        OFFLINE
    }

    private SnapshotProjection(World world, DeadPeerStatus deadPeerStatus) {
        this.world = world;
        this.reachable = world.reachableServers();

        this.deadPeerStatus = deadPeerStatus;
    }

    /** Returns the snapshot of a world whose servers report the given cluster name. */
    public static ClusterSnapshot of(World world, String cluster) {
        return new SnapshotProjection(world, DeadPeerStatus.NOT_CURRENT).snapshot(cluster, id -> true);
    }

    /** Returns the snapshot of a world, with only the streams that the conditions depend on. */
    static ClusterSnapshot of(World world, List<Condition> conditions, DeadPeerStatus deadPeerStatus) {
        return new SnapshotProjection(world, deadPeerStatus)
                .snapshot("cluster", id -> conditions.stream().anyMatch(condition -> condition.concerns(id)));
    }

    private ClusterSnapshot snapshot(String cluster, Predicate<StreamId> isIncluded) {
        List<ServerState> servers = world.nodes().values().stream()
                .filter(this::isReachable)
                .map(n -> toServerState(n, world.declared().clusters().getOrDefault(n.name(), cluster)))
                .toList();
        List<StreamState> streams = world.streams().values().stream()
                .filter(stream -> isIncluded.test(stream.id()))
                .filter(stream -> world.meta().leader() != null || hasReachablePeer(stream))
                .map(stream -> hasReachablePeer(stream) ? toStreamState(stream) : toNameOnlyState(stream))
                .toList();
        return new ClusterSnapshot(cluster, DOMAIN, servers, toMetaGroup(), streams, List.of())
                .withMemberClusters(List.copyOf(world.declared().clusters().values()));
    }

    private boolean isReachable(Node node) {
        boolean cutOff = node.site() != null && world.unreachableSites().contains(node.site());
        return node.state() != Node.State.DOWN && !cutOff;
    }

    private ServerState toServerState(Node node, String cluster) {
        boolean enabled = node.state() == Node.State.UP;
        return new ServerState(
                node.name(),
                node.name().peerId(),
                node.version(),
                cluster,
                DOMAIN,
                node.site(),
                node.tags(),
                enabled ? ServerState.JetStream.ENABLED : ServerState.JetStream.DISABLED,
                new ServerState.Live(
                        node.processId(),
                        "2026-01-01T00:00:00Z",
                        null,
                        node.configLoadTime().isEmpty() ? null : node.configLoadTime(),
                        enabled ? metaViewOf(node.name()) : null,
                        ServerState.Usage.NONE,
                        null,
                        null));
    }

    private ServerState.MetaView metaViewOf(ServerName server) {
        Meta meta = world.meta();
        Integer lowered = meta.loweredQuorums().get(server);
        return new ServerState.MetaView(meta.leader(), meta.size(), lowered == null ? 0 : lowered, lowered != null);
    }

    /** Without a leader, only servers of 2.15 and later report the peers of the meta group. */
    private MetaGroup toMetaGroup() {
        Meta meta = world.meta();
        ServerName leader = meta.leader();
        boolean listsPeers = leader != null || world.generation() == Generation.RESCUE;
        List<Member> members = listsPeers
                ? meta.peers().stream()
                        .map(p -> toMember(
                                p,
                                deadPeerStatus == DeadPeerStatus.STILL_CURRENT
                                        || (reachable.contains(p)
                                                && meta.peersWithLog().contains(p)),
                                deadPeerStatus == DeadPeerStatus.OFFLINE && !reachable.contains(p)))
                        .toList()
                : List.of();
        return new MetaGroup(meta.size(), members, new Live(leader, leader == null ? List.of() : List.of(leader)));
    }

    private boolean hasReachablePeer(StreamGroup stream) {
        return stream.peers().keySet().stream().anyMatch(c -> reachable.contains(c));
    }

    /** The meta leader knows only the name of a stream that has no replica on a reachable server. */
    private static StreamState toNameOnlyState(StreamGroup stream) {
        return new StreamState(
                stream.id().account(),
                stream.id().name(),
                new StreamConfig(0, null, List.of(), List.of(), "", "", "{}"),
                List.of(),
                List.of(),
                new StreamState.Live(null, List.of()));
    }

    /** A peer is current if the stream has a leader, and the peer is reachable and as full as any reachable one. */
    private StreamState toStreamState(StreamGroup stream) {
        Replica fullest = stream.peers().entrySet().stream()
                .filter(e -> reachable.contains(e.getKey()))
                .map(e -> e.getValue())
                .max(Replica::compareTo)
                .orElse(Replica.EMPTY);
        var members = new ArrayList<Member>();
        var copies = new ArrayList<StreamState.Replica>();
        stream.peers().forEach((server, replica) -> {
            boolean isReachable = reachable.contains(server);
            members.add(toMember(
                    server, stream.leader() != null && isReachable && replica.equals(fullest), /* offline= */ false));
            if (isReachable) {
                long last = Math.max(0, replica.lastSequence());
                copies.add(new StreamState.Replica(server, last, 0, last == 0 ? 0 : 1, last));
            }
        });
        return new StreamState(
                stream.id().account(),
                stream.id().name(),
                new StreamConfig(stream.replicas(), stream.cluster(), stream.tags(), List.of(), "file", "limits", "{}"),
                members,
                List.of(),
                new StreamState.Live(
                        world.meta().leader() == null ? null : true, stream.leader(), copies, null, List.of()));
    }

    private static Member toMember(ServerName name, boolean current, boolean offline) {
        return UnnamedPeers.toMember(name, new Member.Live(current, offline, 0, Duration.ZERO));
    }
}
