package io.stretchc.recovery.plan.failover;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.builder.PlanFindings;
import io.stretchc.recovery.plan.context.HolderLimits;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.limits.HaAssets;
import io.stretchc.recovery.plan.warning.UnderReplicatedWarning;
import io.stretchc.recovery.steps.StreamId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reserves room within {@code max_ha_assets} for the replicas that a failover adds. A stream that finds none gets a
 * warning, and recovers with the replicas that it has, so that no rejected step keeps other streams from recovering.
 */
final class ReplicaReservations {
    private final PlacementSearch placements;
    private final PlanFindings findings;
    private final HaAssets assets;
    private final HolderLimits holderLimits;
    private final Set<StreamId> rejectedMoves = new HashSet<>();
    private final Set<StreamId> warned = new HashSet<>();
    private final Map<StreamId, Boolean> refills = new HashMap<>();

    ReplicaReservations(PlanningContext context, PlacementSearch placements, PlanFindings findings) {
        this.placements = placements;
        this.findings = findings;
        assets = new HaAssets(context);
        holderLimits = new HolderLimits(context);
    }

    /** Returns whether the meta leader accepts the move of a stream that cannot first give up replicas. */
    boolean admitsMove(StreamAssessment stream, List<String> tags) {
        List<ServerName> candidates = placements.forStream(stream).candidates(tags);
        if (holderLimits.preventMove(stream, candidates, stream.replicas())) {
            rejectedMoves.add(stream.id());
        }
        holderLimits.record(stream, candidates);
        return !isMoveRejected(stream);
    }

    boolean wouldRejectMove(StreamAssessment stream, List<String> tags, int replicas) {
        return holderLimits.preventMove(stream, placements.forStream(stream).candidates(tags), replicas);
    }

    boolean isMoveRejected(StreamAssessment stream) {
        return rejectedMoves.contains(stream.id());
    }

    boolean tryReserveMove(StreamAssessment stream, List<String> tags) {
        return warnOf(
                stream, assets.reserve(stream, placements.forStream(stream).candidates(tags), stream.replicas()));
    }

    /** Reserves what the stream lacks to have this many replicas in its own placement, once for each stream. */
    boolean tryReserveRefill(StreamAssessment stream, int replicas) {
        List<ServerName> candidates = placements.forStream(stream).candidates(stream.tags());
        return refills.computeIfAbsent(
                stream.id(), id -> warnOf(stream, assets.reserveReplacements(stream, candidates, replicas)));
    }

    /** Reserves what the stream lacks to have this many replicas on any servers. */
    boolean tryReserveAnywhere(StreamAssessment stream, int replicas) {
        return warnOf(
                stream, assets.reserve(stream, placements.forStream(stream).candidates(List.of()), replicas));
    }

    /** Returns whether there is no shortage. */
    private boolean warnOf(StreamAssessment stream, Optional<String> shortage) {
        if (shortage.isPresent() && warned.add(stream.id())) {
            findings.warn(new UnderReplicatedWarning.HaAssetsLimitReached(stream.id(), shortage.get()));
        }
        return shortage.isEmpty();
    }
}
