package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import java.util.Optional;

/**
 * Repeats in the new primary the deletions that clients have made in the former one during a switchover. A parked stream
 * still accepts purges and deletions, and the settings that deny them cannot be removed again.
 *
 * @param context the former primary, whose mirrors had exactly its messages when they were promoted
 */
record LateDeletions(Sites sites, StageContext context) {
    void copy() throws QueryFault {
        sites.history().queryEach(context.formerOrigins(), former -> {
            SiteStream successor =
                    context.state().find(context.otherSite(), former.id()).orElseThrow();
            if (former.isParked() && isComplete(former) && successor.acceptsWrites() && isComplete(successor)) {
                copy(former, successor);
            }
            return former;
        });
    }

    private static boolean isComplete(SiteStream stream) {
        return stream.hasLeader() && stream.stored().replicas() == ReplicaAgreement.COMPLETE;
    }

    private void copy(SiteStream former, SiteStream successor) throws QueryFault {
        StreamHistory history = sites.history();
        SiteName primary = context.otherSite();
        if (new MissingMessages(primary, successor, context.site(), former, history)
                .findFirst()
                .isEmpty()) {
            return;
        }
        Optional<Fork> fork = new Promotions(context.state(), primary, history)
                .findFork(context.roles().epoch(), successor);
        StoredSequences left = history.readSequences(context.site(), former.id());
        // A stream that ends before the fork has lost messages, which is no deletion.
        if (fork.isEmpty() || left.lastSequence() < fork.get().sequence()) {
            return;
        }
        SequenceSet stored = history.readSequences(primary, former.id()).stored();
        SequenceSet deleted =
                stored.upTo(fork.get().sequence()).minus(left.stored()).minus(left.lost());
        if (deleted.isEmpty()) {
            return;
        }
        sites.removeMessages(primary, former.id(), deleted, stored);
        SequenceSet kept = history.readSequences(primary, former.id()).stored().intersect(deleted);
        if (!kept.isEmpty()) {
            throw QueryFault.lost(Messages.format(
                    "stream `%s` in site `%s` has not removed message %s", former.id(), primary, kept.first()));
        }
    }
}
