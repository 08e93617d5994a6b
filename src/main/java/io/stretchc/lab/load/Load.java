package io.stretchc.lab.load;

import io.stretchc.lab.ledger.CountingSink;
import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.LedgerHeader;
import io.stretchc.lab.ledger.LedgerSink;
import io.stretchc.lab.ledger.LoadCounts;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.platform.system.Threads;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Generates load: the writers of every site publish to every stream at a steady rate, consumers fetch the messages, and
 * a ledger records every event. When its time is up or it is stopped, it waits for the messages in flight, so that as
 * few outcomes as possible are unknown.
 */
public final class Load {
    private static final int KEYS_PER_WRITER = 16;
    private static final String CONSUMER = "LOAD";
    private static final Duration DRAIN_POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration DRAIN_TIMEOUT_AFTER_STOP = Duration.ofSeconds(8);

    private final LoadSettings settings;
    private final LoadTransport transport;
    private final CountingSink ledger;
    private final LongSupplier nanoTime;
    /** Nanoseconds since the load began. */
    private final LongSupplier clock;

    private final AtomicLong originNanos = new AtomicLong();
    private final AtomicLong sendingSince = new AtomicLong();
    private final InstantSource wallClock;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final AtomicBoolean draining = new AtomicBoolean();
    /** Tells the consumers to end once they have fetched all messages. */
    private final AtomicBoolean finishing = new AtomicBoolean();
    /** Tells the consumers to end at once. */
    private final AtomicBoolean stopped = new AtomicBoolean();

    private final List<LoadTransport.TargetStream> targetStreams = new ArrayList<>();
    private final List<LoadWriter> writers = new ArrayList<>();
    private final List<ScheduledFuture<?>> timers = new ArrayList<>();
    private final List<LoadConsumer> consumers = new ArrayList<>();

    /**
     * Creates a load.
     *
     * @param nanoTime a monotonic clock in nanoseconds, with any origin
     */
    public Load(
            LoadSettings settings,
            LoadTransport transport,
            LedgerSink ledger,
            LongSupplier nanoTime,
            InstantSource wallClock) {
        this.settings = settings;
        this.transport = transport;
        this.ledger = new CountingSink(ledger);
        this.clock = () -> nanoTime.getAsLong() - originNanos.get();
        this.nanoTime = nanoTime;
        this.wallClock = wallClock;
    }

    /** Ends the load early, after a short wait for the messages in flight. Any thread may call this. */
    public void stop() {
        stop.countDown();
    }

    /**
     * Runs the load until it ends.
     *
     * @param progressListener is called every second
     * @return the counts, by stream
     */
    public SortedMap<String, LoadCounts> run(Consumer<LoadProgress> progressListener) throws StretchcException {
        LedgerHeader header = prepare();
        ledger.begin(header);
        ScheduledExecutorService executor = Threads.scheduledPool("load", 2);
        try {
            createWriters(header, executor);
            createConsumers();
            var threads = new ArrayList<Thread>();
            consumers.forEach(consumer -> threads.add(Threads.start("consumer", consumer)));
            startWriters(executor);
            timers.add(executor.scheduleAtFixedRate(() -> progressListener.accept(progress()), 1, 1, TimeUnit.SECONDS));
            boolean stoppedEarly = stop.await(settings.duration().toNanos(), TimeUnit.NANOSECONDS);
            checkTimers();
            drain(stoppedEarly ? DRAIN_TIMEOUT_AFTER_STOP : settings.drainTimeout(), threads);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            writers.forEach(LoadWriter::close);
            stopped.set(true);
            executor.shutdownNow();
        }
        ledger.add(new LedgerEntry.End(clock.getAsLong()));
        return ledger.counts();
    }

    /** Rethrows the exception of a periodic task. Such a task ends only if it has a bug. */
    private void checkTimers() throws InterruptedException {
        for (ScheduledFuture<?> timer : timers) {
            if (timer.isDone()) {
                try {
                    timer.get();
                } catch (ExecutionException e) {
                    throw new IllegalStateException("a timer failed", e.getCause());
                }
            }
        }
    }

    /** Creates the missing streams, starts the clock, and describes the run. */
    private LedgerHeader prepare() throws StretchcException {
        var streams = new ArrayList<LedgerHeader.Stream>();
        for (StreamSetup setup : settings.streams()) {
            LoadTransport.TargetStream stream = transport.ensureStream(setup);
            targetStreams.add(stream);
            streams.add(new LedgerHeader.Stream(
                    setup.name(),
                    stream.kind(),
                    stream.replicas(),
                    stream.kind() == StreamKind.LATEST ? KEYS_PER_WRITER : 0,
                    setup.hasConsumer() && stream.kind() != StreamKind.LATEST ? CONSUMER : null,
                    stream.hasLimits()));
        }
        var writerEntries = new ArrayList<LedgerHeader.Writer>();
        for (LoadSite site : settings.sites()) {
            for (StreamSetup setup : settings.streams()) {
                for (int i = 0; i < settings.writers(); i++) {
                    writerEntries.add(
                            new LedgerHeader.Writer("w" + (writerEntries.size() + 1), site.name(), setup.name()));
                }
            }
        }
        originNanos.set(nanoTime.getAsLong());
        return new LedgerHeader(
                settings.run(), wallClock.instant(), settings.account(), transport.cluster(), streams, writerEntries);
    }

    private void createWriters(LedgerHeader header, ScheduledExecutorService executor) throws StretchcException {
        List<String> streamNames =
                header.streams().stream().map(LedgerHeader.Stream::name).toList();
        for (LoadSite site : settings.sites()) {
            LoadTransport.Publisher publisher = transport.openPublisher(
                    site,
                    (server, inOwnSite) ->
                            ledger.add(new LedgerEntry.Connected(clock.getAsLong(), site.name(), server, inOwnSite)));
            for (LedgerHeader.Writer writerEntry : header.writers()) {
                if (writerEntry.site().equals(site.name())) {
                    int streamIndex = streamNames.indexOf(writerEntry.stream());
                    writers.add(new LoadWriter(
                            writerEntry,
                            settings,
                            targetStreams.get(streamIndex),
                            header.streams().get(streamIndex),
                            publisher,
                            ledger,
                            clock,
                            executor));
                }
            }
        }
    }

    private void createConsumers() throws StretchcException {
        for (StreamSetup setup : settings.streams()) {
            if (setup.hasConsumer()) {
                LoadTransport.Subscription subscription = transport.subscribe(setup.name(), CONSUMER);
                LongConsumer pause = LockSupport::parkNanos;
                consumers.add(new LoadConsumer(
                        settings.run(),
                        setup.name(),
                        CONSUMER,
                        subscription,
                        ledger,
                        clock,
                        pause,
                        finishing,
                        stopped));
            }
        }
    }

    /** Staggers the writers, so that their messages are spread evenly over time. */
    private void startWriters(ScheduledExecutorService executor) {
        sendingSince.set(clock.getAsLong());
        long intervalNanos = TimeUnit.SECONDS.toNanos(writers.size()) / Math.max(1, settings.rate());
        for (int i = 0; i < writers.size(); i++) {
            LoadWriter writer = writers.get(i);
            timers.add(executor.scheduleAtFixedRate(
                    writer::sendNext,
                    intervalNanos * i / writers.size(),
                    Math.max(1, intervalNanos),
                    TimeUnit.NANOSECONDS));
        }
    }

    private void drain(Duration timeout, List<Thread> consumerThreads) throws InterruptedException {
        draining.set(true);
        writers.forEach(LoadWriter::finish);
        long deadline = clock.getAsLong() + timeout.toNanos();
        while (writers.stream().anyMatch(w -> w.inFlight() > 0) && clock.getAsLong() < deadline) {
            LockSupport.parkNanos(DRAIN_POLL_INTERVAL.toNanos());
        }
        finishing.set(true);
        for (Thread thread : consumerThreads) {
            thread.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - clock.getAsLong())));
        }
    }

    private LoadProgress progress() {
        return new LoadProgress(
                TimeUnit.NANOSECONDS.toSeconds(clock.getAsLong() - sendingSince.get()),
                draining.get(),
                writers.stream().mapToLong(LoadWriter::inFlight).sum(),
                ledger.counts());
    }
}
