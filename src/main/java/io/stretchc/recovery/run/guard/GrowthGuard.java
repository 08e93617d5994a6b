package io.stretchc.recovery.run.guard;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.ScaleUp;

/** Stops a call that skips a stage of {@link ScaleUp}, as one in a saved plan or after an owner's scale-down can. */
public final class GrowthGuard {
    private GrowthGuard() {}

    public static void stopIfUnsafe(Step step, ClusterSnapshot snapshot) throws ApplyFailure {
        Action action = step.action();
        StreamId id = action.stream();
        if (id == null || action.is(Trait.CREATES_STREAM) || action.is(Trait.RECREATES_STREAM)) {
            return;
        }
        StreamState stream = id.in(snapshot).orElse(null);
        ServerVersion version = snapshot.oldestVersion().orElse(null);
        if (stream == null || version == null) {
            return;
        }
        int replicas = action.configuredReplicas().orElse(0);
        if (ScaleUp.needsInterimReplicas(version, stream.config().replicas(), replicas)) {
            throw stop(step, Messages.format("stream `%s` could lose its messages", id), replicas, version);
        }
        ConsumerAction edit = action.consumerAction().orElse(null);
        // On other than limits retention, a consumer has as many replicas as its stream.
        if (edit == null || !edit.keepsPosition() || !stream.config().hasLimitsRetention()) {
            return;
        }
        int oldReplicas =
                stream.consumer(edit.consumer()).map(ConsumerState::replicas).orElse(0);
        int newReplicas = findReplicasAfter(edit, stream);
        if (ScaleUp.needsInterimReplicas(version, oldReplicas, newReplicas)) {
            String harm = Messages.format("consumer `%s` of stream `%s` could lose its position", edit.consumer(), id);
            throw stop(step, harm, newReplicas, version);
        }
    }

    /** Returns 0 if the action does not scale its consumer. */
    private static int findReplicasAfter(ConsumerAction edit, StreamState stream) {
        return edit.changes().stream()
                .filter(change -> change.setting().equals(StreamRequest.REPLICAS))
                .map(StreamSettingChange::newNumber)
                .map(count -> count == ConsumerEdit.AS_MANY_AS_STREAM
                        ? stream.config().replicas()
                        : count)
                .findFirst()
                .orElse(0);
    }

    private static ApplyFailure stop(Step step, String harm, int replicas, ServerVersion version) {
        return ApplyFailure.stopped(
                ApplyFailure.Reason.UNPLANNED_LOSS, """
                %s if it grew from 1 to %s replicas at once

                Apply stopped before step %s. On nats-server %s, the new replicas can elect an empty leader. Create a
                new plan, which adds a second replica first.""", harm, replicas, StepLabels.idAndTitle(step), version);
    }
}
