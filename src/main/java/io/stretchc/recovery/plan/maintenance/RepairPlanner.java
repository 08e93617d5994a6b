package io.stretchc.recovery.plan.maintenance;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.ReplicaReplacements;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Strategy;
import io.stretchc.recovery.plan.builder.AbstractScenarioPlanner;
import io.stretchc.recovery.plan.builder.ConsumerGrowth;
import io.stretchc.recovery.plan.builder.DamagedStreams;
import io.stretchc.recovery.plan.builder.RollingRestart;
import io.stretchc.recovery.plan.context.EnlargedGroups;
import io.stretchc.recovery.plan.context.InactiveStreams;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StoppedReplicas;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.FollowUpWarning;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.release.ScaleUp;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Plans the repair of replicas while their streams accept writes.
 *
 * <ul>
 *   <li>A replica that has stopped after a write error, or is inactive, needs a restart of its server. These come first, in a plan of
 *       their own, because such a replica cannot be compared yet.
 *   <li>The stores of replicas that may have messages which no complete one has are saved first.
 *   <li>A damaged follower moves to a spare server, which keeps the fault tolerance and needs no credentials.
 *   <li>Otherwise the stream is scaled down to a complete replica, and up again.
 *   <li>A Raft group that counts a former peer gets a new assignment, as {@link EnlargedGroups} says.
 * </ul>
 *
 * <p>If neither is possible for any stream, {@link RefillPlanner} empties the stores of the damaged servers.
 */
public final class RepairPlanner extends AbstractScenarioPlanner {

    private static final String NOTHING_TO_DO = "No replica is known to lack messages, or to have stopped.";

    private final Scenario.Refill scenario;
    private final StoppedReplicas stopped;
    private final List<ServerName> serversToRestart;
    private final Map<StreamAssessment, MoveReplica> movedReplicas = new LinkedHashMap<>();
    private final Map<StreamAssessment, ReplicaDamage> scaledStreams = new LinkedHashMap<>();
    private final Map<StreamAssessment, ReplicaDamage> remaining = new LinkedHashMap<>();

    private final SortedSet<ServerName> storesToSave = new TreeSet<>();
    private final List<StreamAssessment> enlargedStreams = new ArrayList<>();

    public RepairPlanner(PlanningContext context, Scenario.Refill scenario) {
        super(context, scenario, context.hostTags());
        this.scenario = scenario;
        List<ServerName> withInactiveStreams = InactiveStreams.findServersToRestart(context);
        stopped = new StoppedReplicas(context);
        List<ServerName> withStoppedReplicas = stopped.serversToRestart();
        serversToRestart = context.findRunning(
                server -> withStoppedReplicas.contains(server.name()) || withInactiveStreams.contains(server.name()));
    }

    @Override
    protected void decide() {
        for (StreamAssessment stream : context.streams()) {
            if (!stream.isDegraded() && !stream.isMoving() && stream.leader() != null) {
                ReplicaDamage.find(context.snapshot(), stream.state()).ifPresent(damage -> choose(stream, damage));
            }
        }
        if (!hasOwnRepair() && remaining.isEmpty()) {
            enlargedStreams.addAll(EnlargedGroups.findRepairable(context));
        }
        if (!hasOwnRepair() && findRefillable().isEmpty()) {
            remaining.values().stream().map(RepairPlanner::refuse).forEach(findings::addRefusal);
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
        return !serversToRestart.isEmpty() || !movedReplicas.isEmpty() || !scaledStreams.isEmpty();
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
        if (!serversToRestart.isEmpty() || !isRepairable(damage)) {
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
        if (!hasOwnRepair() && !remaining.isEmpty()) {
            return new RefillPlanner(context, scenario, findRefillable()).plan();
        }
        steps.cluster().addPreflightCheck(List.copyOf(context.reachableServers().keySet()));
        restartServers();
        if (!storesToSave.isEmpty()) {
            steps.cluster()
                    .copyStores(List.copyOf(storesToSave))
                    .addWithReason("The replicas that are discarded may have messages that no other has.");
        }
        movedReplicas.forEach(this::moveReplica);
        scaledStreams.forEach(this::scaleDownAndUp);
        dropFormerPeersByMoves(enlargedStreams);
        awaitStreams(
                enlargedStreams.stream().filter(stream -> context.hasCredentialsFor(stream.id())),
                "A Raft group of the stream counts a former peer. The verification resends its configuration, which"
                        + " drops that peer.");
        context.streams(this::isLeftScaledDown)
                .forEach(stream -> moves.scale(
                        stream, placements.homeReplicas(stream), "The stream has fewer replicas than it should have."));
        leaveUnrecoveredStreamsToOwners();
        if (!remaining.isEmpty()) {
            findings.warn(new FollowUpWarning.DamageRemains(
                    remaining.keySet().stream().map(StreamAssessment::id).toList()));
        }
        PlanResult result =
                finishWithLeadersAndVerification(LeaderScope.INVOLVED_STREAMS, describeStrategy(), NOTHING_TO_DO);
        if (result instanceof PlanResult.NothingToDo && !enlargedStreams.isEmpty()) {
            addCommonWarnings(); // The steps only wait, but their verification has a repair to make.
            return finish(new Strategy(null, describeStrategy()));
        }
        List<Refusal> halted = stopped.refuseHaltedStreams();
        return result instanceof PlanResult.NothingToDo && !halted.isEmpty() ? new PlanResult.Refused(halted) : result;
    }

    private String describeStrategy() {
        if (!enlargedStreams.isEmpty()) {
            return "Raft groups get their assigned peers again, so that their quorum no longer counts a former one.";
        }
        if (serversToRestart.isEmpty()) {
            return "Each damaged replica is discarded, and copied again from a complete one. Consumers keep their positions.";
        }
        return stopped.serversToRestart().isEmpty()
                ? "A stream that is not subscribed to its subjects accepts writes again when its servers have restarted."
                : "A replica that has stopped after a write error continues only when its server restarts.";
    }

    /** The rest of an interrupted repair no longer finds the damage. */
    private boolean isLeftScaledDown(StreamAssessment stream) {
        int replicas = placements.homeReplicas(stream);
        int scaledDownReplicas =
                ScaleUp.needsInterimReplicas(context.version(), 1, replicas) ? ScaleUp.INTERIM_REPLICAS : 1;
        return stream.replicas() <= scaledDownReplicas
                && replicas > 1
                && !stream.isDegraded()
                && !stream.isMoving()
                && placements.forStream(stream).canHold(stream.tags(), replicas)
                && limits.tryReserveScaling(stream, replicas);
    }

    private void restartServers() {
        new RollingRestart(context, steps, context.reachableMembers())
                .restart(
                        serversToRestart,
                        (server, others) -> steps.servers()
                                .restartBeforeOthersRecover(server, others)
                                .addWithReason(describeStoppedReplicas(server)));
        awaitStreams(
                context.streams(stream -> !stream.isDegraded()
                        && !context.snapshot()
                                .serversWithStoppedReplicaOf(stream.state())
                                .isEmpty()),
                "The replicas that had stopped must catch up.");
    }

    private String describeStoppedReplicas(ServerName server) {
        if (stopped.serversToRestart().contains(server)) {
            return stopped.explainRestart(server);
        }
        return Messages.format(
                "%s [accepts|accept] writes only after a restart of this server.",
                ServerHealth.inactiveStreamsOn(server, context.snapshot()).stream()
                        .map(stream -> StreamPath.of(stream.account(), stream.name()))
                        .toList());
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
        consumers.forEach(consumer -> scaleConsumer(
                stream,
                consumer,
                ConsumerEdit.scaling(consumer.replicas(), ConsumerEdit.AS_MANY_AS_STREAM),
                "The consumer follows its stream during the repair, so that the remaining server has its position."));
        boolean addsConsumerReplicas = consumers.stream().anyMatch(consumer -> consumer.replicas() < stream.replicas());
        if (addsConsumerReplicas && stream.state().findRenumberedServers().isEmpty()) {
            awaitStreams(Stream.of(stream), "The new replicas of the consumers must be current.");
        }
        moves.copyAgainFrom(
                stream,
                damage.completeServers(),
                Messages.format(
                        "%s [has a damaged replica|have damaged replicas]. Only a complete one is kept.",
                        damage.damaged()));
        consumers.forEach(consumer -> scaleConsumer(
                stream,
                consumer,
                ConsumerEdit.scaling(ConsumerEdit.AS_MANY_AS_STREAM, consumer.replicas()),
                "Restores the consumer's own number of replicas."));
        if (placements.forStream(stream).candidates(stream.tags()).size() == stream.replicas()) {
            steps.projected().recordSitesKept(stream);
        }
    }

    private void scaleConsumer(
            StreamAssessment stream, ConsumerState consumer, StreamSettingChange change, String reason) {
        List<StreamSettingChange> changes =
                stream.state().findRenumberedServers().isEmpty()
                        ? new ConsumerGrowth(context, stream, stream.replicas())
                                .prepare(steps, consumer.name(), List.of(change))
                        : List.of(change); // No wait for such a stream ends.
        steps.consumers()
                .edit(stream.id(), consumer.name(), changes)
                .disruptive("restore the previous value")
                .addWithReason(reason);
    }
}
