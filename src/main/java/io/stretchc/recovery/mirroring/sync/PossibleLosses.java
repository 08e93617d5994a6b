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
 * a witness has had it without interruption, or if a limit would have removed it anyway. A store can also lose the end of a
 * block without a report, so what only one store witnesses is among the {@link UnprovenDeletions}.
 */
public record PossibleLosses(
        MirroredState state,
        SiteName originSite,
        SiteStream origin,
        SiteName copySite,
        SiteStream copy,
        StreamHistory history) {
    /** The time of a checkpoint is not that of the servers. */
    static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

    /** So many sequences are compared at a time, which bounds the memory. */
    private static final long WINDOW = 100_000;

    /** To save so many holds up a switchover less than to list the stream for what has superseded them. */
    private static final long FEW_MESSAGES = 256;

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

    /**
     * Two kinds of the messages that only the copy has. All others may be removed at once.
     *
     * @param lost those that the origin may have lost, which must stay
     * @param unproven those that count as deleted, but must be saved before their removal
     * @param followsElection whether the report of a former leader is missing. It can have had any number of blocks
     */
    public record Absences(SequenceSet lost, SequenceSet unproven, boolean followsElection) {
        static final Absences NONE = new Absences(SequenceSet.EMPTY, SequenceSet.EMPTY, /* followsElection= */ false);
    }

    /**
     * What the witnesses say.
     *
     * @param deleted the messages that count as deleted only because of them
     * @param report the listing of the origin that they rely on
     */
    private record Testimony(SequenceSet lost, SequenceSet deleted, StoredSequences report) {}

    /** Returns those of a former primary, whose messages after this sequence the origin never had. */
    public Absences findBeforeFork(long lastMirrored) throws QueryFault {
        if (isRuledOutByCounts()) {
            return Absences.NONE;
        }
        SequenceSet shared = history.readSequences(copySite, id()).stored().upTo(lastMirrored);
        if (shared.isEmpty()) {
            return Absences.NONE;
        }
        OptionalLong lastShared = OptionalLong.of(shared.last());
        return withoutSuperseded(checkRedundancy(findIn(shared, lastShared)), lastShared);
    }

    /** Returns those of a mirror. It lists the sequences of both streams, unless their counts make that needless. */
    public SequenceSet findAll() throws QueryFault {
        if (isRuledOutByCounts()) {
            return SequenceSet.EMPTY;
        }
        SequenceSet copied = history.readSequences(copySite, id()).stored();
        return findIn(copied.upTo(copy.stored().lastSequence()), OptionalLong.empty())
                .lost();
    }

    private boolean isRuledOutByCounts() {
        return copy.stored().messages() == 0
                || origin.stored().hasAllFrom(copy.stored().startSequence());
    }

    private Testimony findIn(SequenceSet copied, OptionalLong lastShared) throws QueryFault {
        StoredSequences original = history.readSequences(originSite, id());
        return askWitnesses(copied.upTo(original.lastSequence()).minus(original.stored()), original, lastShared);
    }

    /** Judges messages that the origin lacks. The copy has the newest messages. */
    Absences among(SequenceSet absent, StoredSequences original) throws QueryFault {
        Absences absences = checkRedundancy(askWitnesses(absent, original, OptionalLong.empty()));
        boolean areWritesPaused = origin.isParked() && copy.isMirror();
        return areWritesPaused && absences.unproven().size() <= FEW_MESSAGES
                ? absences
                : withoutSuperseded(absences, OptionalLong.empty());
    }

    /**
     * Followers show what their leader has lost, unless they have copied that loss from it. Its report shows it then, if it
     * still leads. Memory loses nothing while its server runs.
     */
    private Absences checkRedundancy(Testimony testimony) throws QueryFault {
        SequenceSet deleted = origin.isInMemory() ? SequenceSet.EMPTY : testimony.deleted();
        if (deleted.isEmpty() || processes().ids().size() <= 1) {
            return new Absences(testimony.lost(), deleted, /* followsElection= */ false);
        }
        SequenceSet beforeElection = deleted.minus(findLedThroughout(deleted, testimony.report()));
        boolean isReportRead = testimony.report().lost().isPresent();
        return new Absences(testimony.lost(), isReportRead ? beforeElection : deleted, !beforeElection.isEmpty());
    }

    private Absences withoutSuperseded(Absences absences, OptionalLong lastShared) {
        try {
            SequenceSet superseded = limits().findSuperseded(absences.unproven(), lastShared);
            return new Absences(absences.lost(), absences.unproven().minus(superseded), absences.followsElection());
        } catch (QueryFault e) {
            return absences; // A store can have too many objects to list. What is not known to be obsolete is saved.
        }
    }

    private ObsoleteMessages limits() {
        return new ObsoleteMessages(originSite, origin, copySite, copy, history);
    }

    private Testimony askWitnesses(SequenceSet absent, StoredSequences original, OptionalLong lastShared)
            throws QueryFault {
        if (absent.isEmpty()) {
            return new Testimony(absent, absent, original);
        }
        ObsoleteMessages limits = limits();
        SequenceSet needed = absent.minus(limits.findBeyondStreamLimits(absent, original));
        if (needed.isEmpty()) {
            return new Testimony(needed, needed, original);
        }
        LossRecord record = readRecord();
        boolean isUnchanged = LossRecord.isUnchanged(state, originSite, id(), history);
        // Among other replicas, only the leader can be a witness, so its report is worth a slow listing.
        StoredSequences report = isUnchanged || original.lost().isPresent()
                ? original
                : history.findSequencesWithLosses(originSite, id()).orElse(original);
        SequenceSet unreported = needed.minus(report.lost().orElse(SequenceSet.EMPTY));
        SequenceSet unrecorded = unreported.minus(record.kept());
        // No consumer would read these from the copy either. After a restart they are saved, because a consumer skips a
        // lost one.
        SequenceSet finished = unrecorded.upTo(origin.findFinishedSequence());
        SequenceSet unfinished = unrecorded.minus(finished);
        SequenceSet unwitnessed = unfinished.minus(
                isUnchanged ? findWitnessedByReplicas(unfinished, report) : findWitnessedByLeader(unfinished, report));
        SequenceSet removed = unrecorded.minus(unwitnessed);
        SequenceSet deleted = isUnchanged ? removed.minus(finished) : removed;
        SequenceSet possible = needed.minus(removed);
        try {
            return new Testimony(
                    possible.minus(limits.findSuperseded(unreported.minus(removed), lastShared)), deleted, report);
        } catch (QueryFault e) {
            if (!unwitnessed.isEmpty()) {
                throw e;
            }
            // All were recorded or reported, and a failed attempt to release them must not hide that.
            return new Testimony(possible, deleted, report);
        }
    }

    /** Replicas that have all run since they were compared are a witness if several agree, or if the report of losses was read. */
    private SequenceSet findWitnessedByReplicas(SequenceSet absent, StoredSequences original) {
        return original.lost().isPresent() || processes().ids().size() > 1 ? absent : SequenceSet.EMPTY;
    }

    /** A leader whose report of losses was read is a witness if it has led since the messages were compared or stored. */
    private SequenceSet findWitnessedByLeader(SequenceSet absent, StoredSequences original) throws QueryFault {
        return original.lost().isPresent() ? findLedThroughout(absent, original) : SequenceSet.EMPTY;
    }

    private SequenceSet findLedThroughout(SequenceSet absent, StoredSequences original) throws QueryFault {
        Instant compared = findLastCheckpoint();
        // A single replica has no election. If no restart explains its new process, it was moved at an unknown time.
        Optional<Instant> leaderSince =
                original.leaderSince().or(() -> processes().lastRestart().filter(compared::isBefore));
        if (leaderSince.isEmpty()) {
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
