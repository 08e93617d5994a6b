package io.stretchc.recovery.run.guard;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import io.stretchc.release.ScaleUp;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Objects to scaling a consumer to one replica and back if it cannot take the stages of {@link ScaleUp} on its way back,
 * and its empty replicas could elect one of themselves.
 *
 * @param mayHaveTiers whether the cluster is in operator mode
 */
public record RescaleGuard(Cluster cluster, boolean mayHaveTiers) {
    /** The engine waits for this reply. */
    private static final Duration INFO_TIMEOUT = Duration.ofSeconds(1);

    /** Returns the objection as a clause. */
    public Optional<String> findObjection(Action action, ClusterSnapshot snapshot) throws QueryFault {
        StreamId id = action.stream();
        if (id == null || action.rescaledConsumers().isEmpty()) {
            return Optional.empty();
        }
        StreamState stream = id.in(snapshot).orElse(null);
        if (stream == null) {
            return Optional.empty();
        }
        int reachable = countReachablePeers(stream, snapshot);
        ServerVersion version = snapshot.oldestVersion().orElse(ServerFact.SUPPORTED.since());
        List<String> endangered = action.rescaledConsumers().stream()
                .flatMap(name -> stream.consumer(name).stream())
                .filter(consumer -> mayElectEmptyLeader(consumer, stream, reachable, version))
                .map(ConsumerState::name)
                .toList();
        if (endangered.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> obstacle = reachable < stream.members().size()
                ? Optional.of("the stream has an unreachable peer")
                : findMissingTier(stream.account());
        return obstacle.map(clause -> Messages.format(
                "%s could lose [its position|their positions] without a stage with two replicas, and %s",
                endangered, clause));
    }

    /** A consumer with two replicas has no quorum if it gets an unreachable one of these peers. */
    public static int countReachablePeers(StreamState stream, ClusterSnapshot snapshot) {
        return (int) stream.members().stream()
                .filter(peer -> snapshot.ownClusterServers().stream().anyMatch(server -> peer.is(server.name())))
                .count();
    }

    private static boolean mayElectEmptyLeader(
            ConsumerState consumer, StreamState stream, int reachablePeers, ServerVersion version) {
        int replicas = consumer.replicas() == 0 ? stream.config().replicas() : consumer.replicas();
        int groupSize = Math.min(replicas, stream.members().size());
        int emptyReplicas = Math.min(groupSize, reachablePeers) - 1;
        return ScaleUp.needsInterimReplicas(version, 1, replicas) && Quorum.isReached(emptyReplicas, groupSize);
    }

    /** The snapshots of a run lack the limits of accounts, so the account is asked. */
    private Optional<String> findMissingTier(String account) throws QueryFault {
        Optional<ClusterQuery> connection = mayHaveTiers ? cluster.account(account) : Optional.empty();
        if (connection.isEmpty()) {
            return Optional.empty();
        }
        JsonNode info = connection.get().ask("$JS.API.INFO", "", INFO_TIMEOUT).tree();
        if (!info.has("limits") || info.has("error")) {
            return Optional.of("the account has not reported its tiers");
        }
        JsonNode tiers = info.path("tiers");
        return tiers.isEmpty() || tiers.has("R" + ScaleUp.INTERIM_REPLICAS)
                ? Optional.empty()
                : Optional.of("the account has no tier R" + ScaleUp.INTERIM_REPLICAS);
    }
}
