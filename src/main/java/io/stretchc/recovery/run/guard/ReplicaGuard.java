package io.stretchc.recovery.run.guard;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ComparedReplicas;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LossEntry.ReplicaChoice;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.risk.GuardedActions;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ReplicaEffect;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a step from discarding a replica, or from copying one, unless the replicas match or the plan lists their
 * difference. A stream without a leader never waits for it, so it does not delay the recovery of one.
 *
 * @param repaired the step at which a repair makes the checked actions; null if they are those of steps
 */
public record ReplicaGuard(
        Plan plan, GuardedActions guarded, @Nullable Step repaired) {
    public ReplicaGuard(Plan plan) {
        this(plan, new GuardedActions(plan.steps()), null);
    }

    /** Returns the guard for the actions of a repair at a step. */
    public ReplicaGuard forRepairAt(Step stalled) {
        return new ReplicaGuard(plan, guarded, stalled);
    }

    /** Returns the streams whose comparison the step has yet to wait for. */
    public List<StreamId> findUndecided(Step step, ClusterSnapshot snapshot) {
        return guarded.before(step).stream()
                .flatMap(action -> findAffected(action, snapshot)
                        .filter(stream ->
                                mayLoseLastMessages(action, stream) || awaitsComparison(action, stream, snapshot)))
                .map(StreamId::of)
                .toList();
    }

    /**
     * Returns the streams whose gaps must be compared before the step: those of which it discards a replica, and those that
     * seem to differ. A failover does not wait for that. Nor does a repair of the step's stream, which was compared before.
     */
    public List<StreamState> findGapsToCompare(Step step, ClusterSnapshot snapshot) {
        return guarded.before(step).stream()
                .flatMap(action -> findAffected(action, snapshot)
                        .filter(stream -> ReplicaEffect.discardsUnlistedGaps(action, stream)
                                || ReplicaDamage.find(snapshot, stream).isPresent()))
                .filter(stream -> !isFailover() && !isStalled(stream))
                .toList();
    }

    private boolean isStalled(StreamState stream) {
        return repaired != null && StreamId.of(stream).equals(repaired.action().stream());
    }

    private boolean awaitsComparison(Action action, StreamState stream, ClusterSnapshot snapshot) {
        if (differsUntilMoveEnds(stream)) {
            return false;
        }
        if (ComparedReplicas.of(snapshot, stream).isEmpty()) {
            return !isFailover() || ReplicaReadings.of(snapshot, stream).mayLeaderBeIncomplete();
        }
        return ReplicaDamage.find(snapshot, stream)
                .filter(damage -> damage.isUndecided() && !isApproved(action, damage))
                .isPresent();
    }

    /**
     * A repair only ends a move, and its replicas were compared before that began. Meanwhile, a peer without one of the
     * consumers keeps what that one acknowledges (2.10.27), and so does a stream whose retention the plan has suspended.
     */
    private boolean differsUntilMoveEnds(StreamState stream) {
        boolean hasPeerWithoutConsumer = !stream.config().hasLimitsRetention()
                && stream.consumers().stream()
                        .anyMatch(consumer -> stream.members().stream()
                                .anyMatch(peer -> consumer.members().stream()
                                        .noneMatch(member -> member.peer().equals(peer.peer()))));
        return repaired != null
                && isStalled(stream)
                && (hasPeerWithoutConsumer || guarded.hasSuspendedRetention(repaired));
    }

    /** A leader can store a message a moment after its followers, so the step waits for it instead of failing. */
    private boolean mayLoseLastMessages(Action action, StreamState stream) {
        return ReplicaEffect.of(action, stream) == ReplicaEffect.DISCARDS
                && ReplicaDamage.ofLeaderBehind(stream)
                        .filter(damage -> !isApproved(action, damage) && !isRefilled(damage))
                        .isPresent();
    }

    private boolean isRefilled(ReplicaDamage damage) {
        return plan.steps().stream()
                .map(Step::action)
                .filter(Action::needsEmptyStore)
                .flatMap(action -> Stream.ofNullable(action.startedServer()))
                .anyMatch(damage.damaged()::contains);
    }

    /** Stops the run if the step could spread or complete a loss that the plan does not list. */
    public void check(Step step, ClusterSnapshot snapshot) throws ApplyFailure {
        Optional<ReplicaDamage> unapproved = guarded.before(step).stream()
                .flatMap(action -> findAffected(action, snapshot)
                        .filter(stream -> !differsUntilMoveEnds(stream))
                        .flatMap(stream -> ReplicaDamage.find(snapshot, stream).stream())
                        .filter(damage -> !damage.isUndecided() && !isApproved(action, damage)))
                .findFirst();
        if (unapproved.isPresent()) {
            throw ApplyFailure.stopped(
                    Reason.REPLICA_DAMAGED,
                    """
                    step %s could lose or restore messages of stream `%s`

                    The step was not performed, because the plan does not allow for this difference. %s
                    Create a new plan%s. It repairs the stream first, or lists these messages as data at risk.""",
                    StepLabels.idAndTitle(step),
                    StreamId.of(unapproved.get().stream()).path(),
                    unapproved.get().describe(),
                    describeOption(unapproved.get()));
        }
    }

    /** A plan compares the gaps of only some streams by itself. */
    private static String describeOption(ReplicaDamage damage) {
        return damage.comparison().gapsListed()
                ? " with `--compare "
                        + DisplayedArgument.quote(StreamId.of(damage.stream()).path()) + "`"
                : "";
    }

    /** The final verification repairs the replicas that an interest stream gets during the plan. */
    private Stream<StreamState> findAffected(Action action, ClusterSnapshot snapshot) {
        StreamId own = action.stream();
        return (own == null ? snapshot.streams().stream() : own.in(snapshot).stream())
                .filter(stream -> stream.live().leader() != null)
                .filter(stream -> ReplicaEffect.of(action, stream) != ReplicaEffect.NONE)
                .filter(stream -> !stream.config().hasInterestRetention()
                        || !plan.streamsWithUnconsumedMessagesAtRisk().contains(StreamId.of(stream))
                        || ReplicaReadings.of(snapshot, stream).mayLeaderBeIncomplete());
    }

    /** Writes come first in a failover, so it need not list a difference that its steps cannot turn into a loss. */
    private boolean isApproved(Action action, ReplicaDamage damage) {
        StreamId stream = StreamId.of(damage.stream());
        Optional<LossEntry> listed = plan.losses().stream()
                .filter(loss -> loss.id().equals(stream) && loss.impact().isAboutDamage())
                .findFirst();
        boolean onlyCopies = ReplicaEffect.of(action, damage.stream()) == ReplicaEffect.COPIES;
        if (listed.isEmpty() && !isFailover()) {
            // A repair that has scaled a stream down must be able to scale it up again.
            return repaired != null && onlyCopies && !damage.lacksCompleteLeader();
        }
        if (onlyCopies) {
            return true;
        }
        long bound = listed.map(LossEntry::countDeleted).orElse(0L);
        ReplicaChoice choice = listed.map(LossEntry::choice).orElse(null);
        List<ServerName> remaining = findDecidingServers(action, damage);
        return !remaining.isEmpty()
                && remaining.stream()
                        .allMatch(server ->
                                mayDecide(server, damage, choice) && damage.countKnownMissingOn(server) <= bound);
    }

    /** Returns the servers from which the stream is copied afterwards: its leader, unless the step stops a damaged one. */
    private static List<ServerName> findDecidingServers(Action action, ReplicaDamage damage) {
        ServerName stopped = action.stoppedServer();
        return stopped != null && damage.damaged().contains(stopped)
                ? damage.completeServers()
                : Stream.ofNullable(damage.stream().live().leader()).toList();
    }

    /** A replica that the plan calls damaged decides only if the plan says so, and any other only while it is complete. */
    private static boolean mayDecide(ServerName server, ReplicaDamage damage, @Nullable ReplicaChoice choice) {
        if (choice != null && choice.damaged().contains(server)) {
            return choice.kept().contains(server);
        }
        return damage.isComplete(server);
    }

    private boolean isFailover() {
        return plan.steps().stream().anyMatch(step -> !step.action().lostSites().isEmpty());
    }
}
