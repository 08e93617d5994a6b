package io.stretchc.recovery.mirroring.sync;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.MirrorFeed;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides, over successive observations, whether the mirrors of a site have caught up.
 *
 * <p>While an origin accepts writes, its mirror must be in contact with it, and reach the sequence that the origin had at
 * first. The mirror of a parked origin must have its last message, and that must be the same in two observations: the
 * origin still stores what it had received before it was parked.
 */
public final class MirrorBarrier {
    private final StreamHistory history;
    private final Map<StreamId, Long> firstSeenEnds = new HashMap<>();
    private final Map<StreamId, Long> lastSeenEnds = new HashMap<>();

    public MirrorBarrier(StreamHistory history) {
        this.history = history;
    }

    /** Returns what has not caught up, as clauses. They change for as long as a mirror advances. */
    public List<String> findUnmet(StageContext context) throws QueryFault {
        List<StageContext.Pair> pairs = context.mirrors();
        pairs.stream()
                .filter(StageContext.Pair::hasLeaders)
                .forEach(pair -> firstSeenEnds.putIfAbsent(
                        pair.origin().id(), pair.origin().stored().lastSequence()));
        List<Optional<String>> unmet = history.queryEach(pairs, pair -> findUnmet(pair, context.otherSite()));
        pairs.stream()
                .filter(StageContext.Pair::hasLeaders)
                .forEach(pair -> lastSeenEnds.put(
                        pair.origin().id(), pair.origin().stored().lastSequence()));
        return Stream.concat(findMissingMirrors(context), unmet.stream().flatMap(Optional::stream))
                .toList();
    }

    /** A switchover would leave the messages of such a stream behind. Once it is decided, the mirrors are being promoted. */
    private static Stream<String> findMissingMirrors(StageContext context) {
        if (context.site().equals(context.roles().primary()) && !context.isUndecided()) {
            return Stream.empty();
        }
        return context.declaredStreams().stream()
                .filter(declared -> declared.isMirrored()
                        && context.there(declared)
                                .filter(origin -> !StreamForms.isOfApplication(declared) || origin.isParked())
                                .isPresent()
                        && context.here(declared).filter(SiteStream::isMirror).isEmpty())
                .map(declared -> Messages.format(
                        "stream `%s` has no mirror in site `%s`", declared.qualifiedName(), context.site()));
    }

    private Optional<String> findUnmet(StageContext.Pair pair, SiteName originSite) throws QueryFault {
        StreamId id = pair.origin().id();
        if (!pair.hasLeaders()) {
            return Optional.of(Messages.format("stream `%s` has no leader in one of the sites", id));
        }
        boolean isParked = pair.origin().isParked();
        long end = pair.origin().stored().lastSequence();
        long target = isParked ? end : firstSeenEnds.getOrDefault(id, end);
        long copied = pair.mirror().stored().lastSequence();
        if (copied < target
                && MirrorLag.findFirstMissing(originSite, pair.origin(), pair.mirror(), history)
                        .isPresent()) {
            return Optional.of(Messages.format("the mirror of `%s` is at sequence %s of %s", id, copied, target));
        }
        if (isParked && keepsFinishedMessages(pair.origin(), originSite)) {
            return Optional.of(Messages.format("stream `%s` has not released its finished messages", id));
        }
        if (isParked) {
            return Objects.equals(lastSeenEnds.get(id), end)
                    ? Optional.empty()
                    : Optional.of(Messages.format("stream `%s` may still be storing messages", id));
        }
        return pair.mirror().hasOriginContact()
                ? Optional.empty()
                : Optional.of(Messages.format("the mirror of `%s` has no contact with its origin", id));
    }

    /** A copy of a consumer would deliver those again that were acknowledged out of order. The feed confirms once a second. */
    private static boolean keepsFinishedMessages(SiteStream origin, SiteName originSite) {
        return origin.stored().messages() > 0
                && origin.consumers().stream().anyMatch(consumer -> consumer.ackedAboveFloor() > 0)
                && origin.consumer(MirrorFeed.name(originSite))
                        .filter(feed -> feed.ackFloor().isEmpty() || feed.hasUnfinishedMessages())
                        .isPresent();
    }

    /** Returns the mirrors that have messages which their origins never had. */
    public static List<StreamId> findDiverged(StageContext context, StreamHistory history) throws QueryFault {
        List<StageContext.Pair> pairs =
                context.mirrors().stream().filter(StageContext.Pair::hasLeaders).toList();
        List<MirrorLag> lags = history.queryEach(
                pairs,
                pair -> MirrorLag.compare(context.otherSite(), pair.origin(), context.site(), pair.mirror(), history));
        return IntStream.range(0, pairs.size())
                .filter(i -> lags.get(i).hasDiverged())
                .mapToObj(i -> pairs.get(i).mirror().id())
                .toList();
    }
}
