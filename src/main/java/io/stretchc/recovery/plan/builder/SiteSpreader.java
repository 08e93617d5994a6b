package io.stretchc.recovery.plan.builder;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.MoveCapacity;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.SiteSpread;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Adds the moves that make replicated streams span sites. nats-server does not know sites, so a move names tags that
 * only the servers of one site have. It needs only the system account, and leaves the stream's placement as it is.
 */
public final class SiteSpreader {
    private static final String REASON =
            "All replicas of the stream are in one site, and would be lost with it. Its placement also"
                    + " matches servers of another.";

    private final PlacementSearch placements;
    private final StreamMoves moves;
    private final ProjectedState projected;
    private final SiteSpread spread;
    private final MoveCapacity capacity;

    /** How many replicas the moves so far take off each server, so that the next move chooses another. */
    private final Map<ServerName, Integer> departures = new HashMap<>();

    private final List<StreamId> confinedStreams = new ArrayList<>();

    /** The hosts of one site that can take a replica, and the tags that select them. */
    private record Destination(List<ServerName> hosts, List<String> tags) {}

    public SiteSpreader(
            PlanningContext context, PlacementSearch placements, StreamMoves moves, ProjectedState projected) {
        this.placements = placements;
        this.moves = moves;
        this.projected = projected;
        spread = new SiteSpread(context);
        capacity = new MoveCapacity(context, placements);
    }

    /**
     * Moves the replicas on standby servers to final hosts: each to the site that its server stands in for, if the
     * placement has room there.
     *
     * @return the sites that the stream is in afterwards; empty if the meta leader is free to choose one
     */
    public Optional<Set<String>> moveOffStandbys(StreamAssessment stream, List<ServerName> standbys) {
        List<ServerName> staying = Lists.without(stream.peers(), standbys);
        var sites = new TreeSet<>(spread.groupBySite(staying).keySet());
        var arrivals = new HashMap<String, Integer>();
        boolean areSitesKnown = true;
        for (ServerName standby : standbys) {
            String site = spread.siteOf(standby);
            int needed = arrivals.merge(site, 1, Integer::sum);
            Optional<Destination> destination = findDestination(stream, site, staying)
                    .filter(found -> found.hosts().size() >= needed);
            moves.moveReplica(
                    stream,
                    new MoveReplica(
                            stream.id(),
                            List.of(standby),
                            0,
                            destination.map(Destination::tags).orElse(List.of())),
                    "The replica is on a standby server that is being removed.");
            sites.add(site);
            areSitesKnown &= destination.isPresent();
        }
        if (!areSitesKnown) {
            return Optional.empty();
        }
        if (!standbys.isEmpty()) {
            projected.recordSitesKept(stream);
        }
        return Optional.of(sites);
    }

    /**
     * Moves one replica to another site if the stream is in only one after the steps so far. Where those steps leave
     * the choice of peers to the meta leader, it adds a move for each site that could have them all; {@code apply}
     * skips the moves that are not needed.
     *
     * @param knownSites the sites of the stream's replicas, if they are known
     */
    public void spread(StreamAssessment stream, Optional<Set<String>> knownSites) {
        int replicas = projected.replicas(stream);
        if (replicas < 2 || knownSites.filter(sites -> sites.size() > 1).isPresent()) {
            return;
        }
        List<ServerName> possiblePeers = projected.keepsPeers(stream) && knownSites.isPresent()
                ? stream.peers()
                : placements.forStream(stream).possibleNewPeers(projected.effectiveTags(stream), List.of());
        spread.groupBySite(possiblePeers).forEach((site, servers) -> {
            if (servers.size() >= replicas
                    && knownSites.map(sites -> sites.contains(site)).orElse(true)) {
                moveOneOutOf(site, servers, stream);
            }
        });
    }

    private void moveOneOutOf(String site, List<ServerName> servers, StreamAssessment stream) {
        List<String> tags = projected.configuredTags(stream);
        List<String> otherSites = Lists.without(
                spread.groupBySite(placements.forStream(stream).possibleNewPeers(tags, servers))
                        .keySet(),
                List.of(site));
        if (otherSites.isEmpty()) {
            return; // The placement asks for one site.
        }
        List<ServerName> peers = projected.keepsPeers(stream) ? servers : List.of();
        Optional<Destination> destination = otherSites.stream()
                .flatMap(other -> findDestination(stream, other, peers).stream())
                .filter(found -> found.hosts().stream().allMatch(host -> capacity.hasRoom(stream, host)))
                .findFirst();
        if (destination.isEmpty()) {
            confinedStreams.add(stream.id());
            return;
        }
        List<ServerName> sources = servers.stream()
                .sorted(Comparator.comparing((ServerName server) -> departures.getOrDefault(server, 0))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        departures.merge(sources.get(0), 1, Integer::sum);
        capacity.reserveOnEmptiest(stream, destination.get().hosts());
        moves.moveReplica(
                stream,
                new MoveReplica(
                        stream.id(),
                        sources,
                        projected.replicas(stream) - 1,
                        destination.get().tags()),
                REASON);
        projected.recordSitesKept(stream);
    }

    private Optional<Destination> findDestination(StreamAssessment stream, String site, List<ServerName> stayingPeers) {
        List<String> tags = projected.configuredTags(stream);
        List<ServerName> possible = placements.forStream(stream).possibleNewPeers(tags, stayingPeers);
        List<ServerName> inSite = spread.groupBySite(possible).getOrDefault(site, List.of());
        if (inSite.isEmpty()) {
            return Optional.empty();
        }
        List<ServerName> elsewhere = Lists.without(
                placements.forStream(stream).possibleNewPeers(tags, List.of()),
                spread.groupBySite(placements.hosts()).getOrDefault(site, List.of()));
        List<ServerName> distinct = placements.forStream(stream).candidates(tags, stayingPeers).stream()
                .filter(inSite::contains)
                .toList();
        return placements.findSelectingTags(inSite, elsewhere).map(selecting -> new Destination(distinct, selecting));
    }

    /** Warns of the streams that could not be spread. */
    public void addWarning(PlanFindings findings) {
        if (!confinedStreams.isEmpty()) {
            findings.warn(new PlacementWarning.StreamsMayStayInOneSite(
                    confinedStreams.stream().distinct().toList()));
        }
    }
}
