package io.stretchc.recovery.plan.maintenance;

import io.stretchc.cluster.status.placement.SiteQuorums;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.MoveCapacity;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.SiteSpread;
import io.stretchc.recovery.plan.context.StreamAssessment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Chooses the replica moves of a rebalance. Replicas first leave the site that has all or, avoidably, most of a stream's.
 * Then replicas go from the fullest server to the emptiest that can take one, until no two such servers differ by more
 * than one replica. No move leaves a stream in fewer sites, and no replica moves twice.
 */
final class ReplicaBalance {
    /**
     * One replica changes its server.
     *
     * @param tags the tags that make the meta leader choose the destination
     */
    record Move(ServerName source, ServerName destination, List<String> tags, Purpose purpose) {}

    /** Why a replica moves. */
    enum Purpose {
        SPAN_SITES,
        SPREAD_QUORUM,
        EVEN_LOAD
    }

    private final PlacementSearch placements;
    private final SiteSpread spread;
    private final MoveCapacity capacity;
    private final Map<ServerName, Integer> load = new TreeMap<>();
    private final Map<StreamAssessment, List<ServerName>> peersByStream = new LinkedHashMap<>();
    private final Map<StreamAssessment, List<Move>> movesByStream = new LinkedHashMap<>();

    /** The streams that may still leave each server. Replicated ones come first, and among them the smallest. */
    private final Map<ServerName, List<StreamAssessment>> movableByServer = new HashMap<>();

    /** Chooses the moves. Only the given streams move, but all count as load. */
    ReplicaBalance(PlanningContext context, PlacementSearch placements, List<StreamAssessment> movable) {
        this.placements = placements;
        spread = new SiteSpread(context);
        capacity = new MoveCapacity(context, placements);
        placements.possibleNewPeers(List.of(), List.of()).forEach(host -> load.put(host, 0));
        for (StreamAssessment stream : context.streams()) {
            peersByStream.put(stream, new ArrayList<>(stream.peers()));
            stream.peers().forEach(peer -> load.computeIfPresent(peer, (server, count) -> count + 1));
        }
        movable.stream()
                .sorted(Comparator.comparing((StreamAssessment stream) -> stream.replicas() == 1)
                        .thenComparing(StreamAssessment::bytes))
                .forEach(
                        stream -> stream.peers().forEach(peer -> movableOn(peer).add(stream)));
        movable.forEach(this::spreadQuorum);
        movable.forEach(this::spreadIfConfined);
        boolean hasMoved = true;
        while (hasMoved) {
            hasMoved = moveOneToEmptierServer();
        }
    }

    Map<StreamAssessment, List<Move>> moves() {
        return Collections.unmodifiableMap(movesByStream);
    }

    /** Returns the peers of a stream after the moves. */
    List<ServerName> peersOf(StreamAssessment stream) {
        return Objects.requireNonNull(peersByStream.get(stream)).stream()
                .sorted()
                .toList();
    }

    /** Returns whether a stream is in one site after the moves, although its placement matches servers of another. */
    boolean isConfined(StreamAssessment stream) {
        List<ServerName> peers = peersOf(stream);
        return peers.size() > 1
                && spread.countSites(peers) == 1
                && spread.countSites(
                                Lists.concat(peers, placements.forStream(stream).candidates(stream.tags())))
                        > 1;
    }

    private void spreadQuorum(StreamAssessment stream) {
        for (SiteQuorums.Move move :
                quorumsFor(stream).findMoves(stream.peers(), stream.tags(), host -> capacity.hasRoom(stream, host))) {
            findMove(stream, move.source(), move.destination()).ifPresent(found -> record(stream, found));
        }
    }

    private boolean hasAvoidableQuorum(StreamAssessment stream, List<ServerName> peers) {
        SiteQuorums quorums = quorumsFor(stream);
        return quorums.findSiteWithQuorum(peers).isPresent() && quorums.canSpread(stream.tags(), peers.size());
    }

    private SiteQuorums quorumsFor(StreamAssessment stream) {
        var tags = new TreeMap<ServerName, List<String>>();
        placements.forStream(stream).hosts().forEach(host -> tags.put(host, placements.tagsOf(host)));
        return spread.quorumsAmong(tags);
    }

    private void spreadIfConfined(StreamAssessment stream) {
        if (!isConfined(stream)) {
            return;
        }
        List<ServerName> peers = peersOf(stream);
        ServerName source = Collections.max(peers, Comparator.comparing(this::loadOf));
        emptiestFirst().stream()
                .filter(host -> !spread.siteOf(host).equals(spread.siteOf(source)))
                .flatMap(host -> findMove(stream, source, host).stream())
                .findFirst()
                .ifPresent(move -> record(stream, move));
    }

    private boolean moveOneToEmptierServer() {
        List<ServerName> hosts = emptiestFirst();
        for (ServerName destination : hosts) {
            for (int i = hosts.size() - 1; loadOf(hosts.get(i)) - loadOf(destination) > 1; i--) {
                if (moveAnyStream(hosts.get(i), destination)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean moveAnyStream(ServerName source, ServerName destination) {
        for (StreamAssessment stream : movableOn(source)) {
            Optional<Move> move = findMove(stream, source, destination);
            if (move.isPresent()) {
                record(stream, move.get());
                return true;
            }
        }
        return false;
    }

    private Optional<Move> findMove(StreamAssessment stream, ServerName source, ServerName destination) {
        List<ServerName> peers = peersOf(stream);
        if (peers.contains(destination)
                || stream.peers().contains(destination)
                || !capacity.hasRoom(stream, destination)) {
            return Optional.empty();
        }
        List<ServerName> staying = Lists.without(peers, List.of(source));
        List<ServerName> after = Lists.concat(staying, List.of(destination));
        // A stream with one replica stays in its site, which is probably that of its clients.
        boolean keepsSites = stream.replicas() == 1
                ? spread.siteOf(source).equals(spread.siteOf(destination))
                : spread.groupBySite(after)
                        .keySet()
                        .containsAll(spread.groupBySite(peers).keySet());
        boolean createsQuorum = hasAvoidableQuorum(stream, after) && !hasAvoidableQuorum(stream, peers);
        if (!keepsSites || createsQuorum) {
            return Optional.empty();
        }
        List<ServerName> possible = placements.forStream(stream).possibleNewPeers(stream.tags(), staying);
        if (!possible.contains(destination)) {
            return Optional.empty();
        }
        List<ServerName> others = Lists.without(
                placements.forStream(stream).possibleNewPeers(stream.tags(), List.of()), List.of(destination));
        Purpose purpose = purposeOf(stream, peers, after);
        // Tags that name the destination alone are the clearest, but the stream's peers are never chosen anyway.
        return placements
                .findSelectingTags(List.of(destination), others)
                .or(() -> placements.findSelectingTags(List.of(destination), Lists.without(others, peers)))
                .map(tags -> new Move(source, destination, tags, purpose));
    }

    private Purpose purposeOf(StreamAssessment stream, List<ServerName> before, List<ServerName> after) {
        if (spread.countSites(before) == 1 && spread.countSites(after) > 1) {
            return Purpose.SPAN_SITES;
        }
        return hasAvoidableQuorum(stream, before) && spread.maxPerSite(after) < spread.maxPerSite(before)
                ? Purpose.SPREAD_QUORUM
                : Purpose.EVEN_LOAD;
    }

    private void record(StreamAssessment stream, Move move) {
        List<ServerName> peers = Objects.requireNonNull(peersByStream.get(stream));
        peers.remove(move.source());
        peers.add(move.destination());
        movableOn(move.source()).remove(stream);
        load.computeIfPresent(move.source(), (server, count) -> count - 1);
        load.merge(move.destination(), 1, Integer::sum);
        capacity.reserveOnEmptiest(stream, List.of(move.destination()));
        movesByStream.computeIfAbsent(stream, key -> new ArrayList<>()).add(move);
    }

    private List<StreamAssessment> movableOn(ServerName server) {
        return movableByServer.computeIfAbsent(server, key -> new ArrayList<>());
    }

    private int loadOf(ServerName server) {
        return load.getOrDefault(server, 0);
    }

    private List<ServerName> emptiestFirst() {
        return load.keySet().stream().sorted(Comparator.comparing(this::loadOf)).toList();
    }
}
