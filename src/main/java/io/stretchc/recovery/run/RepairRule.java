package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.repair.Defect;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The repairs of deleted consumers, which {@link RuleRunner} runs. Every other repair belongs to a {@link Defect}. */
interface RepairRule {

    /**
     * The fixed properties of a repair.
     *
     * @param delay how long the guard must match before the repair is made. It restarts at every call of the step,
     *     including retries, and of any repair in the same runner
     * @param note what the operator is told the first time that the repair is made for a step; null for nothing
     */
    record Policy(RepairKind kind, Duration delay, @Nullable String note) {

        /** For a state that cannot clear by itself, so that there is no reason to wait. */
        static Policy immediate(RepairKind kind, @Nullable String note) {
            return new Policy(kind, Duration.ZERO, note);
        }
    }

    /** The call of a repair, and the step under which the journal records it. */
    record Request(Step step, Call call) {}

    Policy policy();

    /** The guard: returns the repair if the cluster is in the stuck state, and otherwise nothing. */
    Optional<Request> findRepair(ClusterSnapshot snapshot);

    /**
     * Returns the call that finishes a half-done repair of this run or an earlier one. It is made without delay, and
     * before any new repair. Each different one restarts the step's timeout.
     */
    default Optional<Request> findCompletion(ClusterSnapshot snapshot) {
        return Optional.empty();
    }

    /** Returns whether the result that a snapshot shows may not be final, so that the step must not end yet. */
    default boolean isSettling(ClusterSnapshot snapshot) {
        return false;
    }

    /** Is invoked just before a call of this rule is made. */
    default void beforeCall() {}

    /** Returns whether the run continues if the repair fails permanently. */
    default boolean isBestEffort() {
        return false;
    }
}
