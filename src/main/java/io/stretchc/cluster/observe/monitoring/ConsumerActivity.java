package io.stretchc.cluster.observe.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.cluster.snapshot.ConsumerState.Unused;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides from its leader's report whether a consumer is used, and makes progress. 2.9 lacks the time of the report. */
public final class ConsumerActivity {

    /** At {@code max_ack_pending}, nothing is delivered until the next acknowledgement. */
    private static final Duration BLOCKED_TIMEOUT = Duration.ofSeconds(5);

    /** Clients that fetch in batches may stay away for a while. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(5);

    private ConsumerActivity() {}

    /** Returns empty unless the consumer is durable, has never delivered a message, and no client waits for one. */
    public static Optional<Unused> findUnused(JsonNode consumer) {
        boolean isUsed = consumer.path("delivered").path("consumer_seq").asLong() > 0
                || consumer.path("num_waiting").asLong() > 0
                || consumer.path("push_bound").asBoolean();
        if (isUsed || !consumer.path("config").path("durable_name").isTextual()) {
            return Optional.empty();
        }
        return StreamReading.parseTime(consumer.path("cluster").path("leader_since"))
                .or(() -> StreamReading.parseTime(consumer.path("created")))
                .map(since -> new Unused(since, /* returned= */ false));
    }

    static boolean isStalled(JsonNode consumer) {
        boolean hasWork = consumer.path("num_pending").asLong() > 0
                || consumer.path("num_ack_pending").asLong() > 0;
        if (!hasWork || consumer.path("paused").asBoolean()) {
            return false;
        }
        Duration timeout = findTimeout(consumer);
        return StreamReading.parseTime(consumer.path("ts"))
                .flatMap(now -> findLastProgress(consumer).map(last -> Duration.between(last, now)))
                .filter(idle -> idle.compareTo(timeout) > 0)
                .isPresent();
    }

    /** A client that has received every message may use all of its {@code ack_wait}. */
    private static Duration findTimeout(JsonNode consumer) {
        JsonNode config = consumer.path("config");
        if (consumer.path("num_pending").asLong() == 0) {
            return IDLE_TIMEOUT.plusNanos(config.path("ack_wait").asLong());
        }
        long limit = config.path("max_ack_pending").asLong();
        return limit > 0 && consumer.path("num_ack_pending").asLong() >= limit ? BLOCKED_TIMEOUT : IDLE_TIMEOUT;
    }

    /** A new leader has no times of earlier activity. A redelivery is no progress. */
    private static Optional<Instant> findLastProgress(JsonNode consumer) {
        boolean redelivers = consumer.path("num_redelivered").asLong() > 0;
        return Stream.of(
                        consumer.path("created"),
                        consumer.path("cluster").path("leader_since"),
                        consumer.path("ack_floor").path("last_active"),
                        redelivers
                                ? MissingNode.getInstance()
                                : consumer.path("delivered").path("last_active"))
                .flatMap(time -> StreamReading.parseTime(time).stream())
                .max(Comparator.naturalOrder());
    }
}
