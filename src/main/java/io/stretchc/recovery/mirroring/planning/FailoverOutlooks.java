package io.stretchc.recovery.mirroring.planning;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.MirrorFeed;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.opening.SurplusAtOpening;
import io.stretchc.recovery.mirroring.state.Checkpoint;
import io.stretchc.recovery.mirroring.state.ReplicaAgreement;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.plan.warning.MirroringWarning;
import io.stretchc.recovery.stages.StreamOutlook;
import io.stretchc.recovery.steps.StreamId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Predicts what a failover loses, and what it delivers again.
 *
 * @param context the site that takes over
 */
record FailoverOutlooks(StageContext context, StreamHistory history, PlanDraft draft) {

    void add() throws QueryFault {
        var checkpoints = new TreeMap<String, Checkpoint>();
        for (AccountName account : context.topology().streamAccounts()) {
            findCheckpoint(account)
                    .filter(checkpoint -> checkpoint.epoch() == context.roles().epoch() - 1)
                    .ifPresent(checkpoint -> checkpoints.put(account.text(), checkpoint));
        }
        history.queryEach(context.declaredStreams(), declared -> predict(declared, checkpoints))
                .forEach(outlook -> draft.addOutlooks(outlook.stream().toList()));
        draft.addOutlooks(findUndeclaredMirrors());
        if (context.streamsHere().anyMatch(SiteStream::isMirror)) {
            warnOfPromotion(checkpoints);
            warnOfContents();
            new SettingWarnings(context, draft).addForFailover();
        }
        warnOfUnfinishedTails();
        draft.warn(new MirroringWarning.NoStandbyUntilFailback(context.otherSite()));
    }

    /** A bucket without a leader does not respond. The plan then says that the time of the checkpoint is unknown. */
    private Optional<Checkpoint> findCheckpoint(AccountName account) throws QueryFault {
        boolean lacksLeader = context.state()
                .find(context.site(), new StreamId(account.text(), ControlBucket.streamName(context.site())))
                .filter(bucket -> !bucket.hasLeader())
                .isPresent();
        return lacksLeader ? Optional.empty() : history.findCheckpoint(context.site(), account.text());
    }

    private void warnOfPromotion(Map<String, Checkpoint> checkpoints) {
        boolean coversAllConsumers = context.streamsHere()
                .filter(stream -> stream.isMirror() && !stream.consumers().isEmpty())
                .allMatch(mirror -> checkpoints.containsKey(mirror.id().account()));
        checkpoints.values().stream()
                .map(Checkpoint::time)
                .min(Comparator.naturalOrder())
                .filter(time -> coversAllConsumers)
                .ifPresentOrElse(
                        time -> draft.warn(new MirroringWarning.ConsumersResumeAtCheckpoint(time)),
                        () -> draft.warn(new MirroringWarning.CheckpointTimeUnknown()));
        draft.warn(new MirroringWarning.PromotedStreamsDiffer(context.otherSite()));
    }

    private void warnOfContents() {
        warnOfMirrors(SurplusAtOpening.DISCARDS_OLDEST::isCausedBy, MirroringWarning.LimitsDiscardAtOpening::new);
        warnOfMirrors(SurplusAtOpening.REJECTS_WRITES::isCausedBy, MirroringWarning.LimitsRejectAtOpening::new);
        warnOfMirrors(SurplusAtOpening.FILLS_OBJECT_STORE::isCausedBy, MirroringWarning.UnreferencedChunksPurged::new);
        warnOfMirrors(
                (declared, mirror) -> MirrorFeed.isNeededBy(declared),
                MirroringWarning.UnclaimedMessagesDiscarded::new);
        warnOfMirrors((declared, mirror) -> mirror.isObjectStore(), MirroringWarning.FormerObjectNamesRemoved::new);
        warnOfMirrors(
                (declared, mirror) -> mirror.stored().replicas() != ReplicaAgreement.COMPLETE,
                MirroringWarning.PromotedReplicasDiffer::new);
    }

    private void warnOfMirrors(
            BiPredicate<StreamSpec, SiteStream> isAffected, Function<List<StreamId>, MirroringWarning> warning) {
        List<StreamId> affected = context.declaredStreams().stream()
                .filter(declared -> context.here(declared)
                        .filter(mirror -> mirror.isMirror() && mirror.hasLeader() && isAffected.test(declared, mirror))
                        .isPresent())
                .map(StreamId::of)
                .toList();
        if (!affected.isEmpty()) {
            draft.warn(warning.apply(affected));
        }
    }

    /** A failback that was interrupted may have left a tail that still follows its stream. */
    private void warnOfUnfinishedTails() {
        List<StreamId> tails = context.state().site(context.site()).stream()
                .flatMap(site -> site.streams().values().stream())
                .filter(stream ->
                        !stream.isParked() && SavedTail.findOrigin(stream).isPresent())
                .map(SiteStream::id)
                .toList();
        if (!tails.isEmpty()) {
            draft.warn(new MirroringWarning.TailsStillCopy(tails));
        }
    }

    private List<StreamOutlook> findUndeclaredMirrors() {
        Set<StreamId> declared = context.topology().source().streamEntries().stream()
                .map(StreamId::of)
                .collect(Collectors.toSet());
        return context.state().site(context.site()).stream()
                .flatMap(site -> site.streams().values().stream())
                .filter(stream -> stream.isMirror() && !declared.contains(stream.id()))
                .map(stream -> StreamOutlook.ofFailover(stream.id(), StreamOutlook.Outcome.UNDECLARED))
                .toList();
    }

    private Optional<StreamOutlook> predict(StreamSpec declared, Map<String, Checkpoint> checkpoints)
            throws QueryFault {
        SiteStream stream = context.here(declared).orElse(null);
        if (stream == null) {
            return Optional.of(StreamOutlook.ofFailover(StreamId.of(declared), StreamOutlook.Outcome.NOT_MIRRORED));
        }
        if (stream.isMirror()) {
            return Optional.of(predictCut(declared, stream, checkpoints));
        }
        return stream.isParked() && !stream.awaitsOpening(context.roles().epoch())
                ? Optional.of(stream.toOutlook(StreamOutlook.Phase.FAILOVER, StreamOutlook.Outcome.REOPENED))
                : Optional.empty();
    }

    private StreamOutlook predictCut(StreamSpec declared, SiteStream mirror, Map<String, Checkpoint> checkpoints)
            throws QueryFault {
        StreamId id = mirror.id();
        long kept = mirror.stored().lastSequence();
        long knownEnd = Optional.ofNullable(checkpoints.get(id.account()))
                .map(checkpoint -> checkpoint.lastSequences().get(id.name()))
                .orElse(kept);
        Stream<StreamOutlook.ConsumerOutlook> saved = mirror.consumers().stream()
                .map(consumer -> new StreamOutlook.ConsumerOutlook(
                        consumer.name(), consumer.ackFloor().orElse(0) + 1));
        Stream<StreamOutlook.ConsumerOutlook> unsaved = declared.presentConsumers().stream()
                .filter(consumer -> mirror.consumer(consumer.name()).isEmpty())
                .map(consumer -> new StreamOutlook.ConsumerOutlook(consumer.name(), 0));
        return new StreamOutlook(
                id,
                StreamOutlook.Phase.FAILOVER,
                StreamOutlook.Outcome.CUT,
                kept,
                history.findLast(context.site(), id).map(StoredMessage::time).orElse(null),
                Math.max(0, knownEnd - kept),
                mirror.stored().bytes(),
                Stream.concat(saved, unsaved).toList());
    }
}
