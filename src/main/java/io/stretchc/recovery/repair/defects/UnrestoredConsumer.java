package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.RepairAction.RestoreConsumer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The repair of a consumer is still half done at the verification. A step for the consumer's stream normally finishes it,
 * but a successor plan need not have one.
 */
final class UnrestoredConsumer extends Defect {
    UnrestoredConsumer() {
        super("rescale_consumer", Treatments.FINISH, Duration.ZERO);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> Scopes.isVerification(step);
    }

    @Override
    public Detector watch(RepairSite site) {
        return new Detector() {
            @Override
            public List<Repair> detect(ClusterSnapshot snapshot) {
                return List.of();
            }

            @Override
            public Optional<Repair> findCompletion(ClusterSnapshot snapshot) {
                return site.probes().streamsWithUnrestoredConsumers().stream()
                        .filter(stream -> stream.in(snapshot).isPresent())
                        .flatMap(stream ->
                                finishScaling(site, stream, snapshot)
                                        .or(() -> finishRecreation(site, stream, snapshot))
                                        .stream())
                        .findFirst();
            }
        };
    }

    /** Until its stream has its final peers, a consumer keeps the replicas that a repair has given it. */
    static Optional<Repair> finishScaling(RepairSite site, StreamId stream, ClusterSnapshot snapshot) {
        return site.probes()
                .findScaledConsumer(stream, snapshot)
                .filter(consumer -> !site.isBeingReshaped(stream, snapshot))
                .map(consumer -> Repair.of(
                        "a repair has changed the replicas of a consumer", new RestoreConsumer(stream, consumer)));
    }

    static Optional<Repair> finishRecreation(RepairSite site, StreamId stream, ClusterSnapshot snapshot) {
        return site.probes()
                .findDeletedConsumer(stream, snapshot)
                .map(consumer -> Repair.of("a repair has deleted a consumer", new RestoreConsumer(stream, consumer)));
    }
}
