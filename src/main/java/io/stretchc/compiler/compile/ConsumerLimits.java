package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.topology.StreamSpec;
import java.util.List;
import java.util.function.Function;

/** The {@code consumer_limits} of a stream, which are both the defaults and the maximums of its consumers. */
public final class ConsumerLimits {
    public static final String SETTING = "consumer_limits";

    private static final List<String> FIELDS = List.of("inactive_threshold", "max_ack_pending");

    private ConsumerLimits() {}

    /** Returns the settings of a consumer, given the value of each, that exceed the limits of its stream. */
    public static List<String> findExceeded(StreamSpec stream, Function<String, JsonNode> consumer) {
        return FIELDS.stream()
                .filter(setting -> stream.config().consumerLimit(setting) > 0
                        && consumer.apply(setting).asLong() > stream.config().consumerLimit(setting))
                .toList();
    }

    /** Returns the settings that a consumer has, and for which its stream has no limit. */
    public static List<String> findUnlimited(StreamSpec stream, Function<String, JsonNode> consumer) {
        return FIELDS.stream()
                .filter(setting -> stream.config().consumerLimit(setting) <= 0
                        && consumer.apply(setting).asLong() > 0)
                .toList();
    }
}
