package io.stretchc.recovery.run;

import io.stretchc.platform.system.Threads;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Runs the engine's calls with seeded delays and losses, so that their requests and replies overtake each other.
 *
 * <p>A call blocks between its request and its reply, so it needs a thread. Only one thread runs at a time, and the
 * {@link Timeline} decides which: the engine's thread hands over to a call at that call's time, and waits until it
 * blocks again or ends. The same seed therefore gives the same order.
 */
final class SeededNetwork implements Network, Executor {
    private static final int USUAL_DELAY_MILLIS = 30;
    /** Two of these are shorter than the timeout of a request, and than what the engine takes for a suspension. */
    private static final int LONG_DELAY_MILLIS = 1900;

    /** A step that moves a replica has time for three attempts. More losses are an outage, which may stop a run. */
    private static final int MAX_LOSSES_PER_REQUEST = 2;

    private static final ExecutorService THREADS = Threads.growingPool("simulated-call");

    private final Timeline timeline;
    private final Random random;
    private final double longDelayRate;
    private final Set<PendingCall> pending = new LinkedHashSet<>();
    private final Semaphore engineTurn = new Semaphore(0);
    private final Map<String, Integer> lossCounts = new HashMap<>();
    private int lossesLeft;
    private @Nullable PendingCall running;

    /**
     * Creates the network of one run.
     *
     * @param longDelayRate the share of the messages that take up to seconds
     * @param maxLosses how many requests and replies may be lost in all
     */
    SeededNetwork(Timeline timeline, Random random, double longDelayRate, int maxLosses) {
        this.timeline = timeline;
        this.random = random;
        this.longDelayRate = longDelayRate;
        this.lossesLeft = maxLosses;
    }

    private static final class PendingCall {
        final Semaphore turn = new Semaphore(0);
        boolean isAborted;
    }

    @Override
    public void execute(Runnable work) {
        var call = new PendingCall();
        pending.add(call);
        THREADS.execute(() -> {
            call.turn.acquireUninterruptibly();
            try {
                if (!call.isAborted) {
                    work.run();
                }
            } finally {
                pending.remove(call);
                engineTurn.release();
            }
        });
        timeline.schedule(Duration.ZERO, () -> resume(call));
    }

    private void resume(PendingCall call) {
        if (pending.contains(call)) {
            running = call;
            call.turn.release();
            engineTurn.acquireUninterruptibly();
            running = null;
        }
    }

    /** Ends all calls where they are, as the end of the process does. */
    void abortCalls() {
        for (PendingCall call : List.copyOf(pending)) {
            call.isAborted = true;
            resume(call);
        }
    }

    @Override
    public Loss chooseLoss(String request) {
        if (lossesLeft == 0 || lossCounts.getOrDefault(request, 0) == MAX_LOSSES_PER_REQUEST || random.nextInt(4) > 0) {
            return Loss.NOTHING;
        }
        lossCounts.merge(request, 1, Integer::sum);
        lossesLeft--;
        return random.nextBoolean() ? Loss.REQUEST : Loss.REPLY;
    }

    @Override
    public void transmit() {
        boolean isLong = random.nextDouble() < longDelayRate;
        await(Duration.ofMillis(random.nextInt(isLong ? LONG_DELAY_MILLIS : USUAL_DELAY_MILLIS)));
    }

    @Override
    public void await(Duration duration) {
        PendingCall call = running;
        if (call == null) { // the engine asks on its own thread
            timeline.advance(duration);
            return;
        }
        if (!call.isAborted) {
            timeline.schedule(duration, () -> resume(call));
            engineTurn.release();
            call.turn.acquireUninterruptibly();
        }
        if (call.isAborted) {
            throw new SimulatedCluster.KilledException();
        }
    }
}
