package io.stretchc.application.apply;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.probe.GapProbe;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.GapComparison;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.nats.ReplicaListing;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Cluster;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Compares the gaps of streams on other threads, so that a run keeps polling and its other steps go on. */
final class BackgroundGaps implements AutoCloseable {
    /**
     * A difference can be repaired without a restart or a move, so that result expires. The time counts from the end of
     * the last attempt, because a step can need the results for many streams at once.
     */
    private static final Duration DIFFERENCE_VALIDITY = Duration.ofSeconds(30);

    /** For this long, a snapshot that shows a temporary consumer may be older than the end of the comparison. */
    private static final Duration SNAPSHOT_AGE = Duration.ofSeconds(5);

    private final InstantSource clock;
    private final Consumer<String> notes;
    private final ExecutorService threads = Threads.pool("gaps", GapProbe.PARALLEL_STREAMS);
    private final Map<GapProbe.Processes, Future<Result>> attempts = new HashMap<>();
    private final Map<GapProbe.Processes, QueryFault> failures = new HashMap<>();
    private final Set<GapProbe.Processes> differing = new HashSet<>();
    private final Set<GapProbe.Processes> noted = new HashSet<>();
    private volatile Instant lastResultTime = Instant.EPOCH;

    /** @param comparison empty if the replicas could not be listed */
    private record Result(Optional<GapComparison> comparison, Instant time) {}

    BackgroundGaps(InstantSource clock, Consumer<String> notes) {
        this.clock = clock;
        this.notes = notes;
    }

    /** Behaves like {@link Cluster#compareGaps}. */
    synchronized Optional<StreamState> compare(
            GapProbe probe, ClusterSnapshot snapshot, StreamState stream, JetStreamLimits limits) throws QueryFault {
        if (!probe.canCompare(snapshot, stream, limits)) {
            // The temporary consumer of an attempt can be why there is no room for another.
            return isListing(stream) ? Optional.empty() : Optional.of(stream);
        }
        dropExpiredDifferences();
        var processes = GapProbe.Processes.of(snapshot, stream);
        Future<Result> attempt = attempts.computeIfAbsent(
                processes, key -> threads.submit(() -> finish(probe.compare(snapshot, stream))));
        Optional<Result> result = attempt.isDone() ? takeResult(processes, attempt) : Optional.empty();
        QueryFault failure = failures.get(processes);
        if (failure != null) {
            throw failure;
        }
        if (result.filter(found -> found.comparison().isEmpty()).isPresent() && noted.add(processes)) {
            notes.accept(Messages.format(
                    "The replicas of stream `%s/%s` are compared only by counts and sizes: not every peer took a temporary consumer.",
                    snapshot.accountName(stream.account()), stream.name()));
        }
        return result.filter(found -> isOlderThan(found.time(), SNAPSHOT_AGE) || !ReplicaListing.hasConsumerIn(stream))
                .map(found -> found.comparison()
                        .map(comparison -> comparison.addTo(snapshot, stream))
                        .orElse(stream));
    }

    private Result finish(Optional<GapComparison> comparison) {
        Instant now = clock.instant();
        lastResultTime = now;
        return new Result(comparison, now);
    }

    private void dropExpiredDifferences() {
        if (!differing.isEmpty()
                && attempts.values().stream().allMatch(Future::isDone)
                && isOlderThan(lastResultTime, DIFFERENCE_VALIDITY)) {
            attempts.keySet().removeAll(differing);
            differing.clear();
        }
    }

    private boolean isListing(StreamState stream) {
        return attempts.entrySet().stream()
                .anyMatch(attempt -> attempt.getKey().isOf(stream)
                        && (!attempt.getValue().isDone() || ReplicaListing.hasConsumerIn(stream)));
    }

    /** Makes way for another attempt if this one has failed. */
    private Optional<Result> takeResult(GapProbe.Processes processes, Future<Result> attempt) {
        try {
            Result result = Threads.await(
                    attempt, QueryFault.class, () -> QueryFault.lost("Interrupted while comparing replicas."));
            failures.remove(processes);
            if (result.comparison().filter(GapComparison::differs).isPresent()) {
                differing.add(processes);
            }
            return Optional.of(result);
        } catch (QueryFault e) {
            failures.put(processes, e);
        }
        attempts.remove(processes);
        return Optional.empty();
    }

    private boolean isOlderThan(Instant time, Duration age) {
        return time.plus(age).isBefore(clock.instant());
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
