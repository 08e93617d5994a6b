package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonValue;

/** The name of a placement. Only the topology knows it, nats-server does not. */
public record PlacementName(@JsonValue String text) {
    @Override
    public String toString() {
        return text;
    }
}
