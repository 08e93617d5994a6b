package io.stretchc.recovery.repair.defects;

import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.maintenance.RefillPlanner;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.PlannedRepair;
import io.stretchc.recovery.repair.PlannedRepair.Urgency;
import java.util.List;
import java.util.Optional;

/** A follower has messages that its leader lacks, as after the election of an empty peer. The leader never fetches them. */
final class LeaderBehind extends Defect {
    LeaderBehind() {
        super("leader_behind");
    }

    @Override
    public Optional<PlannedRepair> findPlannedRepair(PlanningContext context) {
        List<RefillPlanner.Target> targets = context.streams(StreamAssessment::isLeaderBehind)
                .map(stream -> RefillPlanner.Target.ofLeaderBehind(stream, context))
                .toList();
        if (targets.isEmpty()) {
            return Optional.empty();
        }
        String cause = "Data is at risk: a replica has messages that its stream leader lacks."
                + " The plan makes that replica the leader.";
        return Optional.of(new PlannedRepair(Urgency.IMMEDIATE, cause, () -> new RefillPlanner(context, targets)));
    }
}
