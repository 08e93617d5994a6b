package io.stretchc.recovery.plan.failover;

import io.stretchc.language.topology.Placement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.SiteSpread;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.UnderReplicatedWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Makes the {@link FallbackDecision} for each degraded stream. An option must be safe: the stream has a quorum, unique
 * tags stay distinct, it ends up in no fewer sites, and the meta leader cannot choose an unreachable server. Among the
 * safe options, the one that copies the fewest replicas wins:
 *
 * <ol>
 *   <li>Replace the dead peers with servers that already have the stream's tags.
 *   <li>Replace them with servers of a fallback that get those tags temporarily, unless 3 copies fewer replicas.
 *   <li>Move the stream to the first fallback of its placement that can hold all of it.
 *   <li>Wait.
 * </ol>
 */
final class FallbackChoice {
    private final PlanningContext context;
    private final PlacementSearch placements;
    private final TemporaryTagAllocator temporaryTags;
    private final SiteSpread spread;

    FallbackChoice(PlanningContext context, PlacementSearch placements, TemporaryTagAllocator temporaryTags) {
        this.context = context;
        this.placements = placements;
        this.temporaryTags = temporaryTags;
        spread = new SiteSpread(context);
    }

    /** Returns a decision for each of the streams that is degraded, and allocates the temporary tags that they need. */
    List<FallbackDecision> decideAll(List<StreamAssessment> streams) {
        List<FallbackDecision> tentative = streams.stream()
                .filter(StreamAssessment::isDegraded)
                .map(this::decide)
                .toList();
        var decisions = new ArrayList<FallbackDecision>();
        var possibleSuccessors = new TreeSet<ServerName>();
        for (FallbackDecision decision : tentative) {
            if (decision instanceof FallbackDecision.ReplacePeers replacement
                    && !replacement.deadPeers().isEmpty()) {
                // A server that got temporary tags for a later stream is now a candidate for this one too.
                StreamAssessment stream = replacement.stream();
                List<ServerName> candidates = findSuccessors(stream);
                if (!keepsSites(stream, candidates)) {
                    decisions.add(new FallbackDecision.Wait(
                            stream,
                            new UnderReplicatedWarning.CandidateWithTemporaryTags(
                                    stream.id(), livePeers(stream).size(), stream.replicas())));
                    continue;
                }
                possibleSuccessors.addAll(candidates);
            }
            decisions.add(decision);
        }
        temporaryTags.retainOnly(possibleSuccessors);
        return decisions;
    }

    private FallbackDecision decide(StreamAssessment stream) {
        List<ServerName> deadPeers = deadPeers(stream);
        if (!context.hasCredentialsFor(stream.id())) {
            return new FallbackDecision.Wait(stream, new UnderReplicatedWarning.NoCredentials(stream.id()));
        }
        if (deadPeers.isEmpty() && !stream.hasNoSurvivor() && stream.leader() != null) {
            return decideForMissingPeers(stream);
        }
        if (!stream.hasQuorum()) {
            return new FallbackDecision.Wait(
                    stream,
                    new UnderReplicatedWarning.NoQuorum(
                            stream.id(), livePeers(stream).size(), stream.groupSize(), deadPeers));
        }
        if (stream.hasUnnamedPeer()) {
            return new FallbackDecision.Wait(stream, new UnderReplicatedWarning.UnnamedPeer(stream.id()));
        }
        List<ServerName> deadCandidates = findDeadCandidates(stream);
        List<ServerName> successors = findSuccessors(stream);
        if (deadCandidates.isEmpty() && successors.size() >= deadPeers.size() && keepsSites(stream, successors)) {
            return replaceDeadPeers(stream, successors, "already tagged for this placement");
        }
        Optional<Placement> placement = placements.findPlacement(stream.state());
        Optional<Placement> fallback = placement.flatMap(current -> findFallback(stream, current));
        if (placement.isPresent() && deadCandidates.isEmpty()) {
            Optional<FallbackDecision> withTemporaryTags = tryTemporaryTags(stream, placement.get(), fallback);
            if (withTemporaryTags.isPresent()) {
                return withTemporaryTags.get();
            }
        }
        if (fallback.isPresent()) {
            int movedReplicas = countMovedReplicas(stream, fallback.get());
            String reason = Messages.format(
                    """
                %s No spare server can take temporary tags, so the stream moves to its fallback placement `%s`,
                which spans as many sites: %s [replica|replicas] of %s bytes.""", describeLiveReplicas(stream), fallback.get().name(), movedReplicas, stream.bytes());
            return new FallbackDecision.MoveToFallback(stream, fallback.get().tags(), reason);
        }
        return new FallbackDecision.Wait(stream, explainNoOption(stream, placement, deadCandidates));
    }

    /** The stream may have too few peers because a removal found no successor, and nats-server adds none later. */
    private FallbackDecision decideForMissingPeers(StreamAssessment stream) {
        List<ServerName> peers = stream.peers();
        int missing = stream.replicas() - peers.size();
        if (missing <= 0) {
            return new FallbackDecision.Wait(stream, new UnderReplicatedWarning.PeerCatchingUp(stream.id()));
        }
        List<ServerName> candidates = findSuccessors(stream);
        if (candidates.size() < missing) {
            return new FallbackDecision.Wait(
                    stream,
                    new UnderReplicatedWarning.TooFewCandidates(
                            stream.id(), peers.size(), stream.replicas(), candidates));
        }
        candidates.stream().limit(missing).forEach(temporaryTags::countReplica);
        String reason = Messages.format("""
                All peers of the stream are up, but it has %s/%s replicas. nats-server does not add a replica on %s by
            itself, so the stream is scaled down and up again.""", peers.size(), stream.replicas(), candidates);
        return new FallbackDecision.AddMissingPeers(stream, reason);
    }

    /**
     * Finds the unreachable servers to which the meta leader could still give a replica: it marks them as offline only
     * 150 to 240 s after a SIGKILL. A single dead peer does not count, because it is the one that is being removed.
     */
    private List<ServerName> findDeadCandidates(StreamAssessment stream) {
        List<ServerName> deadPeers = deadPeers(stream);
        return placements.forStream(stream).unreachableVotersMatching(stream.tags()).stream()
                .filter(server -> deadPeers.size() > 1 || !deadPeers.contains(server))
                .filter(this::isListedAsOnline)
                .toList();
    }

    private boolean isListedAsOnline(ServerName server) {
        return context.snapshot().meta().members().stream()
                .anyMatch(
                        member -> server.equals(member.name()) && !member.live().offline());
    }

    private Optional<FallbackDecision> tryTemporaryTags(
            StreamAssessment stream, Placement placement, Optional<Placement> fallback) {
        List<ServerName> spares = findSpareServers(stream, placement);
        int movedByFallback =
                fallback.map(target -> countMovedReplicas(stream, target)).orElse(Integer.MAX_VALUE);
        if (spares.isEmpty() || deadPeers(stream).size() > movedByFallback) {
            return Optional.empty();
        }
        spares.forEach(server -> temporaryTags.assign(server, stream.tags()));
        String fallbackName = temporaryTags.fallbackNameOf(spares.get(0), placement);
        String comparison = fallback.map(target -> "; moving to " + Messages.quoteAll(target.tags())
                        + " would transfer " + Messages.formatCount(movedByFallback, "replica"))
                .orElse("");
        String description = "from fallback " + Messages.quote(fallbackName) + ", with temporary tags" + comparison;
        return Optional.of(replaceDeadPeers(stream, spares, description));
    }

    /**
     * Finds one server for each dead peer that could get temporary tags; none unless all are found and keep the sites.
     */
    private List<ServerName> findSpareServers(StreamAssessment stream, Placement placement) {
        List<ServerName> deadPeers = deadPeers(stream);
        int sitesBefore = spread.countSites(stream.peers());
        var chosen = new ArrayList<ServerName>();
        while (chosen.size() < deadPeers.size()) {
            boolean isLast = chosen.size() == deadPeers.size() - 1;
            List<ServerName> peers = Lists.concat(livePeers(stream), chosen);
            Optional<ServerName> spare =
                    temporaryTags.rankSpareServers(placement, stream.tags(), peers, deadPeers).stream()
                            .filter(server -> stream.isInCluster(server, context))
                            .filter(server ->
                                    !isLast || spread.countSites(Lists.concat(peers, List.of(server))) >= sitesBefore)
                            .findFirst();
            if (spare.isEmpty()) {
                return List.of();
            }
            chosen.add(spare.get());
        }
        return keepsSites(stream, Lists.concat(findSuccessors(stream), chosen)) ? chosen : List.of();
    }

    private FallbackDecision replaceDeadPeers(
            StreamAssessment stream, List<ServerName> successors, String successorDescription) {
        List<ServerName> deadPeers = deadPeers(stream);
        successors.stream().limit(deadPeers.size()).forEach(temporaryTags::countReplica);
        String oneOf = successors.size() > deadPeers.size() ? "one of " : "";
        String reason = Messages.format(
                """
                %s %s [is|are] replaced by %s%s (%s). This transfers %s [replica|replicas] of %s bytes.""",
                describeLiveReplicas(stream),
                deadPeers,
                oneOf,
                successors,
                successorDescription,
                deadPeers.size(),
                stream.bytes());
        return new FallbackDecision.ReplacePeers(stream, deadPeers, reason);
    }

    /** Finds the first fallback that can hold the entire stream in no fewer sites, whichever servers are chosen. */
    private Optional<Placement> findFallback(StreamAssessment stream, Placement placement) {
        int sitesBefore = spread.countSites(stream.peers());
        for (Placement fallback : placements.fallbacksOf(placement)) {
            List<String> tags = fallback.tags();
            boolean isUsable = !Tag.areEquivalent(tags, stream.tags())
                    && placements.forStream(stream).isUsableFallback(tags, stream.replicas());
            if (isUsable
                    && spread.countSitesInWorstCase(
                                    List.of(), placements.forStream(stream).candidates(tags), stream.replicas())
                            >= sitesBefore) {
                return Optional.of(fallback);
            }
        }
        return Optional.empty();
    }

    private int countMovedReplicas(StreamAssessment stream, Placement target) {
        List<ServerName> candidates = placements.forStream(stream).candidates(target.tags());
        return stream.replicas()
                - (int) livePeers(stream).stream().filter(candidates::contains).count();
    }

    /** Returns the servers that could replace dead peers, given the temporary tags allocated so far. */
    private List<ServerName> findSuccessors(StreamAssessment stream) {
        return temporaryTags.candidates(stream.tags(), livePeers(stream), deadPeers(stream)).stream()
                .filter(server -> stream.isInCluster(server, context))
                .toList();
    }

    private boolean keepsSites(StreamAssessment stream, List<ServerName> candidates) {
        return spread.keepsSites(livePeers(stream), deadPeers(stream), candidates);
    }

    private List<ServerName> livePeers(StreamAssessment stream) {
        return context.filterReachable(stream.peers());
    }

    private List<ServerName> deadPeers(StreamAssessment stream) {
        return context.filterUnreachable(stream.peers());
    }

    private String describeLiveReplicas(StreamAssessment stream) {
        return livePeers(stream).size() + "/" + stream.replicas() + " replicas are up.";
    }

    private UnderReplicatedWarning explainNoOption(
            StreamAssessment stream, Optional<Placement> placement, List<ServerName> deadCandidates) {
        int livePeers = livePeers(stream).size();
        if (!deadCandidates.isEmpty()) {
            return new UnderReplicatedWarning.UnreachableCandidates(
                    stream.id(), livePeers, stream.replicas(), deadCandidates);
        }
        if (placement.isEmpty() || placement.get().fallbacks().isEmpty()) {
            return new UnderReplicatedWarning.NoFallbacks(stream.id(), livePeers, stream.replicas(), stream.tags());
        }
        return new UnderReplicatedWarning.FallbacksUnusable(
                stream.id(), livePeers, stream.replicas(), placement.get().fallbacks());
    }
}
