package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.StandbyFactory;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.release.Technique;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The arbiters and stand-ins that a failover needs and the topology does not declare. They depend only on the topology
 * and the version, so {@code arbiter}, {@code plan}, {@code apply} and {@code status} all derive the same servers.
 */
public final class DerivedStandbys {
    private final ClusterModel cluster;
    private final Lifecycle lifecycle;
    private final Map<SiteName, List<ServerModel>> byLostSite = new LinkedHashMap<>();

    /**
     * Derives the standbys for the loss of each site. Standbys that were derived for this topology before are ignored.
     */
    public DerivedStandbys(ResolvedTopology topology, ServerVersion version) {
        ClusterModel backbone = topology.backbone();
        lifecycle = topology.source().lifecycle();
        cluster = backbone.withStandbys(
                backbone.standbys().stream().filter(r -> !r.isDerived()).toList());
        List<Site> sites = topology.source().sites();
        for (Site lost : sites) {
            var coverage = StandbyCoverage.forLossOf(cluster, lost.name(), version);
            if (coverage.needsQuorumRecovery() && !coverage.isSufficient()) {
                findSurvivingSite(sites, lost)
                        .ifPresent(site -> byLostSite.put(lost.name(), deriveMissing(coverage, site)));
            }
        }
    }

    /** Returns the derived standbys of all sites. */
    public List<ServerModel> all() {
        var all = new ArrayList<ServerModel>();
        byLostSite.values().forEach(all::addAll);
        return all;
    }

    /**
     * Returns the standbys for the loss of one complete site. For any other set of servers there are none, because the
     * set may include their host.
     *
     * @param lost a stored {@link FailureScope}: the name of the site, or the names of all its servers
     */
    public List<ServerModel> forLossOf(SiteName lost) {
        Set<String> members = Set.copyOf(FailureScope.decode(lost));
        return byLostSite.entrySet().stream()
                .filter(e -> e.getKey().equals(lost) || members.equals(serverNames(e.getKey())))
                .flatMap(e -> e.getValue().stream())
                .toList();
    }

    private Set<String> serverNames(SiteName site) {
        return Set.copyOf(cluster.serversIn(site).stream()
                .map(server -> server.name().text())
                .toList());
    }

    private Optional<Site> findSurvivingSite(List<Site> sites, Site lost) {
        return sites.stream()
                .filter(site -> !site.equals(lost))
                .filter(site -> cluster.serversIn(site.name()).stream().anyMatch(ServerModel::votes))
                .findFirst();
    }

    private List<ServerModel> deriveMissing(StandbyCoverage coverage, Site survivor) {
        var factory = new StandbyFactory(cluster, survivor, lifecycle).avoidingNames(ServerModel.names(all()));
        Technique technique = Technique.bestOn(coverage.version());
        return switch (technique) {
            case ARBITER, NEW_SERVERS, RESCUE ->
                coverage.needsUnsafeRescue(technique)
                        ? List.of()
                        : factory.newArbiters(coverage.serversNeeded(technique) - coverage.arbiters());
            case STAND_INS -> {
                List<ServerName> uncovered = coverage.lost().stream()
                        .filter(name -> !coverage.standIns().contains(name))
                        .toList();
                yield coverage.keptPeers().isEmpty() ? factory.standIns(uncovered) : List.of();
            }
        };
    }
}
