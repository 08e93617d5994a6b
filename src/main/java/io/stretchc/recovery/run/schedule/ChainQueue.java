package io.stretchc.recovery.run.schedule;

import io.stretchc.cluster.safety.RestartSafety;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamCondition.StreamFullyReplicated;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The chains of a {@link ParallelGroup} that have not started. It decides their order, and when the next one fits into
 * the limits of the {@link Engine.Setup}.
 *
 * <p>Streams that do not accept writes come first, then degraded ones; both smallest first, so that none waits behind a
 * large transfer. Healthy streams follow, largest first: a stream that already spans the link between two sites would
 * otherwise queue behind the messages of the large one.
 */
public final class ChainQueue {
    /** The state of a stream, from the most urgent to the least. */
    public enum Health {
        UNAVAILABLE,
        DEGRADED,
        HEALTHY
    }

    /**
     * A chain with the state of its streams in one snapshot.
     *
     * @param health that of its most urgent stream
     * @param bytes the size of its largest stream, since its streams move one at a time
     * @param raftGroups the number of its streams and their consumers
     */
    public record Chain(List<Step> steps, Health health, long bytes, int raftGroups) {
        public static Chain assess(List<Step> steps, ClusterSnapshot snapshot) {
            List<Optional<StreamState>> streams = steps.stream()
                    .flatMap(step -> Stream.ofNullable(step.action().stream()))
                    .distinct()
                    .map(stream -> stream.in(snapshot))
                    .toList();
            Health health = streams.stream()
                    .map(stream ->
                            stream.map(state -> healthOf(state, snapshot)).orElse(Health.DEGRADED))
                    .min(Comparator.naturalOrder())
                    .orElse(Health.HEALTHY);
            long bytes = streams.stream()
                    .flatMap(Optional::stream)
                    .mapToLong(StreamState::bytes)
                    .max()
                    .orElse(0);
            int consumers = streams.stream()
                    .flatMap(Optional::stream)
                    .mapToInt(stream -> stream.consumers().size())
                    .sum();
            return new Chain(steps, health, bytes, streams.size() + consumers);
        }

        /** Moving a stream that clients cannot use delays none of its writes. */
        long availableBytes() {
            return health == Health.UNAVAILABLE ? 0 : bytes;
        }

        /** A stream whose chain begins with a wait regains its quorum whether or not the chain has started. */
        public boolean restoresWrites() {
            return health == Health.UNAVAILABLE && !steps.get(0).action().is(Trait.WAITS);
        }
    }

    /**
     * How many recoveries may load the meta group at a time. A moved stream proposes to drop its former peers twice a
     * second until that is applied, so a backlog feeds itself. With 128, it grew to 40 s on two busy cores (2.10.27).
     */
    static final int MAX_ACTIVE_RECOVERIES = 64;

    /** About what an idle meta leader applies in a second. */
    private static final long MAX_META_BACKLOG = 32;

    /** No chain starts beside a running one above this backlog, so a larger one shrinks. */
    public static final long MAX_META_BACKLOG_IN_RECOVERY = MAX_ACTIVE_RECOVERIES;

    private static final Comparator<Chain> START_ORDER = Comparator.comparing(Chain::health)
            .thenComparingLong(chain -> chain.health() == Health.HEALTHY ? -chain.bytes() : chain.bytes());

    private final Engine.Setup setup;
    private final Deque<List<Step>> waiting = new ArrayDeque<>();

    public ChainQueue(Engine.Setup setup, ParallelGroup group, ClusterSnapshot snapshot) {
        this.setup = setup;
        group.chains().stream()
                .map(steps -> Chain.assess(steps, snapshot))
                .sorted(START_ORDER)
                .forEach(chain -> waiting.add(chain.steps()));
    }

    /**
     * Removes and returns the next chain if it may start beside the running ones. One chain may always run.
     *
     * @param awaitingElection how many of the running chains only wait for their stream to elect a leader
     */
    public Optional<Chain> takeNext(List<Chain> running, long awaitingElection, ClusterSnapshot snapshot) {
        if (waiting.isEmpty()) {
            return Optional.empty();
        }
        Chain next = Chain.assess(waiting.getFirst(), snapshot);
        if (!running.isEmpty()
                && !fitsMoveLimits(next, running)
                && !fitsRecoveryLimits(next, running, awaitingElection)) {
            return Optional.empty();
        }
        waiting.removeFirst();
        return Optional.of(next);
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Returns the backlog of the meta leader above which the next chain waits for the running ones. */
    public long maxMetaBacklog(ClusterSnapshot snapshot) {
        return Chain.assess(waiting.getFirst(), snapshot).restoresWrites()
                ? MAX_META_BACKLOG_IN_RECOVERY
                : MAX_META_BACKLOG;
    }

    private boolean fitsMoveLimits(Chain next, List<Chain> running) {
        long bytes = running.stream().mapToLong(Chain::availableBytes).sum() + next.availableBytes();
        return running.size() < setup.maxConcurrentMoves() && bytes <= setup.maxMovingBytes();
    }

    /** The move of a small stream consists mostly of the wait for an election, which causes no load. */
    private boolean fitsRecoveryLimits(Chain next, List<Chain> running, long awaitingElection) {
        long bytes = running.stream().mapToLong(Chain::bytes).sum() + next.bytes();
        int raftGroups = running.stream().mapToInt(Chain::raftGroups).sum() + next.raftGroups();
        return next.restoresWrites()
                && running.size() - awaitingElection < MAX_ACTIVE_RECOVERIES
                && raftGroups <= setup.maxRecoveringGroups()
                && bytes <= setup.maxMovingBytes();
    }

    private static Health healthOf(StreamState stream, ClusterSnapshot snapshot) {
        if (!new RestartSafety(snapshot, List.of()).impactOn(stream).hasLeaderAndQuorum()) {
            return Health.UNAVAILABLE;
        }
        var fullyReplicated =
                new StreamFullyReplicated(StreamId.of(stream), stream.config().replicas(), 0);
        return fullyReplicated.holds(snapshot, stream) ? Health.HEALTHY : Health.DEGRADED;
    }
}
