package io.stretchc.recovery.stages.replace.run;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Makes a copy equal to its origin: it compares every message once, and removes those that the origin has deleted. */
final class ReplacementComparison {
    /** Each stream expires its messages by its own timer, so they can differ for a moment. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final ReplacementSession session;
    private final AccountStreams streams;
    private final AccountStreams origins;
    private final String origin;
    private final String copy;
    private long compared;

    ReplacementComparison(ReplacementSession session, String origin, String copy) {
        this(session.streams(), origin, session, copy);
    }

    /** Prepares the comparison with an origin that may be in another account. */
    ReplacementComparison(AccountStreams origins, String origin, ReplacementSession session, String copy) {
        this.origins = origins;
        this.session = session;
        this.streams = session.streams();
        this.origin = origin;
        this.copy = copy;
    }

    /** Waits until the mirror has the last message of its origin up to a sequence. It does not skip deleted ones at the end. */
    void awaitMirror(long end, Duration patience) throws ApplyFailure, QueryFault {
        session.await(patience, () -> {
            long reached = session.require(copy).lastSequence();
            return reached >= end || !origins.hasMessageBetween(origin, reached + 1, end)
                    ? Optional.empty()
                    : Optional.of(Messages.format("its copy `%s` stays at sequence %s of %s", copy, reached, end));
        });
    }

    /** Compares the subjects, times, headers and payloads up to a sequence, as far as that is not done yet. */
    void compareContents(long end) throws ApplyFailure, QueryFault {
        session.await(PATIENCE, () -> {
            OptionalLong uncopied =
                    origins.findUncopied(origin, new StreamId(streams.account(), copy), compared + 1, end);
            compared = uncopied.orElse(end + 1) - 1;
            return uncopied.isEmpty() ? Optional.empty() : Optional.of(describeMissing(uncopied.getAsLong()));
        });
    }

    /** Requires that the copy still has all messages up to a sequence, and removes the others. */
    void matchSequences(long end) throws ApplyFailure, QueryFault {
        session.await(PATIENCE, () -> {
            SequenceSet copied = copyDeletions(end);
            SequenceSet missing =
                    origins.readSequences(origin).stored().upTo(end).minus(copied);
            return missing.isEmpty() ? Optional.empty() : Optional.of(describeMissing(missing.first()));
        });
    }

    /** Removes the messages up to a sequence that the origin has deleted, and returns those that the copy has then. */
    @CanIgnoreReturnValue
    SequenceSet copyDeletions(long end) throws ApplyFailure, QueryFault {
        StoredSequences original = origins.readSequences(origin);
        SequenceSet copied = streams.readSequences(copy).stored().upTo(end);
        SequenceSet deleted = copied.minus(original.stored());
        boolean mayHaveLost =
                original.lost().map(lost -> !lost.intersect(deleted).isEmpty()).orElse(false);
        if (original.lastSequence() < end || mayHaveLost) {
            throw ApplyFailure.stopped(ApplyFailure.Reason.REPLICA_DAMAGED, "stream `%s` has lost messages", origin);
        }
        if (deleted.isEmpty()) {
            return copied;
        }
        streams.removeMessages(copy, deleted, copied);
        SequenceSet left = streams.readSequences(copy).stored().upTo(end);
        if (!left.intersect(deleted).isEmpty()) {
            throw ApplyFailure.stopped(
                    ApplyFailure.Reason.CALL_FAILED,
                    "the deleted message %s cannot be removed from its copy `%s`",
                    left.intersect(deleted).first(),
                    copy);
        }
        return left;
    }

    /** Returns the last sequence of a parked origin, and requires that its open copy was compared up to there. */
    static long requireCopiedEnd(AccountStreams.Reading parked, String origin, AccountStreams.Reading open, String copy)
            throws ApplyFailure {
        return parked.form()
                .findCopiedEnd()
                .filter(end -> end == parked.lastSequence() && end <= open.lastSequence())
                .orElseThrow(() -> ApplyFailure.stopped(ApplyFailure.Reason.UNPLANNED_LOSS, """
                        stream `%s` accepts writes, but is not known to have all messages of `%s`. Save those that \
                        it lacks, and then delete `%s`""", copy, origin, origin));
    }

    private String describeMissing(long sequence) {
        if (!origins.account().equals(streams.account())) {
            return Messages.format("its copy in account `%s` lacks message %s", streams.account(), sequence);
        }
        return Messages.format(
                "its copy `%s` lacks message %s. If a client has deleted it there, delete it in `%s` too",
                copy, sequence, origin);
    }
}
