package io.stretchc.recovery.mirroring.sync;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.ConsumerLimits;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.compile.StreamSettings;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Finds the changes that give each mirror paused copies of the durable consumers of its origin, at their positions.
 * Consumers that the topology does not declare are copied too.
 */
public record ConsumerCopies(StageContext context) {

    public StreamChanges findChanges(StreamHistory history) throws QueryFault {
        StreamChanges.Builder changes = context.newChanges();
        context.declaredStreams().forEach(declared -> removeConsumerLimits(declared, changes));
        for (StageContext.Pair pair :
                context.mirrors().stream().filter(StageContext.Pair::hasLeaders).toList()) {
            for (SiteConsumer original : pair.origin().consumers()) {
                if (original.ackFloor().isPresent()) {
                    copy(original, pair, history, changes);
                }
            }
            pair.mirror().consumers().stream()
                    .filter(copy -> copy.isPausedAsStandby()
                            && pair.origin().consumer(copy.name()).isEmpty())
                    .forEach(copy -> changes.add(
                            new ConsumerAction.DeleteConsumer(pair.mirror().id(), copy.name())));
        }
        return changes.build();
    }

    /** A mirror that was created with {@code consumer_limits} would give its threshold to every copy. */
    private void removeConsumerLimits(StreamSpec declared, StreamChanges.Builder changes) {
        context.here(declared)
                .filter(mirror -> declared.isMirrored() && mirror.isMirror() && mirror.hasLeader())
                .filter(mirror -> new StreamSettings(mirror.config()).has(ConsumerLimits.SETTING))
                .ifPresent(mirror -> changes.edit(
                        mirror, StreamForms.mirror(declared, context.otherSite()), List.of(ConsumerLimits.SETTING)));
    }

    /**
     * Returns the stream or its consumers if {@link #findChanges} skips them, because they or their copies have no leader.
     * A consumer without a copy does not count: each new one is briefly without a leader.
     */
    public static List<String> findLeaderless(StageContext.Pair pair) {
        String stream = pair.origin().id().path();
        if (!pair.hasLeaders()) {
            return List.of(stream);
        }
        return pair.origin().consumers().stream()
                .filter(original -> pair.mirror()
                        .consumer(original.name())
                        .filter(copy ->
                                original.ackFloor().isEmpty() || copy.ackFloor().isEmpty())
                        .isPresent())
                .map(original -> stream + "/" + original.name())
                .toList();
    }

    /** Returns whether a declared consumer has no copy. Those of applications come and go, and are no reason for a plan. */
    public boolean lackDeclaredConsumer() {
        return context.declaredStreams().stream()
                .anyMatch(declared -> context.here(declared)
                        .filter(SiteStream::isMirror)
                        .filter(mirror -> declared.presentConsumers().stream()
                                .anyMatch(consumer ->
                                        mirror.consumer(consumer.name()).isEmpty()))
                        .isPresent());
    }

    /** A copy that started with new messages, or with the last one, would skip those that its original still awaits. */
    public static SiteConsumer asResettable(SiteConsumer original, SiteStream mirror) {
        return original.canBeReset() ? original : startingAtSequence(original, mirror);
    }

    private static SiteConsumer startingAtSequence(SiteConsumer original, SiteStream mirror) {
        long next = Math.min(original.ackFloor().orElseThrow(), mirror.stored().lastSequence()) + 1;
        return original.startingAt(mirror.consumer(original.name())
                .map(SiteConsumer::startSequence)
                .filter(start -> start > 0 && start <= next)
                .orElse(next));
    }

    /** nats-server refuses to reset a consumer to before the first message since its start time. */
    private void copy(
            SiteConsumer original, StageContext.Pair pair, StreamHistory history, StreamChanges.Builder changes)
            throws QueryFault {
        SiteStream mirror = pair.mirror();
        Instant start = original.startTime().orElse(null);
        if (start == null) {
            SiteConsumer resettable = asResettable(original, mirror);
            copy(resettable, resettable.startSequence(), mirror, changes);
        } else if (original.startsAfter(context.state().time())
                || awaitsMessageBefore(start, original, pair, history)) {
            SiteConsumer resettable = startingAtSequence(original, mirror);
            copy(resettable, resettable.startSequence(), mirror, changes);
        } else {
            long first = history.findAfter(context.otherSite(), mirror.id(), start.minusNanos(1))
                    .map(StoredMessage::sequence)
                    .orElse(pair.origin().stored().lastSequence() + 1);
            copy(original, Math.max(first, mirror.stored().firstSequence()), mirror, changes);
        }
    }

    /** A consumer that is created before its start time receives all messages from its creation on. */
    private boolean awaitsMessageBefore(
            Instant start, SiteConsumer original, StageContext.Pair pair, StreamHistory history) throws QueryFault {
        Instant created = original.created();
        if (created == null || !created.isBefore(start)) {
            return false;
        }
        StreamId stream = pair.origin().id();
        Optional<StoredMessage> next = history.findNext(
                context.otherSite(), stream, original.ackFloor().orElseThrow() + 1);
        if (next.filter(message -> message.time().isBefore(created)).isPresent()) {
            next = history.findAfter(context.otherSite(), stream, created);
        }
        return next.filter(message -> message.time().isBefore(start)).isPresent();
    }

    /**
     * Copies a consumer that nats-server can reset.
     *
     * @param firstSequence the earliest sequence that it can be reset to
     */
    private void copy(SiteConsumer original, long firstSequence, SiteStream mirror, StreamChanges.Builder changes) {
        String config = original.configOfCopy(context.state().time());
        long originalFloor = original.ackFloor().orElseThrow();
        if (original.startTime().isPresent()) {
            originalFloor = Math.max(originalFloor, firstSequence - 1);
        }
        SiteConsumer copy = mirror.consumer(original.name()).orElse(null);
        if (copy != null && copy.ackFloor().isEmpty()) {
            return; // It keeps its older position, which repeats messages but skips none.
        }
        long floor = 0;
        if (copy != null && canBeUpdated(copy, config, originalFloor)) {
            changes.edit(mirror.id(), copy, config);
            floor = copy.ackFloor().orElseThrow();
        } else {
            if (copy != null) {
                changes.add(new ConsumerAction.DeleteConsumer(mirror.id(), copy.name()));
            }
            changes.add(new ConsumerAction.CreateConsumer(
                    mirror.id(), original.name(), StreamSettingChange.between("{}", config)));
        }
        // A position beyond the end of the mirror would skip the messages that get those sequences after a failover.
        long wantedFloor = Math.min(originalFloor, mirror.stored().lastSequence());
        if (wantedFloor != floor && wantedFloor + 1 >= firstSequence) {
            changes.add(new ConsumerAction.ResetConsumer(mirror.id(), original.name(), wantedFloor));
        }
    }

    /** nats-server refuses a reset to before the start of a consumer, so only one that delivers all can always go back. */
    private static boolean canBeUpdated(SiteConsumer copy, String config, long originalFloor) {
        return ConsumerEdit.findImmutable(StreamSettingChange.between(copy.config(), config))
                        .isEmpty()
                && (copy.deliversAll() || copy.ackFloor().orElseThrow() <= originalFloor);
    }
}
