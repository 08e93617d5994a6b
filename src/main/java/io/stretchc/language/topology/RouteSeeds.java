package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * The servers that every configuration lists as routes.
 *
 * @param perSite how many of each site; all when null
 */
public record RouteSeeds(@JsonProperty("per_site") @Nullable Integer perSite) {}
