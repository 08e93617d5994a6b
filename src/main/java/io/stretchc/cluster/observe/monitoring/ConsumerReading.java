package io.stretchc.cluster.observe.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ParsedConsumerConfig;
import io.stretchc.language.jetstream.Subjects;
import java.util.Optional;
import java.util.Set;

/**
 * The position of a consumer at one moment, in sequences of its stream.
 *
 * @param filters {@code >} if it has none
 */
public record ConsumerReading(Set<String> filters, long delivered, long ackFloor, long pending, long ackPending) {
    public static ConsumerReading parse(JsonNode info) {
        return new ConsumerReading(
                ParsedConsumerConfig.from(info.path("config")).filters(),
                info.at("/delivered/stream_seq").asLong(),
                info.at("/ack_floor/stream_seq").asLong(),
                info.path("num_pending").asLong(),
                info.path("num_ack_pending").asLong());
    }

    public static Optional<ConsumerReading> of(ConsumerState consumer) {
        return Optional.ofNullable(consumer.live())
                .map(live -> new ConsumerReading(
                        consumer.parsedConfig().filters(),
                        live.delivered(),
                        live.ackFloor(),
                        live.pending(),
                        live.ackPending()));
    }

    /** Returns whether the consumer will neither deliver a stored message, nor waits for its acknowledgement. */
    public boolean isPast(long sequence) {
        return ackFloor >= sequence || (ackPending == 0 && (delivered >= sequence || pending == 0));
    }

    public boolean selects(String subject) {
        return filters.stream().anyMatch(filter -> Subjects.covers(filter, subject));
    }
}
