package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.steps.Step;
import java.util.Optional;

/**
 * Finishes the repairs of consumers that are still half done at the verification. A step for the consumer's stream
 * normally does that, but a successor plan need not have one.
 */
record RestoreConsumersRule(ApplySession session, Step verification) implements RepairRule {
    @Override
    public Policy policy() {
        return Policy.immediate(RepairKind.RESCALE_CONSUMER, null);
    }

    @Override
    public Optional<Request> findRepair(ClusterSnapshot snapshot) {
        return Optional.empty();
    }

    @Override
    public Optional<Request> findCompletion(ClusterSnapshot snapshot) {
        ConsumerRepairs repairs = session.consumerRepairs;
        return repairs.pendingStreams().stream()
                .filter(stream -> stream.in(snapshot).isPresent())
                .flatMap(stream -> repairs
                        .finishRescale(stream, snapshot)
                        .or(() -> repairs.finishRecreation(stream, snapshot, session.permanentlyLostServers()))
                        .stream())
                .findFirst()
                .map(call -> new Request(verification, call));
    }
}
