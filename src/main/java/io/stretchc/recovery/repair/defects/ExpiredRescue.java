package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.MetaCondition.NoMetaLeaderKnown;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * A rescue has expired, and the survivors still have no quorum of their own. It expires after five minutes, on each server
 * separately (2.15).
 */
final class ExpiredRescue extends Defect {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    ExpiredRescue() {
        super("repeat_rescue", "repeat META.RESCUE", Duration.ZERO);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> step.action().is(Trait.EXPIRES);
    }

    @Override
    public Occasion occasion() {
        return Occasion.IN_BACKGROUND;
    }

    @Override
    public boolean isBestEffort() {
        return true;
    }

    @Override
    public Detector watch(RepairSite site) {
        List<Step> rescues =
                site.plan().steps().stream().filter(scopeIn(site.plan())).toList();
        return snapshot -> rescues.stream()
                .filter(step -> site.progress().isDone(step.id()))
                .reduce((earlier, later) -> later)
                .filter(step -> lacksQuorum(snapshot) && new NoMetaLeaderKnown().holds(snapshot))
                .filter(step -> step.before().stream().allMatch(condition -> condition.holds(snapshot)))
                .map(step -> Repair.of("it has no leader and no quorum after the rescue", step.action())
                        .withEffectTime(INTERVAL)
                        .onBehalfOf(step))
                .stream()
                .toList();
    }

    private static boolean lacksQuorum(ClusterSnapshot snapshot) {
        int size = snapshot.meta().size();
        return size == 0 || !Quorum.isReached(snapshot.ownClusterServers().size(), size);
    }
}
