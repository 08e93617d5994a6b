package io.stretchc.recovery.mirroring.sync;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.cluster.snapshot.StoredSequences;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.Fork;
import io.stretchc.recovery.mirroring.state.Promotions;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.steps.StreamId;
import java.util.Optional;

/**
 * Repeats in the new primary the deletions that clients have made in the former one during a switchover. A parked stream
 * still accepts purges and deletions, and the settings that deny them cannot be removed again.
 *
 * @param context the former primary, whose mirrors had exactly its messages when they were promoted
 */
public record LateDeletions(Sites sites, StageContext context) {
    /**
     * Repeats the deletions of one stream, which has a leader in both sites.
     *
     * @return a warning if there may be some that cannot be repeated
     */
    public Optional<String> copy(SiteStream former) throws QueryFault {
        return former.isParked()
                ? copyUnlessUncertain(former)
                        .map(cause -> Messages.format(
                                "Site `%s` may still have messages that clients deleted in site `%s` during the switchover: %s.",
                                context.otherSite(), context.site(), cause))
                : Optional.empty();
    }

    private Optional<String> copyUnlessUncertain(SiteStream former) throws QueryFault {
        StreamHistory history = sites.history();
        SiteName primary = context.otherSite();
        SiteStream successor = context.state().find(primary, former.id()).orElseThrow();
        if (former.stored().hasAllFrom(successor.stored().startSequence())) {
            return Optional.empty();
        }
        Optional<Fork> fork = new Promotions(context.state(), primary, history)
                .findFork(context.roles().epoch(), successor);
        StoredSequences left = history.readSequences(context.site(), former.id());
        if (fork.isEmpty() && former.metadata().containsKey(StreamForms.OPEN_SETTINGS_KEY)) {
            return Optional.empty(); // Its application has created another stream of this name.
        }
        if (fork.isEmpty()) {
            return Optional.of(Messages.format("it is unknown at which sequence `%s` was promoted", former.id()));
        }
        if (left.lastSequence() < fork.get().sequence()) {
            return Optional.of(Messages.format(
                    "stream `%s` has lost messages there, which cannot be told from deletions", former.id()));
        }
        SequenceSet stored = history.readSequences(primary, former.id()).stored();
        SequenceSet absent = stored.upTo(fork.get().sequence()).minus(left.stored());
        if (new MissingMessages(primary, successor, context.site(), former, history)
                .findLasting(absent, left.time())
                .isEmpty()) {
            return Optional.empty();
        }
        Optional<MirrorObstacle> damage = MirrorObstacle.ofReplicas(context.site(), former);
        if (damage.isPresent()) {
            return damage.map(MirrorObstacle::describe);
        }
        PossibleLosses.Absences absences = new PossibleLosses(
                        context.state(), context.site(), former, primary, successor, history)
                .among(absent, left);
        Optional<UnprovenDeletions.Unsaved> unsaved =
                new UnprovenDeletions(sites, context.site(), primary, former.id()).save(absences);
        if (unsaved.isPresent()) {
            throw QueryFault.lost(Messages.format(
                    """
                    site `%s` still has %s of `%s` that clients deleted during the switchover: %s

                    That may be their last copy, so they must be saved first. %s""",
                    primary,
                    PossibleLosses.describe(unsaved.get().messages()),
                    former.id(),
                    unsaved.get().cause(),
                    UnprovenDeletions.Unsaved.REMEDY));
        }
        if (!absences.lost().equals(absent)) {
            remove(former.id(), absent.minus(absences.lost()), stored);
        }
        return MirrorObstacle.ofPossibleLosses(former.id(), absences.lost()).map(MirrorObstacle::describe);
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
