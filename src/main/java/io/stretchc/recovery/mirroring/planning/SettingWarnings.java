package io.stretchc.recovery.mirroring.planning;

import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.opening.DerivedStreams;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.plan.warning.MirroringWarning;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Names what differs in a new primary because of the settings of streams and consumers.
 *
 * @param context the site that takes over
 */
record SettingWarnings(StageContext context, PlanDraft draft) {

    /** Only the standby can be asked, so this reads the copies of the consumers. */
    void addForFailover() {
        List<StreamId> atomic = mirroredStreams()
                .filter(declared -> declared.config().settings().isSet("allow_atomic"))
                .map(StreamId::of)
                .toList();
        if (!atomic.isEmpty()) {
            draft.warn(new MirroringWarning.BatchesMayBeCut(atomic));
        }
        List<SiteStream> mirrors =
                context.streamsHere().filter(SiteStream::isMirror).toList();
        warnOf(mirrors, SiteConsumer::hasReplacedDeliverPolicy, MirroringWarning.DeliverPolicyChanges::new);
        warnOf(mirrors, SiteConsumer::expiresWhenIdle, MirroringWarning.ConsumersExpireWithoutClients::new);
        new DerivedStreams(context).addWarnings(draft::warn);
    }

    void addForSwitchover() {
        List<SiteStream> origins = mirroredStreams()
                .flatMap(declared -> context.there(declared).stream())
                .filter(origin -> origin.hasLeader() && !origin.isMirror())
                .toList();
        origins.forEach(this::warnOfRepeatedMessages);
        warnOf(origins, consumer -> consumer.ackFloor().isEmpty(), MirroringWarning.ConsumersLackLeader::new);
        warnOf(origins, SiteConsumer::expiresWhenIdle, MirroringWarning.ConsumersExpireWithoutClients::new);
        new DerivedStreams(context).addWarnings(draft::warn);
    }

    private Stream<StreamSpec> mirroredStreams() {
        return context.declaredStreams().stream().filter(StreamSpec::isMirrored);
    }

    /** Each consumer has a warning of its own, because long lists are abbreviated. */
    private void warnOfRepeatedMessages(SiteStream origin) {
        origin.consumers().stream()
                .filter(consumer -> consumer.ackedAboveFloor() > 0)
                .forEach(consumer -> draft.warn(new MirroringWarning.AcknowledgedMessagesRepeat(
                        pathOf(origin, consumer), consumer.ackedAboveFloor())));
    }

    private void warnOf(
            List<SiteStream> streams,
            Predicate<SiteConsumer> filter,
            Function<List<String>, MirroringWarning> warning) {
        List<String> consumers = streams.stream()
                .flatMap(stream -> stream.consumers().stream().filter(filter).map(consumer -> pathOf(stream, consumer)))
                .toList();
        if (!consumers.isEmpty()) {
            draft.warn(warning.apply(consumers));
        }
    }

    private static String pathOf(SiteStream stream, SiteConsumer consumer) {
        return stream.id().path() + "/" + consumer.name();
    }
}
