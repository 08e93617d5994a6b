package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The servers on which streams may be placed: a server must have every tag.
 *
 * @param fallbacks placements to fall back to, in this order
 */
public record Placement(
        @JsonProperty("name") PlacementName name,
        @JsonProperty("tags") List<String> tags,
        @JsonProperty("preferred_site") @Nullable SiteName preferredSite,
        @JsonProperty("fallbacks") List<PlacementName> fallbacks) {}
