package io.stretchc.recovery.mirroring.sync;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.ReplicaProcesses;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Tells the messages that a stream may have lost from those that it has removed, among those that only its copy in the other
 * site has. Both streams need a leader.
 *
 * <p>A running server reports what its store loses. It forgets that when it stops, and may not notice what was lost while it
 * was down. So an absent message counts as deleted only if the leader had it and has run ever since, or if a limit would have
 * removed it anyway. Replicas that agree prove nothing more: one may have been copied from the other.
 */
public record PossibleLosses(
        MirroredState state,
        SiteName originSite,
        SiteStream origin,
        SiteName copySite,
        SiteStream copy,
        StreamHistory history) {

    static PossibleLosses of(StageContext mirrors, StageContext.Pair pair, StreamHistory history) {
        return new PossibleLosses(
                mirrors.state(), mirrors.otherSite(), pair.origin(), mirrors.site(), pair.mirror(), history);
    }

    /** Describes messages, of which there is at least one. */
    public static String describe(SequenceSet messages) {
        return messages.size() == 1
                ? Messages.format("1 message (sequence %s)", messages.first())
                : Messages.format(
                        "%s messages (between sequences %s and %s)",
                        messages.size(), messages.first(), messages.last());
    }

    /** Returns those of a former primary, whose messages after this sequence the origin never had. */
    public SequenceSet findBeforeFork(long lastMirrored) throws QueryFault {
        if (isRuledOutByCounts()) {
            return SequenceSet.EMPTY;
        }
        SequenceSet shared = history.readSequences(copySite, id()).stored().upTo(lastMirrored);
        return shared.isEmpty() ? shared : findIn(shared, OptionalLong.of(shared.last()));
    }

    /** Returns those of a mirror. It lists the sequences of both streams, unless their counts make that needless. */
    public SequenceSet findAll() throws QueryFault {
        if (isRuledOutByCounts()) {
            return SequenceSet.EMPTY;
        }
        SequenceSet copied = history.readSequences(copySite, id()).stored();
        return findIn(copied.upTo(copy.stored().lastSequence()), OptionalLong.empty());
    }

    private boolean isRuledOutByCounts() {
        return copy.stored().messages() == 0
                || origin.stored().hasAllFrom(copy.stored().startSequence());
    }

    private SequenceSet findIn(SequenceSet copied, OptionalLong lastShared) throws QueryFault {
        StoredSequences original = history.readSequences(originSite, id());
        return among(copied.upTo(original.lastSequence()).minus(original.stored()), original, lastShared);
    }

    /** Returns those of these messages that the origin may have lost. The copy has the newest messages. */
    SequenceSet among(SequenceSet absent, StoredSequences original) throws QueryFault {
        return among(absent, original, OptionalLong.empty());
    }

    private SequenceSet among(SequenceSet absent, StoredSequences original, OptionalLong lastShared) throws QueryFault {
        if (absent.isEmpty()) {
            return absent;
        }
        var limits = new ObsoleteMessages(originSite, origin, copySite, copy, history);
        SequenceSet needed = absent.minus(limits.findBeyondStreamLimits(absent, original));
        if (needed.isEmpty()) {
            return needed;
        }
        LossRecord record = readRecord();
        SequenceSet unreported = needed.minus(original.lost());
        SequenceSet unrecorded = unreported.minus(record.kept());
        SequenceSet deleted = findProvenDeleted(unrecorded, record);
        SequenceSet possible = needed.minus(deleted);
        try {
            return possible.minus(limits.findSuperseded(unreported.minus(deleted), lastShared));
        } catch (QueryFault e) {
            if (!deleted.equals(unrecorded)) {
                throw e;
            }
            return possible; // All were recorded or reported, and a failed attempt to release them must not hide that.
        }
    }

    /** Returns those of these messages that the leader had, and that no restart can have taken. */
    private SequenceSet findProvenDeleted(SequenceSet absent, LossRecord record) throws QueryFault {
        Optional<Instant> restart = findUncomparedRestart(record);
        if (restart.isEmpty()) {
            return absent;
        }
        return history.findAfter(copySite, id(), restart.get())
                .map(firstNewer -> absent.from(firstNewer.sequence()))
                .orElse(SequenceSet.EMPTY);
    }

    /** An origin that has lost its newest messages gives their sequences to others, which its mirror skips. */
    public OptionalLong findReusedSequence() throws QueryFault {
        if (processes().lastRestart().isEmpty()) {
            return OptionalLong.empty();
        }
        LossRecord record = readRecord();
        if (record.reusedSequence() > 0 && differs(history.findNext(originSite, id(), record.reusedSequence()))) {
            return OptionalLong.of(record.reusedSequence());
        }
        Optional<Instant> restart = findUncomparedRestart(record);
        Optional<StoredMessage> first =
                restart.isPresent() ? history.findAfter(originSite, id(), restart.get()) : Optional.empty();
        return differs(first) ? OptionalLong.of(first.orElseThrow().sequence()) : OptionalLong.empty();
    }

    private boolean differs(Optional<StoredMessage> original) throws QueryFault {
        return original.isPresent()
                && history.findNext(copySite, id(), original.get().sequence())
                        .filter(copied -> copied.sequence() == original.get().sequence()
                                && !copied.time().equals(original.get().time()))
                        .isPresent();
    }

    private Optional<Instant> findUncomparedRestart(LossRecord ofCopy) throws QueryFault {
        return ofCopy.covers(originSite, processes())
                ? Optional.empty()
                : LossRecord.findUncomparedRestart(state, originSite, id(), history);
    }

    private ReplicaProcesses processes() {
        return state.processesOf(originSite, id());
    }

    private LossRecord readRecord() throws QueryFault {
        return LossRecord.read(history, copySite, id());
    }

    private StreamId id() {
        return origin.id();
    }
}
