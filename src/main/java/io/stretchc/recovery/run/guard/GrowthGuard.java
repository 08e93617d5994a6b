package io.stretchc.recovery.run.guard;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.steps.Action;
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
        int replicas = action.configuredReplicas().orElse(0);
        if (stream != null
                && version != null
                && ScaleUp.needsInterimReplicas(version, stream.config().replicas(), replicas)) {
            throw ApplyFailure.stopped(
                    ApplyFailure.Reason.UNPLANNED_LOSS, """
                    stream `%s` could lose its messages if it grew from 1 to %s replicas at once

                    Apply stopped before step %s. On nats-server %s, the new replicas can elect an empty leader. Create a
                    new plan, which adds a second replica first.""", id, replicas, StepLabels.idAndTitle(step), version);
        }
    }
}
