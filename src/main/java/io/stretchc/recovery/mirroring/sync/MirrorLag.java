package io.stretchc.recovery.mirroring.sync;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How far a mirror is behind its origin, from a comparison of both. The lag that a mirror reports stays 0 without a link.
 *
 * @param missing an upper bound for the number of messages that the mirror lacks
 * @param oldestMissing when the origin stored the first of these; null if there is none
 * @param hasDiverged whether the mirror has a message that the origin never had, as after the origin was recreated
 */
public record MirrorLag(long missing, @Nullable Instant oldestMissing, boolean hasDiverged) {

    /** Compares two streams that have leaders. They need not have been observed at the same moment. */
    public static MirrorLag compare(
            SiteName originSite, SiteStream origin, SiteName mirrorSite, SiteStream mirror, StreamHistory history)
            throws QueryFault {
        Optional<StoredMessage> next = findFirstMissing(originSite, origin, mirror, history);
        return new MirrorLag(
                next.map(message -> origin.stored().lastSequence() - message.sequence() + 1)
                        .orElse(0L),
                next.map(StoredMessage::time).orElse(null),
                hasDiverged(originSite, origin, mirrorSite, mirror, history));
    }

    /** Sequences alone do not tell: a mirror stays short of its origin while the last messages there are deleted. */
    public static Optional<StoredMessage> findFirstMissing(
            SiteName originSite, SiteStream origin, SiteStream mirror, StreamHistory history) throws QueryFault {
        long end = origin.stored().lastSequence();
        long copied = mirror.stored().lastSequence();
        return copied >= end
                ? Optional.empty()
                : history.findNext(originSite, origin.id(), copied + 1).filter(message -> message.sequence() <= end);
    }

    /** Returns whether the origin has lost its last sequences. It may just have been observed first. */
    static boolean isAhead(SiteName originSite, SiteStream origin, SiteStream mirror, StreamHistory history)
            throws QueryFault {
        long copied = mirror.stored().lastSequence();
        return copied > origin.stored().lastSequence() && copied > history.readLastSequence(originSite, origin.id());
    }

    /** A mirror keeps the time of each message, so that identifies it. */
    static boolean hasDiverged(
            SiteName originSite, SiteStream origin, SiteName mirrorSite, SiteStream mirror, StreamHistory history)
            throws QueryFault {
        if (isAhead(originSite, origin, mirror, history)) {
            return true;
        }
        StoredMessage last = history.findLast(mirrorSite, mirror.id()).orElse(null);
        return last != null
                && history.findNext(originSite, origin.id(), last.sequence())
                        .filter(original -> original.sequence() == last.sequence()
                                && !original.time().equals(last.time()))
                        .isPresent();
    }
}
