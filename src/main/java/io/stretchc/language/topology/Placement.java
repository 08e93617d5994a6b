package io.stretchc.language.topology;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A named rule for where streams may be placed: on servers that have all of its tags.
 *
 * @param cluster in a super-cluster, the cluster of these servers; null for any one cluster
 * @param preferredSite the site in which the leaders of its streams belong; null for any
 * @param fallbacks the placements to use after a site is lost, in order of preference
 */
public record Placement(
        PlacementName name,
        @Nullable String cluster,
        List<String> tags,
        @Nullable SiteName preferredSite,
        List<PlacementName> fallbacks) {}
