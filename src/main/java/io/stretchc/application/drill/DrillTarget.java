package io.stretchc.application.drill;

import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The site that a drill loses, and the streams that it loads.
 *
 * @param servers the voters of the site
 * @param minorityElsewhereTags the tags of the placement with the fewest copies elsewhere, but at least one; empty when there is no such placement
 * @param majorityElsewhereTags the tags of the placement with the most copies elsewhere
 * @param account the account of the load's streams; empty when there is only one
 */
record DrillTarget(
        SiteName site,
        List<ServerName> servers,
        List<String> minorityElsewhereTags,
        List<String> majorityElsewhereTags,
        Optional<String> account) {
    /**
     * Chooses the stage in a topology; empty when the site does not exist or is the only one.
     *
     * @param requestedSite the site, or the sites and servers that are lost together, joined by commas
     */
    static Optional<DrillTarget> of(ResolvedTopology declared, @Nullable String requestedSite) {
        ResolvedTopology topology =
                requestedSite == null ? declared : FailureScope.in(declared, new SiteName(requestedSite));
        List<Site> sites = topology.source().sites();
        Optional<Site> lost = sites.stream()
                .filter(s -> requestedSite == null
                        ? s.preferredLeader()
                        : s.name().text().equals(requestedSite))
                .findFirst()
                .or(() -> requestedSite != null || sites.isEmpty()
                        ? Optional.empty()
                        : Optional.of(sites.get(sites.size() - 1)));
        if (lost.isEmpty() || sites.size() < 2) {
            return Optional.empty();
        }
        SiteName site = lost.get().name();
        List<Placement> stretched = topology.source().placements().stream()
                .filter(p -> countServersOutside(topology, p, site) > 0
                        && topology.backbone().matching(p.tags()).size() >= 3
                        && topology.backbone().matching(p.tags()).size() > countServersOutside(topology, p, site))
                .sorted(Comparator.comparingLong((Placement p) -> countServersOutside(topology, p, site))
                        .thenComparing(p -> p.name().text()))
                .toList();
        return Optional.of(new DrillTarget(
                site,
                topology.backbone().voters().stream()
                        .filter(s -> site.equals(s.site()))
                        .map(ServerModel::name)
                        .toList(),
                stretched.isEmpty() ? List.of() : stretched.get(0).tags(),
                stretched.size() < 2
                        ? List.of()
                        : stretched.get(stretched.size() - 1).tags(),
                chooseAccount(topology)));
    }

    /** Chooses the account of the declared streams, else the first one that is not the system account; empty when there is no choice. */
    static Optional<String> chooseAccount(ResolvedTopology topology) {
        return topology.source().streams().stream()
                .map(s -> s.account().text())
                .findFirst()
                .or(() -> topology.backbone().access().served().stream().findFirst());
    }

    private static long countServersOutside(ResolvedTopology topology, Placement placement, SiteName site) {
        return topology.backbone().matching(placement.tags()).stream()
                .filter(s -> !site.equals(s.site()))
                .count();
    }
}
