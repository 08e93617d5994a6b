package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The {@code mirror} of a stream configuration, or one of its {@code sources}.
 *
 * @param name the name of the origin stream
 * @param isExternal whether the origin is in another account or JetStream domain
 * @param hasOptions whether anything but the name is set, such as a filter or a start position
 */
public record StreamSource(String name, boolean isExternal, boolean hasOptions) {
    static StreamSource from(JsonNode source) {
        return new StreamSource(source.path("name").asText(), source.hasNonNull("external"), source.size() > 1);
    }
}
