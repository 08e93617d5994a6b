package io.stretchc.language.topology;

import org.jspecify.annotations.Nullable;

/**
 * The servers that every configuration lists as routes.
 *
 * @param perSite how many of each site; all when null
 */
public record RouteSeeds(@Nullable Integer perSite) {}
