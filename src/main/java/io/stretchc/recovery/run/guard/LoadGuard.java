package io.stretchc.recovery.run.guard;

import io.stretchc.cluster.safety.LoadCheck;
import io.stretchc.cluster.safety.Rejection;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.run.StepLabels;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import java.util.List;
import java.util.Objects;

/**
 * Repeats {@link LoadCheck} before each restart, because applications may have created streams and consumers since the
 * plan was made. A failover is exempt: one consumer must not keep the cluster from accepting writes.
 */
public record LoadGuard(ResolvedTopology topology, PlanGoal goal) {

    public void stopIfRejected(Step step, ClusterSnapshot snapshot) throws ApplyFailure {
        if (goal.isFailover()) {
            return;
        }
        for (ServerName name : step.action().restartedServers()) {
            List<Rejection> rejections = snapshot.server(name)
                    .map(server ->
                            new LoadCheck(topology.source(), snapshot).findRejections(startOf(server, step.action())))
                    .orElse(List.of());
            if (!rejections.isEmpty()) {
                throw ApplyFailure.stopped(
                        Reason.RESTART_WOULD_NOT_LOAD,
                        """
                        server `%s` was not restarted, because streams or consumers would stop working

                        Apply stopped before step %s. These are affected: %s.

                        Change those settings with `nats stream edit` or `nats consumer edit`, then run this command again.
                        Or plan a rollback to the previous version or limit.""",
                        name,
                        StepLabels.idAndTitle(step),
                        Rejection.summarize(rejections));
            }
        }
    }

    private LoadCheck.Start startOf(ServerState server, Action action) {
        ServerLimits limits = topology.backbone()
                .server(server.name())
                .filter(model -> action.is(Trait.CONFIGURES_SERVER))
                .map(ServerLimits::declaredBy)
                .orElseGet(() -> ServerLimits.of(server, topology.backbone()));
        return new LoadCheck.Start(
                server.name(), Objects.requireNonNullElse(action.installs(), server.version()), limits);
    }
}
