package io.stretchc.recovery.plan.builder;

import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.recovery.plan.context.AccountLimits;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.release.ScaleUp;
import java.util.List;
import java.util.Optional;

/**
 * Gives a consumer with a single replica a second one before an edit gives it more, as {@link ScaleUp} says.
 *
 * @param streamReplicas the number of replicas of the stream at the time of the edit
 */
public record ConsumerGrowth(PlanningContext context, StreamAssessment stream, int streamReplicas) {

    /** Says in a clause why the account does not allow the second replica that these changes need. */
    public Optional<String> explainObstacle(List<StreamSettingChange> changes) {
        return changes.stream()
                .filter(this::needsInterimReplicas)
                .findFirst()
                .flatMap(change ->
                        new AccountLimits(context).explainUnsafeGrowth(stream.state(), 1, replicasAfter(change)));
    }

    /** Adds the steps that must precede an edit, if any, and returns the changes that are then left. */
    public List<StreamSettingChange> prepare(PlanBuilder steps, String consumer, List<StreamSettingChange> changes) {
        if (changes.stream().noneMatch(this::needsInterimReplicas)) {
            return changes;
        }
        scale(
                steps,
                consumer,
                ConsumerEdit.scaling(1, ScaleUp.INTERIM_REPLICAS),
                "The consumer first gets one more replica, because several empty ones could elect an empty leader.");
        if (canAwaitStream()) {
            steps.streams().awaitReplication(stream).addWithReason("The new replica of the consumer must be current.");
        }
        return changes.stream()
                .map(change -> needsInterimReplicas(change)
                        ? new StreamSettingChange(
                                change.setting(), String.valueOf(ScaleUp.INTERIM_REPLICAS), change.after())
                        : change)
                .toList();
    }

    /** Adds the steps that give a consumer another number of replicas. */
    public void scaleInStages(PlanBuilder steps, String consumer, StreamSettingChange change, String reason) {
        prepare(steps, consumer, List.of(change)).forEach(last -> scale(steps, consumer, last, reason));
    }

    /**
     * Returns whether a wait for the stream and its consumers can end. A renumbered replica never becomes current, so each
     * step then waits for the replicas of its own consumer.
     */
    public boolean canAwaitStream() {
        return stream.state().findRenumberedServers().isEmpty();
    }

    private void scale(PlanBuilder steps, String consumer, StreamSettingChange change, String reason) {
        steps.consumers()
                .edit(stream.id(), consumer, List.of(change), canAwaitStream() ? null : replicasAfter(change))
                .disruptive("restore the previous value")
                .addWithReason(reason);
    }

    /** On other than limits retention, a consumer has as many replicas as its stream. */
    private boolean needsInterimReplicas(StreamSettingChange change) {
        return change.setting().equals(StreamRequest.REPLICAS)
                && stream.state().config().hasLimitsRetention()
                && ScaleUp.needsInterimReplicas(
                        context.version(), change.oldValue().asInt(), replicasAfter(change));
    }

    private int replicasAfter(StreamSettingChange change) {
        return change.newNumber() == ConsumerEdit.AS_MANY_AS_STREAM ? streamReplicas : change.newNumber();
    }
}
