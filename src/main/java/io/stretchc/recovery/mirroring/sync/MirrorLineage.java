package io.stretchc.recovery.mirroring.sync;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StoredMessage;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.Promotions;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;

/** Tells whether the messages of a mirror came from its present origin, and not from an earlier stream of that name. */
public record MirrorLineage(StageContext context, StreamHistory history) {
    /** Returns true only with evidence. Both streams need a leader. */
    public boolean isContinuous(StageContext.Pair pair) throws QueryFault {
        SiteName originSite = context.otherSite();
        StreamId id = pair.origin().id();
        if (MirrorLag.hasDiverged(originSite, pair.origin(), context.site(), pair.mirror(), history)) {
            return false;
        }
        StoredMessage oldest = history.findNext(context.site(), id, 1).orElse(null);
        if (oldest == null) {
            return true;
        }
        StoredMessage original =
                history.findNext(originSite, id, oldest.sequence()).orElse(null);
        if (original != null && original.sequence() == oldest.sequence()) {
            return original.time().equals(oldest.time());
        }
        if (original != null && hasOtherMessageUnder(id, original)) {
            return false;
        }
        // The origin has removed the oldest message of the mirror, or has never had it. Only a promoted stream has had
        // messages from before its creation.
        Instant created = history.readCreationTime(originSite, id);
        boolean hasInheritedMessage = original != null && original.time().isBefore(created);
        return !oldest.time().isBefore(created)
                || hasInheritedMessage
                || !history.readCreationTime(context.site(), id).isBefore(created)
                || new Promotions(context.state(), originSite, history).wasEverPromoted(pair.origin());
    }

    private boolean hasOtherMessageUnder(StreamId id, StoredMessage original) throws QueryFault {
        return history.findNext(context.site(), id, original.sequence())
                .filter(copy ->
                        copy.sequence() == original.sequence() && !copy.time().equals(original.time()))
                .isPresent();
    }
}
