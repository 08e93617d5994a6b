package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.status.checks.InterestCleanup;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.maintenance.RebuildPlanner;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.repair.PlannedRepair;
import io.stretchc.recovery.repair.PlannedRepair.Urgency;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The replicas of a stream {@linkplain ReplicaDamage differ}, because one has lost messages or missed deletions. */
final class DamagedReplica extends Defect {
    DamagedReplica() {
        super("damaged_replica");
    }

    @Override
    public Optional<PlannedRepair> findPlannedRepair(PlanningContext context) {
        Map<StreamAssessment, ReplicaDamage> damaged = findIn(context);
        if (damaged.isEmpty()) {
            return Optional.empty();
        }
        String cause = Messages.format(
                "Data is at risk: %s [has|have] replicas that differ. The plan rebuilds the damaged ones from a complete one.",
                damaged.keySet().stream().map(StreamAssessment::id).toList());
        return Optional.of(
                new PlannedRepair(Urgency.BEFORE_CHANGES, cause, () -> new RebuildPlanner(context, damaged)));
    }

    /** A stream that lacks a peer or a leader, or that is moving, needs that to end first. */
    static Map<StreamAssessment, ReplicaDamage> findIn(PlanningContext context) {
        var damaged = new LinkedHashMap<StreamAssessment, ReplicaDamage>();
        context.streams(stream -> !stream.isDegraded() && !stream.isMoving() && stream.leader() != null)
                .forEach(stream -> ReplicaDamage.find(context.snapshot(), stream.state())
                        .or(() -> findAcknowledgedSurplus(context, stream))
                        .ifPresent(damage -> damaged.put(stream, damage)));
        return damaged;
    }

    /**
     * No client needs these messages, so they are no reason to empty a store or to refuse a plan. Where the stream cannot
     * simply be rebuilt, {@code status} prints the purge that removes them.
     */
    private static Optional<ReplicaDamage> findAcknowledgedSurplus(PlanningContext context, StreamAssessment stream) {
        boolean canBeRebuilt = context.hasCredentialsFor(stream.id())
                && stream.state().config().isFileStorage()
                && !context.snapshot().keepsCopiedWorkOnFollowers(stream.state());
        return InterestCleanup.findOverdue(context.snapshot(), stream.state())
                .filter(damage -> canBeRebuilt && !damage.completeServers().isEmpty());
    }
}
