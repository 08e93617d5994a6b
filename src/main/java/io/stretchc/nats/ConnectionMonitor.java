package io.stretchc.nats;

import io.nats.client.Connection;
import io.nats.client.ForceReconnectOptions;
import io.nats.client.impl.NoOpStatistics;
import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects an unresponsive server from the traffic on a connection, and reconnects to another. Outstanding pings are no
 * evidence: nats-server sends in order, so a pong can be queued behind a large reply.
 */
final class ConnectionMonitor extends NoOpStatistics {
    /** The interval of pings, which keep traffic flowing on an idle connection. */
    static final Duration PING_INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionMonitor.class);

    private static final long IDLE_TIMEOUT_NANOS = Duration.ofSeconds(3).toNanos();

    /** From this size on, a partly read message counts as progress. The ping replies of all servers are smaller. */
    private static final long LARGE_MESSAGE_BYTES = 128 * 1024L;

    private final AtomicInteger reconnects = new AtomicInteger();
    private final AtomicBoolean isReconnecting = new AtomicBoolean();
    private volatile @Nullable Connection connection;
    private volatile long lastReadAt = System.nanoTime();
    private volatile long lastProgressAt = System.nanoTime();

    /** When the newest request that has its reply was sent. */
    private final AtomicLong newestAnsweredRequestAt = new AtomicLong(System.nanoTime());

    /** Bytes read since the last complete message. Only the connection's reader thread uses it. */
    private long partialMessageBytes;

    /** Starts monitoring an established connection. */
    void start(Connection established) {
        lastReadAt = System.nanoTime();
        connection = established;
    }

    /** Returns the number of reconnects, each of which loses the replies in flight. */
    int reconnects() {
        return reconnects.get();
    }

    /** Returns when a large reply last made progress, as {@link System#nanoTime()}. */
    long lastProgressAt() {
        return lastProgressAt;
    }

    void recordReplyToRequestSentAt(long nanos) {
        newestAnsweredRequestAt.accumulateAndGet(nanos, Math::max);
    }

    /** Returns whether everything has arrived that the server had queued by this time, as a later reply shows. */
    boolean hasReceivedAllQueuedBy(long nanos) {
        return newestAnsweredRequestAt.get() > nanos;
    }

    @Override
    public void registerRead(long bytes) {
        lastReadAt = System.nanoTime();
        partialMessageBytes += bytes;
        if (partialMessageBytes >= LARGE_MESSAGE_BYTES) {
            lastProgressAt = lastReadAt;
        }
    }

    @Override
    public void incrementIn(long bytes) {
        partialMessageBytes = 0;
        if (bytes >= LARGE_MESSAGE_BYTES / 8) {
            lastProgressAt = System.nanoTime();
        }
    }

    @Override
    public void incrementReconnects() {
        lastReadAt = System.nanoTime();
        reconnects.incrementAndGet();
        LOG.debug("Reconnected; replies that were in flight are lost");
    }

    /** Called for each ping, and so serves as the timer of the idle check. */
    @Override
    public void incrementPingCount() {
        Connection monitored = connection;
        if (monitored != null
                && System.nanoTime() - lastReadAt > IDLE_TIMEOUT_NANOS
                && monitored.getStatus() == Connection.Status.CONNECTED
                && isReconnecting.compareAndSet(false, true)) {
            Threads.start("reconnect", () -> reconnect(monitored));
        }
    }

    private void reconnect(Connection monitored) {
        LOG.debug("The connected server is unresponsive; reconnecting");
        try {
            monitored.forceReconnect(
                    ForceReconnectOptions.builder().forceClose().build());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | IllegalStateException e) {
            lastReadAt = System.nanoTime(); // the connection was closed, or is reconnecting by itself
        } finally {
            isReconnecting.set(false);
        }
    }
}
