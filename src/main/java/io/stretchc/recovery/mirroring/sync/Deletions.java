package io.stretchc.recovery.mirroring.sync;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.ReplicaProcesses;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Removes from each mirror the messages that its origin has deleted, purged or discarded. nats-server mirrors only appended
 * messages. A message is removed only if the origin is known to have had it, and to have removed it from all its replicas.
 * {@link PossibleLosses} stay, and are recorded. {@link UnprovenDeletions} are saved first.
 */
public final class Deletions {
    private final Sites sites;
    private final StreamHistory history;
    private final StageContext context;

    /** What becomes of the messages that an origin may have lost. */
    private enum Losses {
        KEEP,
        REMOVE
    }

    /**
     * What the comparison of a mirror with its origin has found.
     *
     * @param absences says which of the deleted messages must be saved
     * @param mirrored all messages of the mirror, if any is deleted
     * @param update what it adds to the {@link LossRecord}
     */
    private record Comparison(
            StageContext.Pair pair,
            SequenceSet deleted,
            PossibleLosses.Absences absences,
            SequenceSet mirrored,
            Optional<UnaryOperator<LossRecord>> update,
            Optional<MirrorObstacle> obstacle) {
        static Comparison withoutDeletions(
                StageContext.Pair pair, Optional<UnaryOperator<LossRecord>> update, Optional<MirrorObstacle> obstacle) {
            return new Comparison(
                    pair, SequenceSet.EMPTY, PossibleLosses.Absences.NONE, SequenceSet.EMPTY, update, obstacle);
        }

        static Comparison failed(StageContext.Pair pair, MirrorObstacle obstacle) {
            return withoutDeletions(pair, Optional.empty(), Optional.of(obstacle));
        }

        static Comparison failed(StageContext.Pair pair, MirrorObstacle.Kind kind) {
            return failed(pair, MirrorObstacle.of(pair.origin().id(), kind));
        }
    }

    /**
     * Prepares the work.
     *
     * @param context the site of the mirrors
     */
    public Deletions(Sites sites, StageContext context) {
        this.sites = sites;
        this.history = sites.history();
        this.context = context;
    }

    /** Also removes what the origins of these streams may have lost, because an operator has confirmed that it is deleted. */
    public static void copyConfirmed(Sites sites, MirroredTopology topology, Stage stage, List<StreamId> streams)
            throws ApplyFailure, QueryFault, RecorderFault {
        StageContext context = new StageContext(topology, stage.view(), sites.observe(topology.sites()))
                .narrowedTo(declared -> streams.contains(StreamId.of(declared)));
        StreamChanges.Builder changes = context.newChanges();
        Set<StreamId> orphans = new HashSet<>();
        for (DeletedOrigins.Orphan orphan : new DeletedOrigins(context, sites.history()).find()) {
            changes.delete(orphan.mirror());
            orphans.add(orphan.mirror().id());
        }
        if (!orphans.isEmpty()) {
            sites.apply(stage, changes.build());
        }
        List<MirrorObstacle> obstacles = new Deletions(
                        sites, context.narrowedTo(declared -> !orphans.contains(StreamId.of(declared))))
                .copy(Losses.REMOVE);
        if (!obstacles.isEmpty()) {
            MirrorObstacle first = obstacles.get(0);
            throw ApplyFailure.refused(
                    ApplyFailure.Reason.UNMIRRORED_MESSAGES,
                    "the checkpoint is incomplete: %s\n\n%s",
                    first.describe(),
                    first.describeRemedy(context));
        }
    }

    /** Returns an obstacle for each mirror that may still have such messages, or that turns out to lack one. */
    public List<MirrorObstacle> copy() throws ApplyFailure, QueryFault {
        return copy(Losses.KEEP);
    }

    private List<MirrorObstacle> copy(Losses losses) throws ApplyFailure, QueryFault {
        List<Comparison> comparisons = history.queryEach(context.mirrors(), pair -> {
            try {
                return compare(pair, losses);
            } catch (QueryFault e) {
                return Comparison.failed(
                        pair, MirrorObstacle.ofFault(pair.origin().id(), e));
            }
        });
        // The sequences may have been listed by a server that has started since the observation.
        MirroredState later =
                comparisons.stream().allMatch(found -> found.deleted().isEmpty())
                        ? context.state()
                        : sites.observe(List.of(context.otherSite()));
        return history.queryEach(comparisons, found -> complete(found, later)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Comparison compare(StageContext.Pair pair, Losses losses) throws QueryFault {
        if (!pair.hasLeaders()) {
            return Comparison.failed(pair, MirrorObstacle.Kind.NO_LEADER);
        }
        if (MirrorLag.isAhead(context.otherSite(), pair.origin(), pair.mirror(), history)) {
            return Comparison.failed(pair, MirrorObstacle.Kind.RECREATED);
        }
        // A switchover has looked for these before it stopped the writes.
        OptionalLong reused = context.isUndecided()
                ? OptionalLong.empty()
                : PossibleLosses.of(context, pair, history).searchForReusedSequence();
        if (reused.isPresent()) {
            return Comparison.withoutDeletions(
                    pair,
                    Optional.of(record -> record.withReusedSequence(reused.getAsLong())),
                    Optional.of(MirrorObstacle.of(pair.origin().id(), MirrorObstacle.Kind.RECREATED)));
        }
        Optional<MirrorObstacle> damage = MirrorObstacle.ofReplicas(context, pair);
        if (isEqualByCounts(pair)) {
            Optional<UnaryOperator<LossRecord>> update = damage.isPresent()
                    ? Optional.empty()
                    : Optional.of(record -> asCompared(record, pair, SequenceSet.EMPTY));
            return Comparison.withoutDeletions(pair, update, Optional.empty());
        }
        if (damage.isEmpty()) {
            return compareSequences(pair, losses);
        }
        return pair.origin().hasIncompleteLeader()
                ? keepWhatTheLeaderLacks(pair, damage.get())
                : Comparison.failed(pair, damage.get());
    }

    /** Its followers may lose the same messages before it is repaired, and would then agree with it. */
    private Comparison keepWhatTheLeaderLacks(StageContext.Pair pair, MirrorObstacle damage) throws QueryFault {
        StreamId id = pair.origin().id();
        SequenceSet mirrored = history.readSequences(context.site(), id).stored();
        SequenceSet absent =
                mirrored.minus(history.readSequences(context.otherSite(), id).stored());
        return Comparison.withoutDeletions(
                pair, Optional.of(record -> record.withAlsoKept(absent)), Optional.of(damage));
    }

    /**
     * A mirror that was read later may have gaps of its own. So may one whose messages expire singly, and that of an
     * object store, where {@link MissingMessages} tolerates them.
     */
    private static boolean isEqualByCounts(StageContext.Pair pair) {
        SiteStream.Contents origin = pair.origin().stored();
        SiteStream.Contents mirror = pair.mirror().stored();
        if (mirror.messages() == 0) {
            return origin.messages() == 0 || origin.startSequence() > mirror.lastSequence();
        }
        boolean areGapsComparable = mirror.lastSequence() <= origin.lastSequence()
                && !pair.origin().isObjectStore()
                && !pair.mirror().allowsMessageTtl();
        return origin.startSequence() == mirror.startSequence()
                && origin.countGaps() == mirror.countGaps()
                && (origin.countGaps() == 0 || areGapsComparable);
    }

    private Comparison compareSequences(StageContext.Pair pair, Losses losses) throws QueryFault {
        StreamId id = pair.origin().id();
        StoredSequences origin = history.readSequences(context.otherSite(), id);
        // A key that was overwritten must not lose its old value before the mirror has the new one.
        long end = history.findLast(context.otherSite(), id)
                .map(StoredMessage::sequence)
                .orElse(0L);
        if (!history.awaitSequence(context.site(), id, end)) {
            return Comparison.failed(pair, MirrorObstacle.Kind.BEHIND);
        }
        StoredSequences mirror = history.readSequences(context.site(), id);
        SequenceSet absent = mirror.stored().upTo(origin.lastSequence()).minus(origin.stored());
        if (!absent.isEmpty() && !new MirrorLineage(context, history).isContinuous(pair)) {
            return Comparison.failed(pair, MirrorObstacle.Kind.RECREATED);
        }
        PossibleLosses.Absences absences = losses == Losses.KEEP
                ? PossibleLosses.of(context, pair, history).among(absent, origin)
                : PossibleLosses.Absences.NONE;
        SequenceSet kept = absences.lost();
        Optional<MirrorObstacle> missing = new MissingMessages(
                        context.otherSite(), pair.origin(), context.site(), pair.mirror(), history)
                .findFirst(origin, mirror)
                .map(message -> MirrorObstacle.ofMissing(id, message));
        UnaryOperator<LossRecord> update = record -> missing.isPresent()
                ? asCompared(record, pair, kept).withCompared(context.site(), ReplicaProcesses.NONE)
                : asCompared(record, pair, kept);
        return new Comparison(
                pair,
                absent.minus(kept),
                absences,
                mirror.stored(),
                Optional.of(update),
                MirrorObstacle.ofPossibleLosses(id, kept).or(() -> missing));
    }

    private LossRecord asCompared(LossRecord record, StageContext.Pair pair, SequenceSet kept) {
        StreamId id = pair.origin().id();
        return record.withCompared(context.site(), context.state().processesOf(context.site(), id))
                .withCompared(context.otherSite(), context.state().processesOf(context.otherSite(), id))
                .withKept(kept)
                .withReusedSequence(0);
    }

    private Optional<MirrorObstacle> complete(Comparison found, MirroredState later) {
        StreamId id = found.pair().origin().id();
        boolean hasRestarted = later.site(context.otherSite()).isEmpty()
                || !context.state()
                        .processesOf(context.otherSite(), id)
                        .ids()
                        .containsAll(later.processesOf(context.otherSite(), id).ids());
        if (hasRestarted) {
            return Optional.of(new MirrorObstacle(
                    id,
                    MirrorObstacle.Kind.REPLICAS_NOT_COMPARED,
                    context.otherSite().text()));
        }
        try {
            Optional<UnprovenDeletions.Unsaved> unsaved =
                    new UnprovenDeletions(sites, context.otherSite(), context.site(), id).save(found.absences());
            SequenceSet removable =
                    unsaved.map(left -> found.deleted().minus(left.messages())).orElse(found.deleted());
            Optional<MirrorObstacle> failure = remove(id, removable, found.mirrored());
            if (found.update().isPresent() && !context.isUndecided()) {
                updateRecord(id, found.update().get());
            }
            // In a stream with deny_delete, a message that stays also keeps the later ones of its subject.
            return unsaved.isPresent()
                    ? found.obstacle().or(() -> Optional.of(MirrorObstacle.ofUnsaved(id, unsaved.get())))
                    : failure.or(found::obstacle);
        } catch (QueryFault e) {
            return Optional.of(MirrorObstacle.ofFault(id, e));
        }
    }

    private Optional<MirrorObstacle> remove(StreamId id, SequenceSet deleted, SequenceSet mirrored) throws QueryFault {
        if (deleted.isEmpty()) {
            return Optional.empty();
        }
        sites.removeMessages(context.site(), id, deleted, mirrored);
        SequenceSet left = history.readSequences(context.site(), id).stored().intersect(deleted);
        return left.isEmpty()
                ? Optional.empty()
                : Optional.of(new MirrorObstacle(id, MirrorObstacle.Kind.NOT_REMOVED, Long.toString(left.first())));
    }

    private void updateRecord(StreamId id, UnaryOperator<LossRecord> update) throws QueryFault {
        LossRecord saved = LossRecord.read(history, context.site(), id);
        LossRecord wanted = update.apply(saved);
        if (!wanted.equals(saved)) {
            wanted.save(sites.control(), context.site(), id);
        }
    }
}
