package io.stretchc.recovery.stages.replace.run;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.replace.MovedForm;
import io.stretchc.recovery.stages.replace.ReplacementForm;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;

/**
 * Moves the messages, the writes and the consumers of a stream to one of the same name in another account, and deletes the
 * origin. No mirror can do that: the global account has no exports.
 *
 * <ol>
 *   <li>Pause the consumers, park the origin, and restore its archive as a parked copy. Every replica learns the IDs of the
 *       messages while it stores them (2.12.15, 2.15.4).
 *   <li>Compare the messages and the consumers, and open the copy. A failure until here deletes it, and opens the origin again.
 *   <li>Seal the origin, copy its last deletions, and delete it.
 * </ol>
 */
final class AccountHandover {
    private final ReplacementSession former;
    private final ReplacementSession session;
    private final StreamTransfer transfer;
    private final StreamId moving;
    private final String stream;
    private final ReplacementComparison comparison;
    private final MovedConsumers consumers;

    /**
     * Prepares the handover.
     *
     * @param moving the stream that clients know
     * @param stream its name, or that of the temporary stream that has its messages
     */
    AccountHandover(MoveSessions sessions, StreamId moving, String stream) {
        this.former = sessions.former();
        this.session = sessions.target();
        this.transfer = sessions.transfer();
        this.moving = moving;
        this.stream = stream;
        comparison = new ReplacementComparison(former.streams(), stream, session, stream);
        consumers = new MovedConsumers(former, session, stream);
    }

    /** Does what is left. It does nothing if the origin is gone. */
    void run() throws ApplyFailure, QueryFault {
        if (former.streams().find(stream).isEmpty()) {
            return;
        }
        if (!hasMovedWrites()) {
            restoreOrigin();
            try {
                moveWrites();
            } catch (ApplyFailure | QueryFault e) {
                restoreOrigin();
                throw e;
            }
        }
        retireOrigin();
    }

    /** Only the mark of the origin, which follows the comparison, shows that an open stream is its copy. */
    private boolean hasMovedWrites() throws ApplyFailure, QueryFault {
        return former.require(stream).form().findCopiedEnd().isPresent()
                && session.streams()
                        .find(stream)
                        .filter(copy -> copy.form().isOpen())
                        .isPresent();
    }

    /** Subjects do not conflict across accounts, so a copy that may be about to open is deleted first. */
    private void restoreOrigin() throws ApplyFailure, QueryFault {
        if (hasMovedWrites()) {
            return;
        }
        ReplacementForm form = former.require(stream).form();
        if (form.findCopiedEnd().isPresent()) {
            discardCopy();
        }
        if (!form.restored().equals(form)) {
            former.streams().update(form.restored());
        }
        if (stream.equals(moving.name())) {
            consumers.resumeOriginals();
        }
        discardCopy();
    }

    /** A server gives up an interrupted restore after some seconds, unless it has the whole archive. */
    private void discardCopy() throws ApplyFailure, QueryFault {
        session.await(
                ReplacementSession.PATIENCE,
                () -> session.streams().find(stream).isEmpty() && transfer.isAssigned(stream)
                        ? Optional.of(Messages.format("an earlier restore of `%s` has not ended", copyId()))
                        : Optional.empty());
        Optional<AccountStreams.Reading> found = session.streams().find(stream);
        if (found.isEmpty()) {
            return;
        }
        ReplacementForm form = found.get().form();
        if (form.isOpen() || !new MovedForm(form).findOrigin().equals(Optional.of(moving))) {
            throw ApplyFailure.stopped(ApplyFailure.Reason.UNPLANNED_LOSS, """
                    `%s` and `%s` both accept writes, because a client has created or opened one of them. Stop that client, \
                    save what it has written, and delete its stream""", originId(), copyId());
        }
        session.streams().delete(stream);
    }

    private void moveWrites() throws ApplyFailure, QueryFault {
        if (stream.equals(moving.name())) {
            former.requireNotCopied(stream);
        }
        former.awaitReplicas(stream);
        List<AccountStreams.ConsumerReading> paused = consumers.pauseOriginals();
        awaitExpiryOfRemovedIds();
        session.stopIfInterrupted();
        session.listener()
                .say(Messages.format("  Copying stream `%s` to account `%s`.", originId(), copyId().account()));

        ReplacementForm original = former.require(stream).form();
        MovedForm open = MovedForm.of(original, moving);
        long parkedNanos = session.clock().nanos();
        former.streams().update(original.parked());
        long end = former.awaitEnd(stream);
        session.listener().waits(Messages.format("the copy of stream `%s`, and its comparison", originId()));
        List<String> archived = transfer.copy(open.parked());
        session.stopIfInterrupted();
        comparison.compareContents(end);
        awaitReplicasOfCopy(end);
        consumers.complete(paused, archived);
        comparison.matchSequences(end);
        requireUnchanged(end);
        session.stopIfInterrupted();
        former.streams().update(original.parked().copiedUpTo(end));
        session.streams().update(open.form());
        session.listener()
                .say(Messages.format("  Stream `%s` accepts the writes, which have waited for ", copyId())
                        + Messages.formatSeconds(session.clock().nanos() - parkedNanos) + ".");
    }

    /** No request returns the ID of a message that a consumer has acknowledged, and so removed. */
    private void awaitExpiryOfRemovedIds() throws ApplyFailure, QueryFault {
        long deadline =
                session.clock().nanos() + transfer.findLifeOfRemovedIds(stream).toNanos();
        session.await(ReplacementSession.PATIENCE, () -> {
            long left = deadline - session.clock().nanos();
            if (left <= 0) {
                return Optional.empty();
            }
            session.listener().waits(Messages.format("the end of the duplicate window of stream `%s`", originId()));
            return Optional.of("its duplicate window ends in " + Messages.formatSeconds(left));
        });
    }

    private void awaitReplicasOfCopy(long end) throws ApplyFailure, QueryFault {
        session.await(ReplacementSession.PATIENCE, () -> {
            long reached = transfer.findReplicatedEnd(stream);
            return reached >= end
                    ? Optional.empty()
                    : Optional.of(
                            Messages.format("a replica of `%s` stays at sequence %s of %s", copyId(), reached, end));
        });
        session.awaitReplicas(stream);
    }

    private void requireUnchanged(long end) throws ApplyFailure, QueryFault {
        for (AccountStreams.Reading reading : List.of(former.require(stream), session.require(stream))) {
            if (!reading.form().isParked() || reading.lastSequence() != end) {
                throw ApplyFailure.stopped(
                        ApplyFailure.Reason.STREAM_SETTINGS_CHANGED, "a client has opened a parked stream");
            }
        }
    }

    private void retireOrigin() throws ApplyFailure, QueryFault {
        long end = requireCopiedEnd();
        former.awaitReplicas(stream);
        former.streams().update(former.require(stream).form().sealed());
        comparison.copyDeletions(end);
        session.awaitReplicas(stream);
        consumers.addLateOnes();
        requireCopiedEnd();
        former.streams().delete(stream);
    }

    @CanIgnoreReturnValue
    private long requireCopiedEnd() throws ApplyFailure, QueryFault {
        return ReplacementComparison.requireCopiedEnd(
                former.require(stream), originId().path(), session.require(stream), copyId().path());
    }

    private StreamId originId() {
        return new StreamId(former.streams().account(), stream);
    }

    private StreamId copyId() {
        return new StreamId(session.streams().account(), stream);
    }
}
