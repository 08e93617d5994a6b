package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * In a super-cluster, the cluster in which each stream has its replicas, and the one in which a plan leaves them.
 * nats-server never mixes clusters in one stream. Elsewhere, all answers are null.
 *
 * @param offline the clusters that take no stream until they return
 * @param mayMove selects the streams that the plan may move to the cluster that the topology declares
 */
public record StreamClusters(
        ResolvedTopology topology, ClusterSnapshot snapshot, List<String> offline, Predicate<StreamId> mayMove) {

    /** Returns the cluster of a server, as it reports it or else as it is declared. */
    public @Nullable String ofServer(ServerName server) {
        if (snapshot.memberClusters().isEmpty()) {
            return null;
        }
        return snapshot.server(server)
                .map(ServerState::cluster)
                .or(() -> topology.backbone()
                        .all()
                        .filter(model -> model.name().equals(server) && model.isDeclared())
                        .map(ServerModel::cluster)
                        .findFirst())
                .orElse(null);
    }

    /** Returns whether a server can have a replica of a stream in this cluster. Null stands for any cluster. */
    public boolean isIn(ServerName server, @Nullable String cluster) {
        return cluster == null || cluster.equals(ofServer(server));
    }

    /** Returns the cluster in which a stream is or to which it is moving; null if no server reports it. */
    public @Nullable String of(StreamState stream) {
        return current(stream, Optional.empty());
    }

    /** Returns the cluster in which a stream is, or else that of its declaration. */
    @Nullable
    String current(StreamState stream, Optional<StreamSpec> declared) {
        if (snapshot.memberClusters().isEmpty()) {
            return null;
        }
        return snapshot.clusterOf(stream)
                .orElseGet(() -> declared.map(this::ofNewStream).orElse(null));
    }

    /** Returns the cluster in which the plan leaves a stream. One that may be in any cluster stays as long as it fits. */
    @Nullable
    String target(StreamState stream, Optional<StreamSpec> declared) {
        String current = current(stream, declared);
        if (current == null || declared.isEmpty() || !mayMove.test(StreamId.of(stream))) {
            return current;
        }
        StreamSpec spec = declared.get();
        boolean stays = topology.source().placementCluster(spec).isEmpty() && topology.canHold(current, spec);
        String declaredCluster = ofNewStream(spec);
        return stays || offline.contains(String.valueOf(declaredCluster)) ? current : declaredCluster;
    }

    /** Returns whether the topology wants a stream in another cluster than the one in which the plan leaves it. */
    boolean isLeftElsewhere(StreamAssessment stream, StreamSpec declared) {
        String cluster = stream.targetCluster();
        return cluster != null
                && topology.source()
                        .placementCluster(declared)
                        .map(wanted -> !wanted.equals(cluster))
                        .orElseGet(
                                () -> !topology.canHold(cluster, declared) && !cluster.equals(ofNewStream(declared)));
    }

    /** Returns the cluster in which a stream is created. */
    public @Nullable String ofNewStream(StreamSpec spec) {
        return topology.source().namesClusters() ? topology.findClusterFor(spec, offline) : null;
    }
}
