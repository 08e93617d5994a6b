package io.stretchc.language.topology;

import org.jspecify.annotations.Nullable;

/**
 * A server, an arbiter or a stand-in, as declared in the topology.
 *
 * @param name for a stand-in, the name of the server in another site that it can replace
 * @param generation how often the server was permanently lost and replaced by an empty one with a new name
 */
public record ServerSpec(
        ServerName name,
        int generation,
        @Nullable String dc,
        @Nullable String region,
        @Nullable String unique,
        ServerSettings settings) {
    /** Returns the name for a generation: {@code us_1}, then {@code us_1.1}, {@code us_1.2}. */
    public ServerName nameForGeneration(int anyGeneration) {
        return anyGeneration == 0 ? name : new ServerName(name.text() + "." + anyGeneration);
    }

    /** Returns the name for the declared generation. */
    public ServerName currentName() {
        return nameForGeneration(generation);
    }
}
