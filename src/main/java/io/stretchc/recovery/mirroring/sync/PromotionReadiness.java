package io.stretchc.recovery.mirroring.sync;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;

/**
 * Checks before a switchover that no mirror would lose a message by taking the place of its origin.
 *
 * @param context the site of the mirrors
 */
public record PromotionReadiness(StageContext context, StreamHistory history) {
    /** Compares all sequences. That can take seconds, so it is for the time in which clients still write. */
    public List<MirrorObstacle> findObstacles() throws QueryFault {
        return findObstacles(this::compareSequences);
    }

    /** Relies on an earlier {@link #findObstacles()} for the mirrors that have the same counts as their parked origins. */
    public List<MirrorObstacle> findNewObstacles() throws QueryFault {
        return findObstacles(pair -> hasSameCounts(pair) ? Optional.empty() : findMissing(pair));
    }

    private List<MirrorObstacle> findObstacles(
            StreamHistory.Query<StageContext.Pair, Optional<MirrorObstacle>> comparison) throws QueryFault {
        List<StageContext.Pair> pairs =
                context.mirrors().stream().filter(StageContext.Pair::hasLeaders).toList();
        return history
                .queryEach(pairs, pair -> {
                    Optional<MirrorObstacle> damage = MirrorObstacle.ofReplicas(context, pair);
                    return damage.isPresent() ? damage : comparison.run(pair);
                })
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private static boolean hasSameCounts(StageContext.Pair pair) {
        SiteStream.Contents origin = pair.origin().stored();
        SiteStream.Contents mirror = pair.mirror().stored();
        return origin.startSequence() == mirror.startSequence()
                && origin.lastSequence() == mirror.lastSequence()
                && origin.messages() == mirror.messages();
    }

    private Optional<MirrorObstacle> compareSequences(StageContext.Pair pair) throws QueryFault {
        StreamId id = pair.origin().id();
        PossibleLosses losses = PossibleLosses.of(context, pair, history);
        if (!new MirrorLineage(context, history).isContinuous(pair)
                || losses.findReusedSequence().isPresent()) {
            return Optional.of(MirrorObstacle.of(id, MirrorObstacle.Kind.RECREATED));
        }
        Optional<MirrorObstacle> lost = MirrorObstacle.ofPossibleLosses(id, losses.findAll());
        return lost.isPresent() ? lost : findMissing(pair);
    }

    private Optional<MirrorObstacle> findMissing(StageContext.Pair pair) throws QueryFault {
        return new MissingMessages(context.otherSite(), pair.origin(), context.site(), pair.mirror(), history)
                .findFirst()
                .map(message -> MirrorObstacle.ofMissing(pair.origin().id(), message));
    }
}
