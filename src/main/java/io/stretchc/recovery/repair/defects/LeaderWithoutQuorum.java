package io.stretchc.recovery.repair.defects;

import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * A meta leader has lost its quorum, but keeps its claim for up to 20 s, and its followers keep naming it. That holds up a
 * rescue and the first stand-in. A step-down needs no quorum, and the campaign of the successor ends the term for all
 * survivors (2.12.15 to 2.15.4).
 */
final class LeaderWithoutQuorum extends Defect {
    LeaderWithoutQuorum() {
        super("end_leader_claim", "depose a meta leader that has no quorum", Duration.ZERO);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        boolean isRepairable = plan.isFailover() && !ApprovalLimits.areExact(plan);
        return step -> isRepairable && step.before().stream().anyMatch(Condition::excludesMetaLeader);
    }

    @Override
    public boolean isBestEffort() {
        return true;
    }

    @Override
    public Detector watch(RepairSite site) {
        return snapshot -> {
            boolean isHeldUp = !site.hasStepCalled()
                    && site.unmetPreconditions(snapshot).stream().allMatch(this::isNotAboutServers)
                    && !snapshot.meta().live().claims().isEmpty()
                    && new MetaCondition.MetaLeaderElected().isViolated(snapshot);
            return isHeldUp
                    ? List.of(Repair.of(
                            "its leader has lost its quorum, but has not noticed", new MoveMetaLeader(List.of())))
                    : List.of();
        };
    }

    /** While a lost server responds or a survivor does not, the cluster is not in the state that was attested. */
    private boolean isNotAboutServers(Condition condition) {
        return condition.reachableServers().isEmpty()
                && condition.unreachableServers().isEmpty();
    }
}
