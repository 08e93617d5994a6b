package io.stretchc.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Connection;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Threads;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Measures for how long streams accept no writes while they move from one site to another. It publishes to each stream in
 * both sites at a bounded rate, until the new site has acknowledged a message.
 */
final class PauseProbe implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final byte[] PAYLOAD = "probe".getBytes(UTF_8);
    private static final double NANOS_PER_SECOND = 1e9;

    private final List<String> streams;
    private final Map<String, Long> lastInOldSite = new ConcurrentHashMap<>();
    private final Map<String, Long> firstInNewSite = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = Threads.scheduledPool("probe", 1);
    private final Future<?> publishing;

    /**
     * The result.
     *
     * @param overallSeconds from the first stream's last write in the old site until every stream has one in the new site
     * @param longestSeconds the longest time between these two writes of one stream
     */
    record Pause(double overallSeconds, double longestSeconds) {}

    /** Starts to publish to streams whose names are their subjects, and returns once the old site has acknowledged all. */
    PauseProbe(Connection oldSite, Connection newSite, List<String> streams) {
        this.streams = streams;
        String oldInbox = subscribe(oldSite, stream -> lastInOldSite.put(stream, System.nanoTime()));
        String newInbox = subscribe(newSite, stream -> firstInNewSite.putIfAbsent(stream, System.nanoTime()));
        Runnable publish = () -> streams.stream()
                .filter(stream -> !firstInNewSite.containsKey(stream))
                .forEach(stream -> {
                    oldSite.publish(stream, oldInbox, PAYLOAD);
                    newSite.publish(stream, newInbox, PAYLOAD);
                });
        publishing = timer.scheduleWithFixedDelay(publish, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        await().until(() -> lastInOldSite.size() == streams.size());
    }

    private static String subscribe(Connection connection, Consumer<String> acknowledged) {
        String inbox = connection.createInbox();
        connection
                .createDispatcher(reply -> {
                    JsonNode ack = JsonText.parseOrMissing(new String(reply.getData(), UTF_8));
                    if (!ack.has("error") && ack.path("seq").asLong() > 0) {
                        acknowledged.accept(ack.path("stream").asText());
                    }
                })
                .subscribe(inbox);
        return inbox;
    }

    Pause awaitPause() {
        await().until(() -> firstInNewSite.size() == streams.size());
        long overall = Collections.max(firstInNewSite.values()) - Collections.min(lastInOldSite.values());
        long longest = streams.stream()
                .mapToLong(stream -> firstInNewSite.getOrDefault(stream, 0L) - lastInOldSite.getOrDefault(stream, 0L))
                .max()
                .orElseThrow();
        return new Pause(overall / NANOS_PER_SECOND, longest / NANOS_PER_SECOND);
    }

    @Override
    public void close() {
        publishing.cancel(false);
        timer.shutdownNow();
    }
}
