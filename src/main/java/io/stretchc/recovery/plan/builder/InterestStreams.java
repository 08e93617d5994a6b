package io.stretchc.recovery.plan.builder;

import io.stretchc.recovery.plan.ApprovalLimits.Allowance;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.Optional;

/** Reports the consumers of interest streams that get new replicas, which can be incomplete. */
record InterestStreams(PlanningContext context, Scenario scenario, ProjectedState projected) {
    /**
     * Includes streams that are empty now, because they can have messages when the plan is applied. A failover also
     * includes those without a known consumer, because it may not see them all.
     */
    List<ConsumerLoss> findConsumersAtRisk() {
        return context.streams(this::hasInterestRetention)
                .filter(stream ->
                        scenario.recovers() || !stream.state().consumers().isEmpty())
                .filter(stream -> !stream.hasNoSurvivor() && getsNewReplica(stream))
                .map(stream -> ConsumerLoss.ofNewInterestReplica(stream.state()))
                .toList();
    }

    /** In another cluster, all replicas are new, so none is left to replace the incomplete ones from. */
    Optional<PlanWarning> describeMovesBetweenClusters() {
        List<StreamId> streams = context.streams(this::hasInterestRetention)
                .filter(stream -> stream.changesCluster() && projected.hasNewPlacement(stream))
                .filter(stream -> !stream.state().consumers().isEmpty())
                .map(StreamAssessment::id)
                .toList();
        return streams.isEmpty()
                ? Optional.empty()
                : Optional.of(new PlacementWarning.InterestStreamsChangeCluster(
                        streams, ServerFact.RETENTION_CHANGES.isTrueFor(context.version())));
    }

    /**
     * A change of the topology edits a stream before it moves it. A missing replica can be replaced earlier, when a
     * server joins.
     */
    private boolean hasInterestRetention(StreamAssessment stream) {
        boolean hasItNow = stream.state().config().hasInterestRetention();
        boolean getsIt = context.declarationOf(stream)
                .filter(spec ->
                        scenario.changesTopology() && spec.config().retention().equals("interest"))
                .isPresent();
        boolean movesWithoutIt =
                stream.changesCluster() && !stream.isDegraded() && projected.hasLimitsRetentionFirst(stream);
        return (hasItNow || getsIt) && !movesWithoutIt;
    }

    /** Applications that have created an interest stream may create others, which a successor plan must move too. */
    Plan coverNewStreams(Plan plan) {
        boolean hasUndeclaredOne = context.streams(
                        stream -> stream.state().config().hasInterestRetention())
                .anyMatch(stream -> context.declaredStreams()
                        .find(stream.account(), stream.name())
                        .isEmpty());
        return hasUndeclaredOne && plan.allows(Allowance.MOVE_UNDECLARED_STREAMS)
                ? plan.withAllowance(Allowance.REPLICATE_INTEREST_STREAMS)
                : plan;
    }

    /** A server that joins takes over a missing replica, and so does one that replaces a lost peer. */
    private boolean getsNewReplica(StreamAssessment stream) {
        return projected.hasPeerChanges(stream)
                || (stream.isDegraded() && (scenario.recovers() || projected.isInvolved(stream)));
    }
}
