package io.stretchc.recovery.mirroring.sync;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.Checkpoint;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.ReplicaProcesses;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * Tells the messages that a stream may have lost from those that it has removed, among those that only its copy in the other
 * site has. Both streams need a leader.
 *
 * <p>A server reports what its store loses only while it leads. It forgets that when it stops, may not notice what was lost
 * while it was down, and takes over the gaps of a leader when it catches up. So an absent message counts as deleted only if
 * a witness has had it without interruption, or if a limit would have removed it anyway.
 */
public record PossibleLosses(
        MirroredState state,
        SiteName originSite,
        SiteStream origin,
        SiteName copySite,
        SiteStream copy,
        StreamHistory history) {
    /** The time of a checkpoint is not that of the servers. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

    /** So many sequences are compared at a time, which bounds the memory. */
    private static final long WINDOW = 100_000;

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
        boolean isUnchanged = LossRecord.isUnchanged(state, originSite, id(), history);
        // Among other replicas, only the leader can be a witness, so its report is worth a slow listing.
        StoredSequences report = isUnchanged || original.lost().isPresent()
                ? original
                : history.findSequencesWithLosses(originSite, id()).orElse(original);
        SequenceSet unreported = needed.minus(report.lost().orElse(SequenceSet.EMPTY));
        SequenceSet unrecorded = unreported.minus(record.kept());
        SequenceSet deleted =
                isUnchanged ? findWitnessedByReplicas(unrecorded, report) : findWitnessedByLeader(unrecorded, report);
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

    /** Replicas that have all run since they were compared are a witness if several agree, or if the report of losses was read. */
    private SequenceSet findWitnessedByReplicas(SequenceSet absent, StoredSequences original) {
        return original.lost().isPresent() || processes().ids().size() > 1 ? absent : SequenceSet.EMPTY;
    }

    /** A leader whose report of losses was read is a witness if it has led since the messages were compared or stored. */
    private SequenceSet findWitnessedByLeader(SequenceSet absent, StoredSequences original) throws QueryFault {
        Instant compared = findLastCheckpoint();
        // A single replica has no election. If no restart explains its new process, it was moved at an unknown time.
        Optional<Instant> leaderSince =
                original.leaderSince().or(() -> processes().lastRestart().filter(compared::isBefore));
        if (original.lost().isEmpty() || leaderSince.isEmpty()) {
            return SequenceSet.EMPTY;
        }
        // No clock can make another process look like the recorded one. The time rules out that it lost the lead
        // meanwhile.
        boolean hasLedThroughout = leaderSince.get().isBefore(compared.minus(CLOCK_TOLERANCE))
                && LossRecord.hasSameLeader(state, originSite, id(), history);
        return hasLedThroughout
                ? absent
                : history.findAfter(copySite, id(), leaderSince.get())
                        .map(firstNewer -> absent.from(firstNewer.sequence()))
                        .orElse(SequenceSet.EMPTY);
    }

    /** Returns when a checkpoint last found the two streams equal, in either direction; the epoch if none has. */
    private Instant findLastCheckpoint() throws QueryFault {
        Instant last = Instant.EPOCH;
        for (SiteName site : List.of(copySite, originSite)) {
            last = history.findCheckpoint(site, id().account())
                    .filter(checkpoint -> checkpoint.lastSequences().containsKey(id().name()))
                    .map(Checkpoint::time)
                    .filter(last::isBefore)
                    .orElse(last);
        }
        return last;
    }

    /**
     * An origin that has lost its newest messages gives their sequences to others, which its mirror skips. This takes few
     * requests, and finds what is recorded or follows the last restart.
     */
    public OptionalLong findReusedSequence() throws QueryFault {
        if (processes().lastRestart().isEmpty()) {
            return OptionalLong.empty();
        }
        long recorded = readRecord().reusedSequence();
        if (recorded > 0 && differs(history.findNext(originSite, id(), recorded))) {
            return OptionalLong.of(recorded);
        }
        Optional<Instant> restart = findUncomparedRestart();
        Optional<StoredMessage> first =
                restart.isPresent() ? history.findAfter(originSite, id(), restart.get()) : Optional.empty();
        return differs(first) ? OptionalLong.of(first.orElseThrow().sequence()) : OptionalLong.empty();
    }

    /** No server tells of its earlier restarts, so this also compares all messages between the last checkpoint and the last one. */
    OptionalLong searchForReusedSequence() throws QueryFault {
        OptionalLong reused = findReusedSequence();
        Optional<Instant> restart = reused.isPresent() ? Optional.empty() : findUncomparedRestart();
        if (restart.isEmpty()) {
            return reused;
        }
        Instant since = findLastCheckpoint().minus(CLOCK_TOLERANCE);
        long end = history.findAfter(originSite, id(), restart.get())
                .map(firstNewer -> firstNewer.sequence() - 1)
                .orElse(origin.stored().lastSequence());
        Optional<StoredMessage> next = history.findAfter(originSite, id(), since);
        while (reused.isEmpty() && next.isPresent() && next.get().sequence() <= end) {
            long last = Math.min(end, next.get().sequence() + WINDOW);
            reused = findDifferent(next.get().sequence(), last);
            next = history.findNext(originSite, id(), last + 1);
        }
        return reused;
    }

    private OptionalLong findDifferent(long first, long last) throws QueryFault {
        var copied = new HashMap<Long, Instant>();
        history.listMessages(copySite, id(), first, last, message -> copied.put(message.sequence(), message.time()));
        LongStream.Builder different = LongStream.builder();
        history.listMessages(originSite, id(), first, last, message -> {
            if (!copied.getOrDefault(message.sequence(), message.time()).equals(message.time())) {
                different.add(message.sequence());
            }
        });
        return different.build().findFirst();
    }

    private boolean differs(Optional<StoredMessage> original) throws QueryFault {
        return original.isPresent()
                && history.findNext(copySite, id(), original.get().sequence())
                        .filter(copied -> copied.sequence() == original.get().sequence()
                                && !copied.time().equals(original.get().time()))
                        .isPresent();
    }

    private Optional<Instant> findUncomparedRestart() throws QueryFault {
        Optional<Instant> restart = processes().lastRestart();
        return restart.isEmpty() || LossRecord.isUnchanged(state, originSite, id(), history)
                ? Optional.empty()
                : restart;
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
