package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The {@code mirror} of a stream configuration, or one of its {@code sources}.
 *
 * @param name the name of the origin stream
 * @param isExternal whether the origin is in another account or JetStream domain
 * @param hasOptions whether anything but the name is set, such as a filter or a start position
 * @param startSequence the first sequence to copy; 0 if it is not set
 */
public record StreamSource(String name, boolean isExternal, boolean hasOptions, long startSequence) {
    static StreamSource from(JsonNode source) {
        return new StreamSource(
                source.path("name").asText(),
                source.hasNonNull("external"),
                source.size() > 1,
                source.path("opt_start_seq").asLong());
    }
}
