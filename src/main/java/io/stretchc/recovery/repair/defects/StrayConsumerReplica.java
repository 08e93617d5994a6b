package io.stretchc.recovery.repair.defects;

import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.RepairAction.RescaleConsumers;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;

/**
 * A consumer has a peer that its stream has left, so that replica can never start. A consumer that moves while peers are
 * removed from its stream can propose one of them again (2.12.15).
 */
final class StrayConsumerReplica extends Defect {
    StrayConsumerReplica() {
        super("rescale_consumer", Treatments.RESCALE, Duration.ofSeconds(2));
    }

    @Override
    public boolean appliesTo(Plan plan, Step step) {
        return Scopes.isWait(plan, step);
    }

    @Override
    public Detector watch(RepairSite site) {
        return snapshot -> site.stream().in(snapshot).stream()
                .filter(state -> state.config().hasLimitsRetention())
                .map(state -> MovingStream.of(state, site.step(), snapshot))
                .filter(MovingStream::isSettled)
                .map(move -> move.state().consumers().stream()
                        .filter(move::hasStrayReplica)
                        .toList())
                .filter(affected -> !affected.isEmpty())
                .map(affected -> Repair.of(
                        "a consumer has a peer that the stream has left",
                        new RescaleConsumers(site.stream(), Groups.names(affected))))
                .toList();
    }
}
