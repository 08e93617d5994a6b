package io.stretchc.language.topology;

import org.jspecify.annotations.Nullable;

/**
 * How many servers each configuration lists as routes.
 *
 * @param perSite the number for each site; null for all servers (a full mesh)
 */
public record RouteSeeds(@Nullable Integer perSite) {}
