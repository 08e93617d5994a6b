package io.stretchc.recovery.plan.failover;

import static io.stretchc.recovery.plan.context.PlacementSearch.ANY_SERVER;

import io.stretchc.compiler.compile.OriginalPlacement;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.plan.builder.StreamMoves;
import io.stretchc.recovery.plan.context.AccountLimits;
import io.stretchc.recovery.plan.context.MoveCapacity;
import io.stretchc.recovery.plan.context.PlacementSearch;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.failover.StreamRecoveryDecisions.ScaleDown;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Restores the number of replicas of streams for which no placement has enough survivors, although the cluster has. Such
 * a stream loses its placement tags until the failback, which moves none of its replicas, and is then scaled up.
 *
 * <p>Temporary tags would have the same result. But a cluster can stay failed over for weeks, and every change of a
 * server's configuration in that time would have to keep them.
 */
final class SpareServers {

    private final PlanningContext context;
    private final PlacementSearch placements;
    private final ReplicaReservations reservations;
    private final AccountLimits limits;
    private final Map<StreamAssessment, Integer> replicasByStream = new LinkedHashMap<>();

    SpareServers(
            PlanningContext context,
            PlacementSearch placements,
            ReplicaReservations reservations,
            AccountLimits limits) {
        this.context = context;
        this.placements = placements;
        this.reservations = reservations;
        this.limits = limits;
    }

    /** Returns the number of replicas that a stream had before any failover scaled it. */
    static int originalReplicas(PlanningContext context, StreamAssessment stream) {
        return context.declarationOf(stream)
                .map(StreamSpec::replicas)
                .or(() -> OriginalPlacement.originalReplicas(
                        stream.state().config().json()))
                .orElse(stream.replicas());
    }

    /** Chooses among the streams that this plan or an earlier one scales down. Moves get their storage first. */
    void decide(List<ScaleDown> scaleDowns, Map<StreamAssessment, List<String>> moves) {
        var capacity = new MoveCapacity(context, placements);
        moves.forEach(capacity::reserve);
        Map<StreamAssessment, Integer> scaledTo =
                scaleDowns.stream().collect(Collectors.toMap(ScaleDown::stream, ScaleDown::finalReplicas));
        for (StreamAssessment stream : context.streams()) {
            int original = originalReplicas(context, stream);
            int replicas = placements.forStream(stream).canHold(ANY_SERVER, original) ? original : stream.replicas();
            boolean endsHealthy = scaledTo.containsKey(stream)
                    || (!stream.isDegraded() && !stream.isMoving() && !moves.containsKey(stream));
            if (endsHealthy
                    && scaledTo.getOrDefault(stream, stream.replicas()) < replicas
                    && needsSpareServers(stream, replicas)
                    && limits.explainUnsafeGrowth(
                                    stream.state(), scaledTo.getOrDefault(stream, stream.replicas()), replicas)
                            .isEmpty()
                    && tryReserve(stream, replicas, capacity)) {
                replicasByStream.put(stream, replicas);
            }
        }
    }

    /** A stream without tags needs them only if an interrupted plan has removed its tags. */
    private boolean needsSpareServers(StreamAssessment stream, int replicas) {
        List<String> tags = stream.tags().isEmpty() ? placements.homeTags(stream) : stream.tags();
        boolean failbackKnowsHome = context.declarationOf(stream).isPresent()
                || OriginalPlacement.isRecorded(/* hasDeclaredPlacement= */ false, context.version());
        return failbackKnowsHome
                && !placements.forStream(stream).canHold(tags, replicas)
                && placements.forStream(stream).canHold(ANY_SERVER, replicas)
                && placements
                        .forStream(stream)
                        .findFallbackTags(
                                placements.findPlacement(stream.state()).orElse(null), replicas)
                        .filter(fallback -> !reservations.isMoveRejected(stream)
                                && !reservations.wouldRejectMove(stream, fallback, replicas))
                        .isEmpty()
                // The meta leader could choose a member that is down.
                && context.unreachableMembersOutsideSite().isEmpty();
    }

    /** The meta leader chooses among the spare servers, so each of them needs room. */
    private boolean tryReserve(StreamAssessment stream, int replicas, MoveCapacity capacity) {
        List<ServerName> spares = placements.forStream(stream).possibleNewPeers(ANY_SERVER, stream.holders());
        boolean fits = spares.stream().allMatch(server -> capacity.hasRoom(stream, server))
                && limits.tryReserveScaling(stream, replicas)
                && reservations.tryReserveAnywhere(stream, replicas);
        if (fits) {
            spares.forEach(server -> capacity.reserveOnEmptiest(stream, List.of(server)));
        }
        return fits;
    }

    Set<StreamAssessment> streams() {
        return Collections.unmodifiableSet(replicasByStream.keySet());
    }

    /** Adds the steps, which need the lost servers to be removed from the meta group. */
    void addSteps(StreamMoves moves) {
        replicasByStream.forEach((stream, replicas) -> {
            if (!stream.tags().isEmpty()) {
                moves.move(
                        stream,
                        ANY_SERVER,
                        "No placement has enough surviving servers, so the stream may use any server until the failback."
                                + " Its replicas stay where they are.");
            }
            moves.scale(stream, replicas, "Spare servers take the missing replicas.");
        });
    }
}
