package io.stretchc.lab.load;

import io.stretchc.lab.ledger.ApplicationEntry;
import io.stretchc.lab.ledger.ContentAudit;
import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.LedgerHeader;
import io.stretchc.lab.ledger.LedgerSink;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Runs applications that delete, overwrite and expire their data, each on a thread of its own, and audits what they read
 * against their own calls. One thread controls them.
 */
public final class CheckedApplications implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);

    private final LedgerSink ledger;
    private final LongSupplier clock;
    private final ScheduledExecutorService threads;
    private final List<ApplicationEntry> entries = new ArrayList<>();
    private final List<CheckedApplication> applications = new ArrayList<>();
    private final List<ScheduledFuture<?>> timers = new ArrayList<>();

    /**
     * What the applications do.
     *
     * @param interval the pause between two calls of an application
     */
    public record Settings(List<CheckedStream> streams, String account, long seed, Duration interval) {}

    /**
     * Starts the applications.
     *
     * @param nanoTime a monotonic clock in nanoseconds, with any origin
     */
    public CheckedApplications(
            Settings settings,
            Function<CheckedStream, ContentTransport> transports,
            LedgerSink ledger,
            LongSupplier nanoTime,
            Instant now) {
        long origin = nanoTime.getAsLong();
        this.clock = () -> nanoTime.getAsLong() - origin;
        this.ledger = ledger;
        this.threads =
                Threads.scheduledPool("checked application", settings.streams().size());
        ledger.begin(new LedgerHeader("seed" + settings.seed(), now, settings.account(), "", List.of(), List.of()));
        var random = new SplittableRandom(settings.seed());
        for (CheckedStream stream : settings.streams()) {
            var application =
                    new CheckedApplication(stream, transports.apply(stream), random.split(), this::record, clock);
            applications.add(application);
            timers.add(threads.scheduleWithFixedDelay(
                    application::step, 0, settings.interval().toNanos(), TimeUnit.NANOSECONDS));
        }
    }

    private synchronized void record(ApplicationEntry entry) {
        entries.add(entry);
        ledger.add(entry);
    }

    /** Returns the time as the ledger has it. */
    public long now() {
        return clock.getAsLong();
    }

    /**
     * Has every application run its start-up code, finish consuming, and read everything that it can.
     *
     * @return a sentence for each application that could not do so in time
     */
    public List<String> readEverything(Duration timeout) {
        applications.forEach(CheckedApplication::requestCheck);
        return await(CheckedApplication::hasCompletedChecks, timeout);
    }

    /**
     * Waits until every application has had so many more calls acknowledged.
     *
     * @return a sentence for each application that has not in time
     */
    public List<String> awaitCalls(int count, Duration timeout) {
        Map<CheckedApplication, Integer> before = applications.stream()
                .collect(Collectors.toMap(application -> application, CheckedApplication::acknowledgedCalls));
        return await(
                application -> application.acknowledgedCalls() >= before.getOrDefault(application, 0) + count, timeout);
    }

    private List<String> await(Predicate<CheckedApplication> isDone, Duration timeout) {
        long deadline = now() + timeout.toNanos();
        while (!applications.stream().allMatch(isDone)
                && now() < deadline
                && !Thread.currentThread().isInterrupted()) {
            // An application ends only if it has a bug, which this rethrows.
            timers.stream().filter(ScheduledFuture::isDone).forEach(timer -> Threads.await(timer));
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return applications.stream()
                .filter(isDone.negate())
                .map(application -> "The application of stream "
                        + Messages.quote(application.stream().streamName()) + " does not work: "
                        + Messages.toOneLine(application.obstacle()) + ".")
                .toList();
    }

    /**
     * Records that the servers of the primary have stopped. Call it before the failover.
     *
     * @param checkpointAt when the last complete checkpoint began
     */
    public void recordLossOfPrimary(long checkpointAt) {
        applications.forEach(application -> record(
                new ApplicationEntry.PrimaryLost(now(), application.stream().streamName(), checkpointAt)));
    }

    /** Records that a stream had lost the majority of its replicas at an earlier time. */
    public void recordLossOfQuorum(CheckedStream stream, long at) {
        record(new ApplicationEntry.QuorumLost(at, stream.streamName()));
    }

    /** Call it before the saved messages are replayed, and {@link #endReplay} afterwards. */
    public void beginReplay() {
        applications.forEach(CheckedApplication::beginReplay);
    }

    public void endReplay() {
        applications.forEach(CheckedApplication::endReplay);
    }

    /** Audits all readings so far. */
    public ContentAudit audit() {
        return ContentAudit.of(copyEntries());
    }

    private synchronized List<ApplicationEntry> copyEntries() {
        return List.copyOf(entries);
    }

    /** Stops the applications, and completes the ledger. */
    @Override
    public void close() {
        threads.shutdown();
        try {
            if (!threads.awaitTermination(EXIT_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        ledger.add(new LedgerEntry.End(now()));
    }
}
