package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.IncompleteReplicas;
import io.stretchc.recovery.plan.ApprovalLimits.Allowance;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import java.util.List;

/** Reports the consumers of interest streams that get new replicas, which can be {@link IncompleteReplicas}. */
record InterestStreams(PlanningContext context, Scenario scenario, ProjectedState projected) {
    static final String REASON = "A new replica of an interest stream can discard unconsumed messages, which are"
            + " lost if it becomes a leader. If possible, let the consumers finish first. `apply` compares the"
            + " replicas at its end, and replaces incomplete ones if another server matches the placement.";

    /** Includes streams that are empty now, because they can have messages when the plan is applied. */
    List<ConsumerLoss> findConsumersAtRisk() {
        return context.streams(stream -> stream.state().config().hasInterestRetention())
                .filter(stream -> !stream.state().consumers().isEmpty())
                .filter(stream -> !stream.hasNoSurvivor() && getsNewReplica(stream))
                .map(stream -> new ConsumerLoss(
                        stream.account(),
                        stream.name(),
                        stream.state().consumers().stream()
                                .map(ConsumerState::name)
                                .toList(),
                        ConsumerLoss.Outcome.MAY_SKIP,
                        REASON))
                .toList();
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
