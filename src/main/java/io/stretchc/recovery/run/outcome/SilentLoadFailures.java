package io.stretchc.recovery.run.outcome;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Evidence;
import io.stretchc.cluster.snapshot.UnloadedReplicas;
import io.stretchc.cluster.status.checks.LoadFailures;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.run.session.ApplySession;
import java.util.ArrayList;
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
            var violations =
                    new ArrayList<>(new LoadFailures(session.setup.topology(), listed, new UnloadedReplicas(listed))
                            .describeKnownAndSuspected());
            new Evidence(listed)
                    .ofListings(account -> hasStreams(account, snapshot))
                    .unknownReason()
                    .ifPresent(reason -> violations.add(describeUnknown(reason + ".")));
            return violations;
        } catch (QueryFault e) {
            return List.of(describeUnknown(Messages.toOneLine(e.getMessage())));
        }
    }

    /** An account without JetStream rejects the request for its list. */
    private static boolean hasStreams(String account, ClusterSnapshot snapshot) {
        return snapshot.streams().stream().anyMatch(stream -> stream.account().equals(account));
    }

    private static String describeUnknown(String cause) {
        return "It is unknown whether the servers have loaded all streams: " + cause;
    }

    private static boolean restartsInPlace(Plan plan) {
        return PlanGoal.of(plan).failureScope() == null
                && plan.steps().stream().allMatch(step -> step.action().removedMetaPeer() == null)
                && plan.steps().stream()
                        .anyMatch(step -> !step.action().restartedServers().isEmpty());
    }
}
