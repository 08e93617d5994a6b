package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Stopwatch;
import io.stretchc.recovery.repair.Treatment;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RepairAction.CancelMove;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Consumers block a move in an account without credentials, where the repair of {@link ConsumerBlockedMove} cannot act. The
 * system account can only cancel the move, which returns the stream to its former peers, and request it again. Every
 * request takes all existing consumers along, so the move ends once none is created on an old peer during it.
 *
 * <p>Cancelling drops the new peer with all that only it has. So a move is left alone while that peer may have the only
 * replica of the stream, or of a durable consumer.
 */
final class BlockedTenantMove extends Defect {

    /** nats-server checks twice a second whether a move can end. */
    private static final Duration SHORTEST_WAIT = Duration.ofSeconds(2);

    /** Well within the time after which a step without progress fails. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(20);

    /** Later, a cancelled move is not requested again. A large stream therefore is not copied many times. */
    private static final Duration REPETITION_PERIOD = Duration.ofMinutes(3);

    private static final Duration EFFECT_TIME = Duration.ofSeconds(1);

    BlockedTenantMove() {
        super(
                "cancel_move",
                Treatment.of("cancel a blocked move and request it again", Treatments.CANCELLATION),
                Duration.ZERO);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> !Scopes.hasCredentials(plan, step) && Scopes.mayInterruptConsumers(plan, step);
    }

    @Override
    public Detector watch(RepairSite site) {
        return new Watch(site);
    }

    /** Returns whether the step has cancelled the move, and the stream is fully replicated on its former peers. */
    private boolean isBackOnFormerPeers(Progress progress, Step step, MovingStream move) {
        StreamState state = move.state();
        return progress.hasRepair(step.id(), kind())
                && !move.hasExtraPeers()
                && !move.leaving().isEmpty()
                && state.live().leader() != null
                && state.live().replicas().size() == state.members().size()
                && state.members().stream().allMatch(Member::keepsUp);
    }

    /** Returns the state, the cause and the remedy for a step that the repair could not help; empty for any other step. */
    @Override
    public Optional<String> explainTimeout(Plan plan, Progress progress, Step step, ClusterSnapshot snapshot) {
        StreamId stream = step.action().stream();
        if (stream == null || plan.hasCredentialsFor(stream)) {
            return Optional.empty();
        }
        return stream.in(snapshot)
                .map(state -> MovingStream.of(state, step, snapshot))
                .flatMap(move -> move.hasExtraPeers() ? describeBlocked(move) : describeCancelled(progress, step, move))
                .map(cause -> cause + "\n\n" + Messages.format("""
                        Provide credentials for account `%s`, and create a new plan. Or have its owner stop creating
                        consumers of that stream and delete any that are named above, then run this command again.""", stream.account()));
    }

    private static Optional<String> describeBlocked(MovingStream move) {
        List<String> blocking =
                move.findBlockingConsumers().stream().map(ConsumerState::name).toList();
        return !move.awaitsOnlyConsumers() || blocking.isEmpty()
                ? Optional.empty()
                : Optional.of(Messages.format("""
                        The stream works, but still has its former peer, because these consumers were created there
                        during the move: %s. Cancelling the move could lose what only the new peer has.""", blocking));
    }

    private Optional<String> describeCancelled(Progress progress, Step step, MovingStream move) {
        return isBackOnFormerPeers(progress, step, move)
                ? Optional.of(
                        "The stream works on its former peers. Each move was cancelled, because consumers that were"
                                + " created during it blocked it.")
                : Optional.empty();
    }

    private final class Watch implements Detector {

        private final RepairSite site;
        private final Step step;
        private final StreamId stream;
        private final Stopwatch sinceCall;

        /** Each call restarts the time for which the move has been blocked. */
        private int calls;

        Watch(RepairSite site) {
            this.site = site;
            this.step = site.step();
            this.stream = site.stream();
            this.sinceCall = site.startStopwatch();
        }

        @Override
        public List<Repair> detect(ClusterSnapshot snapshot) {
            return stream
                    .in(snapshot)
                    .map(state -> MovingStream.of(state, step, snapshot))
                    .flatMap(move -> findCancellation(move).or(() -> findRepetition(move)))
                    .map(remedy -> remedy.withEffectTime(EFFECT_TIME))
                    .stream()
                    .toList();
        }

        @Override
        public void beforeRemedy(Repair remedy) {
            calls++;
            sinceCall.restart();
            if (mayRepeat()) {
                site.restartTimeout();
            }
        }

        private boolean mayRepeat() {
            return site.elapsed().compareTo(REPETITION_PERIOD) <= 0;
        }

        /** The consumers may expire or be deleted, so they get as much time as another copy would take. */
        private Optional<Repair> findCancellation(MovingStream move) {
            boolean isBlocked = move.awaitsOnlyConsumers()
                    && !move.findBlockingConsumers().isEmpty()
                    && move.leaving().stream().allMatch(move::isReachable);
            Duration halfOfAttempt = sinceCall.elapsed().dividedBy(2);
            Duration wait =
                    Collections.min(List.of(LONGEST_WAIT, Collections.max(List.of(SHORTEST_WAIT, halfOfAttempt))));
            return site.hasLasted(calls, isBlocked, wait) && losesNothingByCancelling(move)
                    ? Optional.of(Repair.of(ConsumerBlockedMove.BLOCKED, new CancelMove(stream)))
                    : Optional.empty();
        }

        private boolean losesNothingByCancelling(MovingStream move) {
            return move.state().config().replicas() > 1
                    && move.state().consumers().stream()
                            .filter(consumer -> consumer.durable() && consumer.replicas() == 1)
                            .flatMap(consumer -> consumer.members().stream())
                            .allMatch(peer ->
                                    move.isLeaving(peer) || site.probes().wasPeerBeforeMove(stream, peer));
        }

        /** The empty replicas that the cancellation has left must catch up first: with the new peer's, they can be a quorum. */
        private Optional<Repair> findRepetition(MovingStream move) {
            boolean awaitsConsumers = move.state().consumers().stream().anyMatch(move::isReplicating);
            if (!isBackOnFormerPeers(site.progress(), step, move) || awaitsConsumers || !mayRepeat()) {
                return Optional.empty();
            }
            return findPlannedMove()
                    .map(action -> Repair.of("it is back on its former peers after a cancelled move", action));
        }

        /** A plan that found the move under way has none. Its successor then moves the stream. */
        private Optional<Action> findPlannedMove() {
            return site.plan().steps().stream()
                    .takeWhile(other -> !other.id().equals(step.id()))
                    .map(Step::action)
                    .filter(action -> stream.equals(action.stream()) && action.is(Trait.CHANGES_REPLICAS))
                    .reduce((earlier, later) -> later);
        }
    }
}
