package io.stretchc.recovery.repair.defects;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.repair.RepairSite;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.List;

/** The kinds of steps that several defects apply to. */
final class Scopes {
    private Scopes() {}

    static boolean isVerification(Step step) {
        return step.action().completionEvidence() == Action.CompletionEvidence.INVARIANTS;
    }

    /** Returns whether the step waits for the replicas of a stream in an account with credentials. */
    static boolean isWait(Plan plan, Step step) {
        StreamId stream = step.action().stream();
        return stream != null && step.action().awaitsReplication() && plan.hasCredentialsFor(stream);
    }

    static List<Step> findWaits(Plan plan) {
        return plan.steps().stream().filter(step -> isWait(plan, step)).toList();
    }

    /** Returns whether the step is such a wait, or the verification of a plan that has one. */
    static boolean isWaitOrItsVerification(Plan plan, Step step) {
        return isWait(plan, step) || (isVerification(step) && !findWaits(plan).isEmpty());
    }

    /**
     * Returns whether consumers can block the move that the step makes or awaits, and the approval lets a repair
     * interrupt them. A run with exact limits must notice that too, to say why it stops.
     */
    static boolean mayInterruptConsumers(Plan plan, Step step) {
        Action action = step.action();
        boolean isWatched = ApprovalLimits.areExact(plan)
                ? ServerFact.NEW_CONSUMERS_BLOCK_MOVES.isTrueFor(plan.version())
                : plan.allows(ApprovalLimits.Allowance.INTERRUPT_NEW_CONSUMERS);
        return isWatched
                && (action.awaitsReplication() || action.destinationTags().isPresent());
    }

    static boolean hasCredentials(Plan plan, Step step) {
        StreamId stream = step.action().stream();
        return stream != null && plan.hasCredentialsFor(stream);
    }

    /** Finds the streams for which the step's own call waits, among those with credentials. */
    static List<StreamState> findBlockingStreams(RepairSite site, ClusterSnapshot snapshot) {
        List<Condition> unmet = site.hasStepCalled() ? List.of() : site.unmetPreconditions(snapshot);
        if (unmet.isEmpty()) {
            return List.of();
        }
        return snapshot.streams().stream()
                .filter(stream -> site.plan().hasCredentialsFor(StreamId.of(stream)))
                .filter(stream -> unmet.stream().anyMatch(condition -> condition.concerns(StreamId.of(stream))))
                .toList();
    }
}
