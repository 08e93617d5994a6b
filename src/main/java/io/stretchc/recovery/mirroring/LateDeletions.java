package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;

/**
 * Repeats in the new primary the deletions that clients have made in the former one during a switchover. A parked stream
 * still accepts purges and deletions, and the settings that deny them cannot be removed again.
 *
 * @param context the former primary, whose mirrors had exactly its messages when they were promoted
 */
record LateDeletions(Sites sites, StageContext context) {
    /** Returns a warning for each stream whose deletions could not be repeated. */
    List<String> copy() throws QueryFault {
        List<SiteStream> parked =
                context.formerOrigins().stream().filter(SiteStream::isParked).toList();
        return sites.history().queryEach(parked, this::copy).stream()
                .flatMap(Optional::stream)
                .map(obstacle -> Messages.format(
                        "Site `%s` may still have messages that clients deleted in site `%s` during the switchover: %s.",
                        context.otherSite(), context.site(), obstacle.describe()))
                .toList();
    }

    private Optional<MirrorObstacle> copy(SiteStream former) throws QueryFault {
        StreamHistory history = sites.history();
        SiteName primary = context.otherSite();
        SiteStream successor = context.state().find(primary, former.id()).orElseThrow();
        if (!former.hasLeader() || !successor.hasLeader()) {
            return Optional.of(MirrorObstacle.of(former.id(), MirrorObstacle.Kind.NO_LEADER));
        }
        if (former.stored().hasAllFrom(successor.stored().startSequence())) {
            return Optional.empty();
        }
        Optional<Fork> fork = new Promotions(context.state(), primary, history)
                .findFork(context.roles().epoch(), successor);
        StoredSequences left = history.readSequences(context.site(), former.id());
        // A stream that ends before the fork has lost messages, which is no deletion.
        if (fork.isEmpty() || left.lastSequence() < fork.get().sequence()) {
            return Optional.empty();
        }
        SequenceSet stored = history.readSequences(primary, former.id()).stored();
        SequenceSet deleted =
                stored.upTo(fork.get().sequence()).minus(left.stored()).minus(left.lost());
        if (new MissingMessages(primary, successor, context.site(), former, history)
                .findLasting(deleted, left.time())
                .isEmpty()) {
            return Optional.empty();
        }
        Optional<MirrorObstacle> damage = MirrorObstacle.ofReplicas(context.site(), former);
        if (damage.isEmpty()) {
            remove(former.id(), deleted, stored);
        }
        return damage;
    }

    private void remove(StreamId id, SequenceSet deleted, SequenceSet stored) throws QueryFault {
        SiteName primary = context.otherSite();
        sites.removeMessages(primary, id, deleted, stored);
        SequenceSet kept = sites.history().readSequences(primary, id).stored().intersect(deleted);
        if (!kept.isEmpty()) {
            throw QueryFault.lost(
                    Messages.format("stream `%s` in site `%s` has not removed message %s", id, primary, kept.first()));
        }
    }
}
