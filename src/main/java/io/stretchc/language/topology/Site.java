package io.stretchc.language.topology;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A data centre with its servers and standbys.
 *
 * @param preferredLeader whether the meta leader belongs here while the cluster is healthy
 * @param replacements for how many future generations of its servers configurations are compiled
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

    /** Returns a copy with other servers. A site without servers has no standbys either. */
    public Site withServers(List<ServerSpec> newServers) {
        return newServers.isEmpty()
                ? new Site(name, dc, region, preferredLeader, defaults, newServers, List.of(), List.of(), 0)
                : new Site(name, dc, region, preferredLeader, defaults, newServers, arbiters, standIns, replacements);
    }
    /** Returns the tag that identifies the servers of this site, if it declares {@code dc} or {@code region}. */
    public Optional<String> tag() {
        return dc != null
                ? Optional.of("dc:" + dc)
                : Optional.ofNullable(region).map(r -> "region:" + r);
    }
}
