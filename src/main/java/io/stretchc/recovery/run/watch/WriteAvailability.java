package io.stretchc.recovery.run.watch;

import static io.stretchc.recovery.steps.Trait.RECREATES_STREAM;

import io.stretchc.cluster.safety.QuorumImpact;
import io.stretchc.cluster.safety.RestartSafety;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.Quorum;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects when the cluster accepts writes again during a failover. It reads only the snapshots that the engine takes
 * anyway, and compares them with the first one of the run.
 *
 * <p>The moment has come when the meta group has a leader, and every stream that was unavailable has had a leader and a
 * quorum of current replicas since. Two kinds of streams do not delay it, and are reported as still unavailable: those that
 * the plan has yet to recreate or restore, and those without a quorum for which the plan has no step left.
 */
public final class WriteAvailability {
    private final Plan plan;
    private final Progress progress;
    private final SortedSet<StreamId> unavailableAtStart = new TreeSet<>();

    /** The streams that had a replica at the start. One that has none later was deleted by its application. */
    private final Set<StreamId> heldAtStart;

    /** Among many streams, the moves of the plan always leave some without a leader for a moment. */
    private final Set<StreamId> confirmed = new HashSet<>();

    private final boolean isFailover;
    private final boolean hadMetaLeader;
    private boolean isAnnounced;

    /**
     * What a snapshot shows of the streams that were unavailable.
     *
     * @param writable those that accept writes again
     * @param unavailable those that still do not
     */
    public record Recovery(List<StreamId> writable, List<StreamId> unavailable) {
        public String describe() {
            String summary = writable.isEmpty()
                    ? "The meta group has a leader again: streams can be created and changed."
                    : Messages.format("""
                            The cluster accepts writes again: the meta group has a leader, and %s
                            [stream has|streams have] regained quorum.""", writable.size());
            if (unavailable.isEmpty()) {
                return summary;
            }
            return summary + " "
                    + Messages.format(
                            "%s [stream is|streams are] still unavailable: %s.",
                            unavailable.size(),
                            unavailable.stream().map(StreamId::path).toList());
        }
    }

    /** {@code progress} is that of the running engine, which this class only reads. */
    public WriteAvailability(Plan plan, Progress progress, ClusterSnapshot first) {
        this.plan = plan;
        this.progress = progress;
        this.heldAtStart =
                findStreams(first, (stream, group) -> !stream.live().replicas().isEmpty());
        this.isFailover = plan.isFailover();
        this.hadMetaLeader = new MetaLeaderElected().holds(first);
        // A stream that lost all replicas is usually missing from the snapshot.
        plan.losses().stream()
                .filter(loss -> loss.impact().hasNoSurvivor() && !loss.id().equals(LossEntry.UNLISTED_STREAMS))
                .forEach(loss -> unavailableAtStart.add(loss.id()));
        first.streams().forEach(stream -> unavailableAtStart.add(StreamId.of(stream)));
        unavailableAtStart.removeAll(findStreams(first, (stream, group) -> group.hasLeaderAndQuorum()));
    }

    /** Returns the recovery if this is the first snapshot that shows it; always empty unless the plan is a failover. */
    public Optional<Recovery> detectRecovery(ClusterSnapshot snapshot) {
        if (isAnnounced || !isFailover || !new MetaLeaderElected().holds(snapshot)) {
            return Optional.empty();
        }
        Set<StreamId> withQuorum = findStreams(snapshot, (stream, group) -> group.hasLeaderAndQuorum());
        confirmed.addAll(findStreams(snapshot, WriteAvailability::acceptsWrites));
        Set<StreamId> withStepsLeft = streamsOfPendingSteps(action -> true);
        Set<StreamId> toBeRecreated = streamsOfPendingSteps(action -> action.is(RECREATES_STREAM));
        confirmed.removeAll(toBeRecreated);
        var writable = new ArrayList<StreamId>();
        var unavailable = new ArrayList<StreamId>();
        for (StreamId stream : unavailableAtStart) {
            if (isDeleted(stream, snapshot) && !toBeRecreated.contains(stream)) {
                continue;
            }
            if (toBeRecreated.contains(stream)) {
                unavailable.add(stream); // even if it has come back empty: the plan deletes what is written to it
            } else if (confirmed.contains(stream)) {
                writable.add(stream);
            } else if (withQuorum.contains(stream) || withStepsLeft.contains(stream)) {
                return Optional.empty();
            } else {
                unavailable.add(stream);
            }
        }
        isAnnounced = !writable.isEmpty() || !hadMetaLeader;
        return isAnnounced ? Optional.of(new Recovery(writable, unavailable)) : Optional.empty();
    }

    private boolean isDeleted(StreamId stream, ClusterSnapshot snapshot) {
        return heldAtStart.contains(stream) && stream.in(snapshot).isEmpty() && snapshot.hasAllStreamReports();
    }

    private Set<StreamId> streamsOfPendingSteps(Predicate<Action> filter) {
        return plan.steps().stream()
                .filter(step -> !progress.isDone(step.id()) && filter.test(step.action()))
                .flatMap(step -> Stream.ofNullable(step.action().stream()))
                .collect(Collectors.toSet());
    }

    private static Set<StreamId> findStreams(ClusterSnapshot snapshot, BiPredicate<StreamState, QuorumImpact> filter) {
        var safety = new RestartSafety(snapshot, List.of());
        return snapshot.streams().stream()
                .filter(stream -> filter.test(stream, safety.impactOn(stream)))
                .map(StreamId::of)
                .collect(Collectors.toSet());
    }

    /**
     * Replicas that are catching up acknowledge nothing, and a leader that lacks messages is no recovery. A leader
     * omits removed followers from its peer list, but needs their votes until it steps down (2.15.4).
     */
    private static boolean acceptsWrites(StreamState stream, QuorumImpact group) {
        boolean countsRemovedPeers = stream.live().pendingChange() != null
                && !Quorum.isReached(group.size(), stream.config().replicas());
        return stream.live().leader() != null
                && !countsRemovedPeers
                && Quorum.isReached(group.remainingCurrentPeers(), group.size())
                && stream.findReplicaAheadOfLeader().isEmpty();
    }
}
