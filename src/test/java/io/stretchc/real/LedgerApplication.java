package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.NUID;
import io.nats.client.Subscription;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Publishes numbered messages, each until it is acknowledged, and works them off with the durable consumer {@code worker}.
 * It reads from whichever of the stream's names delivers.
 */
final class LedgerApplication implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration PACE = Duration.ofMillis(40);

    private final List<Connection> connections;
    private final String subject;
    private final String prefix = NUID.nextGlobal() + "-";
    private final List<String> names;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final Pause writes = new Pause();
    private final Pause reads = new Pause();
    private final Future<?> writer;
    private volatile boolean isStopped;

    /** The longest time between two successes. */
    private static final class Pause {
        private long lastNanos = System.nanoTime();
        private long longestNanos;

        synchronized void end() {
            longestNanos = Math.max(longestNanos, System.nanoTime() - lastNanos);
            lastNanos = System.nanoTime();
        }

        synchronized Duration longest() {
            return Duration.ofNanos(longestNanos);
        }
    }

    LedgerApplication(Connection connection, String subject, List<String> names) {
        this(List.of(connection), subject, names);
    }

    /** Reads through all connections, and writes through the next one when a message is not acknowledged. */
    LedgerApplication(List<Connection> connections, String subject, List<String> names) {
        this.connections = connections;
        this.subject = subject;
        this.names = names;
        writer = threads.submit(this::write);
        connections.forEach(connection -> threads.execute(() -> read(connection)));
    }

    private int write() throws InterruptedException {
        int number = 0;
        int failures = 0;
        while (!isStopped || !acknowledged.containsKey(prefix + number)) {
            number += acknowledged.containsKey(prefix + number) ? 1 : 0;
            String id = prefix + number;
            Connection connection = connections.get(failures % connections.size());
            Message reply =
                    connection.request(subject, ApiClient.headersOf("Nats-Msg-Id", id), id.getBytes(UTF_8), TIMEOUT);
            JsonNode ack = JsonText.parseOrMissing(
                    reply == null || reply.getData() == null ? "" : new String(reply.getData(), UTF_8));
            if (ack.has("seq") && !ack.has("error")) {
                acknowledged.put(id, ack.path("seq").asLong());
                writes.end();
            } else {
                failures++;
            }
            Thread.sleep(PACE.toMillis());
        }
        return number;
    }

    private void read(Connection connection) {
        Subscription inbox = connection.subscribe(connection.createInbox());
        byte[] pull = "{\"batch\":100,\"expires\":100000000}".getBytes(UTF_8);
        try {
            while (true) {
                names.forEach(name ->
                        connection.publish("$JS.API.CONSUMER.MSG.NEXT." + name + ".worker", inbox.getSubject(), pull));
                long deadline = System.nanoTime() + Duration.ofMillis(100).toNanos();
                while (System.nanoTime() < deadline) {
                    Message message = inbox.nextMessage(PACE);
                    if (message != null && message.isJetStream()) {
                        received.add(new String(message.getData(), UTF_8));
                        reads.end();
                        message.ack();
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void awaitTraffic() {
        int before = received.size();
        await().until(() -> received.size() > before + 10);
    }

    /** Stops writing, and asserts that the worker has received every acknowledged message, in order and once. */
    void assertWorkedOffOnce() {
        List<String> expected = stopAndDrain();
        assertThat(received).as(subject).isEqualTo(expected);
    }

    /** Like {@link #assertWorkedOffOnce}, but allows an immediate redelivery: a restart can lose an acknowledgement. */
    void assertWorkedOffInOrder() {
        List<String> expected = stopAndDrain();
        assertThat(IntStream.range(0, received.size())
                        .filter(index -> index == 0 || !received.get(index).equals(received.get(index - 1)))
                        .mapToObj(received::get))
                .as(subject)
                .isEqualTo(expected);
    }

    /** Returns the acknowledged messages, when the last has been received. */
    private List<String> stopAndDrain() {
        isStopped = true;
        await().until(writer::isDone);
        List<String> expected = IntStream.range(0, acknowledged.size())
                .mapToObj(number -> prefix + number)
                .toList();
        await().until(() -> received.contains(expected.get(expected.size() - 1)));
        return expected;
    }

    /** Returns the sequence with which each payload was acknowledged. */
    Map<String, Long> acknowledged() {
        return acknowledged;
    }

    Duration longestWritePause() {
        return writes.longest();
    }

    Duration longestReadPause() {
        return reads.longest();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
