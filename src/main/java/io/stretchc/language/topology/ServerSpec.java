package io.stretchc.language.topology;

import org.jspecify.annotations.Nullable;

/**
 * A server, an arbiter or a stand-in as written in the topology.
 *
 * @param name of a stand-in, that of the server for which it is kept ready in a different site
 * @param generation how many times it was lost for good and came back empty under a new name
 */
public record ServerSpec(
        ServerName name,
        int generation,
        @Nullable String dc,
        @Nullable String region,
        @Nullable String unique,
        ServerSettings settings) {
    /** The name in this generation: {@code us_1}, then {@code us_1.1}, {@code us_1.2}. */
    public ServerName nameIn(int anyGeneration) {
        return anyGeneration == 0 ? name : new ServerName(name.text() + "." + anyGeneration);
    }

    /** The name under which the server runs now. */
    public ServerName currentName() {
        return nameIn(generation);
    }
}
