package io.stretchc.recovery.run.session;

import io.stretchc.cluster.served.AssetId;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.ConsumerPosition;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.run.ConditionTimer;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConsumerAction.ResetConsumer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks the outcome of the repairs that change the replicas of consumers, and of the steps that give a stream with one replica
 * other peers. nats-server can keep a stale or empty replica,
 * for example if a leader fails just before the call, and no snapshot foretells that.
 *
 * <p>The positions are in the journal from before the call until a step of their stream ends with all of them kept. One that
 * is lost, and that no reset restores, fails the verification. Other streams do not wait for it.
 */
public final class PositionCheck {
    /** A new leader can report an earlier position until it has applied its log. */
    private static final Duration CONFIRMATION_TIME = Duration.ofSeconds(2);

    /** How long a position may stay lost while it is being reset. */
    private static final Duration RESET_TIME = Duration.ofSeconds(20);

    private final ApplySession session;
    private final ConditionTimer sinceLost;

    PositionCheck(ApplySession session) {
        this.session = session;
        this.sinceLost = new ConditionTimer(session.clock());
    }

    /** Records the positions that a planned step puts at risk: the empty replica of a consumer can be elected. */
    public void recordBeforeStep(Action action, ClusterSnapshot snapshot) throws RecorderFault {
        StreamId id = action.stream();
        if (id != null
                && id.in(snapshot)
                        .filter(stream -> addsPeerToSingleReplica(action, stream))
                        .isPresent()) {
            record(action, snapshot);
        }
    }

    private static boolean addsPeerToSingleReplica(Action action, StreamState stream) {
        return action.is(Trait.CHANGES_REPLICAS) && stream.members().size() == 1;
    }

    /** Records the positions that an action of a repair puts at risk. An earlier one that is not known to be kept stays. */
    public void record(Action action, ClusterSnapshot snapshot) throws RecorderFault {
        StreamId id = action.stream();
        StreamState stream = id == null ? null : id.in(snapshot).orElse(null);
        // A work queue has no acknowledged message that a consumer could repeat.
        if (stream == null || stream.config().isWorkQueue()) {
            return;
        }
        List<String> inDoubt = compare(StreamId.of(stream), snapshot)
                .filter(comparison -> !comparison.isKept())
                .map(comparison -> comparison.consumer().name())
                .toList();
        write(
                StreamId.of(stream),
                stream.consumers().stream()
                        .filter(consumer -> consumer.durable())
                        .filter(consumer ->
                                addsPeerToSingleReplica(action, stream) || changesReplicas(action, consumer))
                        .filter(consumer -> !inDoubt.contains(consumer.name()) && !isLossApproved(stream, consumer))
                        .flatMap(consumer -> PositionComparison.readPosition(consumer, snapshot).stream())
                        .toList());
    }

    /** A consumer with one replica that is to survive a change of its stream gets further replicas first. */
    private static boolean changesReplicas(Action action, ConsumerState consumer) {
        return action.rescaledConsumers().contains(consumer.name())
                || (action.is(Trait.CHANGES_REPLICAS) && consumer.members().size() > 1);
    }

    private boolean isLossApproved(StreamState stream, ConsumerState consumer) {
        return session.plan().consumers().stream()
                .filter(loss -> loss.streamId().equals(StreamId.of(stream)))
                .filter(loss -> !loss.outcome().keepsPosition() && loss.outcome() != ConsumerLoss.Outcome.MAY_SKIP)
                .anyMatch(loss -> loss.consumers().contains(consumer.name()));
    }

    /** Compares the positions that concern a step, and records those that are lost for good. */
    public void observe(Step step, ClusterSnapshot snapshot) throws RecorderFault {
        for (PositionComparison comparison : compareOpen(step, snapshot).toList()) {
            if (hasBeenLostFor(comparison, comparison.canBeReset(snapshot) ? RESET_TIME : CONFIRMATION_TIME)) {
                write(comparison.streamId(), List.of(comparison.before().withFellTo(comparison.ackFloor())));
                session.note(
                        step,
                        Messages.format(
                                "Warning: consumer `%s` of stream `%s` has lost its position. The verification will fail.",
                                comparison.consumer().name(),
                                comparison.streamId().path()));
            }
        }
    }

    /** Returns whether the step has positions to compare. */
    public boolean concerns(Step step) {
        return !findStreams(step).isEmpty();
    }

    /** Returns whether a position that concerns a step seems lost, and may yet be restored. */
    boolean isUndecided(Step step, ClusterSnapshot snapshot) {
        return compareOpen(step, snapshot).anyMatch(PositionComparison::isLost);
    }

    List<ResetConsumer> findResets(Step step, ClusterSnapshot snapshot) {
        return compareOpen(step, snapshot)
                .filter(comparison -> hasBeenLostFor(comparison, CONFIRMATION_TIME) && canBeReset(comparison, snapshot))
                .map(comparison -> new ResetConsumer(
                        comparison.streamId(),
                        comparison.consumer().name(),
                        comparison.before().ackFloor()))
                .toList();
    }

    /** A reset must not undo that of a client, who wants the messages again. */
    private boolean canBeReset(PositionComparison comparison, ClusterSnapshot snapshot) {
        StreamId stream = comparison.streamId();
        var consumer = new AssetId(
                stream.account(), stream.name(), comparison.consumer().name());
        return comparison.isLost()
                && comparison.canBeReset(snapshot)
                && !session.setup.cluster().removals().deleted().contains(consumer);
    }

    private boolean hasBeenLostFor(PositionComparison comparison, Duration duration) {
        return sinceLost.hasLasted(List.of(comparison.streamId(), comparison.before()), comparison.isLost(), duration);
    }

    /** Drops the positions that are kept at the end of a step. A step that does not wait may be followed by more of a repair. */
    public void release(Step step, ClusterSnapshot snapshot) throws RecorderFault {
        if (!step.action().awaitsReplication() && step.action().stream() != null) {
            return;
        }
        for (StreamId stream : findStreams(step)) {
            if (stream.in(snapshot).isPresent() && compare(stream, snapshot).allMatch(PositionComparison::isKept)) {
                session.write(new Entry.PositionsKept(session.clock().now(), stream));
            }
        }
    }

    public List<String> findViolations(Step verification, ClusterSnapshot snapshot) {
        return findStreams(verification).stream()
                .flatMap(stream -> compare(stream, snapshot))
                .filter(comparison -> !comparison.isKept())
                .map(comparison -> Invariant.IV303.describeViolation(
                        "stream " + Messages.sanitize(comparison.streamId().path()),
                        comparison.describe(
                                new CliCommands(session.setup.topology().backbone()))))
                .toList();
    }

    private List<StreamId> findStreams(Step step) {
        boolean isVerification = step.action().completionEvidence() == Action.CompletionEvidence.INVARIANTS;
        return session.progress.streamsWithPositions().stream()
                .filter(stream -> isVerification || stream.equals(step.action().stream()))
                .toList();
    }

    private Stream<PositionComparison> compareOpen(Step step, ClusterSnapshot snapshot) {
        return findStreams(step).stream()
                .flatMap(stream -> compare(stream, snapshot))
                .filter(comparison -> comparison.before().fellTo() == null);
    }

    private Stream<PositionComparison> compare(StreamId stream, ClusterSnapshot snapshot) {
        return stream.in(snapshot).stream()
                .flatMap(state -> session.progress.positionsOf(stream).stream()
                        .flatMap(position -> PositionComparison.of(position, state).stream()));
    }

    private void write(StreamId stream, List<ConsumerPosition> positions) throws RecorderFault {
        for (Entry entry : Entry.Positions.divide(session.clock().now(), stream, positions)) {
            session.write(entry);
        }
    }
}
