package io.stretchc.recovery.run;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.run.RepeatConsumerDeletionRule.Revived;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.Optional;

/**
 * Makes the repair of {@link RepeatConsumerDeletionRule} before the verification, if a consumer that came back holds up
 * the wait for its stream. Rescaling it would end the wait too, but looks like its creation by a client, so it would stay.
 *
 * <p>The rule acts once. A consumer that a client uses is not deleted, and must get to be rescaled.
 */
final class DeleteLaggingConsumerRule implements RepairRule {
    private static final Duration DELAY = Duration.ofSeconds(10);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final ApplySession session;
    private final Step step;
    private final StreamId stream;
    private final RepeatConsumerDeletionRule deletion;
    private boolean hasActed;

    DeleteLaggingConsumerRule(ApplySession session, Step step, StreamId stream) {
        this.session = session;
        this.step = step;
        this.stream = stream;
        this.deletion = new RepeatConsumerDeletionRule(session, step);
    }

    @Override
    public Policy policy() {
        return new Policy(
                RepairKind.REPEAT_CONSUMER_DELETION,
                DELAY,
                "a deleted consumer has come back with a replica that stays behind: repeating the deletion");
    }

    @Override
    public Optional<Request> findRepair(ClusterSnapshot snapshot) {
        if (hasActed || !hasLaggingDeletedConsumer(snapshot)) {
            return Optional.empty();
        }
        String detail = "delete the consumers of " + stream.name() + " that have come back";
        return Optional.of(new Request(step, new Call(detail, RETRY_INTERVAL, () -> deleteAgain(snapshot))));
    }

    private boolean hasLaggingDeletedConsumer(ClusterSnapshot snapshot) {
        return stream.in(snapshot).stream()
                .anyMatch(state -> state.consumers().stream()
                        .filter(consumer -> ConsumerRepairs.lagsOnSettledStream(consumer, state, snapshot))
                        .anyMatch(consumer -> session.setup.cluster().wasDeleted(stream, consumer.name())));
    }

    private Call.Reply deleteAgain(ClusterSnapshot snapshot) throws QueryFault {
        for (Revived consumer : deletion.findDamage(snapshot)) {
            if (consumer.stream().equals(stream)) {
                deletion.repair(consumer, snapshot);
            }
        }
        return Call.Reply.success("sent");
    }

    @Override
    public void beforeCall() {
        hasActed = true;
    }

    @Override
    public boolean isBestEffort() {
        return true;
    }
}
