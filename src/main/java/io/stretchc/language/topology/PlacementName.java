package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonValue;
import org.jspecify.annotations.Nullable;

/** The name of a placement. Only the topology knows it, nats-server does not. */
public record PlacementName(@JsonValue String text) {
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PlacementName o && text.equals(o.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
