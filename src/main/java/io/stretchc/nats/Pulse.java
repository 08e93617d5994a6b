package io.stretchc.nats;

import io.nats.client.Connection;
import io.nats.client.ForceReconnectOptions;
import io.nats.client.impl.NoOpStatistics;
import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects an unresponsive server from the traffic on a connection, and reconnects to another. Outstanding pings are no
 * evidence: nats-server sends in order, so a pong can be queued behind a large reply.
 */
final class Pulse extends NoOpStatistics {
    /** The interval of pings, which keep traffic flowing on an idle connection. */
    static final Duration PING = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(Pulse.class);

    private static final long SILENCE = Duration.ofSeconds(3).toNanos();

    /** From this size on, a partly read message counts as progress. The ping replies of all servers are smaller. */
    private static final long LARGE = 128 * 1024L;

    private final AtomicInteger breaks = new AtomicInteger();
    private final AtomicBoolean leaving = new AtomicBoolean();
    private volatile @Nullable Connection connection;
    private volatile long heard = System.nanoTime();
    private volatile long progress = System.nanoTime();

    /** Bytes read since the last complete message. Only the connection's reader thread uses it. */
    private long begun;

    /** Starts monitoring an established connection. */
    void watch(Connection made) {
        heard = System.nanoTime();
        connection = made;
    }

    /** Returns the number of reconnects, each of which loses the replies in flight. */
    int breaks() {
        return breaks.get();
    }

    /** Returns when a large reply last made progress, as {@link System#nanoTime()}. */
    long progress() {
        return progress;
    }

    @Override
    public void registerRead(long bytes) {
        heard = System.nanoTime();
        begun += bytes;
        if (begun >= LARGE) {
            progress = heard;
        }
    }

    @Override
    public void incrementIn(long bytes) {
        begun = 0;
        if (bytes >= LARGE / 8) {
            progress = System.nanoTime();
        }
    }

    @Override
    public void incrementReconnects() {
        heard = System.nanoTime();
        breaks.incrementAndGet();
        LOG.debug("Reconnected; replies that were in flight are lost");
    }

    /** Called for each ping, and so serves as the timer of the idle check. */
    @Override
    public void incrementPingCount() {
        Connection silent = connection;
        if (silent != null
                && System.nanoTime() - heard > SILENCE
                && silent.getStatus() == Connection.Status.CONNECTED
                && leaving.compareAndSet(false, true)) {
            Threads.start("leave a silent server", () -> leave(silent));
        }
    }

    private void leave(Connection silent) {
        LOG.debug("The connected server is unresponsive; reconnecting");
        try {
            silent.forceReconnect(ForceReconnectOptions.builder().forceClose().build());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | IllegalStateException e) {
            heard = System.nanoTime(); // the connection was closed, or is reconnecting by itself
        } finally {
            leaving.set(false);
        }
    }
}
