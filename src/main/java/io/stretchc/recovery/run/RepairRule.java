package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.steps.Repair;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A repair: a call that is not a step of the plan, made when nats-server is stuck in a state that it does not leave by
 * itself. The simulator's proof of a plan does not cover repairs. {@link StepRepairs} has those that help a running
 * step, and {@link PlanRepairs} those that repeat a finished one.
 *
 * <p>Every repair follows this contract, which {@link RepairRunner} enforces:
 *
 * <ol>
 *   <li><b>Guard.</b> {@link #findRepair} decides whether the cluster is in the stuck state, and changes nothing. The
 *       repair is made only after the guard has matched in every snapshot for the {@linkplain Policy#delay delay}.
 *   <li><b>Journal.</b> An {@link Entry.RepairCall} with the repair's kind is on disk before the call is made.
 *   <li><b>Own state.</b> A repair has its own {@link CallTracker}. It never marks its step as called, so the step's
 *       preconditions still apply to the step's own call.
 *   <li><b>One call at a time.</b> A step and its repairs never call at the same time. After a repair, they wait for a
 *       snapshot that can show its effect. A step is not done while one of its repairs is unfinished.
 *   <li><b>Interruption.</b> A repair of one request is safe to repeat, and the next run simply evaluates the guard
 *       again. A repair that passes through a worse state, such as a stopped server or a scaled-down consumer,
 *       implements {@link #findCompletion}.
 *   <li><b>Failure.</b> A repair that keeps failing stops the run, as a step's call does, unless it is {@linkplain
 *       #isBestEffort best effort}.
 * </ol>
 *
 * <p>To add a repair, add a {@link RepairKind}, implement this interface, list the rule in one of the two classes, and
 * add a case to {@code RepairInterruptionTest}. A constant in {@link Repair} makes plans announce it. The delay
 * and the time that the repair needs must fit into the step's timeout, or the rule must call {@link
 * StepWatchdog#restartTimeout}.
 */
interface RepairRule {

    /**
     * The fixed properties of a repair.
     *
     * @param delay how long the guard must match before the repair is made. It restarts at every call of the step,
     *     including retries, and of any repair in the same runner
     * @param note what the operator is told the first time that the repair is made for a step; null for nothing
     */
    record Policy(RepairKind kind, Duration delay, @Nullable String note) {

        /** Takes the delay and the note from the repair as plans announce it. */
        static Policy of(RepairKind kind, Repair announced) {
            return new Policy(kind, announced.delay(), announced.describe());
        }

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
