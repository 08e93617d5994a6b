package io.stretchc.language.topology;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A data centre.
 *
 * @param preferredLeader whether the meta leader belongs here while everything is healthy
 * @param replacements how many generations of replacement configurations are kept ready
 */
public record Site(
        SiteName name,
        @Nullable String dc,
        @Nullable String region,
        boolean preferredLeader,
        ServerSettings defaults,
        List<ServerSpec> servers,
        List<ServerSpec> arbiters,
        List<ServerSpec> standIns,
        int replacements) {

    /** The same site with other servers; without any, it keeps nothing ready either. */
    public Site with(List<ServerSpec> others) {
        return others.isEmpty()
                ? new Site(name, dc, region, preferredLeader, defaults, others, List.of(), List.of(), 0)
                : new Site(name, dc, region, preferredLeader, defaults, others, arbiters, standIns, replacements);
    }
    /** The tag that all of its servers have, and no others; empty if there is none. */
    public Optional<String> tag() {
        return dc != null
                ? Optional.of("dc:" + dc)
                : Optional.ofNullable(region).map(r -> "region:" + r);
    }
}
