package io.stretchc.application.apply;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.probe.GapProbe;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.GapComparison;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.nats.ReplicaListing;
import io.stretchc.platform.system.Threads;
import io.stretchc.recovery.run.Cluster;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** Compares the gaps of streams on other threads, so that a run keeps polling and its other steps go on. */
final class BackgroundGaps implements AutoCloseable {
    /** A difference can be repaired without a restart or a move, so that result expires. */
    private static final Duration DIFFERENCE_VALIDITY = Duration.ofSeconds(30);

    /** For this long, a snapshot that shows a temporary consumer may be older than the end of the comparison. */
    private static final Duration SNAPSHOT_AGE = Duration.ofSeconds(5);

    private final InstantSource clock;
    private final ExecutorService threads = Threads.pool("gaps", GapProbe.PARALLEL_STREAMS);
    private final Map<GapProbe.Processes, Future<Result>> attempts = new HashMap<>();
    private final Map<GapProbe.Processes, QueryFault> failures = new HashMap<>();

    /** @param comparison empty if the server has rejected the listing */
    private record Result(Optional<GapComparison> comparison, Instant time) {}

    BackgroundGaps(InstantSource clock) {
        this.clock = clock;
    }

    /** Behaves like {@link Cluster#compareGaps}. */
    synchronized Optional<StreamState> compare(GapProbe probe, ClusterSnapshot snapshot, StreamState stream)
            throws QueryFault {
        if (!probe.canCompare(snapshot, stream)) {
            // The temporary consumer of an attempt can be why there is no room for another.
            return isListing(stream) ? Optional.empty() : Optional.of(stream);
        }
        var processes = GapProbe.Processes.of(snapshot, stream);
        Future<Result> attempt = attempts.computeIfAbsent(
                processes, key -> threads.submit(() -> new Result(probe.compare(snapshot, stream), clock.instant())));
        Optional<Result> result = attempt.isDone() ? takeResult(processes, attempt) : Optional.empty();
        QueryFault failure = failures.get(processes);
        if (failure != null) {
            throw failure;
        }
        return result.filter(found -> isOlderThan(found, SNAPSHOT_AGE) || !ReplicaListing.hasConsumerIn(stream))
                .map(found -> found.comparison()
                        .map(comparison -> comparison.addTo(snapshot, stream))
                        .orElse(stream));
    }

    private boolean isListing(StreamState stream) {
        return attempts.entrySet().stream()
                .anyMatch(attempt -> attempt.getKey().isOf(stream)
                        && (!attempt.getValue().isDone() || ReplicaListing.hasConsumerIn(stream)));
    }

    /** Makes way for another attempt if this one has failed or expired. */
    private Optional<Result> takeResult(GapProbe.Processes processes, Future<Result> attempt) {
        try {
            Result result = Threads.await(
                    attempt, QueryFault.class, () -> QueryFault.lost("Interrupted while comparing replicas."));
            failures.remove(processes);
            if (!hasExpired(result)) {
                return Optional.of(result);
            }
        } catch (QueryFault e) {
            failures.put(processes, e);
        }
        attempts.remove(processes);
        return Optional.empty();
    }

    private boolean hasExpired(Result result) {
        return isOlderThan(result, DIFFERENCE_VALIDITY)
                && result.comparison().filter(GapComparison::differs).isPresent();
    }

    private boolean isOlderThan(Result result, Duration age) {
        return result.time().plus(age).isBefore(clock.instant());
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
