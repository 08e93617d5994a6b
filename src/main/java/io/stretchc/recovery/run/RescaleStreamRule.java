package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.steps.Repair;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ScaleUp;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Scales a stream that lacks replicas, and whose peers are all healthy, down to those peers and back.
 *
 * @param step the step that awaits the stream's replicas
 * @param needsElection whether another repair must come first
 * @param isBeingUnblocked whether another repair has scaled the stream down, and is not done yet
 */
record RescaleStreamRule(
        ApplySession session,
        Step step,
        StreamId stream,
        Predicate<ClusterSnapshot> needsElection,
        Predicate<ClusterSnapshot> isBeingUnblocked)
        implements RepairRule {
    static final Policy POLICY = Policy.of(RepairKind.RESCALE_STREAM, Repair.RESCALE_STREAM);

    @Override
    public Policy policy() {
        return POLICY;
    }

    @Override
    public Optional<Request> findRepair(ClusterSnapshot snapshot) {
        return findUnderReplicated(snapshot)
                .filter(state -> !isScaledDown(state))
                .flatMap(state -> scale(state.members().size(), snapshot));
    }

    /** The stream's configuration shows a half-done repair, so this works even without the journal. */
    @Override
    public Optional<Request> findCompletion(ClusterSnapshot snapshot) {
        return findUnderReplicated(snapshot)
                .filter(state -> isScaledDown(state) && !isBeingUnblocked.test(snapshot))
                .filter(state -> !isCopyingConsumers(state, snapshot))
                .flatMap(state -> scale(chooseNextReplicas(state, snapshot), snapshot));
    }

    private int chooseNextReplicas(StreamState state, ClusterSnapshot snapshot) {
        int awaited = step.action().awaitedReplicas();
        boolean needsInterimReplicas = ScaleUp.needsInterimReplicas(
                session.plan().version(), state.members().size(), awaited);
        return needsInterimReplicas && allowsInterimReplicas(state, snapshot) ? ScaleUp.INTERIM_REPLICAS : awaited;
    }

    private boolean allowsInterimReplicas(StreamState state, ClusterSnapshot snapshot) {
        return new JetStreamLimits(session.setup.topology().source(), snapshot)
                .account(state.account())
                .flatMap(account -> account.explainExcessOfScaling(List.of(state), ScaleUp.INTERIM_REPLICAS))
                .isEmpty();
    }

    /** Until the second replica of a consumer is current, it is as empty as those that follow. */
    private boolean isCopyingConsumers(StreamState state, ClusterSnapshot snapshot) {
        MovingStream move = MovingStream.of(state, step, snapshot);
        return state.members().size() == ScaleUp.INTERIM_REPLICAS
                && state.consumers().stream()
                        .filter(ConsumerState::durable)
                        .anyMatch(consumer ->
                                consumer.isUnderReplicated(ScaleUp.INTERIM_REPLICAS) || move.isReplicating(consumer));
    }

    /** Returns whether the stream has yet to get its replicas back, even if the next call must wait. */
    boolean isScaledDown(ClusterSnapshot snapshot) {
        return stream.in(snapshot).filter(this::isScaledDown).isPresent();
    }

    private boolean isScaledDown(StreamState state) {
        return state.config().replicas() < step.action().awaitedReplicas();
    }

    /** Scaling does not help while replicas are expected to be down, or while the stream needs an election. */
    private Optional<StreamState> findUnderReplicated(ClusterSnapshot snapshot) {
        return stream.in(snapshot)
                .filter(state ->
                        step.action().unavailableReplicas() == 0 && state.live().leader() != null)
                .filter(state -> state.members().size() < step.action().awaitedReplicas())
                .filter(state -> state.members().stream()
                        .allMatch(peer -> peer.keepsUp() && StepRepairs.isReachable(peer, snapshot)))
                .filter(state -> !needsElection.test(snapshot));
    }

    private Optional<Request> scale(int replicas, ClusterSnapshot snapshot) {
        return session.actionCalls(snapshot)
                .scaleStream(new ScaleStream(stream, replicas))
                .map(call -> new Request(step, call));
    }
}
