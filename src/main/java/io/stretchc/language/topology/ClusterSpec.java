package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/** The settings of the cluster as a whole. */
public record ClusterSpec(
        @JsonProperty("name") String name,
        @JsonProperty("domain") @Nullable String domain,
        @JsonProperty("version") @Nullable ServerVersion version,
        @JsonProperty("unique_tag") UniqueTag uniqueTag,
        @JsonProperty("routes") RouteSeeds routes,
        @JsonProperty("recovery") Recovery recovery,
        @JsonProperty("fencing") @Nullable Boolean fencing) {
    /** Returns whether a server needs evidence of its membership to start after a boot, which is the default. */
    public boolean fenced() {
        return !Boolean.FALSE.equals(fencing);
    }
}
