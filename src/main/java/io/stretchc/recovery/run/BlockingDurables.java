package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;

/**
 * Takes durable consumers off the cluster that their stream leaves. A consumer that is scaled to one replica keeps its
 * leader and its position, so it only needs a leader in the new cluster. It is scaled back when the move has ended.
 */
record BlockingDurables(ApplySession session, StreamId stream, PeerRemovals removals) {
    /**
     * Returns the next call; empty if no durable consumer blocks the move, or none can be moved now.
     *
     * @param protectedConsumers those that must keep their positions
     */
    Optional<Call> findNextCall(MovingStream move, List<ConsumerState> protectedConsumers) {
        List<ConsumerState> durable = move.findBlockingConsumers().stream()
                .filter(ConsumerState::durable)
                .toList();
        if (durable.stream().anyMatch(consumer -> !canScaleDown(consumer, move))) {
            return removals.reassignConsumers(move, protectedConsumers);
        }
        List<ConsumerState> ready = durable.stream()
                .filter(consumer -> isLedByStayingPeer(consumer, move))
                .toList();
        return ready.isEmpty()
                ? session.actionCalls(move.snapshot())
                        .leaderCalls()
                        .transferConsumerLeaders(stream, durable, move.stayingServers())
                : Optional.of(session.consumerRepairs.scaleTemporarily(stream, ready, 1));
    }

    /** The consumers of an interest stream or a work queue must have as many replicas as the stream. */
    private static boolean canScaleDown(ConsumerState consumer, MovingStream move) {
        return move.state().config().hasLimitsRetention()
                && !consumer.members().stream().allMatch(move::isLeaving);
    }

    private static boolean isLedByStayingPeer(ConsumerState consumer, MovingStream move) {
        ConsumerState.Live live = consumer.live();
        return live != null && move.stayingServers().contains(live.leader());
    }
}
