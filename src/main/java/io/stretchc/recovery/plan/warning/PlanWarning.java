package io.stretchc.recovery.plan.warning;

import io.stretchc.language.diag.Issue;
import io.stretchc.language.diag.Severity;

/**
 * Something that the operator must know before approving a plan. A planner states the facts by creating one of the
 * records, and the record words them. A warning must be specific to its plan, and tell the operator what to do; what
 * holds for every plan belongs in the manual.
 */
public sealed interface PlanWarning extends Issue
        permits SuperClusterWarning,
                AvailabilityWarning,
                ConsumerWarning,
                DataWarning,
                FollowUpWarning,
                HomeObstacleWarning,
                MirroringWarning,
                ObservationWarning,
                PlacementWarning,
                ServerWarning,
                StoredWarning,
                UnderReplicatedWarning,
                VersionWarning {
    /** Returns the sentences for the operator. A plan stores only these. */
    @Override
    String text();

    @Override
    default Severity severity() {
        return Severity.WARNING;
    }
}
