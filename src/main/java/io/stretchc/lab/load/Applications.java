package io.stretchc.lab.load;

import io.stretchc.lab.load.ApplicationTransport.Cleanup;
import io.stretchc.language.diag.StretchcException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Keeps creating and deleting consumers and streams, as ordinary applications do. An instance that fails to start is
 * counted and not repeated, because the next one follows. A deletion is repeated until it succeeds. Thread-safe.
 */
public final class Applications {
    /** Begins the name of each ephemeral consumer of the readers and the watchers. */
    public static final String EPHEMERAL_PREFIX = "DRILL_EPHEMERAL_";

    private static final String JOB_PREFIX = "DRILL_JOB_";
    private static final Duration CLEANUP_RETRY_INTERVAL = Duration.ofSeconds(3);

    private final ApplicationTargets targets;
    private final ApplicationTransport transport;
    private final Scheduler scheduler;
    private final LongSupplier nanoTime;
    private final Map<Application, Counters> counters = new EnumMap<>(Application.class);

    /** Runs tasks later. */
    public interface Scheduler {
        void after(Duration delay, Runnable task);
    }

    /** How many instances of an application have started, and how many the cluster rejected or left unanswered. */
    public record Counts(Application application, long succeeded, long failed) {}

    private record Counters(AtomicLong attempted, AtomicLong succeeded, FailedStarts failed) {}

    public Applications(
            ApplicationTargets targets, ApplicationTransport transport, Scheduler scheduler, LongSupplier nanoTime) {
        this.targets = targets;
        this.transport = transport;
        this.scheduler = scheduler;
        this.nanoTime = nanoTime;
        for (Application application : targets.applications()) {
            counters.put(application, new Counters(new AtomicLong(), new AtomicLong(), new FailedStarts()));
        }
    }

    /** Returns whether a stream belongs to a job, and so exists only for a short time. */
    public static boolean isJobStream(String name) {
        return name.startsWith(JOB_PREFIX);
    }

    /** Starts an instance of every application after each of its intervals, for as long as the scheduler runs. */
    public void keepRunning() {
        counters.keySet().forEach(this::scheduleNext);
    }

    private void scheduleNext(Application application) {
        scheduler.after(application.interval(), () -> {
            scheduleNext(application);
            startInstance(application);
        });
    }

    /** Starts an instance of each of these applications now. Returns why they failed, for those that did. */
    public Map<Application, String> startOnce(List<Application> applications) {
        var failures = new EnumMap<Application, String>(Application.class);
        for (Application application : applications) {
            startInstance(application).ifPresent(reason -> failures.put(application, reason));
        }
        return failures;
    }

    public List<Counts> counts() {
        return counters.entrySet().stream()
                .map(entry -> new Counts(
                        entry.getKey(),
                        entry.getValue().succeeded().get(),
                        entry.getValue().failed().count()))
                .toList();
    }

    /** Returns the longest time during which instances of an application failed to start, to within its interval. */
    public Duration longestOutage(Application application) {
        return Objects.requireNonNull(counters.get(application)).failed().longestOutage(application.interval());
    }

    private Optional<String> startInstance(Application application) {
        Counters counted = Objects.requireNonNull(counters.get(application));
        long number = counted.attempted().getAndIncrement();
        long startNanos = nanoTime.getAsLong();
        try {
            switch (application) {
                case READERS -> transport.readLast(inTurn(targets.streams(), number), application.lifetime());
                case WATCHERS ->
                    cleanUpAfter(application.lifetime(), transport.watch(inTurn(targets.buckets(), number)));
                case SESSIONS -> startSession(inTurn(targets.streams(), number), "SESSION_" + number);
                case JOBS -> startJob(JOB_PREFIX + number);
            }
            counted.succeeded().incrementAndGet();
            return Optional.empty();
        } catch (StretchcException e) {
            counted.failed().add(startNanos);
            return Optional.of(e.getMessage());
        }
    }

    private static String inTurn(List<String> names, long number) {
        return names.get((int) (number % names.size()));
    }

    /** The deletion is scheduled first, because a request that gets no response can still take effect. */
    private void startSession(String stream, String consumer) throws StretchcException {
        cleanUpAfter(Application.SESSIONS.lifetime(), () -> transport.deleteConsumer(stream, consumer));
        transport.createDurable(stream, consumer);
    }

    private void startJob(String stream) throws StretchcException {
        cleanUpAfter(Application.JOBS.lifetime(), () -> transport.deleteStream(stream));
        transport.createAndPublish(stream, targets.jobReplicas());
    }

    private void cleanUpAfter(Duration delay, Cleanup cleanup) {
        scheduler.after(delay, () -> {
            try {
                cleanup.run();
            } catch (StretchcException e) {
                cleanUpAfter(CLEANUP_RETRY_INTERVAL, cleanup);
            }
        });
    }
}
