package io.stretchc.application.drill;

import io.stretchc.application.lab.MirroredLoadStreams;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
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
 * The site that a drill disrupts, and where it places its streams.
 *
 * @param label names the site in messages, such as {@code site us}, or its servers if it is a set of servers
 * @param servers the voters of the site
 * @param minorityElsewhereTags the tags of the stretched placement with the fewest servers outside the site; empty if
 *     no placement is stretched
 * @param majorityElsewhereTags the tags of the stretched placement with the most servers outside the site; empty if
 *     fewer than two placements are stretched
 * @param account the account of the load's streams; empty if the topology has none
 */
record DrillTarget(
        SiteName site,
        String label,
        List<ServerName> servers,
        List<String> minorityElsewhereTags,
        List<String> majorityElsewhereTags,
        Optional<String> account) {
    /**
     * Chooses the target in a topology; empty if the site does not exist or is the only one.
     *
     * @param requestedSite a site, or sites and servers that fail together, joined by commas; null for the default
     */
    static Optional<DrillTarget> of(ResolvedTopology declared, @Nullable String requestedSite) {
        ResolvedTopology topology =
                requestedSite == null ? declared : FailureScope.regroupIfKnown(declared, new SiteName(requestedSite));
        List<Site> sites = topology.source().sites();
        if (sites.size() < 2) {
            return Optional.empty();
        }
        return chooseSite(sites, requestedSite)
                .map(site -> forSite(topology, site.name(), labelOf(declared, site.name())));
    }

    /** Returns the declared primary of mirrored clusters, with the account of the first stream that a load can use. */
    static DrillTarget ofPrimary(MirroredTopology topology) {
        SiteName site = topology.mirroring().primary();
        return new DrillTarget(
                site,
                "site " + site,
                ServerModel.names(
                        topology.resolve(SiteView.ofServers(site)).backbone().voters()),
                List.of(),
                List.of(),
                MirroredLoadStreams.of(topology.source()).stream()
                        .findFirst()
                        .map(stream -> stream.account().text()));
    }

    /** The default is the preferred site of leaders, or else the last site. */
    private static Optional<Site> chooseSite(List<Site> sites, @Nullable String requestedSite) {
        if (requestedSite != null) {
            return sites.stream()
                    .filter(site -> site.name().text().equals(requestedSite))
                    .findFirst();
        }
        return sites.stream()
                .filter(Site::preferredLeader)
                .findFirst()
                .or(() -> Optional.of(sites.get(sites.size() - 1)));
    }

    private static String labelOf(ResolvedTopology declared, SiteName scope) {
        if (declared.source().site(scope).isPresent()) {
            return "site " + scope;
        }
        List<String> members = FailureScope.decode(scope);
        return (members.size() == 1 ? "server " : "servers ") + String.join(", ", members);
    }

    private static DrillTarget forSite(ResolvedTopology topology, SiteName site, String label) {
        List<Placement> stretched = topology.source().placements().stream()
                .filter(placement -> isStretched(topology, placement, site))
                .sorted(Comparator.comparingLong(
                                (Placement placement) -> countServersOutside(topology, placement, site))
                        .thenComparing(placement -> placement.name().text()))
                .toList();
        List<ServerName> voters = topology.backbone().voters().stream()
                .filter(voter -> site.equals(voter.site()))
                .map(ServerModel::name)
                .toList();
        return new DrillTarget(
                site,
                label,
                voters,
                stretched.isEmpty() ? List.of() : stretched.get(0).tags(),
                stretched.size() < 2
                        ? List.of()
                        : stretched.get(stretched.size() - 1).tags(),
                chooseAccount(topology));
    }

    /** Chooses the account of the first declared stream, or else the first account other than the system account. */
    static Optional<String> chooseAccount(ResolvedTopology topology) {
        return topology.source().streams().stream()
                .map(stream -> stream.account().text())
                .findFirst()
                .or(() -> topology.backbone().access().clientAccountNames().stream()
                        .findFirst());
    }

    /** Returns whether a placement can hold three replicas, and has servers both inside and outside the site. */
    private static boolean isStretched(ResolvedTopology topology, Placement placement, SiteName site) {
        int matching = topology.backbone().votersMatching(placement.tags()).size();
        long outside = countServersOutside(topology, placement, site);
        return matching >= 3 && outside > 0 && outside < matching;
    }

    private static long countServersOutside(ResolvedTopology topology, Placement placement, SiteName site) {
        return topology.backbone().votersMatching(placement.tags()).stream()
                .filter(server -> !site.equals(server.site()))
                .count();
    }
}
