package io.stretchc.recovery.mirroring.sync;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.steps.AssetIdentity;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the mirrors whose origin an application has deleted, and perhaps created again. A stream does not vanish by itself from
 * servers that keep running. After a restart, its absence is no evidence, and the mirror may have its last copy.
 *
 * @param context the site of the mirrors
 */
public record DeletedOrigins(StageContext context, StreamHistory history) {
    /** A mirror without its origin, and whether it may be deleted. */
    public record Orphan(SiteStream mirror, boolean isProven) {
        public MirrorObstacle toObstacle() {
            return MirrorObstacle.of(mirror.id(), MirrorObstacle.Kind.ORIGIN_VANISHED);
        }
    }

    /** Finds none unless the other site has listed all its streams. */
    public List<Orphan> find() throws QueryFault {
        if (context.state()
                .site(context.otherSite())
                .filter(site -> site.evidence().isYes())
                .isEmpty()) {
            return List.of();
        }
        List<SiteStream> mirrors = context.ofApplications()
                .streamsHere()
                .filter(stream -> stream.isMirror() && stream.hasLeader())
                .toList();
        return history.queryEach(mirrors, this::check).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the context without the mirrors that the next checkpoint deletes. */
    public StageContext withoutProven() throws QueryFault {
        Set<StreamId> proven = find().stream()
                .filter(Orphan::isProven)
                .map(orphan -> orphan.mirror().id())
                .collect(Collectors.toSet());
        return context.narrowedTo(stream -> !proven.contains(StreamId.of(stream)));
    }

    private Optional<Orphan> check(SiteStream mirror) throws QueryFault {
        SiteStream origin =
                context.state().find(context.otherSite(), mirror.id()).orElse(null);
        if (origin != null && !isReplacement(origin, mirror)) {
            return Optional.empty();
        }
        return Optional.of(new Orphan(
                mirror,
                mirror.stored().messages() == 0
                        || LossRecord.areStillRunning(context.state(), context.otherSite(), mirror.id(), history)));
    }

    private boolean isReplacement(SiteStream origin, SiteStream mirror) throws QueryFault {
        Optional<Instant> originCreated = findCreation(context.otherSite(), origin.id());
        boolean isOlder = findCreation(context.site(), mirror.id())
                .filter(created -> originCreated
                        .filter(created.minus(PossibleLosses.CLOCK_TOLERANCE)::isAfter)
                        .isPresent())
                .isPresent();
        return !isOlder
                && origin.hasLeader()
                && !origin.isMirror()
                && !new MirrorLineage(context, history).isContinuous(new StageContext.Pair(origin, mirror));
    }

    private Optional<Instant> findCreation(SiteName site, StreamId stream) {
        return context.state()
                .site(site)
                .flatMap(state -> state.identityOf(stream))
                .map(AssetIdentity::created);
    }
}
