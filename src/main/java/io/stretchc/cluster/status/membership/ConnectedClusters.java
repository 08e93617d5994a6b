package io.stretchc.cluster.status.membership;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the topology of one cluster knows about the others in its super-cluster.
 *
 * <p>The meta leader lists the streams of all clusters by name, and does not say where they are. A stream without a
 * reachable replica is therefore lost only if no peer of another cluster is merely unreachable.
 */
public final class ConnectedClusters {

    private final ClusterSnapshot snapshot;
    private final OfflineClusters offline;
    private final boolean sharesMetaGroup;
    private final List<Member> unobservedPeers;
    private final List<ServerName> peersInFailureScope;
    private final boolean hasUnlistedPeers;
    private final boolean areOwnPeersUp;
    private final Set<List<String>> declaredStreams;
    private final Set<List<String>> absentStreams;

    /**
     * Classifies the peers of the meta group.
     *
     * @param topology the topology, with the failure scope applied if there is one
     */
    public ConnectedClusters(ResolvedTopology topology, ClusterSnapshot snapshot) {
        this.snapshot = snapshot;
        offline = OfflineClusters.of(topology, snapshot);
        var membership = new MembershipView(topology.backbone(), snapshot);
        sharesMetaGroup = membership.sharesMetaGroup();
        Set<String> knownPeers =
                topology.everyName().stream().map(ServerName::peerId).collect(Collectors.toSet());
        unobservedPeers = snapshot.meta().members().stream()
                .filter(peer -> sharesMetaGroup && !knownPeers.contains(peer.peer()))
                .filter(peer -> !membership.isAlive(peer) || hasIncompleteReport(peer))
                .sorted(Comparator.comparing(Member::label))
                .toList();
        peersInFailureScope = topology.backbone().servers().stream()
                .filter(server -> sharesMetaGroup && !server.isDeclared())
                .map(ServerModel::name)
                .filter(server -> snapshot.server(server).isEmpty())
                .sorted()
                .toList();
        int accountedFor = Math.max(
                snapshot.meta().members().size(),
                topology.backbone().voters().size() + membership.partners().size());
        hasUnlistedPeers = sharesMetaGroup && accountedFor < snapshot.meta().size();
        areOwnPeersUp = snapshot.hasAllStreamReports()
                && snapshot.metaMembersWithJetStreamDisabled().isEmpty()
                && topology.backbone().voters().stream()
                        .filter(ServerModel::isDeclared)
                        .allMatch(server -> membership.server(server.name()).isPresent()
                                && snapshot.meta().hasMember(server.name()));
        declaredStreams = topology.source().streams().stream()
                .map(stream -> List.of(stream.account().text(), stream.name().text()))
                .collect(Collectors.toSet());
        absentStreams = topology.source().streamEntries().stream()
                .map(stream -> List.of(stream.account().text(), stream.name().text()))
                .filter(id -> !declaredStreams.contains(id))
                .collect(Collectors.toSet());
    }

    private boolean hasIncompleteReport(Member peer) {
        ServerName name = peer.name();
        return name != null && snapshot.gaps().stream().anyMatch(gap -> gap.isAboutServer(name));
    }

    /** Returns the peers outside the topology that have not reported their streams, and were not declared lost. */
    public List<Member> unobservedPeers() {
        return unobservedPeers;
    }

    /** Returns whether there are {@link #unobservedPeers}, or peers of which only the number is known. */
    public boolean hasUnobservedPeers() {
        return !unobservedPeers.isEmpty() || hasUnlistedPeers;
    }

    /** Returns the servers outside the topology that the operator has declared lost or unavailable. */
    public List<ServerName> peersInFailureScope() {
        return peersInFailureScope;
    }

    /** Returns whether every server of the topology is a peer and has reported its streams. */
    public boolean areOwnPeersUp() {
        return areOwnPeersUp;
    }

    /** Returns whether a stream may be intact on the {@link #unobservedPeers}. */
    public boolean mayBeIntact(StreamState stream) {
        return isOnlyListed(stream) && !unobservedPeers.isEmpty();
    }

    /** Returns whether servers were declared lost or unavailable, and none of them is in the topology. */
    public boolean isOnlyOtherClusterInScope() {
        return areOwnPeersUp && !peersInFailureScope.isEmpty();
    }

    /**
     * Returns whether a stream may belong to another cluster. Once all its possible holders are declared lost, the
     * topology can delete it. A declared stream is its own if some of those holders are.
     */
    public boolean mayBelongToOtherCluster(StreamState stream) {
        if (!sharesMetaGroup || !isOnlyListed(stream)) {
            return false;
        }
        List<String> id = List.of(stream.account(), stream.name());
        if (mayBeIntact(stream) || absentStreams.contains(id)) {
            return mayBeIntact(stream);
        }
        return areOwnPeersUp || (!peersInFailureScope.isEmpty() && !declaredStreams.contains(id));
    }

    private static boolean isOnlyListed(StreamState stream) {
        return stream.members().isEmpty() && stream.live().offlineReason() == null;
    }

    /**
     * Returns the snapshot in which the streams that may belong to other topologies, or to {@link OfflineClusters}, are
     * only connected streams.
     */
    public ClusterSnapshot ownSnapshot() {
        return ownSnapshot(stream -> false);
    }

    /** Like {@link #ownSnapshot()}, but the cluster also takes over the selected streams if they are lost. */
    public ClusterSnapshot ownSnapshot(Predicate<StreamState> isTakenOver) {
        if (!sharesMetaGroup && offline.isEmpty()) {
            return snapshot;
        }
        var own = new ArrayList<StreamState>();
        var connected = new ArrayList<>(snapshot.connectedStreams().stream()
                .filter(stream ->
                        snapshot.stream(stream.account(), stream.name()).isEmpty())
                .toList());
        for (StreamState stream : snapshot.streams()) {
            if (offline.mayHold(stream)
                    || mayBeIntact(stream)
                    || (mayBelongToOtherCluster(stream) && !isTakenOver.test(stream))) {
                connected.add(snapshot.connectedStream(stream.account(), stream.name())
                        .orElseGet(() -> ConnectedStream.withoutReplica(stream.account(), stream.name())));
            } else {
                own.add(stream);
            }
        }
        return snapshot.with(snapshot.servers(), snapshot.meta(), own).withConnectedStreams(connected);
    }

    /** Returns the value of {@code --lost} for the {@link #unobservedPeers}, with a placeholder for each unknown name. */
    public String unobservedPeersAsScope() {
        return unobservedPeers.stream()
                .map(peer -> peer.name() == null ? "SERVER" : peer.label())
                .collect(Collectors.joining(","));
    }
}
