package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonValue;

/** The name of a placement. It exists only in the topology; nats-server sees just the tags. */
public record PlacementName(@JsonValue String text) {
    @Override
    public String toString() {
        return text;
    }
}
