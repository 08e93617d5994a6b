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
 * @param tags the tags of the placement with the fewest copies elsewhere, but at least one; empty when there is no such placement
 * @param others the tags of the placement with the most copies elsewhere
 * @param account the account of the load's streams; empty when there is only one
 */
record DrillStage(
        SiteName lost, List<ServerName> servers, List<String> tags, List<String> others, Optional<String> account) {
    /**
     * Chooses the stage in a topology; empty when the site does not exist or is the only one.
     *
     * @param asked the site, or the sites and servers that are lost together, joined by commas
     */
    static Optional<DrillStage> of(ResolvedTopology declared, @Nullable String asked) {
        ResolvedTopology topology = asked == null ? declared : FailureScope.in(declared, new SiteName(asked));
        List<Site> sites = topology.source().sites();
        Optional<Site> lost = sites.stream()
                .filter(s ->
                        asked == null ? s.preferredLeader() : s.name().text().equals(asked))
                .findFirst()
                .or(() ->
                        asked != null || sites.isEmpty() ? Optional.empty() : Optional.of(sites.get(sites.size() - 1)));
        if (lost.isEmpty() || sites.size() < 2) {
            return Optional.empty();
        }
        SiteName site = lost.get().name();
        List<Placement> across = topology.source().placements().stream()
                .filter(p -> elsewhere(topology, p, site) > 0
                        && topology.backbone().matching(p.tags()).size() >= 3
                        && topology.backbone().matching(p.tags()).size() > elsewhere(topology, p, site))
                .sorted(Comparator.comparingLong((Placement p) -> elsewhere(topology, p, site))
                        .thenComparing(p -> p.name().text()))
                .toList();
        return Optional.of(new DrillStage(
                site,
                topology.backbone().voters().stream()
                        .filter(s -> site.equals(s.site()))
                        .map(ServerModel::name)
                        .toList(),
                across.isEmpty() ? List.of() : across.get(0).tags(),
                across.size() < 2 ? List.of() : across.get(across.size() - 1).tags(),
                account(topology)));
    }

    /** Chooses the account of the declared streams, else the first one that is not the system account; empty when there is no choice. */
    static Optional<String> account(ResolvedTopology topology) {
        return topology.source().streams().stream()
                .map(s -> s.account().text())
                .findFirst()
                .or(() -> topology.backbone().access().served().stream().findFirst());
    }

    private static long elsewhere(ResolvedTopology topology, Placement placement, SiteName site) {
        return topology.backbone().matching(placement.tags()).stream()
                .filter(s -> !site.equals(s.site()))
                .count();
    }
}
