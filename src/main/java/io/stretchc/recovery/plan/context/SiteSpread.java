package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.status.placement.SiteQuorums;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Measures how the replicas of a stream are spread over sites. */
public record SiteSpread(PlanningContext context) {
    public int countSites(Collection<ServerName> servers) {
        return countBySite(servers).size();
    }

    /** Returns the highest number of these servers in one site, which is how many the loss of a site can take. */
    public int maxPerSite(Collection<ServerName> servers) {
        return countBySite(servers).values().stream()
                .max(Comparator.naturalOrder())
                .orElse(0);
    }

    /** Counts the sites of a stream if the meta leader makes the worst choice when it adds some of the candidates. */
    public int countSitesInWorstCase(
            Collection<ServerName> stayingPeers, Collection<ServerName> candidates, int addedPeers) {
        return SiteName.fewest(
                stayingPeers.stream().map(this::siteOf).toList(),
                candidates.stream().map(this::siteOf).toList(),
                addedPeers);
    }

    /** Returns whether a stream stays in as many sites, whichever of the candidates replace its leaving peers. */
    public boolean keepsSites(
            Collection<ServerName> stayingPeers,
            Collection<ServerName> leavingPeers,
            Collection<ServerName> candidates) {
        return countSitesInWorstCase(stayingPeers, candidates, leavingPeers.size())
                >= countSites(Lists.concat(stayingPeers, leavingPeers));
    }

    /** Returns the rule for quorums in one site, among servers with these tags. */
    public SiteQuorums quorumsAmong(SortedMap<ServerName, List<String>> serverTags) {
        return new SiteQuorums(
                serverTags, this::siteOf, context.cluster().uniqueTag().prefix());
    }

    public boolean hasKnownSite(ServerName server) {
        return !siteOf(server).isEmpty();
    }

    /** Groups servers by their site, in the order of the sites' names. */
    public SortedMap<String, List<ServerName>> groupBySite(Collection<ServerName> servers) {
        return servers.stream().collect(Collectors.groupingBy(this::siteOf, TreeMap::new, Collectors.toList()));
    }

    private Map<String, Integer> countBySite(Collection<ServerName> servers) {
        var counts = new TreeMap<String, Integer>();
        servers.forEach(server -> counts.merge(siteOf(server), 1, Integer::sum));
        return counts;
    }

    /** Returns the declared site of a server, else the site that its tags name, else an empty string. */
    public String siteOf(ServerName server) {
        String declared = context.declaredSiteOf(server);
        if (!declared.isEmpty()) {
            return declared;
        }
        return Optional.ofNullable(context.reachableServers().get(server))
                .flatMap(state -> context.topology().siteOf(state.tags()))
                .map(SiteName::text)
                .orElse("");
    }
}
