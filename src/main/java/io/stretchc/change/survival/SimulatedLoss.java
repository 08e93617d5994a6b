package io.stretchc.change.survival;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.release.Quorum;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the snapshot that {@code observe} would take after a loss, so that a recovery can be planned in advance. */
public final class SimulatedLoss {
    private static final Duration TIME_SINCE_LOSS = Duration.ofMinutes(5);

    private SimulatedLoss() {}

    /**
     * Returns the declared cluster after a loss. Each declared stream has as many of its replicas on lost servers as
     * its placement allows.
     *
     * @param version the version that all servers run
     */
    public static ClusterSnapshot ofDeclaredCluster(
            ResolvedTopology topology, ServerVersion version, Set<ServerName> lost) {
        ClusterModel cluster = topology.backbone();
        List<ServerName> voters = ServerModel.names(cluster.voters());
        List<ServerState> servers = cluster.servers().stream()
                .map(s -> healthyServer(s, cluster, version))
                .toList();
        var slots = new PlacementSlots(cluster);
        List<StreamState> streams = topology.source().streams().stream()
                .map(s -> healthyStream(s, topology, slots, lost))
                .toList();
        var meta = new MetaGroup(voters.size(), currentMembers(voters), ledBy(voters.isEmpty() ? null : voters.get(0)));
        return ofObservedCluster(
                new ClusterSnapshot(cluster.name(), cluster.domain(), servers, meta, streams, List.of())
                        .withMemberClusters(topology.source().namesClusters() ? cluster.clusterNames() : List.of()),
                lost);
    }

    /** Returns an observed cluster after a loss. */
    public static ClusterSnapshot ofObservedCluster(ClusterSnapshot snapshot, Set<ServerName> lost) {
        Set<ServerName> down = findDownAfter(snapshot, lost);
        ClusterSnapshot before = snapshot.withMappedMembers(
                (group, m) -> m.name() == null || lost.contains(m.name()) ? asOffline(m) : m);
        List<ServerState> survivors =
                before.servers().stream().filter(s -> !lost.contains(s.name())).toList();
        MetaGroup meta = metaGroupAfterLoss(before, survivors, down);
        ServerName leader = meta.live().leader();
        return before.with(
                survivors.stream()
                        .map(s -> withMetaView(s, leader, meta.size()))
                        .toList(),
                meta,
                before.streams().stream()
                        .map(s -> streamAfterLoss(s, down))
                        .filter(s -> leader != null || !s.live().replicas().isEmpty())
                        .toList());
    }

    /** Returns the lost servers, and the peers that are unreachable already. */
    private static Set<ServerName> findDownAfter(ClusterSnapshot snapshot, Set<ServerName> lost) {
        Set<ServerName> down = Stream.concat(
                        snapshot.meta().members().stream(),
                        snapshot.streams().stream().flatMap(stream -> stream.members().stream()))
                .flatMap(member -> Stream.ofNullable(member.name()))
                .collect(Collectors.toCollection(HashSet::new));
        down.removeAll(RaftGroups.findReachable(snapshot));
        down.addAll(lost);
        return down;
    }

    private static MetaGroup metaGroupAfterLoss(
            ClusterSnapshot snapshot, List<ServerState> survivors, Set<ServerName> lost) {
        MetaGroup before = snapshot.meta();
        ServerName leader =
                leaderAfterLoss(before.members(), before.size(), before.live().leader(), lost);
        // The topology can supply the peers of its own cluster only.
        boolean isShared = !snapshot.connectedClusterVoters().isEmpty()
                || (snapshot.memberClusters().isEmpty()
                        && snapshot.ownClusterServers().stream().anyMatch(ServerState::hasGatewayListener));
        boolean listsPeers = leader != null
                || isShared
                || survivors.stream().anyMatch(s -> ServerFact.META_RESCUE.isTrueFor(s.version()));
        return new MetaGroup(before.size(), listsPeers ? before.members() : List.of(), ledBy(leader));
    }

    private static MetaGroup.Live ledBy(@Nullable ServerName leader) {
        return new MetaGroup.Live(leader, leader == null ? List.of() : List.of(leader));
    }

    private static StreamState streamAfterLoss(StreamState before, Set<ServerName> lost) {
        List<Member> members = before.members();
        List<ConsumerState> consumers = before.consumers().stream()
                .filter(c -> !survivors(c.members(), lost).isEmpty())
                .map(c -> c.with(c.members(), consumerStateAfterLoss(c, lost)))
                .toList();
        List<StreamState.Replica> copies = before.live().replicas().stream()
                .filter(c -> !lost.contains(c.server()))
                .toList();
        ServerName leader =
                leaderAfterLoss(members, members.size(), before.live().leader(), lost);
        boolean hasSurvivor = !survivors(members, lost).isEmpty();
        return before.with(
                hasSurvivor ? members : List.of(),
                consumers,
                new StreamState.Live(before.live().listed(), leader, copies, null, List.of()));
    }

    private static ConsumerState.@Nullable Live consumerStateAfterLoss(ConsumerState before, Set<ServerName> lost) {
        ConsumerState.Live live = before.live();
        boolean hasQuorum = Quorum.isReached(
                survivors(before.members(), lost).size(), before.members().size());
        return live == null || lost.contains(live.leader()) || !hasQuorum ? null : live;
    }

    /** Returns the previous leader if it survives, or else the first survivor; null without a quorum. */
    private static @Nullable ServerName leaderAfterLoss(
            List<Member> members, int size, @Nullable ServerName before, Set<ServerName> lost) {
        List<ServerName> alive = survivors(members, lost);
        if (before == null || !Quorum.isReached(alive.size(), size)) {
            return null;
        }
        return alive.contains(before) ? before : alive.get(0);
    }

    private static List<ServerName> survivors(List<Member> members, Set<ServerName> lost) {
        return members.stream()
                .flatMap(m -> Stream.ofNullable(m.name()))
                .filter(n -> !lost.contains(n))
                .toList();
    }

    private static Member asOffline(Member member) {
        var live = new Member.Live(
                /* current= */ false, /* offline= */ true, member.live().lag(), TIME_SINCE_LOSS);
        return new Member(member.name(), member.peer(), live);
    }

    private static ServerState withMetaView(ServerState server, @Nullable ServerName leader, int size) {
        ServerState.MetaView view = server.live().meta();
        return view == null
                ? server
                : server.with(
                        server.jetstream(),
                        server.live().with(new ServerState.MetaView(leader, size, view.quorumNeeded(), view.rescue())));
    }

    private static ServerState healthyServer(ServerModel server, ClusterModel cluster, ServerVersion version) {
        ServerName name = server.name();
        List<String> tags = server.tags().stream().map(Tag::normalize).toList();
        var view = server.votes() ? new ServerState.MetaView(null, 0, 0, /* rescue= */ false) : null;
        var live = new ServerState.Live(name.text(), "2026-01-01T00:00:00Z", null, view, 0, 0);
        var state = server.votes() ? ServerState.JetStream.ENABLED : ServerState.JetStream.DISABLED;
        return new ServerState(
                name, name.peerId(), version, server.cluster(), cluster.domain(), server.site(), tags, state, live);
    }

    private static StreamState healthyStream(
            StreamSpec spec, ResolvedTopology topology, PlacementSlots slots, Set<ServerName> lost) {
        List<String> tags = topology.source().placementTags(spec);
        String cluster = topology.findClusterFor(spec);
        String named = topology.source().namesClusters() ? cluster : null;
        List<ServerName> replicas = worstCasePeers(slots.of(cluster, tags), spec.replicas(), lost);
        StreamSpec.Config declared = spec.config();
        String request = StreamRequest.of(spec, tags, named);
        var config = new StreamConfig(
                spec.replicas(), named, tags, declared.subjects(), declared.storage(), declared.retention(), request);
        List<StreamState.Replica> copies = replicas.stream()
                .map(s -> new StreamState.Replica(s, 1, 0, 1, 1))
                .toList();
        var live = new StreamState.Live(replicas.isEmpty() ? null : replicas.get(0), copies);
        return new StreamState(
                spec.account().text(), spec.name().text(), config, currentMembers(replicas), List.of(), live);
    }

    /** Chooses the peers of a stream so that as many as possible are on lost servers. */
    private static List<ServerName> worstCasePeers(List<Set<ServerName>> slots, int replicas, Set<ServerName> lost) {
        return slots.stream()
                .map(p -> p.stream()
                        .filter(lost::contains)
                        .findFirst()
                        .orElse(p.iterator().next()))
                .sorted(Comparator.comparing(s -> !lost.contains(s)))
                .limit(replicas)
                .toList();
    }

    private static List<Member> currentMembers(Collection<ServerName> servers) {
        return servers.stream()
                .map(s -> new Member(
                        s, s.peerId(), new Member.Live(/* current= */ true, /* offline= */ false, 0, Duration.ZERO)))
                .toList();
    }
}
