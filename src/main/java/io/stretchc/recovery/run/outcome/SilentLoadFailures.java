package io.stretchc.recovery.run.outcome;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.UnloadedReplicas;
import io.stretchc.cluster.status.checks.LoadFailures;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.run.session.ApplySession;
import java.util.List;

/**
 * Verifies that the restarts of a plan have left nothing unloaded. An older server does not report that, so it takes the
 * lists of the meta leader, which the snapshots of the steps lack. A plan for lost servers expects lost streams.
 */
public record SilentLoadFailures(ApplySession session) {
    public List<String> findViolations(ClusterSnapshot snapshot) {
        if (!UnloadedReplicas.needsListings(snapshot) || !restartsInPlace(session.plan())) {
            return List.of();
        }
        try {
            ClusterSnapshot listed = session.setup.cluster().lookWithListings();
            return new LoadFailures(session.setup.topology(), listed, new UnloadedReplicas(listed))
                    .describeKnownAndSuspected();
        } catch (QueryFault e) {
            return List.of(
                    "It is unknown whether the servers have loaded all streams. " + Messages.toOneLine(e.getMessage()));
        }
    }

    private static boolean restartsInPlace(Plan plan) {
        return PlanGoal.of(plan).failureScope() == null
                && plan.steps().stream().allMatch(step -> step.action().removedMetaPeer() == null)
                && plan.steps().stream()
                        .anyMatch(step -> !step.action().restartedServers().isEmpty());
    }
}
