package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.stream.Stream;

/** Finds the mirrors and sourcing streams whose origin has lost its messages. No plan can make them follow it again. */
public record StalledCopies(PlanningContext context) {
    public void leaveToOwners(PlanFindings findings) {
        context.streams(this::hasLostOrigin)
                .forEach(stream -> findings.leaveToOwner(
                        stream.id(),
                        OwnerTask.State.STALLED,
                        "Its origin has lost all replicas, so it may have the only copy of those"
                                + " messages. It skips what a new origin stores up to the old sequence. Back it up,"
                                + " then create it again.",
                        List.of()));
    }

    private boolean hasLostOrigin(StreamAssessment stream) {
        ParsedStreamConfig config = stream.state().config().parsed();
        return !stream.hasNoSurvivor()
                && Stream.concat(config.mirror().stream(), config.sources().stream())
                        .filter(source -> !source.isExternal())
                        .anyMatch(source -> isLost(new StreamId(stream.account(), source.name()), stream));
    }

    private boolean isLost(StreamId id, StreamAssessment copy) {
        StreamState origin = id.in(context.snapshot()).orElse(null);
        if (origin == null && mayBeIntactInConnectedCluster(id)) {
            return false;
        }
        if (origin == null || origin.live().replicas().isEmpty()) {
            return !context.input().backups().containsKey(id);
        }
        return copy.state().config().mirror().isPresent() && isFarAhead(copy, origin);
    }

    private boolean mayBeIntactInConnectedCluster(StreamId origin) {
        return !context.connectedClusters().unobservedPeers().isEmpty()
                || !context.offlineClusters().isEmpty()
                || context.snapshot()
                        .connectedStream(origin.account(), origin.name())
                        .filter(ConnectedStream::hasReachableReplica)
                        .isPresent();
    }

    /** Under load, a mirror that is queried later seems ahead, but not by more than its origin has ever stored. */
    private static boolean isFarAhead(StreamAssessment mirror, StreamState origin) {
        long originSequence = origin.maxOverReplicas(StreamState.Replica::lastSequence);
        return origin.live().leader() != null
                && mirror.lastSequence() - originSequence
                        > Math.min(originSequence, StreamState.Origin.NORMAL_LAG_LIMIT);
    }
}
