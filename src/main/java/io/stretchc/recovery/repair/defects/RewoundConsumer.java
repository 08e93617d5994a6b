package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * A repair or a step has left a consumer with a stale or empty replica, so that its ack floor went back. Where the server can reset
 * the consumer, the repair ends with that. The verification reports every other lost position.
 */
final class RewoundConsumer extends Defect {
    RewoundConsumer() {
        super(StuckConsumerGroup.WIRE_NAME, Treatments.FINISH, Duration.ZERO);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> Scopes.isVerification(step) || Scopes.isWait(plan, step);
    }

    @Override
    public boolean isBestEffort() {
        return true;
    }

    @Override
    public Detector watch(RepairSite site) {
        return new Detector() {
            @Override
            public List<Repair> detect(ClusterSnapshot snapshot) {
                return Repair.ofAny(
                                "the ack floor of a consumer went back when its replicas changed",
                                site.probes().findConsumerResets(site.step(), snapshot))
                        .stream()
                        .toList();
            }

            @Override
            public boolean isSettling(ClusterSnapshot snapshot) {
                return site.probes().hasUndecidedPosition(site.step(), snapshot);
            }

            @Override
            public boolean outlastsWithholding() {
                return true;
            }
        };
    }
}
