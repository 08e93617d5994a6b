package io.stretchc.recovery.run.guard;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ConsumerState.ReplicaPosition;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import io.stretchc.release.ScaleUp;
import io.stretchc.release.ServerFact;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntBiFunction;

/**
 * Withholds every repair that could lose the position of a consumer by changing its replicas.
 *
 * <ul>
 *   <li>A consumer grows from one replica only in the stages of {@link ScaleUp}, or if its empty replicas cannot be a
 *       quorum. It is scaled down to one replica only if it could also be scaled up again.
 *   <li>A consumer without a leader is scaled down only if all its replicas have the same position. nats-server keeps the
 *       leader, and otherwise chooses by the order of the peers; in 2.10.27, even one that is offline.
 * </ul>
 *
 * @param mayHaveTiers whether the cluster is in operator mode
 * @param lostServers those that were declared permanently lost. Any other unreachable server may return and vote
 * @param approvedLosses the consumers that the plan lists as at risk. Their growth must not hold up a failover
 * @param originalReplicas gives the configured replicas that a consumer has at the end of its repair
 */
public record RescaleGuard(
        Cluster cluster,
        boolean mayHaveTiers,
        Set<ServerName> lostServers,
        List<ConsumerLoss> approvedLosses,
        ToIntBiFunction<StreamId, ConsumerState> originalReplicas) {
    /** The engine waits for this reply. */
    private static final Duration INFO_TIMEOUT = Duration.ofSeconds(1);

    /** Returns the objection as a clause, and then the way out as a sentence without its full stop. */
    public Optional<String> findObjection(Action action, ClusterSnapshot snapshot) throws QueryFault {
        StreamId id = action.stream();
        if (id == null || action.rescaledConsumers().isEmpty()) {
            return Optional.empty();
        }
        StreamState stream = id.in(snapshot).orElse(null);
        if (stream == null) {
            return Optional.empty();
        }
        List<ConsumerState> consumers = action.rescaledConsumers().stream()
                .flatMap(name -> stream.consumer(name).stream())
                .toList();
        boolean needsInterimTier = false;
        for (ConsumerState consumer : consumers) {
            int original = resolve(originalReplicas.applyAsInt(id, consumer), stream);
            int next = action.temporaryConsumerReplicas().orElse(original);
            if (consumer.live() == null && next < resolve(consumer.replicas(), stream) && !replicasMatch(consumer)) {
                return Optional.of(describeUnsafeScaleDown(stream, consumer));
            }
            if (next == 1 || hasSingleCurrentReplica(consumer)) {
                int grown = next == 1 ? original : next;
                if (growsInStages(stream, grown, snapshot)) {
                    needsInterimTier = true;
                } else if (mayElectEmptyLeader(stream, grown, snapshot) && !isResetApproved(id, consumer)) {
                    return Optional.of(describeUnsafeGrowth(stream, consumer, findUnreachablePeers(stream, snapshot)));
                }
            }
        }
        return needsInterimTier ? findMissingTier(stream.account()) : Optional.empty();
    }

    private boolean isResetApproved(StreamId stream, ConsumerState consumer) {
        return approvedLosses.stream()
                .anyMatch(loss -> loss.outcome() == ConsumerLoss.Outcome.LOST
                        && loss.streamId().equals(stream)
                        && loss.consumers().contains(consumer.name()));
    }

    /** Returns whether only one replica of a consumer has its position, so that it grows as from one replica. */
    public static boolean hasSingleCurrentReplica(ConsumerState consumer) {
        List<Member> members = consumer.members();
        return consumer.replicas() == ScaleUp.INTERIM_REPLICAS
                ? members.size() <= ScaleUp.INTERIM_REPLICAS
                        && members.stream().filter(Member::keepsUp).count() <= 1
                : consumer.replicas() == 1 && members.size() == 1;
    }

    /**
     * Returns whether a consumer with one replica gets a second before it gets this many. If its stream has an unreachable
     * peer, it could get that one, and would have no quorum with two.
     *
     * @param replicas 0 for as many as the stream has
     */
    public static boolean growsInStages(StreamState stream, int replicas, ClusterSnapshot snapshot) {
        return needsInterimReplicas(stream, resolve(replicas, stream), snapshot)
                && findUnreachablePeers(stream, snapshot).isEmpty();
    }

    /** On other than limits retention, nats-server does not scale a consumer by itself. */
    private static boolean needsInterimReplicas(StreamState stream, int replicas, ClusterSnapshot snapshot) {
        ServerVersion version = snapshot.oldestVersion().orElse(ServerFact.SUPPORTED.since());
        return stream.config().hasLimitsRetention() && ScaleUp.needsInterimReplicas(version, 1, replicas);
    }

    /**
     * A consumer gets its further replicas from as many of the first peers of its stream as it is to have. A move puts the
     * peers that it leaves first, and so the lost ones.
     */
    private boolean mayElectEmptyLeader(StreamState stream, int replicas, ClusterSnapshot snapshot) {
        int peers = stream.members().size();
        long lostPeers = findUnreachablePeers(stream, snapshot).stream()
                .filter(peer -> peer.isAnyOf(lostServers))
                .count();
        int groupSize = Math.min(replicas, peers);
        long emptyVoters = Math.min(groupSize, peers - lostPeers) - 1;
        int leavingPeers = peers - stream.config().replicas();
        if (lostPeers <= leavingPeers && leavingPeers <= replicas) {
            emptyVoters = Math.min(emptyVoters, replicas - lostPeers);
        }
        return needsInterimReplicas(stream, replicas, snapshot) && Quorum.isReached(emptyVoters, groupSize);
    }

    private static List<Member> findUnreachablePeers(StreamState stream, ClusterSnapshot snapshot) {
        return stream.members().stream()
                .filter(peer -> snapshot.ownClusterServers().stream().noneMatch(server -> peer.is(server.name())))
                .toList();
    }

    private static int resolve(int consumerReplicas, StreamState stream) {
        return consumerReplicas == 0 ? stream.config().replicas() : consumerReplicas;
    }

    private static boolean replicasMatch(ConsumerState consumer) {
        List<ReplicaPosition> positions = consumer.replicaPositions();
        return !positions.isEmpty()
                && findPeersWithoutPosition(consumer).isEmpty()
                && positions.stream().allMatch(positions.get(0)::matches);
    }

    private static List<String> findPeersWithoutPosition(ConsumerState consumer) {
        return consumer.members().stream()
                .filter(peer -> consumer.replicaPositions().stream().noneMatch(known -> peer.is(known.server())))
                .map(Member::label)
                .toList();
    }

    private static String describeUnsafeScaleDown(StreamState stream, ConsumerState consumer) {
        List<String> unknown = findPeersWithoutPosition(consumer);
        String obstacle = unknown.isEmpty()
                ? "its replicas differ"
                : Messages.format("%s [has|have] not reported a replica", unknown);
        long ackFloor = consumer.replicaPositions().stream()
                .mapToLong(ReplicaPosition::ackFloor)
                .max()
                .orElse(0);
        return Messages.format(
                """
                consumer `%s` could lose its position: without a leader, nats-server keeps any one of its replicas, and %s.
                Delete it with `%s`, which works even if it reports a timeout. Then recreate it after the highest ack floor that
                a replica reports, with the option `--deliver=%s` of `nats consumer add`""", consumer.name(), obstacle, formatDeletion(stream, consumer), String.valueOf(ackFloor + 1));
    }

    private static String describeUnsafeGrowth(StreamState stream, ConsumerState consumer, List<Member> unreachable) {
        return Messages.format(
                """
                consumer `%s` could lose its position without a stage with two replicas, which is not possible while %s
                [is|are] unreachable. Unless all peers of the stream can be started, note the consumer's ack floor, delete it
                with `%s`, and recreate it from the next sequence after the run""",
                consumer.name(), unreachable.stream().map(Member::label).toList(), formatDeletion(stream, consumer));
    }

    /** Without {@code -f}, the CLI first reads the consumer, which needs a leader. */
    private static String formatDeletion(StreamState stream, ConsumerState consumer) {
        return "nats consumer rm -f " + DisplayedArgument.quote(stream.name()) + " "
                + DisplayedArgument.quote(consumer.name());
    }

    /** The snapshots of a run lack the limits of accounts, so the account is asked. */
    private Optional<String> findMissingTier(String account) throws QueryFault {
        Optional<ClusterQuery> connection = mayHaveTiers ? cluster.account(account) : Optional.empty();
        if (connection.isEmpty()) {
            return Optional.empty();
        }
        String harm = "a consumer could lose its position without a stage with two replicas, and ";
        JsonNode info = connection.get().ask("$JS.API.INFO", "", INFO_TIMEOUT).tree();
        if (!info.has("limits") || info.has("error")) {
            return Optional.of(harm + "the account has not reported its tiers. Check it with `nats account info`");
        }
        JsonNode tiers = info.path("tiers");
        String tier = "R" + ScaleUp.INTERIM_REPLICAS;
        return tiers.isEmpty() || tiers.has(tier)
                ? Optional.empty()
                : Optional.of(
                        harm + "the account has no tier " + tier + ". Add that tier to the account's JWT, and push it");
    }
}
