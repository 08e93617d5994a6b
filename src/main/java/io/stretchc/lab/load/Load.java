package io.stretchc.lab.load;

import io.stretchc.lab.ledger.Counted;
import io.stretchc.lab.ledger.Header;
import io.stretchc.lab.ledger.Journal;
import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.lab.ledger.Tally;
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
 * A load: the writers of every site send to every stream at a steady rate, consumers take the messages, and a ledger
 * records every event. It ends after its time or when it is stopped. It then waits for open messages, so that as few
 * outcomes as possible are unknown.
 */
public final class Load {
    private static final int KEYS = 16;
    private static final String CONSUMER = "LOAD";
    private static final Duration SHORT_DRAIN = Duration.ofSeconds(8);

    private final LoadPlan plan;
    private final LoadTransport wire;
    private final Tally journal;
    private final LongSupplier nanoTime;
    private final LongSupplier clock;
    private final AtomicLong zero = new AtomicLong();
    private final AtomicLong sending = new AtomicLong();
    private final InstantSource wall;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final AtomicBoolean draining = new AtomicBoolean();
    private final AtomicBoolean finishing = new AtomicBoolean();
    private final AtomicBoolean stopped = new AtomicBoolean();
    private final List<LoadTransport.Found> found = new ArrayList<>();
    private final List<Writer> writers = new ArrayList<>();
    private final List<ScheduledFuture<?>> timers = new ArrayList<>();
    private final List<LoadConsumer> drinkers = new ArrayList<>();

    /**
     * Creates a load.
     *
     * @param nanoTime a steady clock in nanoseconds, with any origin
     */
    public Load(LoadPlan plan, LoadTransport wire, Journal journal, LongSupplier nanoTime, InstantSource wall) {
        this.plan = plan;
        this.wire = wire;
        this.journal = new Tally(journal);
        this.clock = () -> nanoTime.getAsLong() - zero.get();
        this.nanoTime = nanoTime;
        this.wall = wall;
    }

    /** Ends the load early; any thread may call this. Open messages are still awaited for a short while. */
    public void stop() {
        stop.countDown();
    }

    /**
     * Runs the load to its end.
     *
     * @param watcher receives the progress every second
     * @return the counts, by stream
     */
    public SortedMap<String, Counted> run(Consumer<LoadProgress> watcher) throws StretchcException {
        Header header = prepare();
        journal.begin(header);
        ScheduledExecutorService executor = Threads.timers("load", 2);
        try {
            connect(header, executor);
            var threads = new ArrayList<Thread>();
            drinkers.forEach(d -> threads.add(Threads.start("consumer", d)));
            begin(executor);
            timers.add(executor.scheduleAtFixedRate(() -> watcher.accept(progress()), 1, 1, TimeUnit.SECONDS));
            boolean early = stop.await(plan.length().toNanos(), TimeUnit.NANOSECONDS);
            check();
            drain(early ? SHORT_DRAIN : plan.drain(), threads);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            writers.forEach(Writer::close);
            stopped.set(true);
            executor.shutdownNow();
        }
        journal.add(new LedgerEntry.End(clock.getAsLong()));
        return journal.counted();
    }

    /** A timer that ended by itself met a bug in this program. */
    private void check() throws InterruptedException {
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

    private Header prepare() throws StretchcException {
        var streams = new ArrayList<Header.Stream>();
        for (StreamSetup setup : plan.streams()) {
            LoadTransport.Found stream = wire.ensure(setup);
            found.add(stream);
            streams.add(new Header.Stream(
                    setup.name(),
                    stream.kind(),
                    stream.replicas(),
                    stream.kind() == StreamKind.LATEST ? KEYS : 0,
                    setup.consumer() && stream.kind() != StreamKind.LATEST ? CONSUMER : null,
                    stream.limited()));
        }
        var names = new ArrayList<Header.Writer>();
        for (LoadSite site : plan.sites()) {
            for (StreamSetup setup : plan.streams()) {
                for (int i = 0; i < plan.writers(); i++) {
                    names.add(new Header.Writer("w" + (names.size() + 1), site.name(), setup.name()));
                }
            }
        }
        zero.set(nanoTime.getAsLong());
        return new Header(plan.run(), wall.instant(), plan.account(), wire.cluster(), streams, names);
    }

    private void connect(Header header, ScheduledExecutorService executor) throws StretchcException {
        for (LoadSite site : plan.sites()) {
            LoadTransport.Line line = wire.line(
                    site,
                    (server, home) -> journal.add(new LedgerEntry.Moved(clock.getAsLong(), site.name(), server, home)));
            for (Header.Writer name : header.writers()) {
                if (name.site().equals(site.name())) {
                    int at = header.streams().stream()
                            .map(Header.Stream::name)
                            .toList()
                            .indexOf(name.stream());
                    writers.add(new Writer(
                            name, plan, found.get(at), header.streams().get(at), line, journal, clock, executor));
                }
            }
        }
        for (StreamSetup setup : plan.streams()) {
            if (setup.consumer()) {
                LoadTransport.Tap tap = wire.tap(setup.name(), CONSUMER);
                LongConsumer nap = LockSupport::parkNanos;
                drinkers.add(new LoadConsumer(
                        plan.run(), setup.name(), CONSUMER, tap, journal, clock, nap, finishing, stopped));
            }
        }
    }

    /** Writers take turns, so that their messages are spread evenly over time. */
    private void begin(ScheduledExecutorService executor) {
        sending.set(clock.getAsLong());
        long between = 1_000_000_000L * writers.size() / Math.max(1, plan.rate());
        for (int i = 0; i < writers.size(); i++) {
            Writer writer = writers.get(i);
            timers.add(executor.scheduleAtFixedRate(
                    writer::next, between * i / writers.size(), Math.max(1, between), TimeUnit.NANOSECONDS));
        }
    }

    private void drain(Duration patience, List<Thread> consumers) throws InterruptedException {
        draining.set(true);
        writers.forEach(Writer::finish);
        long end = clock.getAsLong() + patience.toNanos();
        while (writers.stream().anyMatch(w -> w.open() > 0) && clock.getAsLong() < end) {
            LockSupport.parkNanos(20_000_000);
        }
        finishing.set(true);
        for (Thread t : consumers) {
            t.join(Math.max(1, (end - clock.getAsLong()) / 1_000_000));
        }
    }

    private LoadProgress progress() {
        return new LoadProgress(
                (clock.getAsLong() - sending.get()) / 1_000_000_000,
                draining.get(),
                writers.stream().mapToLong(Writer::open).sum(),
                journal.counted());
    }
}
