package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ComparedReplicas;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.ReplicaReadings;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ReplicaEffect;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a step from discarding a replica, or from copying one, unless the replicas match or the plan lists their
 * difference. A stream without a leader never waits for it, so it does not delay the recovery of one.
 */
record ReplicaGuard(Plan plan) {

    /** Returns the streams whose comparison the step has yet to wait for. */
    List<StreamId> findUndecided(Action action, ClusterSnapshot snapshot) {
        return findAffected(action, snapshot)
                .filter(stream -> ComparedReplicas.of(snapshot, stream).isEmpty())
                .filter(stream ->
                        !isFailover() || ReplicaReadings.of(snapshot, stream).mayLeaderBeIncomplete())
                .map(StreamId::of)
                .toList();
    }

    /** Stops the run if the step could spread or complete a loss that the plan does not list. */
    void check(Step step, ClusterSnapshot snapshot) throws ApplyFailure {
        Optional<ReplicaDamage> unapproved = findAffected(step.action(), snapshot)
                .flatMap(stream -> ReplicaDamage.find(snapshot, stream).stream())
                .filter(damage -> !isApproved(step.action(), damage))
                .findFirst();
        if (unapproved.isPresent()) {
            StreamState stream = unapproved.get().stream();
            throw ApplyFailure.stopped(
                    Reason.REPLICA_DAMAGED,
                    """
                    step %s could lose messages of stream `%s`

                    The step was not performed. %s [lacks|lack] messages, which the plan does not allow for: %s.

                    Create a new plan. It repairs the stream first, or lists these messages as data at risk.""",
                    StepLabels.idAndTitle(step),
                    StreamId.of(stream).path(),
                    unapproved.get().damaged(),
                    stream.describeReplicas());
        }
    }

    /** Describes the streams that the plan has changed or repaired, and whose replicas are not known to match yet. */
    List<String> describeUnverified(ClusterSnapshot snapshot) {
        Set<StreamId> changed = plan.steps().stream()
                .map(Step::action)
                .filter(Action::awaitsReplication)
                .flatMap(action -> Stream.ofNullable(action.stream()))
                .collect(Collectors.toSet());
        return snapshot.streams().stream()
                .filter(stream -> changed.contains(StreamId.of(stream)))
                .filter(stream -> ComparedReplicas.of(snapshot, stream).isEmpty())
                .map(stream -> Messages.format(
                        "The replicas of stream `%s` could not be compared.",
                        StreamId.of(stream).path()))
                .toList();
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

    private boolean isApproved(Action action, ReplicaDamage damage) {
        StreamId stream = StreamId.of(damage.stream());
        List<LossEntry> listed = plan.losses().stream()
                .filter(loss -> loss.id().equals(stream) && loss.impact().isAboutDamage())
                .toList();
        // A repair that stops the damaged leader discards nothing that matters.
        boolean stopsDamaged =
                action.stoppedServer() != null && damage.damaged().contains(action.stoppedServer());
        boolean keepsMessages = !damage.lacksCompleteLeader()
                || stopsDamaged
                || ReplicaEffect.of(action, damage.stream()) == ReplicaEffect.COPIES;
        boolean isLossApproved = listed.stream().anyMatch(loss -> loss.deleted() != null);
        return isLossApproved || (keepsMessages && (isFailover() || !listed.isEmpty()));
    }

    private boolean isFailover() {
        return plan.steps().stream().anyMatch(step -> !step.action().lostSites().isEmpty());
    }
}
