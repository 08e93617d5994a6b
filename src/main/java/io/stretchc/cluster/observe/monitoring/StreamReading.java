package io.stretchc.cluster.observe.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.platform.json.JsonText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stream at one moment, as its leader reports it.
 *
 * @param info a {@code stream_detail} of JSZ, or a response to STREAM.INFO
 * @param time by the clock of that leader; null if it does not tell
 * @param latestCreation that of the other replicas, if it is known to differ
 */
public record StreamReading(
        JsonNode info,
        JsonNode config,
        @Nullable Instant time,
        @Nullable Instant latestCreation) {
    /** How far the clocks of two servers are assumed to differ at most. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(5);

    public long messages() {
        return info.at("/state/messages").asLong();
    }

    public long first() {
        return info.at("/state/first_seq").asLong();
    }

    public long last() {
        return info.at("/state/last_seq").asLong();
    }

    /** Returns the time of the oldest message that the stream holds. */
    public Optional<Instant> firstTime() {
        return messages() == 0 ? Optional.empty() : parseTime(info.at("/state/first_ts"));
    }

    /** Returns the time of the last sequence, whose message may be gone. */
    public Optional<Instant> lastTime() {
        return last() == 0 ? Optional.empty() : parseTime(info.at("/state/last_ts"));
    }

    /** Servers write a missing time as the year 1 or 1970. */
    public static Optional<Instant> parseTime(JsonNode value) {
        return ApiValues.parseTime(value.asText()).filter(Instant.EPOCH::isBefore);
    }

    /** Returns whether the stream has messages, and none is missing between its first and its last sequence. */
    public boolean isContiguous() {
        return messages() > 0 && messages() == last() - first() + 1;
    }

    /** Returns how many messages must be after a sequence, wherever the gaps are. */
    public long countAtLeastAfter(long sequence) {
        return Math.max(0, messages() - Math.max(0, sequence - first() + 1));
    }

    /**
     * Returns a time before which this incarnation of the stream accepted no message. Older ones came from a backup. A
     * stream that has lost all its data keeps its creation time, and starts again at sequence 1.
     */
    public Instant incarnationStart() {
        Instant created = Optional.ofNullable(latestCreation)
                .or(() -> parseTime(info.path("created")))
                .orElse(Instant.EPOCH);
        return firstTime()
                .map(oldest -> oldest.minus(MAX_CLOCK_SKEW))
                .filter(start -> first() == 1 && start.isAfter(created))
                .orElse(created);
    }

    public boolean holdsMessageBefore(Instant instant) {
        return firstTime().filter(instant::isAfter).isPresent();
    }

    public Duration duplicateWindow() {
        return Duration.ofNanos(config.path("duplicate_window").asLong());
    }

    /** Returns whether all new messages come from one mirror or source. */
    public boolean hasSingleInput() {
        return config.path("subjects").isEmpty() && config.path("sources").size() <= 1;
    }

    /** Returns patterns for the subjects under which new messages are stored. */
    public List<String> storedSubjects() {
        boolean storesOthers =
                Stream.of("mirror", "sources", "subject_transform").anyMatch(config::hasNonNull);
        return storesOthers ? List.of(">") : JsonText.texts(config.path("subjects"));
    }

    /** Returns the hidden consumers through which other streams copy this one. JSZ of 2.10.27 has none. */
    public List<ConsumerReading> directConsumers() {
        return info.path("direct_consumer_detail")
                .valueStream()
                .map(ConsumerReading::parse)
                .toList();
    }
}
