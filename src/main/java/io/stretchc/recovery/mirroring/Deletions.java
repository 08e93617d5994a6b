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
    /** Returns an obstacle for each mirror that may still have such messages. The other mirrors are verified to have none. */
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
            return provesNoDeletions(pair.origin().stored(), pair.mirror().stored())
                    ? Optional.empty()
                    : compareAndRemove(pair);
        } catch (QueryFault e) {
            return Optional.of(
                    new MirrorObstacle(id, MirrorObstacle.Kind.REQUEST_FAILED, Messages.toOneLine(e.getMessage())));
        }
    }

    /** Holds for a mirror that lacks no message of its origin. A mirror that was read later may have gaps of its own. */
    private static boolean provesNoDeletions(SiteStream.Contents origin, SiteStream.Contents mirror) {
        boolean hasSameGaps = origin.countGaps() == mirror.countGaps()
                && (origin.countGaps() == 0 || mirror.lastSequence() <= origin.lastSequence());
        return mirror.messages() == 0 || (origin.startSequence() == mirror.startSequence() && hasSameGaps);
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
        SequenceSet mirrored = history.readSequences(context.site(), id).stored();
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
