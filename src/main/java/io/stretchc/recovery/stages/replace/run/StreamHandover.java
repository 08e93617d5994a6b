package io.stretchc.recovery.stages.replace.run;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.RecentIds;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.replace.ReplacementForm;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Moves the messages, the writes and the consumers of a stream to a copy with another name, and deletes the origin.
 *
 * <ol>
 *   <li>Create a mirror, and compare it with the origin while clients write.
 *   <li>Park the origin, compare the rest, promote the mirror, register its message IDs, and open it. A failure until here
 *       opens the origin again, and deletes the copy.
 *   <li>Seal the origin, copy its last deletions and the positions of its consumers, and delete it.
 * </ol>
 */
final class StreamHandover {
    /** The comparison is repeated while clients write, until so few messages are left for the pause. */
    private static final long FEW_MESSAGES = 200;

    private static final int MAX_ROUNDS = 10;

    /** On 2.12, a message that is removed before the mirror has it starts the wait for the duplicate window again. */
    private static final int MAX_WINDOWS = 3;

    private final ReplacementSession session;
    private final AccountStreams streams;
    private final String origin;
    private final String copy;
    private final ReplacementComparison comparison;
    private final ConsumerHandover consumers;
    private final JobKeeper keeper;
    private final PassingIds passingIds;

    StreamHandover(ReplacementSession session, String origin, String copy) {
        this(session, origin, copy, new PassingIds());
    }

    /** Prepares a handover that continues with the IDs of an earlier one. */
    StreamHandover(ReplacementSession session, String origin, String copy, PassingIds passingIds) {
        this.passingIds = passingIds;
        keeper = new JobKeeper(session, origin, copy);
        this.session = session;
        this.streams = session.streams();
        this.origin = origin;
        this.copy = copy;
        comparison = new ReplacementComparison(session, origin, copy);
        consumers = new ConsumerHandover(session, origin, copy);
    }

    /** Does what is left. It does nothing if the origin is gone. */
    void run(List<StreamSettingChange> changes) throws ApplyFailure, QueryFault {
        if (streams.find(origin).isEmpty()) {
            return;
        }
        if (streams.find(copy).filter(found -> found.form().isOpen()).isEmpty()) {
            restoreOrigin();
            try {
                moveWrites(changes);
            } catch (ApplyFailure | QueryFault e) {
                restoreOrigin();
                throw e;
            }
        }
        retireOrigin();
    }

    /** The subjects of an open copy keep the origin from being opened, so no write is ever deleted here. */
    private void restoreOrigin() throws ApplyFailure, QueryFault {
        if (streams.find(copy).filter(found -> found.form().isOpen()).isPresent()) {
            return;
        }
        ReplacementForm form = session.require(origin).form();
        if (!form.restored().equals(form)) {
            streams.update(form.restored());
        }
        if (streams.find(copy)
                .filter(found -> found.form().isCopyOf(origin) && !found.form().isOpen())
                .isPresent()) {
            streams.delete(copy);
        }
        if (form.removesAcknowledged()) {
            keeper.release();
        }
    }

    private void moveWrites(List<StreamSettingChange> changes) throws ApplyFailure, QueryFault {
        ReplacementForm original = session.require(origin).form();
        ReplacementForm open = original.copyAs(copy, changes);
        if (!isFromTemporary()) {
            session.requireNotCopied(origin);
        }
        session.listener().say(Messages.format("  Copying stream `%s` to `%s`.", origin, copy));
        createMirror(original, open);
        // A client that finds its consumer missing would create it, and receive all messages again.
        consumers.copyPositions();
        catchUp();
        session.awaitReplicas(origin);
        session.awaitReplicas(copy);
        consumers.copyPositions();
        RecentIds known = original.removesAcknowledged() ? RecentIds.NONE : streams.readMessageIds(copy, origin);
        awaitPassingIds(original);
        comparison.matchSequences(catchUp());
        catchUp();
        if (!session.require(origin).form().equals(original)) {
            throw ApplyFailure.stopped(
                    ApplyFailure.Reason.STREAM_SETTINGS_CHANGED, "somebody has changed its settings");
        }
        session.stopIfInterrupted();

        long parkedNanos = session.clock().nanos();
        streams.update(original.parked());
        long end = session.awaitEnd(origin);
        comparison.awaitMirror(end, ReplacementSession.PARKED_PATIENCE);
        comparison.compareContents(end);
        if (original.isWorkQueue() && !isFromTemporary()) {
            keeper.awaitAcknowledgements();
        }
        promote(open, original.removesAcknowledged() ? requirePassingIds(end) : known, end);
        comparison.matchSequences(end);
        requireUnchanged(open, end);
        passingIds.skipTo(session.require(copy).lastSequence());
        streams.update(original.parked().copiedUpTo(end));
        streams.update(open);
        session.listener()
                .say(Messages.format("  Stream `%s` accepts the writes, which have waited for ", copy)
                        + Messages.formatSeconds(session.clock().nanos() - parkedNanos) + ".");
    }

    /** A mirror would answer the direct reads of its origin, also for messages that were deleted there. */
    private void createMirror(ReplacementForm original, ReplacementForm open) throws ApplyFailure, QueryFault {
        List<String> filters = original.isWorkQueue() && !isFromTemporary() ? keeper.protect() : List.of();
        if (original.allowsDirect() && !isFromTemporary()) {
            streams.update(original.withSuspendedDirect());
            streams.create(open.asMirror(original, filters));
            streams.update(original);
        } else {
            streams.create(open.asMirror(original, filters));
        }
    }

    /** Keeps the copy up to date until it has seen every message of the duplicate window. */
    private void awaitPassingIds(ReplacementForm original) throws ApplyFailure, QueryFault {
        if (!original.removesAcknowledged()) {
            return;
        }
        Duration limit = original.observationOfIds().multipliedBy(MAX_WINDOWS).plus(ReplacementSession.PATIENCE);
        long deadline = session.clock().nanos() + limit.toNanos();
        session.await(ReplacementSession.PATIENCE, () -> {
            comparison.matchSequences(compareUpTo(session.require(origin).lastSequence()));
            Optional<Duration> remaining = passingIds.findRemainingTime(session.require(origin));
            if (remaining.isPresent() && session.clock().nanos() - deadline > 0) {
                throw missedIds();
            }
            session.listener().waits(Messages.format("the end of the duplicate window of stream `%s`", origin));
            return remaining.map(Duration::toString);
        });
    }

    private RecentIds requirePassingIds(long end) throws ApplyFailure, QueryFault {
        passingIds.read(session, origin, copy, end);
        if (passingIds.findRemainingTime(session.require(origin)).isPresent()) {
            throw missedIds();
        }
        return passingIds.ids();
    }

    private static ApplyFailure missedIds() {
        return ApplyFailure.stopped(ApplyFailure.Reason.CALL_FAILED, """
                its copy would not recognize all duplicates, because its consumers remove messages before the copy has seen \
                them. Choose a quieter time, or pause them with `nats consumer pause`""");
    }

    private boolean isFromTemporary() {
        return origin.equals(ReplacementForm.temporaryName(copy));
    }

    /** Returns the sequence up to which the copy is compared. */
    @CanIgnoreReturnValue
    private long catchUp() throws ApplyFailure, QueryFault {
        long end = session.require(origin).lastSequence();
        for (int round = 1; ; round++) {
            session.listener().waits(Messages.format("the copy of stream `%s`, and its comparison", origin));
            compareUpTo(end);
            long later = session.require(origin).lastSequence();
            if (later - end <= FEW_MESSAGES || round == MAX_ROUNDS) {
                return end;
            }
            end = later;
        }
    }

    @CanIgnoreReturnValue
    private long compareUpTo(long end) throws ApplyFailure, QueryFault {
        comparison.awaitMirror(end, ReplacementSession.PATIENCE);
        comparison.compareContents(end);
        passingIds.read(session, origin, copy, end);
        return end;
    }

    private void promote(ReplacementForm open, RecentIds ids, long end) throws ApplyFailure, QueryFault {
        streams.update(open.asPromoted().copiedUpTo(end));
        consumers.pauseOthers();
        Optional<String> problem = streams.registerMessageIds(copy, origin, ids, end);
        if (problem.isPresent()) {
            throw ApplyFailure.stopped(ApplyFailure.Reason.CALL_FAILED, """
                    its copy would not recognize all duplicates: %s. A shorter `duplicate_window` of stream `%s` leaves fewer \
                    IDs to register""", problem.get(), origin);
        }
    }

    private void requireUnchanged(ReplacementForm open, long end) throws ApplyFailure, QueryFault {
        AccountStreams.Reading parked = session.require(origin);
        AccountStreams.Reading promoted = session.require(copy);
        if (!parked.form().isParked()
                || parked.lastSequence() != end
                || !promoted.form().isParked()) {
            throw ApplyFailure.stopped(
                    ApplyFailure.Reason.STREAM_SETTINGS_CHANGED, "a client has opened a parked stream");
        }
        if (promoted.lastSequence() < end) {
            throw ApplyFailure.stopped(
                    ApplyFailure.Reason.CALL_FAILED,
                    "its copy would use deleted sequences again. Publish a message to `%s` first",
                    origin);
        }
        long limit = ParsedStreamConfig.parse(open.json()).maxBytes();
        if (limit > 0 && promoted.bytes() > limit) {
            throw ApplyFailure.stopped(
                    ApplyFailure.Reason.UNPLANNED_LOSS, "its copy exceeds `max_bytes`. Raise that limit");
        }
    }

    private void retireOrigin() throws ApplyFailure, QueryFault {
        long end = requireCopiedEnd();
        session.awaitReplicas(origin);
        streams.update(session.require(origin).form().sealed());
        comparison.copyDeletions(end);
        session.awaitReplicas(copy);
        consumers.handOver();
        if (session.require(origin).form().removesAcknowledged()) {
            comparison.copyDeletions(end);
        }
        requireCopiedEnd();
        streams.delete(origin);
    }

    @CanIgnoreReturnValue
    private long requireCopiedEnd() throws ApplyFailure, QueryFault {
        return ReplacementComparison.requireCopiedEnd(session.require(origin), origin, session.require(copy), copy);
    }
}
