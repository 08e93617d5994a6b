package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Examination;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Symptom;
import io.stretchc.recovery.steps.RepairAction.RescaleConsumers;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.List;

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

    /** The health checks report a consumer with a surplus peer, but not one whose stray peer has taken the place of another. */
    @Override
    public List<Symptom> examine(Examination examination) {
        ClusterSnapshot snapshot = examination.snapshot();
        return snapshot.streams().stream()
                .filter(stream -> stream.members().size() == stream.config().replicas())
                .flatMap(stream -> stream.consumers().stream()
                        .filter(consumer ->
                                consumer.members().size() <= stream.members().size())
                        .filter(consumer ->
                                consumer.hasStrayReplica(stream, peer -> Groups.isReachable(peer, snapshot)))
                        .map(consumer -> describe(stream, consumer)))
                .toList();
    }

    private static Symptom describe(StreamState stream, ConsumerState consumer) {
        String text = Messages.format("""
                Consumer `%s` has reduced fault tolerance: it has a peer that the stream has left. Plan and apply, with the
                credentials of its account.""", consumer.name());
        return new Symptom(StreamId.of(stream), consumer.name(), Invariant.IV210, text, List.of());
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
