package io.stretchc.recovery.plan.maintenance;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.ReplicaReplacements;
import io.stretchc.recovery.plan.builder.ConsumerGrowth;
import io.stretchc.recovery.plan.builder.DamagedStreams;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.MoveReplica;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Plans the rebuilding of damaged replicas from a complete one.
 *
 * <ul>
 *   <li>The stores of replicas that may have messages which no complete one has are saved first.
 *   <li>A damaged follower moves to a spare server, which keeps the fault tolerance and needs no credentials.
 *   <li>Otherwise the stream is scaled down to a complete replica, and up again.
 * </ul>
 *
 * <p>If neither is possible for any stream, {@link RefillPlanner} empties the stores of the damaged servers.
 */
public final class RebuildPlanner extends RepairPlanner {
    private final Map<StreamAssessment, ReplicaDamage> damaged;
    private final Map<StreamAssessment, MoveReplica> movedReplicas = new LinkedHashMap<>();
    private final Map<StreamAssessment, ReplicaDamage> scaledStreams = new LinkedHashMap<>();
    private final Map<StreamAssessment, ReplicaDamage> remaining = new LinkedHashMap<>();

    private final SortedSet<ServerName> storesToSave = new TreeSet<>();

    public RebuildPlanner(PlanningContext context, Map<StreamAssessment, ReplicaDamage> damaged) {
        super(context);
        this.damaged = damaged;
    }

    @Override
    protected void decide() {
        damaged.forEach(this::choose);
        if (!hasOwnRepair() && findRefillable().isEmpty()) {
            remaining.values().stream().map(RebuildPlanner::refuse).forEach(findings::addRefusal);
        }
    }

    private static Refusal refuse(ReplicaDamage damage) {
        return hasUnsavableSurplus(damage)
                ? DamagedStreams.refuseUnsavableSurplus(damage)
                : DamagedStreams.refuseWithoutCompleteReplica(damage);
    }

    private static boolean hasUnsavableSurplus(ReplicaDamage damage) {
        return damage.stream().config().isMemoryStorage()
                && !damage.staleServers().isEmpty()
                && !damage.serversToSave().isEmpty();
    }

    private static boolean isRepairable(ReplicaDamage damage) {
        return !damage.completeServers().isEmpty() && !hasUnsavableSurplus(damage);
    }

    private boolean hasOwnRepair() {
        return !movedReplicas.isEmpty() || !scaledStreams.isEmpty();
    }

    /** A replica that is not emptied can win the election, so none may be unknown. */
    private List<RefillPlanner.Target> findRefillable() {
        return remaining.entrySet().stream()
                .filter(entry -> isRepairable(entry.getValue())
                        && entry.getValue().unknownServers().isEmpty())
                .map(entry -> RefillPlanner.Target.ofDamage(entry.getKey(), entry.getValue()))
                .toList();
    }

    private void choose(StreamAssessment stream, ReplicaDamage damage) {
        if (!isRepairable(damage)) {
            remaining.put(stream, damage);
            return;
        }
        Optional<MoveReplica> move = findMove(stream, damage);
        boolean prefersScaling = move.isEmpty() || isMoveRisky(stream);
        // During a failover, the servers that match the placement can be too few to scale the stream up again.
        if (prefersScaling
                && placements.forStream(stream).canHold(stream.tags(), stream.replicas())
                && limits.explainUnsafeGrowth(stream.state(), 1, stream.replicas())
                        .isEmpty()
                && limits.tryReserveScaling(stream, 1)) {
            scaledStreams.put(stream, damage);
        } else if (move.isPresent()) {
            movedReplicas.put(stream, move.get());
        } else {
            remaining.put(stream, damage);
            return;
        }
        if (stream.state().config().isFileStorage()) {
            storesToSave.addAll(damage.serversToSave());
            if (scaledStreams.containsKey(stream) && !damage.serversToSave().isEmpty()) {
                storesToSave.addAll(damage.completeServersWithUnlistedGaps());
            }
        }
    }

    /** A move copies from the leader, and begins only when all replicas are current. */
    private Optional<MoveReplica> findMove(StreamAssessment stream, ReplicaDamage damage) {
        if (damage.damaged().size() > 1
                || damage.lacksCompleteLeader()
                || !stream.state().findRenumberedServers().isEmpty()) {
            return Optional.empty();
        }
        return new ReplicaReplacements(context.input().topology(), context.snapshot())
                .findMove(stream.state(), damage.damaged().get(0));
    }

    /** The new replica of an interest stream can be incomplete too. */
    private boolean isMoveRisky(StreamAssessment stream) {
        boolean canResetConsumers = context.isMoveUnreliable(1)
                && stream.state().consumers().stream()
                        .anyMatch(consumer -> consumer.durable() && consumer.replicas() == 1);
        return stream.state().config().hasInterestRetention() || canResetConsumers;
    }

    @Override
    protected PlanResult buildSteps() {
        return hasOwnRepair() ? super.buildSteps() : new RefillPlanner(context, findRefillable()).plan();
    }

    @Override
    protected void addRepair() {
        if (!storesToSave.isEmpty()) {
            steps.cluster()
                    .copyStores(List.copyOf(storesToSave))
                    .addWithReason("The replicas that are discarded may have messages that no other has.");
        }
        movedReplicas.forEach(this::moveReplica);
        scaledStreams.forEach(this::scaleDownAndUp);
    }

    @Override
    protected List<StreamAssessment> findDeferredDamage() {
        return List.copyOf(remaining.keySet());
    }

    private void moveReplica(StreamAssessment stream, MoveReplica move) {
        moves.moveReplica(stream, move, "The replica is damaged. Another server copies the stream from the leader.");
        steps.projected().recordSitesKept(stream);
    }

    /**
     * A consumer with its own number of replicas would lose that number, and with too few of them also its position. It
     * therefore follows the stream for the time of the repair.
     */
    private void scaleDownAndUp(StreamAssessment stream, ReplicaDamage damage) {
        List<ConsumerState> consumers = stream.state().consumers().stream()
                .filter(consumer -> consumer.durable() && consumer.replicas() != ConsumerEdit.AS_MANY_AS_STREAM)
                .toList();
        var growth = new ConsumerGrowth(context, stream, stream.replicas());
        consumers.forEach(consumer -> growth.scaleInStages(
                steps,
                consumer.name(),
                ConsumerEdit.scaling(consumer.replicas(), ConsumerEdit.AS_MANY_AS_STREAM),
                "The consumer follows its stream during the repair, so that the remaining server has its position."));
        boolean addsConsumerReplicas = consumers.stream().anyMatch(consumer -> consumer.replicas() < stream.replicas());
        if (addsConsumerReplicas && growth.canAwaitStream()) {
            awaitStreams(Stream.of(stream), "The new replicas of the consumers must be current.");
        }
        moves.copyAgainFrom(
                stream,
                damage.completeServers(),
                Messages.format(
                        "%s [has a damaged replica|have damaged replicas]. Only a complete one is kept.",
                        damage.damaged()));
        consumers.forEach(consumer -> growth.scaleInStages(
                steps,
                consumer.name(),
                ConsumerEdit.scaling(ConsumerEdit.AS_MANY_AS_STREAM, consumer.replicas()),
                "Restores the consumer's own number of replicas."));
        if (placements.forStream(stream).candidates(stream.tags()).size() == stream.replicas()) {
            steps.projected().recordSitesKept(stream);
        }
    }
}
