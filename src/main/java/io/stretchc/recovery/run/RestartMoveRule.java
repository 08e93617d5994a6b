package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Gets past consumers that block a move in an account without credentials, where {@link BlockedMoveRule} cannot act. The
 * system account can only cancel the move, which returns the stream to its former peers, and request it again. Every
 * request takes all existing consumers along, so the move ends once none is created on an old peer during it.
 *
 * <p>Cancelling drops the new peer with all that only it has. So a move is left alone while that peer may have the only
 * replica of the stream, or of a durable consumer.
 */
final class RestartMoveRule implements RepairRule {
    private static final String NOTE =
            "consumers that were created during a move keep the stream on its former peers: starting the move again";

    /** nats-server checks twice a second whether a move can end. */
    private static final Duration SHORTEST_WAIT = Duration.ofSeconds(2);

    /** Well within the time after which a step without progress fails. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(20);

    /** Later, a cancelled move is not requested again. A large stream therefore is not copied many times. */
    private static final Duration REPETITION_PERIOD = Duration.ofMinutes(3);

    private static final Duration EFFECT_TIME = Duration.ofSeconds(1);

    private final ApplySession session;
    private final Step step;
    private final StreamId stream;
    private final StepWatchdog watchdog;
    private final ConditionTimer blockage;
    private final ElapsedTimer sinceCall;

    RestartMoveRule(ApplySession session, Step step, StreamId stream, StepWatchdog watchdog) {
        this.session = session;
        this.step = step;
        this.stream = stream;
        this.watchdog = watchdog;
        this.blockage = new ConditionTimer(session.clock());
        this.sinceCall = new ElapsedTimer(session.clock());
    }

    @Override
    public Policy policy() {
        return Policy.immediate(RepairKind.CANCEL_MOVE, NOTE);
    }

    @Override
    public Optional<Request> findRepair(ClusterSnapshot snapshot) {
        return stream.in(snapshot)
                .map(state -> MovingStream.of(state, step, snapshot))
                .flatMap(move -> findCancellation(move).or(() -> findRepetition(move)))
                .map(call -> new Request(step, call.withRetryInterval(EFFECT_TIME)));
    }

    @Override
    public void beforeCall() {
        blockage.reset(stream);
        sinceCall.restart();
        if (mayRepeat()) {
            watchdog.restartTimeout();
        }
    }

    private boolean mayRepeat() {
        return watchdog.elapsed().compareTo(REPETITION_PERIOD) <= 0;
    }

    /** The consumers may expire or be deleted, so they get as much time as another copy would take. */
    private Optional<Call> findCancellation(MovingStream move) {
        boolean isBlocked = move.awaitsOnlyConsumers()
                && !move.findBlockingConsumers().isEmpty()
                && move.leaving().stream().allMatch(move::isReachable);
        Duration halfOfAttempt = sinceCall.elapsed().dividedBy(2);
        Duration wait = Collections.min(List.of(LONGEST_WAIT, Collections.max(List.of(SHORTEST_WAIT, halfOfAttempt))));
        return blockage.hasLasted(stream, isBlocked, wait) && losesNothingByCancelling(move)
                ? Optional.of(session.actionCalls(move.snapshot()).cancelMove(stream))
                : Optional.empty();
    }

    private boolean losesNothingByCancelling(MovingStream move) {
        return move.state().config().replicas() > 1
                && move.state().consumers().stream()
                        .filter(consumer -> consumer.durable() && consumer.replicas() == 1)
                        .flatMap(consumer -> consumer.members().stream())
                        .allMatch(peer -> move.isLeaving(peer) || session.formerPeers.includes(stream, peer));
    }

    /** The empty replicas that the cancellation has left must catch up first: with the new peer's, they can be a quorum. */
    private Optional<Call> findRepetition(MovingStream move) {
        boolean awaitsConsumers = move.state().consumers().stream().anyMatch(move::isReplicating);
        if (!isBackOnFormerPeers(session, step, move) || awaitsConsumers || !mayRepeat()) {
            return Optional.empty();
        }
        return findPlannedMove().flatMap(action -> {
            session.formerPeers.record(action, move.snapshot());
            return action.accept(session.actionCalls(move.snapshot()));
        });
    }

    /** A plan that found the move under way has none. Its successor then moves the stream. */
    private Optional<Action> findPlannedMove() {
        return session.plan().steps().stream()
                .takeWhile(other -> !other.id().equals(step.id()))
                .map(Step::action)
                .filter(action -> stream.equals(action.stream()) && action.is(Trait.CHANGES_REPLICAS))
                .reduce((earlier, later) -> later);
    }

    /** Returns whether the step has cancelled the move, and the stream is fully replicated on its former peers. */
    private static boolean isBackOnFormerPeers(ApplySession session, Step step, MovingStream move) {
        StreamState state = move.state();
        return session.progress.hasRepair(step.id(), RepairKind.CANCEL_MOVE)
                && !move.hasExtraPeers()
                && !move.leaving().isEmpty()
                && state.live().leader() != null
                && state.live().replicas().size() == state.members().size()
                && state.members().stream().allMatch(Member::keepsUp);
    }

    /** Returns the state, the cause and the remedy for a step that this rule could not help; empty for any other step. */
    static Optional<String> describeFailure(ApplySession session, Step step, ClusterSnapshot snapshot) {
        StreamId stream = step.action().stream();
        if (stream == null || session.plan().hasCredentialsFor(stream)) {
            return Optional.empty();
        }
        return stream.in(snapshot)
                .map(state -> MovingStream.of(state, step, snapshot))
                .flatMap(move -> move.hasExtraPeers() ? describeBlocked(move) : describeCancelled(session, step, move))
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

    private static Optional<String> describeCancelled(ApplySession session, Step step, MovingStream move) {
        return isBackOnFormerPeers(session, step, move)
                ? Optional.of(
                        "The stream works on its former peers. Each move was cancelled, because consumers that were"
                                + " created during it blocked it.")
                : Optional.empty();
    }
}
