package io.stretchc.recovery.plan.converge;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import java.util.List;
import java.util.Optional;

/**
 * The placement and the number of replicas that a change gives each stream. These are the declared ones, unless the
 * cluster is failed over and the stream's placement includes a lost server. Such a stream stays where it is, or uses a
 * fallback or spare servers, until the failback.
 */
final class StreamTargets {
    private final PlanningContext context;
    private final PlacementSearch placements;
    private final List<ServerModel> lostServers;

    StreamTargets(PlanningContext context, PlacementSearch placements, List<ServerName> lostServers) {
        this.context = context;
        this.placements = placements;
        this.lostServers = lostServers.stream()
                .flatMap(server -> context.model(server).stream())
                .toList();
    }

    List<String> tags(StreamAssessment stream) {
        if (!awaitsFailback(stream)) {
            return placements.homeTags(stream);
        }
        int replicas = placements.homeReplicas(stream);
        if (!canChange(stream) || placements.forStream(stream).canHold(stream.tags(), replicas)) {
            return stream.tags();
        }
        return placements
                .forStream(stream)
                .findFallbackTags(placements.findPlacement(stream.state()).orElse(null), replicas)
                .orElse(stream.tags());
    }

    int replicas(StreamAssessment stream) {
        int replicas = placements.homeReplicas(stream);
        if (!awaitsFailback(stream)) {
            return replicas;
        }
        int possible = Math.max(
                stream.replicas(),
                placements.forStream(stream).candidates(tags(stream)).size());
        return canChange(stream) ? Math.min(replicas, possible) : stream.replicas();
    }

    /** Returns the tags with which a stream is created; empty if too few servers are left until the failback. */
    Optional<List<String>> findTags(StreamSpec created) {
        List<String> declared = context.topology().placementTags(created);
        if (!includesLostServer(declared, placements.forStream(created))) {
            return Optional.of(declared);
        }
        return placements
                .findAvailableTags(created)
                .or(() -> Optional.of(PlacementSearch.ANY_SERVER)
                        .filter(tags -> placements.forStream(created).canHold(tags, created.replicas())));
    }

    /** Returns whether a declared stream gets its placement or its number of replicas only in the failback. */
    boolean isDeferred(StreamAssessment stream) {
        return context.declarationOf(stream).isPresent()
                && !(Tag.areEquivalent(tags(stream), placements.homeTags(stream))
                        && replicas(stream) == placements.homeReplicas(stream));
    }

    private boolean awaitsFailback(StreamAssessment stream) {
        return includesLostServer(placements.homeTags(stream), placements.forStream(stream));
    }

    private boolean includesLostServer(List<String> tags, PlacementSearch cluster) {
        return lostServers.stream()
                .anyMatch(server -> cluster.covers(server.name()) && Tag.matches(server.tags(), tags));
    }

    /** Scaling a stream with a replica on a stand-in could keep that replica instead of a survivor's. */
    private boolean canChange(StreamAssessment stream) {
        return context.hasCredentialsFor(stream.id()) && !stream.hasStandInPeer(context);
    }
}
