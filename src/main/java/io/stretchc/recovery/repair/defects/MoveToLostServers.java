package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.Tag;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.Detector;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.repair.Treatment;
import io.stretchc.recovery.steps.RepairAction.CancelMove;
import io.stretchc.recovery.steps.Step;
import io.stretchc.release.Quorum;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An earlier move blocks the step's move and can never end, because it leads to lost servers. Once it is cancelled, the
 * step sends its update again.
 *
 * <p>Up to 2.14, cancelling keeps the peers that the move was to replace and fills up with any others (2.10.27, 2.12.15,
 * 2.14.10), so those peers must be a quorum, and must match the step's placement. A move that can end is left alone: its
 * consumers may have moved already, and would be reset (2.12.15).
 */
final class MoveToLostServers extends Defect {
    MoveToLostServers() {
        super(
                "cancel_move",
                Treatment.of("cancel an earlier move to unreachable servers", Treatments.CANCELLATION),
                Duration.ZERO);
    }

    @Override
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> step.action().destinationTags().isPresent();
    }

    @Override
    public Detector watch(RepairSite site) {
        List<String> tags = site.step().action().destinationTags().orElseThrow();
        return snapshot -> site.stream().in(snapshot).stream()
                .filter(stream -> site.probes().isBlockedByMove(site.stream())
                        && site.unmetPreconditions(snapshot).isEmpty()
                        && canReturnToOldPeers(stream, tags, snapshot))
                .map(stream -> Repair.of("an earlier move leads to unreachable servers", new CancelMove(site.stream())))
                .toList();
    }

    private static boolean canReturnToOldPeers(StreamState stream, List<String> tags, ClusterSnapshot snapshot) {
        int replicas = stream.config().replicas();
        List<ServerState> reachable = stream.members().stream()
                .flatMap(peer -> Optional.ofNullable(peer.name()).flatMap(snapshot::server).stream())
                .toList();
        boolean isMovingToUnreachablePeers = stream.members().size() > Math.max(replicas, reachable.size());
        long matchingOldPeers = reachable.stream()
                .filter(server -> !Tag.matches(server.tags(), stream.config().placementTags()))
                .filter(server -> Tag.matches(server.tags(), tags))
                .count();
        return isMovingToUnreachablePeers && Quorum.isReached(matchingOldPeers, replicas);
    }
}
