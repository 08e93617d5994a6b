package io.stretchc.cluster.status.membership;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Problem;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.List;

/**
 * The clusters of a super-cluster of which no server responds, although they are peers of the meta group.
 *
 * <p>nats-server never moves their streams to another cluster, and a removed server deletes its replicas when it
 * returns (2.15.4). So no plan removes these peers, and their streams stay offline until they are back.
 *
 * @param names in the order of the topology
 */
public record OfflineClusters(ResolvedTopology topology, ClusterSnapshot snapshot, List<String> names) {

    public static OfflineClusters of(ResolvedTopology topology, ClusterSnapshot snapshot) {
        ClusterModel backbone = topology.backbone();
        List<String> names = backbone.clusterNames().stream()
                .filter(cluster -> snapshot.memberClusters().contains(cluster))
                .filter(cluster -> snapshot.servers().stream()
                        .noneMatch(server -> server.cluster().equals(cluster)))
                .filter(cluster -> backbone.serversOfCluster(cluster).stream()
                        .anyMatch(server -> server.votes() && snapshot.meta().mayHaveMember(server.name())))
                .toList();
        return new OfflineClusters(topology, snapshot, snapshot.servers().isEmpty() ? List.of() : names);
    }

    public boolean isEmpty() {
        return names.isEmpty();
    }

    /** Returns their declared servers, sorted. */
    public List<ServerName> servers() {
        return names.stream()
                .flatMap(cluster -> topology.backbone().serversOfCluster(cluster).stream())
                .map(ServerModel::name)
                .sorted()
                .toList();
    }

    /** Returns those of the {@link #servers} that are peers of the meta group, or may be. */
    public List<ServerName> peers() {
        List<ServerName> voters = ServerModel.names(topology.backbone().voters());
        return servers().stream()
                .filter(server -> voters.contains(server) && snapshot.meta().mayHaveMember(server))
                .toList();
    }

    /**
     * Returns whether a stream may be in one of these clusters. The meta leader lists such a stream without saying where
     * it is, and its declared placement may have been edited since, so that holds for each without a reachable replica.
     */
    public boolean mayHold(StreamState stream) {
        return !isEmpty() && stream.members().isEmpty() && stream.live().offlineReason() == null;
    }

    /** Returns whether the cluster shows that it has failed over from these: an arbiter runs, or a stream is parked. */
    public boolean areEvidentlyLost() {
        boolean hasArbiter = topology.backbone().standbys(Role.ARBITER).stream()
                .anyMatch(arbiter -> snapshot.server(arbiter.name()).isPresent());
        return !isEmpty() && (hasArbiter || snapshot.connectedStreams().stream().anyMatch(ConnectedStream::isParked));
    }

    /** Returns whether a stream of a super-cluster is back, after a failover has given its subjects to a mirror. */
    public static boolean isParked(ClusterSnapshot snapshot, StreamState stream) {
        return !snapshot.memberClusters().isEmpty()
                && stream.config().subjects().equals(List.of(StreamForms.parkedSubject(stream.name())));
    }

    /** Returns whether a violation lasts as long as these clusters are away, whatever a plan does. */
    public boolean explains(Finding finding) {
        if (isEmpty()) {
            return false;
        }
        Problem problem = finding.problem();
        Finding.Subject subject = finding.about();
        if (!subject.stream().isEmpty()) {
            return snapshot.stream(subject.account(), subject.stream())
                    .map(stream ->
                            mayHold(stream) || (finding.invariant() == Invariant.IV211 && copiesOfflineStream(stream)))
                    .orElse(true);
        }
        if (problem == null) {
            return false;
        }
        return switch (problem.kind()) {
            case SERVER_UNREACHABLE, SERVER_LEFT_OUT ->
                !problem.servers().isEmpty() && servers().containsAll(problem.servers());
            case STANDBY_RUNNING ->
                ServerModel.names(topology.backbone().standbys(Role.ARBITER)).containsAll(problem.servers());
            case QUORUM_LOWERED, META_LEADER_MISPLACED -> true;
            default -> false;
        };
    }

    private boolean copiesOfflineStream(StreamState stream) {
        return stream.live().origins().stream()
                .anyMatch(origin -> snapshot.stream(stream.account(), origin.name())
                        .map(this::mayHold)
                        .orElse(true));
    }

    /** Names them within a sentence, such as "cluster `EAST`". */
    public String describe() {
        return (names.size() == 1 ? "cluster " : "clusters ") + Messages.quoteAll(names);
    }
}
