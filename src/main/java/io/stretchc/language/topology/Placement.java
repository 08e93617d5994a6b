package io.stretchc.language.topology;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The servers on which streams may be placed: a server must have every tag.
 *
 * @param fallbacks placements to fall back to, in this order
 */
public record Placement(
        PlacementName name, List<String> tags, @Nullable SiteName preferredSite, List<PlacementName> fallbacks) {}
