package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import io.nats.client.Dispatcher;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Publishes one message ID again and again, and finishes each job at once with the consumer {@code repeated}. */
final class RepeatingPublisher implements AutoCloseable {
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final NavigableSet<Instant> storedAt = new ConcurrentSkipListSet<>();

    /** Starts to publish to a subject of a stream with any of these names. */
    RepeatingPublisher(Connection connection, String subject, String... streams) {
        String inbox = connection.createInbox();
        Dispatcher worker = connection.createDispatcher(message -> {
            if (message.isJetStream()) {
                storedAt.add(message.metaData().timestamp().toInstant());
                message.ack();
            }
        });
        worker.subscribe(inbox);
        byte[] pull = "{\"batch\":10,\"expires\":100000000}".getBytes(UTF_8);
        Runnable publishAndPull = () -> {
            connection.publish(subject, ApiClient.headersOf("Nats-Msg-Id", "same"), new byte[0]);
            for (String stream : streams) {
                connection.publish("$JS.API.CONSUMER.MSG.NEXT." + stream + ".repeated", inbox, pull);
            }
        };
        var unused = thread.scheduleWithFixedDelay(publishAndPull, 0, 100, TimeUnit.MILLISECONDS);
    }

    /** Stops after a further job, and asserts by the times of the servers that none was stored within the window of another. */
    void assertStoredOncePer(Duration window) {
        Instant now = Instant.now();
        await().until(() -> storedAt.higher(now) != null);
        thread.shutdownNow();
        List<Instant> times = List.copyOf(storedAt);
        assertThat(times).hasSizeGreaterThan(1);
        for (int index = 1; index < times.size(); index++) {
            assertThat(times.get(index))
                    .as("%s", times)
                    .isAfterOrEqualTo(times.get(index - 1).plus(window).minusSeconds(1));
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
