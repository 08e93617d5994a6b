package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Stopwatch;
import io.stretchc.recovery.steps.RepairAction.ScaleConsumers;
import io.stretchc.recovery.steps.RepairAction.StepDown;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Takes durable consumers off the cluster that their stream leaves. A consumer that is scaled to one replica keeps its
 * leader and its position, so it only needs a leader in the new cluster. It is scaled back when the move has ended.
 *
 * <p>nats-server ends the move only at a moment when no consumer blocks it. So no call waits for its effect, which would
 * leave the consumers that applications create meanwhile in the way.
 */
final class BlockingDurables {
    private static final Duration CALL_INTERVAL = Duration.ofMillis(100);

    /** How long a consumer may take to elect its next leader. */
    private static final Duration ELECTION_TIME = Duration.ofMillis(800);

    private final RepairSite site;
    private final StreamId stream;
    private final PeerRemovals removals;

    /** The time since each consumer's leader was told to step down. A second request would depose its successor. */
    private final Map<String, Stopwatch> sinceStepDown = new HashMap<>();

    private List<StepDown> proposedStepDowns = List.of();

    BlockingDurables(RepairSite site, PeerRemovals removals) {
        this.site = site;
        this.stream = site.stream();
        this.removals = removals;
    }

    /**
     * Returns the next remedy; empty if no durable consumer blocks the move, or none can be moved now.
     *
     * @param protectedConsumers those that must keep their positions
     */
    Optional<Repair> findRemedy(MovingStream move, List<ConsumerState> protectedConsumers) {
        List<ConsumerState> durable = move.findBlockingConsumers().stream()
                .filter(ConsumerState::durable)
                .toList();
        if (durable.stream().anyMatch(consumer -> !canScaleDown(consumer, move))) {
            return Repair.ofAny(ConsumerBlockedMove.BLOCKED, removals.reassignConsumers(move, protectedConsumers));
        }
        return scaleDown(durable, move)
                .or(() -> transferLeaders(durable, move))
                .map(remedy -> remedy.withEffectTime(CALL_INTERVAL));
    }

    /** Must precede the call of each remedy. */
    void recordCall(Repair remedy) {
        proposedStepDowns.stream()
                .filter(remedy.actions()::contains)
                .forEach(action -> sinceStepDown.put(action.consumer(), site.startStopwatch()));
    }

    private Optional<Repair> scaleDown(List<ConsumerState> consumers, MovingStream move) {
        List<ConsumerState> ready = consumers.stream()
                .filter(consumer -> isLedByStayingPeer(consumer, move))
                .toList();
        return ready.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Repair.of(ConsumerBlockedMove.BLOCKED, new ScaleConsumers(stream, Groups.names(ready), 1)));
    }

    private Optional<Repair> transferLeaders(List<ConsumerState> consumers, MovingStream move) {
        sinceStepDown.values().removeIf(timer -> timer.exceeds(ELECTION_TIME));
        List<ConsumerState> due = consumers.stream()
                .filter(consumer -> consumer.live() != null && !sinceStepDown.containsKey(consumer.name()))
                .toList();
        proposedStepDowns = due.stream()
                .map(consumer -> new StepDown(stream, consumer.name(), move.stayingServers()))
                .toList();
        return Repair.ofAny(ConsumerBlockedMove.BLOCKED, proposedStepDowns);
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
