package io.stretchc.recovery.plan.flow;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.SourceIdentity;
import io.stretchc.language.jetstream.ApiValues;
import java.util.List;
import java.util.stream.Stream;

/** The {@code mirror} of a stream, or an item of its {@code sources}, as the JetStream API has it. */
record Source(JsonNode config, Kind kind) {
    enum Kind {
        MIRROR,
        SOURCE
    }

    static List<Source> listOf(JsonNode stream) {
        return stream.path("mirror").isObject()
                ? List.of(new Source(stream.path("mirror"), Kind.MIRROR))
                : stream.path("sources")
                        .valueStream()
                        .map(source -> new Source(source, Kind.SOURCE))
                        .toList();
    }

    String name() {
        return config.path("name").asText();
    }

    /** Returns the prefix of the origin's API; empty within the account. */
    String apiPrefix() {
        return config.path("external").path("api").asText();
    }

    /** Returns the name of its durable consumer; empty if nats-server creates the consumer. */
    String consumerName() {
        return config.path("consumer").path("name").asText();
    }

    SourceIdentity identity() {
        return SourceIdentity.of(config);
    }

    boolean hasStartSequence() {
        return config.path("opt_start_seq").asLong() > 0;
    }

    boolean hasStartTime() {
        return config.hasNonNull("opt_start_time");
    }

    boolean hasSameOrigin(Source other) {
        return name().equals(other.name()) && apiPrefix().equals(other.apiPrefix());
    }

    /** Returns whether an update from one to the other leaves the running source as it is. */
    boolean hasSameIdentity(Source other) {
        return kind == other.kind && identity().equals(other.identity());
    }

    boolean selectsSameMessages(Source other) {
        return hasSameIdentity(other)
                && Stream.of("opt_start_seq", "opt_start_time")
                        .allMatch(setting ->
                                ApiValues.areEquivalent(setting, config.path(setting), other.config.path(setting)));
    }
}
