package io.stretchc.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nats.client.Connection;
import io.nats.client.Message;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Publishes to each stream until it acknowledges a message. The streams take turns at a bounded rate, so that the probe
 * does not slow down what it measures.
 */
final class WriteProbe {
    private static final Duration INTERVAL = Duration.ofMillis(50);
    private static final int MESSAGES_PER_INTERVAL = 25;
    private static final byte[] PAYLOAD = "probe".getBytes(UTF_8);

    private final Connection connection;
    private final String inbox;
    private final Set<String> unavailable = ConcurrentHashMap.newKeySet();
    private final CountDownLatch remaining;

    /** Prepares a probe of streams whose names are their subjects. */
    WriteProbe(Connection connection, List<String> streams) {
        this.connection = connection;
        this.inbox = connection.createInbox();
        this.remaining = new CountDownLatch(streams.size());
        unavailable.addAll(streams);
        connection.createDispatcher(this::recordReply).subscribe(inbox);
    }

    private void recordReply(Message reply) {
        if (reply.isStatusMessage()) {
            return;
        }
        var acknowledgement = JsonText.parseOrMissing(new String(reply.getData(), UTF_8));
        boolean isStored =
                !acknowledgement.has("error") && acknowledgement.path("seq").asLong() > 0;
        if (isStored && unavailable.remove(acknowledgement.path("stream").asText())) {
            remaining.countDown();
        }
    }

    /** Returns when every stream has acknowledged a message, or after the timeout, with the number that have not. */
    int awaitWrites(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        var turns = new ArrayDeque<>(unavailable);
        do {
            turns.retainAll(unavailable);
            for (int i = 0; i < Math.min(MESSAGES_PER_INTERVAL, turns.size()); i++) {
                String stream = turns.removeFirst();
                connection.publish(stream, inbox, PAYLOAD);
                turns.addLast(stream);
            }
        } while (!remaining.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS) && System.nanoTime() < deadline);
        return unavailable.size();
    }
}
