package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.Optional;

/**
 * Cancels a move that new consumers block in an account without credentials, where {@link BlockedMoveRule} cannot act.
 * The stream is then complete on its former peers, and a successor plan moves it again, together with those consumers.
 * Cancelling resets the consumers whose only replica has moved, so a stream that has such a durable one keeps waiting.
 */
record AbandonMoveRule(ApplySession session, Step step, StreamId stream) implements RepairRule {
    private static final Duration DELAY = Duration.ofSeconds(20);

    @Override
    public Policy policy() {
        return new Policy(
                RepairKind.CANCEL_MOVE,
                DELAY,
                "consumers that were created during a move keep the stream on its former peers: cancelling the move");
    }

    @Override
    public Optional<Request> findRepair(ClusterSnapshot snapshot) {
        return stream.in(snapshot)
                .map(state -> MovingStream.of(state, step, snapshot))
                .filter(move ->
                        move.hasExtraPeers() && !move.findBlockingConsumers().isEmpty())
                .filter(move -> move.leaving().stream().allMatch(move::isReachable))
                .filter(move -> move.state().consumers().stream()
                        .noneMatch(consumer ->
                                consumer.durable() && consumer.members().size() == 1))
                .map(move -> new Request(step, session.actionCalls(snapshot).cancelMove(stream)));
    }
}
