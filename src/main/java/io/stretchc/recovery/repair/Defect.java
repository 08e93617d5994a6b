package io.stretchc.recovery.repair;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A state that nats-server does not leave by itself, with its detection, its remedy and its text. A defect has no state
 * and makes no call. A repair that needs a review is a {@link PlannedRepair}. For any other, the executor runs the actions of
 * its {@link Repair}, under this contract.
 *
 * <ol>
 *   <li><b>Announced.</b> A defect is watched for only at the steps in its {@linkplain #scopeIn scope}, and the
 *       plan announces exactly those defects. {@code apply --exact} stops instead of repairing.
 *   <li><b>Confirmed.</b> A repair begins only after every snapshot has shown the defect for its {@link #delay}.
 *   <li><b>Guarded.</b> Each action passes the guard of planned steps, and the simulator. Otherwise the repair is withheld.
 *   <li><b>Journaled.</b> The repair is on disk before its call is made. It never marks its step as called.
 *   <li><b>One call at a time.</b> A step and its repairs never call at the same time, and after a repair they wait for a
 *       snapshot that can show its effect. A step is not done while one of its repairs is unfinished.
 *   <li><b>Resumable.</b> A remedy must be safe to repeat. One that passes through a worse state, such as a stopped
 *       server, needs {@link Detector#findCompletion}.
 *   <li><b>Failure.</b> A repair that keeps failing stops the run, unless it is {@linkplain #isBestEffort best effort}.
 * </ol>
 */
public abstract class Defect {
    /** When the executor watches for a defect, relative to the steps that it applies to. */
    public enum Occasion {
        /** While such a step runs. Each of them gets its own detector. */
        DURING_STEP,
        /** Throughout the run, because the effect of such a step can lapse. One detector serves all of them. */
        IN_BACKGROUND,
        /** After such a step, before each further group of steps. Those wait while its detector is settling. */
        BEFORE_LATER_STEPS
    }

    private final RepairKind kind;
    private final Treatment treatment;
    private final Duration delay;

    /**
     * @param wireName the name of the repair in journals, which never changes; defects with the same remedy may share it
     * @param delay see {@link #delay}
     */
    protected Defect(String wireName, Treatment treatment, Duration delay) {
        this.kind = new RepairKind(wireName);
        this.treatment = treatment;
        this.delay = delay;
    }

    /** Creates a defect whose treatment takes so few words that it is its own summary. */
    protected Defect(String wireName, String treatment, Duration delay) {
        this(wireName, Treatment.of(treatment, treatment), delay);
    }

    /** Creates a defect that only a plan of its own repairs. */
    protected Defect(String name) {
        this(name, "", Duration.ZERO);
    }

    /**
     * Selects the steps of a plan that the defect can hold up, or undo. The final verification is a step too. Work out what
     * depends on the whole plan before you return the predicate, which is asked about every step.
     */
    public Predicate<Step> scopeIn(Plan plan) {
        return step -> false;
    }

    /** Creates the detector for one run, at a step in the scope of the defect. */
    public Detector watch(RepairSite site) {
        return snapshot -> List.of();
    }

    /** Returns the repair if the planner's snapshot shows the defect, and that repair needs a plan. */
    public Optional<PlannedRepair> findPlannedRepair(PlanningContext context) {
        return Optional.empty();
    }

    public Occasion occasion() {
        return Occasion.DURING_STEP;
    }

    /** Returns whether one remedy serves all streams of a step, so that its {@link #delay} goes on when they change. */
    public boolean sharesDelay() {
        return false;
    }

    /** Returns whether the run continues if the repair fails permanently. */
    public boolean isBestEffort() {
        return false;
    }

    /**
     * Returns what {@code status} and {@code verify} report, unless a health check names this defect already. They report
     * only the symptoms that last for some seconds.
     */
    public List<Symptom> examine(Examination examination) {
        return List.of();
    }

    /** Returns the impact, the cause and the way out if this defect is why a step has timed out. */
    public Optional<String> explainTimeout(Plan plan, Progress progress, Step step, ClusterSnapshot snapshot) {
        return Optional.empty();
    }

    /** Returns a sentence for the plan if its run can cause this defect without noticing. */
    public Optional<String> describeUnchecked(Plan plan) {
        return Optional.empty();
    }

    public final RepairKind kind() {
        return kind;
    }

    public final String treatment() {
        return treatment.details();
    }

    public final List<String> summary() {
        return treatment.summary();
    }

    /**
     * Returns how long the defect must last before it is repaired. That time restarts at every call of the step or of one
     * of its repairs, and must fit into the step's timeout.
     */
    public final Duration delay() {
        return delay;
    }

    @Override
    public final String toString() {
        return kind.wireName();
    }
}
