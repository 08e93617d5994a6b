package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * A server, an arbiter or a stand-in as written in the topology.
 *
 * @param name of a stand-in, that of the server for which it is kept ready in a different site
 * @param generation how many times it was lost for good and came back empty under a new name
 */
public record ServerSpec(
        @JsonProperty("name") ServerName name,
        @JsonProperty("generation") int generation,
        @JsonProperty("dc") @Nullable String dc,
        @JsonProperty("region") @Nullable String region,
        @JsonProperty("unique") @Nullable String unique,
        @JsonProperty("settings") ServerSettings settings) {
    /** The name in this generation: {@code us_1}, then {@code us_1.1}, {@code us_1.2}. */
    public ServerName nameIn(int anyGeneration) {
        return anyGeneration == 0 ? name : new ServerName(name.text() + "." + anyGeneration);
    }

    /** The name under which the server runs now. */
    public ServerName currentName() {
        return nameIn(generation);
    }
}
