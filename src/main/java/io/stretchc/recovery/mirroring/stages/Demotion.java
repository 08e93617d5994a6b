package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.mirroring.state.ReplicaAgreement;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.mirroring.sync.LateDeletions;
import io.stretchc.recovery.mirroring.sync.MirrorObstacle;
import io.stretchc.recovery.mirroring.sync.PossibleLosses;
import io.stretchc.recovery.mirroring.sync.UnprovenDeletions;
import io.stretchc.recovery.mirroring.tail.FormerOrigin;
import io.stretchc.recovery.mirroring.tail.TailNames;
import io.stretchc.recovery.mirroring.tail.TailSaving;
import io.stretchc.recovery.plan.context.SuggestedCommands;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import io.stretchc.recovery.run.ProgressListener;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Turns the streams of a former primary into mirrors. No update can do that, so each is deleted. One whose messages the
 * primary has too is restored from a backup as a mirror, and then fetches only newer ones. Any other is copied in full,
 * once the messages that only it has are saved in a stream of their own, and have been compared there.
 *
 * <p>A stream has no mirror until its turn is over, so the small ones come first, and none waits for one that is not ready.
 */
final class Demotion {
    /** A batch bounds the disk space for backups, and the number of streams that are deleted at a time. */
    private static final int MAX_BATCH_STREAMS = 32;

    private static final long MAX_BATCH_BYTES = 1L << 30;

    /** The streams of a batch wait for each other's backups, so their sizes differ by at most this factor. */
    private static final int MAX_SIZE_RATIO = 4;

    /** Below this size, the time of a backup hardly depends on the size. */
    private static final long SMALL_STREAM_BYTES = 1L << 20;

    /** Further batches may rely on an observation of this age. One for each batch would take quadratic time. */
    private static final Duration MAX_OBSERVATION_AGE = Duration.ofSeconds(2);

    /** How long the other streams wait for a tail that makes no progress. This covers the election of a new one. */
    private static final Duration TAIL_PATIENCE = Duration.ofSeconds(10);

    private final StagedPlan plan;
    private final Sites sites;
    private final Clock clock;
    private final TailSaving saving;
    private final ProgressListener listener;
    private final Consumer<String> warnings;
    private final Map<StreamId, TailProgress> tailProgress = new HashMap<>();

    /** The streams that were not ready when it was their turn. They come last from then on. */
    private final Set<StreamId> delayed = new HashSet<>();

    /** The streams that must not be deleted. The first of these failures ends the stage, after the other streams. */
    private final SortedMap<StreamId, ApplyFailure> refused = new TreeMap<>();

    /** The streams of applications that have messages which this plan cannot save. They stay as they are. */
    private final Set<StreamId> leftAlone = new HashSet<>();

    Demotion(Coordinator.Setup setup, Consumer<String> warnings) {
        this.warnings = warnings;
        this.plan = setup.plan();
        this.sites = setup.sites();
        this.clock = setup.clock();
        this.saving = new TailSaving(sites, setup.listener());
        this.listener = setup.listener();
    }

    /**
     * Saves and verifies the unmirrored messages. No stream becomes a mirror meanwhile, so whatever would take long is left
     * to {@link #replaceStreams}: large tails, those that have stalled, and streams that have no leader now.
     */
    StreamChanges findChangesToSaveTails(StageContext context) throws ApplyFailure, QueryFault {
        StreamChanges.Builder changes = context.newChanges();
        var names = new TailNames(context);
        Map<StreamId, StreamSpec> declarations = indexDeclarations(context);
        List<SiteStream> ready = withLeaders(context, context.newChanges()).stream()
                .filter(stream -> !stream.acceptsWrites())
                .filter(stream -> names.findExisting(stream.id()).stream().noneMatch(this::hasStalled))
                .toList();
        ready.forEach(changes::replaceIncompleteLeader);
        List<SiteStream> readable =
                ready.stream().filter(stream -> !stream.hasIncompleteLeader()).toList();
        for (FormerOrigin former : sites.history().queryEach(readable, stream -> compare(context, stream))) {
            if (!hasLargeTail(former)
                    && !saving.isSaved(
                            context.site(),
                            former,
                            names.findExisting(former.stream().id()))) {
                saving.addNextChange(context, names, former, declarationOf(former, declarations), changes);
            }
        }
        return changes.build();
    }

    /** Estimates the size from the average size of the stream's messages. */
    private static boolean hasLargeTail(FormerOrigin former) {
        SiteStream.Contents stored = former.stream().stored();
        return stored.bytes() / Math.max(1, stored.messages()) * former.countUnmirrored() > SMALL_STREAM_BYTES;
    }

    /** The last sequence of an unfinished tail, which is 0 without a leader, and when it was first seen. */
    private record TailProgress(long sequence, long sinceNanos) {}

    private boolean hasStalled(SiteStream tail) {
        if (tail.hasLeader() && tail.isParked()) {
            tailProgress.remove(tail.id());
            return false;
        }
        var now = new TailProgress(tail.hasLeader() ? tail.stored().lastSequence() : 0, clock.nanos());
        TailProgress last = tailProgress.merge(
                tail.id(), now, (earlier, later) -> later.sequence() > earlier.sequence() ? later : earlier);
        return now.sinceNanos() - last.sinceNanos() > TAIL_PATIENCE.toNanos();
    }

    /** Returns the former origins that have a leader in both sites. The changes wait for the others. */
    private static List<SiteStream> withLeaders(StageContext context, StreamChanges.Builder changes) {
        return context.formerOrigins().stream()
                .filter(stream -> changes.requireLeader(context.site(), stream))
                .filter(stream -> context.state()
                        .find(context.otherSite(), stream.id())
                        .map(successor -> changes.requireLeader(context.otherSite(), successor))
                        .orElse(true))
                .toList();
    }

    private FormerOrigin compare(StageContext context, SiteStream stream) throws QueryFault {
        return FormerOrigin.compare(context.site(), stream, context.state(), context.roles(), sites.history());
    }

    private static Map<StreamId, StreamSpec> indexDeclarations(StageContext context) {
        return context.declaredStreams().stream().collect(Collectors.toMap(StreamId::of, declared -> declared));
    }

    private static StreamSpec declarationOf(FormerOrigin former, Map<StreamId, StreamSpec> declarations) {
        return Objects.requireNonNull(declarations.get(former.stream().id()));
    }

    /** Restores what an interrupted run has deleted, and returns what was left to do. The last round deletes all backups. */
    List<String> finishInterruptedRun(StageRun run, StageContext context)
            throws ApplyFailure, QueryFault, RecorderFault {
        return finishInterruptedRun(run, context, InterruptedDemotion.PartialMirrors.KEEP);
    }

    private List<String> finishInterruptedRun(
            StageRun run, StageContext context, InterruptedDemotion.PartialMirrors partialMirrors)
            throws ApplyFailure, QueryFault, RecorderFault {
        List<String> unmet = new InterruptedDemotion(sites, listener, partialMirrors).restore(run, context);
        if (unmet.isEmpty() && context.formerOrigins().isEmpty()) {
            sites.keptBackups().discardAll();
        }
        return unmet;
    }

    /** Replaces batches of streams for as long as the observation is recent, and returns what was left to do in it. */
    List<String> replaceStreams(StageRun run, StageContext context) throws ApplyFailure, QueryFault, RecorderFault {
        long deadline = clock.nanos() + MAX_OBSERVATION_AGE.toNanos();
        var unmet = new ArrayList<>(finishInterruptedRun(run, context, InterruptedDemotion.PartialMirrors.REPLACE));
        StreamChanges.Builder elections = context.newChanges();
        List<SiteStream> streams = withLeaders(context, elections).stream()
                .filter(stream -> !refused.containsKey(stream.id()) && !leftAlone.contains(stream.id()))
                .sorted(Comparator.comparing((SiteStream stream) -> delayed.contains(stream.id()))
                        .thenComparingLong(stream -> stream.stored().bytes()))
                .toList();
        unmet.addAll(elections.build().waitingFor());
        if (streams.isEmpty() && !refused.isEmpty()) {
            throw Objects.requireNonNull(refused.get(refused.firstKey()));
        }
        var batches = new Batches(run, context, unmet);
        int done = 0;
        while (done < streams.size() && !batches.isSaving && (done == 0 || clock.nanos() - deadline < 0)) {
            List<SiteStream> next = firstBatch(streams.subList(done, streams.size()));
            batches.replace(next);
            done += next.size();
        }
        if (!streams.isEmpty() && batches.faults.size() == done) {
            throw batches.faults.get(0); // Failures differ in their details, which must not count as progress.
        }
        long left = context.formerOrigins().stream()
                .filter(stream -> !leftAlone.contains(stream.id()))
                .count();
        if (left > 0) {
            unmet.add(Messages.format("%s [stream is|streams are] not yet a mirror", left));
        }
        return unmet;
    }

    private List<SiteStream> firstBatch(List<SiteStream> streams) {
        SiteStream first = streams.get(0);
        long maxSize =
                MAX_SIZE_RATIO * Math.max(SMALL_STREAM_BYTES, first.stored().bytes());
        var batch = new ArrayList<SiteStream>();
        long bytes = 0;
        for (SiteStream stream : streams) {
            bytes += stream.stored().bytes();
            boolean fits = batch.size() < MAX_BATCH_STREAMS
                    && bytes <= MAX_BATCH_BYTES
                    && stream.stored().bytes() <= maxSize
                    && delayed.contains(stream.id()) == delayed.contains(first.id());
            if (!batch.isEmpty() && !fits) {
                break;
            }
            batch.add(stream);
        }
        return batch;
    }

    /** A stream that may be deleted, and the backup that then becomes its mirror. */
    private record Replacement(FormerOrigin former, Optional<Backup> backup) {
        SiteStream stream() {
            return former.stream();
        }
    }

    private record Attempt<R>(Optional<R> result, Optional<QueryFault> fault) {}

    /** The batches of one observation. */
    private final class Batches {
        private final StageRun run;
        private final StageContext context;
        private final List<String> unmet;
        private final List<QueryFault> faults = new ArrayList<>();
        private final TailNames names;
        private final Map<StreamId, StreamSpec> declarations;

        /** Whether a stream waits for a tail that is being filled. The backup of a larger one would take its turn. */
        private boolean isSaving;

        /** Adds what keeps a stream from being replaced to {@code unmet}. */
        Batches(StageRun run, StageContext context, List<String> unmet) {
            this.run = run;
            this.context = context;
            this.unmet = unmet;
            this.names = new TailNames(context);
            this.declarations = indexDeclarations(context);
        }

        void replace(List<SiteStream> streams) throws ApplyFailure, QueryFault, RecorderFault {
            StreamChanges.Builder tailChanges = context.newChanges();
            var deletable = new ArrayList<FormerOrigin>();
            for (FormerOrigin former :
                    queryEach(copyLateDeletions(streams), stream -> stream, stream -> compare(context, stream))) {
                try {
                    if (mustStay(former)) {
                        leaveAlone(former.stream().id());
                    } else if (mayBeDeleted(former, tailChanges)) {
                        deletable.add(former);
                    } else if (names.findExisting(former.stream().id()).stream().anyMatch(Demotion.this::hasStalled)) {
                        delayed.add(former.stream().id());
                    } else {
                        isSaving = true;
                    }
                } catch (ApplyFailure e) {
                    refused.put(former.stream().id(), e);
                } catch (QueryFault e) {
                    delay(former.stream(), e);
                }
            }
            StreamChanges.Builder changes = context.newChanges();
            List<Replacement> backedUp = queryEach(deletable, FormerOrigin::stream, this::backUp);
            for (Replacement replacement : queryEach(backedUp, Replacement::stream, this::requireUnchanged)) {
                StreamSpec declared = declarationOf(replacement.former(), declarations);
                changes.delete(replacement.stream());
                if (replacement.backup().isPresent()) {
                    changes.restore(
                            context.mirrorOf(declared), replacement.backup().get());
                } else if (!StreamForms.isOfApplication(declared)) {
                    changes.create(context.mirrorOf(declared));
                }
            }
            Set<StreamId> replaced = backedUp.stream()
                    .map(replacement -> replacement.stream().id())
                    .collect(Collectors.toSet());
            MirrorUpkeep.saveFeeds(sites, context.narrowedTo(declared -> replaced.contains(StreamId.of(declared))));
            run.apply(changes.build());
            StreamChanges ofTails = tailChanges.build();
            run.apply(ofTails);
            unmet.addAll(ofTails.waitingFor());
        }

        /** A client that has not moved yet can create a stream after the others were parked. */
        private boolean mustStay(FormerOrigin former) {
            return StreamForms.isOfApplication(declarationOf(former, declarations))
                    && (former.stream().acceptsWrites()
                            || (former.firstUnmirrored().isPresent()
                                    && plan.stages().stream().noneMatch(this::savesTails)));
        }

        private void leaveAlone(StreamId stream) {
            leftAlone.add(stream);
            warnings.accept(Messages.format("""
        Stream `%s` stays in site `%s`, with messages that the primary lacks: an application created it during the \
        switchover. Move that client, then run `plan`, which saves them.""", stream, context.site()));
        }

        /** Returns the streams that may continue. After a failover, the primary keeps what it has: clients have read it. */
        private List<SiteStream> copyLateDeletions(List<SiteStream> streams) throws QueryFault {
            SiteRoles planned = plan.roles();
            boolean isSwitchover = plan.operation() == StagedPlan.Operation.SWITCHOVER
                    || (planned != null && context.roles().epoch() > planned.epoch());
            if (!isSwitchover) {
                return streams;
            }
            var deletions = new LateDeletions(sites, context);
            var outcomes = queryEach(
                    streams,
                    stream -> stream,
                    stream -> Map.entry(
                            stream,
                            context.state()
                                            .find(context.otherSite(), stream.id())
                                            .isEmpty()
                                    ? Optional.<String>empty()
                                    : deletions.copy(stream)));
            outcomes.forEach(outcome -> outcome.getValue().ifPresent(warnings));
            return outcomes.stream().map(Map.Entry::getKey).toList();
        }

        /** Returns whether every message of the stream is in the primary or in a tail. If not, it continues to save them. */
        private boolean mayBeDeleted(FormerOrigin former, StreamChanges.Builder tailChanges)
                throws ApplyFailure, QueryFault {
            StreamId id = former.stream().id();
            if (former.stream().acceptsWrites()) {
                throw TailSaving.unsaved(context, id, "Somebody has given it its subjects again.");
            }
            requireServersFor(declarationOf(former, declarations));
            if (tailChanges.replaceIncompleteLeader(former.stream())) {
                return false;
            }
            requireCompleteLeader(context.site(), id);
            if (former.hasSuccessor()) {
                requireCompleteLeader(context.otherSite(), id);
            }
            if (saving.isSaved(context.site(), former, names.findExisting(id))) {
                requireNoLastCopy(former);
                return true;
            }
            if (plan.stages().stream().noneMatch(this::savesTails)) {
                throw TailSaving.unsaved(context, id, "No saved stream has all of them.");
            }
            saving.addNextChange(context, names, former, declarationOf(former, declarations), tailChanges);
            return false;
        }

        /** A stream that becomes the mirror keeps what the primary may have lost, and a checkpoint reports that. */
        private void requireNoLastCopy(FormerOrigin former) throws ApplyFailure, QueryFault {
            if (former.keepsMessages() || !former.hasSuccessor()) {
                return;
            }
            StreamId id = former.stream().id();
            SiteName primary = context.otherSite();
            SiteStream successor = context.state().find(primary, id).orElseThrow();
            long lastMirrored =
                    former.firstUnmirrored().orElse(former.stream().stored().lastSequence() + 1) - 1;
            PossibleLosses.Absences absences = new PossibleLosses(
                            context.state(), primary, successor, context.site(), former.stream(), sites.history())
                    .findBeforeFork(lastMirrored);
            if (!absences.lost().isEmpty()) {
                throw lastCopy(id, absences.lost(), "nothing shows that clients deleted them there");
            }
            Optional<UnprovenDeletions.Unsaved> unsaved =
                    new UnprovenDeletions(sites, primary, context.site(), id).save(absences);
            if (unsaved.isPresent()) {
                throw lastCopy(
                        id,
                        unsaved.get().messages(),
                        "they could not be saved: " + unsaved.get().cause()
                                + ". STRETCHC_STATE selects another directory");
            }
        }

        private ApplyFailure lastCopy(StreamId id, SequenceSet messages, String cause) {
            var commands = new CliCommands(context.topology()
                    .resolve(SiteView.ofServers(context.site()))
                    .backbone());
            return ApplyFailure.refused(
                    ApplyFailure.Reason.UNMIRRORED_MESSAGES,
                    """
                    stream `%s` was not replaced with a mirror: it may have the last copy of %s

                    The primary `%s` lacks them, and %s. If they are needed, \
                    back up the stream with `%s`. Delete it with `%s`, then run this command again to resume.""",
                    id,
                    PossibleLosses.describe(messages),
                    context.otherSite(),
                    cause,
                    commands.backUpStream(id, "backup-" + id.name()),
                    commands.forStream(id, "rm"));
        }

        /**
         * A meta leader places no replica on a server that it has not heard from since it started (2.15.4), so a site that
         * has returned in part could delete a stream, but not create its mirror.
         */
        private void requireServersFor(StreamSpec declared) throws ApplyFailure {
            int servers = context.state()
                    .site(context.site())
                    .orElseThrow()
                    .respondingServers()
                    .orElse(declared.replicas());
            if (servers < declared.replicas() && plan.stages().stream().anyMatch(this::savesTails)) {
                throw ApplyFailure.stopped(
                        ApplyFailure.Reason.PLAN_NO_LONGER_POSSIBLE,
                        """
                        stream `%s` was not replaced with a mirror: it has %s replicas, but only %s [server responds|servers respond] in site `%s`

                        It stays parked, with its messages. Start the other servers, then run this command again to resume.""",
                        declared.qualifiedName(),
                        declared.replicas(),
                        servers,
                        context.site());
            }
        }

        /** The comparison reads from the leaders, so it misses what only a follower has. */
        private void requireCompleteLeader(SiteName site, StreamId id) throws ApplyFailure, QueryFault {
            ReplicaAgreement replicas =
                    context.state().find(site, id).orElseThrow().stored().replicas();
            if (replicas == ReplicaAgreement.UNKNOWN) {
                throw QueryFault.lost(
                        new MirrorObstacle(id, MirrorObstacle.Kind.REPLICAS_NOT_COMPARED, site.text()).describe());
            }
            if (replicas == ReplicaAgreement.LEADER_INCOMPLETE) {
                throw ApplyFailure.refused(
                        ApplyFailure.Reason.REPLICA_DAMAGED,
                        """
                        stream `%s` was not replaced with a mirror: its leader in site `%s` differs from other replicas

                        Repair that replica with %s, and apply that plan. Then run this command again.""",
                        id,
                        site,
                        SuggestedCommands.plan("--in-site", List.of(site)));
            }
        }

        private boolean savesTails(Stage stage) {
            return stage.kind() == Stage.Kind.SAVE_UNMIRRORED
                    && stage.site().equals(context.site())
                    && stage.roles().epoch() == context.roles().epoch();
        }

        private Replacement backUp(FormerOrigin former) throws QueryFault {
            StreamId id = former.stream().id();
            if (former.keepsMessages()) {
                return new Replacement(former, Optional.of(sites.backUp(context.site(), id)));
            }
            sites.keptBackups().discard(id); // A resumed run must not restore an earlier one.
            return new Replacement(former, Optional.empty());
        }

        /** A stream that has changed since it was compared may have a message that the primary lacks. */
        private Replacement requireUnchanged(Replacement replacement) throws QueryFault {
            SiteStream stream = replacement.stream();
            if (sites.history().readLastSequence(context.site(), stream.id())
                    != stream.stored().lastSequence()) {
                throw QueryFault.lost(Messages.format("stream `%s` has changed since it was compared", stream.id()));
            }
            return replacement;
        }

        /** Runs a query for several streams at a time, and leaves out those for which it fails. */
        private <T, R> List<R> queryEach(
                List<T> items, Function<T, SiteStream> streamOf, StreamHistory.Query<T, R> query) throws QueryFault {
            List<Attempt<R>> attempts = sites.history().queryEach(items, item -> {
                try {
                    return new Attempt<>(Optional.of(query.run(item)), Optional.empty());
                } catch (QueryFault e) {
                    return new Attempt<R>(Optional.empty(), Optional.of(e));
                }
            });
            for (int i = 0; i < items.size(); i++) {
                SiteStream stream = streamOf.apply(items.get(i));
                attempts.get(i).fault().ifPresent(fault -> delay(stream, fault));
            }
            return attempts.stream()
                    .flatMap(attempt -> attempt.result().stream())
                    .toList();
        }

        private void delay(SiteStream stream, QueryFault cause) {
            delayed.add(stream.id());
            faults.add(cause);
        }
    }
}
