package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.status.placement.SiteQuorums;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.MoveCapacity;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.SiteSpread;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.steps.DestinationLimit;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.Peer;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the moves after which no site has the quorum of a stream, where {@link SiteQuorums} allows that. They need only
 * the system account, and leave the placement as it is.
 *
 * <p>If earlier steps leave the choice of peers to the meta leader, there is a move from each site that could have the
 * quorum to each other site. {@code apply} skips those that are not needed.
 */
final class QuorumSpreader {
    private static final String REASON = "The stream would reject writes without the site that has most of its"
            + " replicas. Its placement also matches servers of other sites.";
    private static final String CONDITIONAL_REASON = "nats-server places replicas without regard to sites. The step"
            + " is skipped unless this site has the quorum of the stream, and the other one has room.";

    private final PlanningContext context;
    private final PlacementSearch placements;
    private final PlanBuilder builder;
    private final StreamMoves moves;
    private final ProjectedState projected;
    private final SiteSpread spread;
    private final Set<StreamId> handled = new HashSet<>();
    private final SortedSet<StreamId> unspread = new TreeSet<>();

    /** For each stream that is spread, the sites that are certain to have a replica afterwards. */
    private final Map<StreamId, Set<String>> certainSites = new HashMap<>();

    QuorumSpreader(PlanningContext context, PlacementSearch placements, PlanBuilder builder, StreamMoves moves) {
        this.context = context;
        this.placements = placements;
        this.builder = builder;
        this.moves = moves;
        projected = builder.projected();
        spread = new SiteSpread(context);
    }

    /** Spreads existing streams. Call it after the steps that change their peers. Each stream is handled once. */
    void spread(List<StreamAssessment> streams) {
        if (streams.isEmpty() || !canMoveReplicas()) {
            return;
        }
        var quorumsByCluster = new HashMap<Optional<String>, SiteQuorums>();
        var capacity = new MoveCapacity(context, placements);
        for (StreamAssessment stream : streams) {
            SiteQuorums quorums = quorumsByCluster.computeIfAbsent(
                    Optional.ofNullable(stream.targetCluster()), cluster -> createRule(placements.forStream(stream)));
            boolean isWanted = quorums.canSpread(projected.configuredTags(stream), projected.replicas(stream));
            if (!isWanted || !isMovable(stream) || !handled.add(stream.id())) {
                continue;
            }
            if (hasKnownPeers(stream)) {
                spreadKnownPeers(stream, quorums, capacity);
            } else {
                spreadUnknownPeers(stream, quorums, capacity);
            }
        }
    }

    /** Spreads a stream that an earlier step creates with these tags. */
    void spreadNew(StreamSpec created, List<String> tags) {
        SiteQuorums quorums = createRule(placements.forStream(created));
        if (canMoveReplicas() && quorums.canSpread(tags, created.replicas())) {
            findConditionalMoves(StreamId.of(created), created.replicas(), tags, List.of(), quorums, host -> true)
                    .forEach(move -> builder.streams().addMoveOfNewReplica(created, move, CONDITIONAL_REASON));
        }
    }

    /** Returns whether the moves leave a stream with a replica in the site of one of these servers. */
    boolean ensuresReplicaNear(StreamId stream, List<ServerName> servers) {
        return servers.stream().map(spread::siteOf).anyMatch(certainSites.getOrDefault(stream, Set.of())::contains);
    }

    /** Returns the warning about the streams that could not be spread. */
    Optional<PlanWarning> describeUnspread() {
        return unspread.isEmpty()
                ? Optional.empty()
                : Optional.of(new PlacementWarning.QuorumsMayStayInOneSite(List.copyOf(unspread)));
    }

    /** The meta leader would also choose a member that stays unreachable. */
    private boolean canMoveReplicas() {
        List<Peer> removed = builder.sequence().steps().stream()
                .flatMap(step -> Stream.ofNullable(step.action().removedMetaPeer()))
                .toList();
        return context
                .filterUnreachable(Lists.without(
                        context.metaMembers(), context.offlineClusters().peers()))
                .stream()
                .filter(member -> context.model(member).isPresent() || !context.sharesMetaGroup())
                .allMatch(member -> placements.hosts().contains(member) || removed.contains(Peer.of(member)));
    }

    /** Servers that are no final hosts, such as drained ones, can keep a replica but get none. */
    private SiteQuorums createRule(PlacementSearch cluster) {
        var tags = new TreeMap<ServerName, List<String>>();
        projected.hostTags().forEach((server, own) -> tags.put(server, Lists.concat(own, List.of(Tag.NO_STREAMS))));
        placements.hosts().forEach(host -> tags.put(host, placements.tagsOf(host)));
        tags.keySet().removeIf(server -> !cluster.covers(server));
        return spread.quorumsAmong(tags);
    }

    private boolean isMovable(StreamAssessment stream) {
        boolean isSettled = stream.leader() != null
                && !stream.isDegraded()
                && !stream.isMoving()
                && !stream.hasStuckConsumer(context)
                && stream.peers().size() == stream.replicas()
                && stream.peers().stream().allMatch(this::remains);
        return (isSettled || projected.isInvolved(stream))
                && !stream.hasNoSurvivor()
                && ReplicaDamage.find(context.snapshot(), stream.state()).isEmpty();
    }

    private boolean hasKnownPeers(StreamAssessment stream) {
        return projected.keepsPeers(stream)
                && stream.peers().size() == stream.replicas()
                && stream.peers().stream().allMatch(this::remains);
    }

    private boolean remains(ServerName server) {
        return placements.hosts().contains(server) || projected.hostTags().containsKey(server);
    }

    // Streams with known peers

    private void spreadKnownPeers(StreamAssessment stream, SiteQuorums quorums, MoveCapacity capacity) {
        List<String> tags = projected.configuredTags(stream);
        if (quorums.findMoves(stream.peers(), tags, host -> true).isEmpty()) {
            return;
        }
        Function<ServerName, Optional<List<String>>> selectingTags =
                host -> findDestinationTags(stream, host, quorums, capacity);
        List<SiteQuorums.Move> found = quorums.findMoves(
                stream.peers(), tags, host -> selectingTags.apply(host).isPresent());
        if (found.isEmpty()) {
            unspread.add(stream.id());
            return;
        }
        List<ServerName> crowded =
                quorums.inSite(stream.peers(), spread.siteOf(found.get(0).source()));
        // With a choice, apply keeps the leaders and the complete replicas.
        boolean isAnySourceFine = !quorums.sharesUniqueTagsAcrossSites(tags)
                && placements
                        .forStream(stream)
                        .possibleNewPeers(tags, List.of())
                        .containsAll(crowded);
        var sites = new TreeSet<>(spread.groupBySite(stream.peers()).keySet());
        int remaining = crowded.size();
        for (SiteQuorums.Move move : found) {
            remaining--;
            List<String> destination = selectingTags.apply(move.destination()).orElseThrow();
            moves.moveReplica(
                    stream,
                    isAnySourceFine
                            ? new MoveReplica(stream.id(), crowded, remaining, destination)
                            : new MoveReplica(stream.id(), List.of(move.source()), 0, destination),
                    REASON);
            sites.add(spread.siteOf(move.destination()));
        }
        found.forEach(move -> capacity.reserveOnEmptiest(stream, List.of(move.destination())));
        certainSites.put(stream.id(), sites);
        projected.recordSitesKept(stream);
    }

    /** Returns the tags that select a host, or any host of its site if they are all as good. */
    private Optional<List<String>> findDestinationTags(
            StreamAssessment stream, ServerName host, SiteQuorums quorums, MoveCapacity capacity) {
        List<String> tags = projected.configuredTags(stream);
        List<ServerName> matching = placements.forStream(stream).possibleNewPeers(tags, List.of());
        if (!matching.contains(host) || !capacity.hasRoom(stream, host)) {
            return Optional.empty();
        }
        List<ServerName> site = quorums.inSite(matching, spread.siteOf(host));
        boolean isAnyHostFine = !quorums.sharesUniqueTagsAcrossSites(tags)
                && Lists.without(site, stream.peers()).stream().allMatch(other -> capacity.hasRoom(stream, other));
        List<ServerName> wanted = isAnyHostFine ? site : List.of(host);
        List<ServerName> others = Lists.without(matching, wanted);
        // The meta leader never chooses a peer, but one that an earlier move has replaced is no peer any more.
        boolean needsOneMove =
                quorums.findMoves(stream.peers(), tags, any -> true).size() == 1;
        return placements
                .findSelectingTags(wanted, others)
                .or(() -> needsOneMove
                        ? placements.findSelectingTags(wanted, Lists.without(others, stream.peers()))
                        : Optional.empty());
    }

    // Streams whose peers the meta leader chooses

    private void spreadUnknownPeers(StreamAssessment stream, SiteQuorums quorums, MoveCapacity capacity) {
        int replicas = projected.replicas(stream);
        List<ServerName> formerPeers = projected.hasNewPlacement(stream)
                ? List.of()
                : Lists.without(stream.peers(), projected.removedPeers(stream)).stream()
                        .filter(this::remains)
                        .toList();
        List<MoveReplica> found = findConditionalMoves(
                stream.id(),
                replicas,
                projected.configuredTags(stream),
                formerPeers,
                quorums,
                host -> stream.holders().contains(host) || capacity.hasRoom(stream, host));
        found.forEach(move -> moves.moveReplica(stream, move, CONDITIONAL_REASON));
        boolean hasOnePerSite = SiteQuorums.limitPerSite(replicas) == 1 && !unspread.contains(stream.id());
        if (!found.isEmpty() && hasOnePerSite && replicas >= stream.replicas()) {
            projected.recordSitesKept(stream);
        }
    }

    /**
     * Returns moves that spread a stream whichever peers it has. Only one site can have the quorum. Its excess fills the
     * other sites up to one replica each, then up to two, and so on, so that each step moves at most one replica.
     *
     * @param formerPeers the servers that may have a replica although they get no new one
     */
    private List<MoveReplica> findConditionalMoves(
            StreamId stream,
            int replicas,
            List<String> tags,
            List<ServerName> formerPeers,
            SiteQuorums quorums,
            Predicate<ServerName> hasRoom) {
        int limit = SiteQuorums.limitPerSite(replicas);
        List<ServerName> matching = placements.possibleNewPeers(tags, List.of()).stream()
                .filter(host -> quorums.serverTags().containsKey(host))
                .toList();
        SortedMap<String, List<ServerName>> possiblePeers =
                spread.groupBySite(new TreeSet<>(Lists.concat(matching, formerPeers)));
        List<String> largeSites = possiblePeers.keySet().stream()
                .filter(site -> countPossibleReplicas(site, matching, formerPeers, quorums) > limit)
                .toList();
        var destinations = new TreeMap<String, List<String>>();
        quorums.matchingBySite(tags).forEach((site, hosts) -> {
            if (hosts.stream().allMatch(hasRoom)) {
                placements
                        .findSelectingTags(hosts, Lists.without(matching, hosts))
                        .ifPresent(selecting -> destinations.put(site, selecting));
            }
        });
        ToIntFunction<String> roomIn = site -> destinations.containsKey(site)
                ? Math.min(limit, quorums.countDistinct(quorums.inSite(matching, site)))
                : 0;
        boolean isPossible = !quorums.sharesUniqueTagsAcrossSites(tags)
                && largeSites.stream()
                        .allMatch(large -> Lists.without(destinations.keySet(), List.of(large)).stream()
                                        .mapToInt(roomIn)
                                        .sum()
                                >= replicas - limit);
        if (!largeSites.isEmpty() && !isPossible) {
            unspread.add(stream);
            return List.of();
        }
        var found = new ArrayList<MoveReplica>();
        for (String large : largeSites) {
            List<ServerName> sources = Objects.requireNonNull(possiblePeers.get(large));
            for (int level = 1; level <= limit; level++) {
                for (Map.Entry<String, List<String>> destination : destinations.entrySet()) {
                    String site = destination.getKey();
                    if (!site.equals(large) && level <= roomIn.applyAsInt(site)) {
                        var enough = new DestinationLimit(Objects.requireNonNull(possiblePeers.get(site)), level);
                        found.add(new MoveReplica(stream, sources, limit, destination.getValue(), enough));
                    }
                }
            }
        }
        certainSites.put(stream, findCertainSites(possiblePeers, replicas));
        return found;
    }

    private static int countPossibleReplicas(
            String site, List<ServerName> matching, List<ServerName> formerPeers, SiteQuorums quorums) {
        return quorums.countDistinct(quorums.inSite(matching, site))
                + quorums.inSite(Lists.without(formerPeers, matching), site).size();
    }

    /** Returns the sites without which the others cannot hold all replicas within their limit. */
    private static Set<String> findCertainSites(Map<String, List<ServerName>> possiblePeers, int replicas) {
        ToIntFunction<List<ServerName>> room = servers -> Math.min(SiteQuorums.limitPerSite(replicas), servers.size());
        int total = possiblePeers.values().stream().mapToInt(room).sum();
        return possiblePeers.entrySet().stream()
                .filter(site -> total - room.applyAsInt(site.getValue()) < replicas)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
