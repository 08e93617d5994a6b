package io.stretchc.cluster.observe;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.platform.json.JsonText;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The position of a consumer at one moment, in sequences of its stream.
 *
 * @param filters {@code >} if it has none
 */
record ConsumerReading(Set<String> filters, long delivered, long ackFloor, long pending, long ackPending) {
    static ConsumerReading parse(JsonNode info) {
        return new ConsumerReading(
                filtersOf(info.path("config")),
                info.at("/delivered/stream_seq").asLong(),
                info.at("/ack_floor/stream_seq").asLong(),
                info.path("num_pending").asLong(),
                info.path("num_ack_pending").asLong());
    }

    static Optional<ConsumerReading> of(ConsumerState consumer) {
        return Optional.ofNullable(consumer.live())
                .map(live -> new ConsumerReading(
                        filtersOf(consumer.parsedConfig().toTree()),
                        live.delivered(),
                        live.ackFloor(),
                        live.pending(),
                        live.ackPending()));
    }

    private static Set<String> filtersOf(JsonNode config) {
        var filters = new TreeSet<>(JsonText.texts(config.path("filter_subjects")));
        filters.add(config.path("filter_subject").asText());
        filters.remove("");
        return filters.isEmpty() ? Set.of(">") : filters;
    }

    /** Returns whether the consumer will neither deliver a stored message, nor waits for its acknowledgement. */
    boolean isPast(long sequence) {
        return ackFloor >= sequence || (ackPending == 0 && (delivered >= sequence || pending == 0));
    }

    boolean selects(String subject) {
        return filters.stream().anyMatch(filter -> Subjects.covers(filter, subject));
    }
}
