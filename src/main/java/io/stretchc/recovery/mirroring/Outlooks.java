package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.ByteCounts;
import io.stretchc.recovery.steps.StreamId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Predicts what a change of the roles does to messages and consumers.
 *
 * @param context the site that takes over, or for {@link #addForRejoin} the site that rejoins
 */
record Outlooks(StageContext context, StreamHistory history, PlanDraft draft) {

    private static final long NOTABLE_BYTES = 1_000_000;

    void addForFailover() throws QueryFault {
        var checkpoints = new TreeMap<String, Checkpoint>();
        for (AccountName account : context.topology().streamAccounts()) {
            history.findCheckpoint(context.site(), account.text())
                    .filter(checkpoint -> checkpoint.epoch() == context.roles().epoch() - 1)
                    .ifPresent(checkpoint -> checkpoints.put(account.text(), checkpoint));
        }
        history.queryEach(context.declaredStreams(), declared -> ofFailover(declared, checkpoints))
                .forEach(outlook -> draft.addOutlooks(outlook.stream().toList()));
        checkpoints.values().stream()
                .map(Checkpoint::time)
                .min(Comparator.naturalOrder())
                .ifPresentOrElse(
                        time -> draft.warn("""
                                The consumer positions were saved at %s. Messages that were acknowledged later are \
                                delivered again, and consumers that were created later start as their applications \
                                define.""", time.truncatedTo(ChronoUnit.SECONDS)),
                        () -> draft.warn("It is unknown when the consumer positions were saved."));
        draft.warn("""
                Streams that the topology does not declare were not mirrored. Messages that were deleted or purged in \
                site `%s` reappear. New messages reuse the sequences of the lost ones.""", context.otherSite());
        draft.warn(
                "There is no standby until site `%s` rejoins. The failback then saves the messages that only it has.",
                context.otherSite());
    }

    private Optional<StreamOutlook> ofFailover(StreamSpec declared, Map<String, Checkpoint> checkpoints)
            throws QueryFault {
        var id = StreamId.of(declared);
        SiteStream stream = context.here(declared).orElse(null);
        if (stream != null && stream.wasPromotedIn(context.roles().epoch())) {
            return Optional.empty();
        }
        if (stream == null || !stream.isMirror()) {
            return Optional.of(StreamOutlook.of(id, StreamOutlook.Outcome.NOT_MIRRORED, 0, 0));
        }
        long kept = stream.stored().lastSequence();
        long knownEnd = Optional.ofNullable(checkpoints.get(id.account()))
                .map(checkpoint -> checkpoint.lastSequences().get(id.name()))
                .orElse(kept);
        Stream<StreamOutlook.ConsumerOutlook> saved = stream.consumers().stream()
                .filter(SiteConsumer::isPausedAsStandby)
                .map(consumer -> new StreamOutlook.ConsumerOutlook(
                        consumer.name(), consumer.ackFloor().orElse(0) + 1));
        Stream<StreamOutlook.ConsumerOutlook> unsaved = declared.presentConsumers().stream()
                .filter(consumer -> stream.consumer(consumer.name()).isEmpty())
                .map(consumer -> new StreamOutlook.ConsumerOutlook(consumer.name(), 0));
        return Optional.of(new StreamOutlook(
                id,
                StreamOutlook.Outcome.CUT,
                kept,
                history.findLast(context.site(), id).map(StoredMessage::time).orElse(null),
                Math.max(0, knownEnd - kept),
                stream.stored().bytes(),
                Stream.concat(saved, unsaved).toList()));
    }

    void addForSwitchover() {
        SiteName former = context.otherSite();
        List<SiteStream> streams = context.state().site(former).stream()
                .flatMap(site -> site.streams().values().stream())
                .filter(SiteStream::hasLeader)
                .toList();
        Set<StreamId> mirrored = context.declaredStreams().stream()
                .filter(StreamSpec::isMirrored)
                .map(StreamId::of)
                .collect(Collectors.toSet());
        var restartedConsumers = new ArrayList<String>();
        long backupBytes = 0;
        for (SiteStream stream : streams) {
            if (mirrored.contains(stream.id())) {
                draft.addOutlooks(ofSwitchover(stream));
                backupBytes += stream.isInMemory() ? 0 : stream.stored().bytes();
                stream.consumers().stream()
                        .filter(consumer -> !consumer.canBeReset())
                        .forEach(consumer -> restartedConsumers.add(stream.id().path() + "/" + consumer.name()));
            } else if (stream.holdsApplicationData(former)) {
                draft.addOutlooks(List.of(outlook(
                        stream,
                        StreamOutlook.Outcome.NOT_MIRRORED,
                        stream.stored().messages())));
            }
        }
        if (!restartedConsumers.isEmpty()) {
            draft.warn("""
                    %s will have `deliver_policy: by_start_sequence`, because nats-server cannot reset a consumer with \
                    its present one. An application that creates such a consumer again gets an error, and must bind to it.""", restartedConsumers);
        }
        draft.warn("""
                Writes are rejected from the parking until the opening. Publishers that do not wait for acknowledgements \
                lose messages in that time, and clients must then connect to site `%s`.""", context.site());
        if (backupBytes >= NOTABLE_BYTES) {
            draft.warn("""
                    %s of messages pass through the machine that runs `apply`, to become the mirrors in site `%s`. Run it \
                    there, so that they do not cross the link.""", ByteCounts.formatMegabytes(backupBytes), former);
        }
    }

    private List<StreamOutlook> ofSwitchover(SiteStream origin) {
        var outlooks = new ArrayList<StreamOutlook>();
        context.state()
                .find(context.site(), origin.id())
                .filter(mirror -> mirror.isMirror() && mirror.hasLeader())
                .map(mirror -> mirror.countDeletedOnlyIn(origin))
                .filter(surplus -> surplus > 0)
                .ifPresent(surplus -> outlooks.add(outlook(origin, StreamOutlook.Outcome.DELETIONS_UNDONE, surplus)));
        if (origin.isInMemory()) {
            outlooks.add(outlook(
                    origin, StreamOutlook.Outcome.COPIED_AGAIN, origin.stored().messages()));
        }
        return outlooks;
    }

    private static StreamOutlook outlook(SiteStream stream, StreamOutlook.Outcome outcome, long messages) {
        return StreamOutlook.of(stream.id(), outcome, messages, stream.stored().bytes());
    }

    void addForRejoin() throws QueryFault {
        // While a stream in the primary is still a mirror, the plan lets it catch up, so nothing is left to save.
        List<SiteStream> streams =
                context.formerOrigins().stream().filter(SiteStream::hasLeader).toList();
        List<FormerOrigin> compared = history.queryEach(
                streams,
                stream -> FormerOrigin.compare(context.site(), stream, context.state(), context.roles(), history));
        for (FormerOrigin former : compared) {
            SiteStream successor = context.state()
                    .find(context.otherSite(), former.stream().id())
                    .orElseThrow();
            if (successor.hasLeader()
                    && !successor.awaitsOpening(context.roles().epoch())
                    && !former.keepsMessages()) {
                ofRejoin(former, successor).ifPresent(outlook -> draft.addOutlooks(List.of(outlook)));
            }
        }
    }

    private static Optional<StreamOutlook> ofRejoin(FormerOrigin former, SiteStream successor) {
        if (former.firstUnmirrored().isEmpty()) {
            return Optional.of(outlook(
                            successor,
                            StreamOutlook.Outcome.COPIED_AGAIN,
                            successor.stored().messages()))
                    .filter(outlook -> outlook.messages() > 0);
        }
        return Optional.of(new StreamOutlook(
                successor.id(),
                StreamOutlook.Outcome.TAIL_SAVED,
                former.firstUnmirrored().getAsLong(),
                null,
                former.countUnmirrored(),
                successor.stored().bytes(),
                List.of()));
    }
}
