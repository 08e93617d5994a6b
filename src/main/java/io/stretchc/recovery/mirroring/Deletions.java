package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;

/**
 * Removes from each mirror the messages that its origin has deleted, purged or discarded. nats-server mirrors only appended
 * messages. A message is removed only if the origin is known to have had it, and to have removed it from all its replicas.
 *
 * @param context the site of the mirrors
 */
record Deletions(Sites sites, StageContext context) {
    /** Returns an obstacle for each mirror that may still have such messages, or that turns out to lack one. */
    List<MirrorObstacle> copy() throws QueryFault {
        return sites.history().queryEach(context.mirrors(), this::copy).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<MirrorObstacle> copy(StageContext.Pair pair) {
        StreamId id = pair.origin().id();
        if (!pair.hasLeaders()) {
            return Optional.of(MirrorObstacle.of(id, MirrorObstacle.Kind.NO_LEADER));
        }
        try {
            return isEqualByCounts(pair) ? Optional.empty() : compareAndRemove(pair);
        } catch (QueryFault e) {
            return Optional.of(
                    new MirrorObstacle(id, MirrorObstacle.Kind.REQUEST_FAILED, Messages.toOneLine(e.getMessage())));
        }
    }

    /**
     * A mirror that was read later may have gaps of its own, and so may that of an object store, where {@link
     * MissingMessages} tolerates them.
     */
    private static boolean isEqualByCounts(StageContext.Pair pair) {
        SiteStream.Contents origin = pair.origin().stored();
        SiteStream.Contents mirror = pair.mirror().stored();
        if (mirror.messages() == 0) {
            return origin.messages() == 0 || origin.startSequence() > mirror.lastSequence();
        }
        boolean areGapsComparable =
                mirror.lastSequence() <= origin.lastSequence() && !pair.origin().isObjectStore();
        return origin.startSequence() == mirror.startSequence()
                && origin.countGaps() == mirror.countGaps()
                && (origin.countGaps() == 0 || areGapsComparable);
    }

    private Optional<MirrorObstacle> compareAndRemove(StageContext.Pair pair) throws QueryFault {
        StreamHistory history = sites.history();
        StreamId id = pair.origin().id();
        Optional<MirrorObstacle> damage = MirrorObstacle.ofReplicas(context, pair);
        if (damage.isPresent()) {
            return damage;
        }
        StoredSequences origin = history.readSequences(context.otherSite(), id);
        // A key that was overwritten must not lose its old value before the mirror has the new one.
        long end = history.findLast(context.otherSite(), id)
                .map(StoredMessage::sequence)
                .orElse(0L);
        if (!history.awaitSequence(context.site(), id, end)) {
            return Optional.of(MirrorObstacle.of(id, MirrorObstacle.Kind.BEHIND));
        }
        StoredSequences mirror = history.readSequences(context.site(), id);
        Optional<MirrorObstacle> obstacle = removeDeleted(pair, origin, mirror.stored());
        if (obstacle.isPresent()) {
            return obstacle;
        }
        return new MissingMessages(context.otherSite(), pair.origin(), context.site(), pair.mirror(), history)
                .findFirst(origin, mirror)
                .map(message -> MirrorObstacle.ofMissing(id, message));
    }

    private Optional<MirrorObstacle> removeDeleted(StageContext.Pair pair, StoredSequences origin, SequenceSet mirrored)
            throws QueryFault {
        StreamHistory history = sites.history();
        StreamId id = pair.origin().id();
        SequenceSet deleted =
                mirrored.upTo(origin.lastSequence()).minus(origin.stored()).minus(origin.lost());
        if (deleted.isEmpty()) {
            return Optional.empty();
        }
        if (!new MirrorLineage(context, history).isContinuous(pair)) {
            return Optional.of(MirrorObstacle.of(id, MirrorObstacle.Kind.RECREATED));
        }
        sites.removeMessages(context.site(), id, deleted, mirrored);
        SequenceSet left = history.readSequences(context.site(), id).stored().intersect(deleted);
        return left.isEmpty()
                ? Optional.empty()
                : Optional.of(new MirrorObstacle(id, MirrorObstacle.Kind.NOT_REMOVED, Long.toString(left.first())));
    }
}
