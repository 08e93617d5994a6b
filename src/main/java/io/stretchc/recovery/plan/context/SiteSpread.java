package io.stretchc.recovery.plan.context;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.StreamAssessment;
import io.stretchc.recovery.plan.builder.LossReport;
import io.stretchc.recovery.plan.builder.PlanBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Counts over how many sites the replicas of a stream are spread. */
public record SiteSpread(PlanningContext facts) {
    public int sites(Collection<ServerName> servers) {
        return counts(servers).size();
    }

    /** The greatest number of replicas in one site, which are lost together with it. */
    public int most(Collection<ServerName> servers) {
        return counts(servers).values().stream().max(Comparator.naturalOrder()).orElse(0);
    }

    private Map<String, Integer> counts(Collection<ServerName> servers) {
        var counts = new TreeMap<String, Integer>();
        servers.forEach(s -> counts.merge(site(s), 1, Integer::sum));
        return counts;
    }

    /** The fewest sites that the stream can end up in, if any of these servers are added to those that stay: the meta leader chooses. */
    public int fewest(Collection<ServerName> stay, Collection<ServerName> candidates, int added) {
        return SiteName.fewest(
                stay.stream().map(this::site).toList(),
                candidates.stream().map(this::site).toList(),
                added);
    }

    /** The site of a server; of one that the topology does not have, the site that its tags name. */
    private String site(ServerName server) {
        String home = facts.homeSiteOf(server);
        return !home.isEmpty()
                ? home
                : Optional.ofNullable(facts.reachableServers.get(server))
                        .flatMap(s -> facts.topology.siteOf(s.tags()))
                        .map(SiteName::text)
                        .orElse("");
    }

    /**
     * The entry of the loss report for a stream that may end up in fewer sites, or with fewer replicas.
     *
     * @param end the servers that can hold streams in the end
     */
    public Optional<LossEntry> fewer(StreamAssessment fate, PlanBuilder steps, PlacementSearch end) {
        List<String> tags = steps.placement(fate);
        int replicas = steps.replicas(fate);
        List<ServerName> members =
                fate.peers().stream().filter(n -> !site(n).isEmpty()).toList();
        // after a change of the number of replicas, any of the servers may be left
        var stay = new ArrayList<>(steps.scaled(fate) ? List.of() : members);
        stay.removeAll(end.leaving(members, tags));
        int before = sites(members);
        int after = fewest(stay, end.candidates(tags, stay), replicas - stay.size());
        return after < before || replicas < fate.replicas()
                ? Optional.of(LossReport.weaker(fate, replicas, before, after))
                : Optional.empty();
    }
}
