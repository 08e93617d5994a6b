package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.platform.text.Messages;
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

/** Saves the consumer positions of the origins in their mirrors, and records in a {@link Checkpoint} how old they are. */
record ConsumerPositions(Sites sites, StageContext context, Consumer<String> warnings) {

    void save(StageRun run) throws ApplyFailure, QueryFault, RecorderFault {
        Set<StreamId> diverged = findDivergedMirrors();
        if (!diverged.isEmpty()) {
            warnings.accept(Messages.format("""
                    The consumer positions of %s were not saved: the mirror has messages that its origin lacks. Run `plan`, \
                    which says what to do.""", diverged));
        }
        SiteView comparable = context.viewWithout(declared -> diverged.contains(StreamId.of(declared)));
        run.apply(new ConsumerCopies(contextOf(comparable)).findChanges());
        if (context.isStandby()) {
            saveCheckpoints(diverged);
            warnOfLeaderless();
        }
    }

    /**
     * A position in an origin means nothing in a mirror that has other messages. A switchover has compared the two just
     * before it stopped the writes, and does not spend that time again.
     */
    private Set<StreamId> findDivergedMirrors() throws QueryFault {
        if (context.isUndecided()) {
            return Set.of();
        }
        SiteView withConsumers = context.viewWithout(declared -> context.there(declared)
                .filter(origin -> !origin.consumers().isEmpty())
                .isEmpty());
        return new TreeSet<>(MirrorBarrier.findDiverged(contextOf(withConsumers), sites.history()));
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
                    The consumer positions of %s were not saved: [it has|they have] no leader in one of the sites. Run
                    `checkpoint` when there is one.""", leaderless));
        }
    }

    private void saveCheckpoints(Set<StreamId> diverged) throws QueryFault {
        for (var account : findEndsByAccount().entrySet()) {
            Optional<Instant> time = findOldestPositions(account.getKey(), diverged);
            if (time.isPresent()) {
                var checkpoint = new Checkpoint(context.roles().epoch(), time.get(), account.getValue());
                sites.saveCheckpoint(context.site(), account.getKey(), checkpoint);
            }
        }
    }

    /** Returns when the oldest positions of an account were saved; empty if some were never saved in this epoch. */
    private Optional<Instant> findOldestPositions(String account, Set<StreamId> diverged) throws QueryFault {
        boolean hasSkippedPositions = context.mirrors().stream()
                .filter(pair -> pair.origin().id().account().equals(account))
                .anyMatch(pair -> diverged.contains(pair.origin().id())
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
