package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.Checkpoint;
import io.stretchc.recovery.mirroring.sync.ConsumerCopies;
import io.stretchc.recovery.mirroring.sync.DeletedOrigins;
import io.stretchc.recovery.mirroring.sync.Deletions;
import io.stretchc.recovery.mirroring.sync.MirrorBarrier;
import io.stretchc.recovery.mirroring.sync.MirrorLag;
import io.stretchc.recovery.mirroring.sync.MirrorObstacle;
import io.stretchc.recovery.mirroring.sync.PromotionReadiness;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StreamId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Saves the consumer positions and the deletions of the origins in their mirrors, and records in a {@link Checkpoint} how
 * old they are.
 *
 * @param isBeforeSwitchover whether a later stage of the run parks the origins
 */
record CheckpointWork(Sites sites, StageContext context, boolean isBeforeSwitchover, Consumer<String> warnings) {
    void save(StageRun run) throws ApplyFailure, QueryFault, RecorderFault {
        Set<StreamId> orphans = reportOrphans();
        Set<StreamId> diverged = findDivergedMirrors(orphans);
        if (!diverged.isEmpty()) {
            warnings.accept(Messages.format("""
                    The consumer positions of %s were not saved: the mirror has messages that its origin lacks. Run `plan`, \
                    which says what to do.""", diverged));
        }
        SiteView comparable = context.viewWithout(
                declared -> diverged.contains(StreamId.of(declared)) || orphans.contains(StreamId.of(declared)));
        run.apply(new ConsumerCopies(contextOf(comparable)).findChanges(sites.history()));
        Set<StreamId> skipped = new TreeSet<>(diverged);
        skipped.addAll(copyDeletions(contextOf(comparable)));
        if (context.isStandby()) {
            saveCheckpoints(skipped);
            warnOfLeaderless();
        }
    }

    /** Returns the mirrors whose origins are gone. Those that were deleted a moment ago are left to the next checkpoint. */
    private Set<StreamId> reportOrphans() throws ApplyFailure, QueryFault {
        List<DeletedOrigins.Orphan> orphans = new DeletedOrigins(context, sites.history()).find();
        List<MirrorObstacle> obstacles = orphans.stream()
                .filter(orphan -> !orphan.isProven())
                .map(DeletedOrigins.Orphan::toObstacle)
                .toList();
        if (context.isUndecided() || isBeforeSwitchover) {
            requireNone(obstacles);
        }
        obstacles.forEach(obstacle -> warnings.accept(obstacle.toWarning(context)));
        return orphans.stream().map(orphan -> orphan.mirror().id()).collect(Collectors.toSet());
    }

    /**
     * A position in an origin means nothing in a mirror that has other messages. A switchover has compared the two just
     * before it stopped the writes, and does not spend that time again.
     */
    private Set<StreamId> findDivergedMirrors(Set<StreamId> orphans) throws QueryFault {
        if (context.isUndecided()) {
            return Set.of();
        }
        SiteView withConsumers = context.viewWithout(declared -> context.there(declared)
                .filter(origin -> !origin.consumers().isEmpty() && !orphans.contains(origin.id()))
                .isEmpty());
        return new TreeSet<>(MirrorBarrier.findDiverged(contextOf(withConsumers), sites.history()));
    }

    /** Returns the streams whose deletions were not copied. A switchover goes on only if there is none. */
    private List<StreamId> copyDeletions(StageContext mirrors) throws ApplyFailure, QueryFault {
        List<MirrorObstacle> obstacles = new Deletions(sites, mirrors).copy();
        var readiness = new PromotionReadiness(mirrors, sites.history());
        if (context.isUndecided()) {
            requireNone(Lists.concat(obstacles, readiness.findNewObstacles()));
        } else if (isBeforeSwitchover) {
            requireNone(Lists.concat(obstacles, readiness.findObstacles()));
        }
        obstacles.stream()
                .filter(obstacle -> obstacle.kind() != MirrorObstacle.Kind.NO_LEADER)
                .forEach(obstacle -> warnings.accept(obstacle.toWarning(context)));
        return obstacles.stream().map(MirrorObstacle::stream).toList();
    }

    private void requireNone(List<MirrorObstacle> obstacles) throws ApplyFailure, QueryFault {
        for (MirrorObstacle obstacle : obstacles) {
            if (!obstacle.isTemporary()) {
                throw ApplyFailure.refused(
                        ApplyFailure.Reason.UNMIRRORED_MESSAGES,
                        """
                        a switchover could lose or bring back messages: %s

                        %s""",
                        obstacle.describe(),
                        obstacle.describeRemedy(context));
            }
        }
        if (!obstacles.isEmpty()) {
            throw QueryFault.lost(obstacles.get(0).describe());
        }
    }

    private StageContext contextOf(SiteView view) {
        return new StageContext(context.topology(), view, context.state());
    }

    private void warnOfLeaderless() {
        List<String> leaderless = context.mirrors().stream()
                .flatMap(pair -> ConsumerCopies.findLeaderless(pair).stream())
                .toList();
        if (!leaderless.isEmpty()) {
            warnings.accept(Messages.format("""
                    The consumer positions and deletions of %s were not saved: [it has|they have] no leader in one of the sites. Run
                    `checkpoint` when there is one.""", leaderless));
        }
    }

    private void saveCheckpoints(Set<StreamId> skipped) throws QueryFault {
        for (var account : findEndsByAccount().entrySet()) {
            Optional<Instant> time = findOldestPositions(account.getKey(), skipped);
            if (time.isPresent()) {
                var checkpoint = new Checkpoint(context.roles().epoch(), time.get(), account.getValue());
                sites.saveCheckpoint(context.site(), account.getKey(), checkpoint);
            }
        }
    }

    /** Returns when the oldest positions of an account were saved; empty if some were never saved in this epoch. */
    private Optional<Instant> findOldestPositions(String account, Set<StreamId> skipped) throws QueryFault {
        boolean hasSkippedPositions = context.mirrors().stream()
                .filter(pair -> pair.origin().id().account().equals(account))
                .anyMatch(pair -> skipped.contains(pair.origin().id())
                        || !ConsumerCopies.findLeaderless(pair).isEmpty());
        if (!hasSkippedPositions) {
            return Optional.of(context.state().time());
        }
        return sites.history()
                .findCheckpoint(context.site(), account)
                .filter(earlier -> earlier.epoch() == context.roles().epoch())
                .map(Checkpoint::time);
    }

    private SortedMap<String, SortedMap<String, Long>> findEndsByAccount() throws QueryFault {
        var endsByAccount = new TreeMap<String, SortedMap<String, Long>>();
        List<StageContext.Pair> pairs =
                context.mirrors().stream().filter(StageContext.Pair::hasLeaders).toList();
        List<Long> ends = sites.history().queryEach(pairs, this::findEndToCopy);
        for (int i = 0; i < pairs.size(); i++) {
            StreamId id = pairs.get(i).origin().id();
            endsByAccount
                    .computeIfAbsent(id.account(), account -> new TreeMap<>())
                    .put(id.name(), ends.get(i));
        }
        return endsByAccount;
    }

    /** An origin can end with sequences that have no message, as after a promotion. A failover does not lose those. */
    private long findEndToCopy(StageContext.Pair pair) throws QueryFault {
        boolean lacksMessages = MirrorLag.findFirstMissing(
                        context.otherSite(), pair.origin(), pair.mirror(), sites.history())
                .isPresent();
        return (lacksMessages ? pair.origin() : pair.mirror()).stored().lastSequence();
    }
}
