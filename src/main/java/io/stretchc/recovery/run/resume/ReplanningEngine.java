package io.stretchc.recovery.run.resume;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.repair.defects.Defects;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.ElapsedTimer;
import io.stretchc.recovery.run.Engine;
import io.stretchc.recovery.run.PlanGoal;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.approval.ApprovalCheck;
import io.stretchc.recovery.run.approval.StepWork;
import io.stretchc.recovery.run.resume.SuccessorPlanner.Result;
import io.stretchc.recovery.run.watch.CopyVerification;
import io.stretchc.recovery.run.watch.HaltWatch;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a plan to a cluster that keeps changing. It runs an {@link Engine} for the approved plan, and another for each
 * successor that {@link SuccessorPlanner} finds within the limits of the approval. It plans again when
 *
 * <ul>
 *   <li>a step for the whole cluster, or the verification, has been blocked for some seconds, or
 *   <li>a step has stopped the run for a reason that other steps may avoid.
 * </ul>
 *
 * <p>A successor must continue differently from the blocked step, so a failure is never just retried. It is in the
 * journal before its first step, and a later run resumes it. The caller holds the cluster lock throughout. A plan
 * without limits is applied exactly as by {@link Engine}.
 */
public final class ReplanningEngine {
    private static final Logger LOG = LoggerFactory.getLogger(ReplanningEngine.class);

    private static final Set<Reason> AVOIDABLE_FAILURES = EnumSet.of(
            Reason.STEP_TIMED_OUT,
            Reason.CALL_FAILED,
            Reason.UNPLANNED_LOSS,
            Reason.REQUIRED_REPLICA_LOST,
            Reason.STREAM_HALTED);

    private final Engine.Setup approved;
    private final Progress progress;
    private final Executor threads;
    private final Replanner replanner;
    private final SuccessorPlanner planner;

    private Plan current;
    private int successorsLeft;

    /** The changes that the latest successor of this run had to make. */
    private List<Action> latestChanges = List.of();

    /** What the successor for the latest blocked step would have needed beyond the approval. */
    private List<String> latestExcesses = List.of();

    /** The successor that was found for a blocked step, until the engine has stopped for it. */
    private @Nullable Plan nextPlan;

    /**
     * Creates an engine for one run.
     *
     * @param setup has the approved plan and its end check
     * @param progress the progress of earlier runs; the engine adds the entries of this run to it
     */
    public ReplanningEngine(Engine.Setup setup, Progress progress, Executor threads, Replanner replanner)
            throws ApplyFailure {
        this.approved = setup;
        this.progress = progress;
        this.threads = threads;
        this.replanner = replanner;
        this.planner = new SuccessorPlanner(setup.plan(), setup.topology());
        this.current = SuccessorJournal.findCurrentPlan(setup.plan(), progress);
        this.successorsLeft = PlanGoal.of(setup.plan()).canBePlannedAgain()
                ? setup.plan().requireLimits().maxSuccessors()
                : 0;
    }

    /** Returns the plan that is in effect: the approved one, or its latest successor. */
    public Plan currentPlan() {
        return current;
    }

    /**
     * Replaces the remaining steps by a successor that {@link SuccessorPlanner} has found.
     *
     * @param reason a clause that says why
     */
    public void continueWith(Plan successor, String reason) throws RecorderFault {
        PlanCodec.Encoded encoded = new PlanCodec().encode(successor);
        for (Entry entry : SuccessorJournal.toEntries(
                encoded.yaml(), reason, approved.clock().now())) {
            approved.recorder().write(entry);
            progress.add(entry);
        }
        List<String> resets =
                ApprovalCheck.of(current, approved.topology()).describeUnnamedResets(successor.consumers());
        var repairs = new ArrayList<>(Defects.summarize(successor));
        repairs.removeAll(Defects.summarize(current));
        current = successor;
        successorsLeft--;
        approved.listener()
                .say(successor.withAccountNames(Messages.format(
                        "Planned the rest again, because %s. Successor plan %s is within the approval, and has %s [step|steps].",
                        reason, Plan.shortId(encoded.id()), successor.steps().size())));
        if (!repairs.isEmpty()) {
            approved.listener().say("  Further possible repairs: " + String.join("; ", repairs) + ".");
        }
        resets.forEach(warning -> approved.listener().say("  " + successor.withAccountNames(warning)));
    }

    /** Does what {@link Engine#run} does. No successor is used that lacks the step to pause after. */
    public Engine.End run(@Nullable StepId pauseAfter) throws ApplyFailure, RecorderFault {
        var sinceStart = new ElapsedTimer(approved.clock());
        var copies = new CopyVerification(approved);
        while (true) {
            var engine = new Engine(
                    currentSetup(),
                    progress,
                    threads,
                    blocked -> findsSuccessor(blocked, pauseAfter),
                    sinceStart,
                    copies,
                    new HaltWatch(approved));
            try {
                Engine.End end = engine.run(pauseAfter);
                explainFailedChecks(end);
                return end;
            } catch (ApplyFailure failure) {
                Plan successor = nextPlan != null ? nextPlan : planAfter(failure, engine, pauseAfter);
                nextPlan = null;
                continueWith(successor, failure.summary());
            }
        }
    }

    /** Failed checks end a run without a failure, so nothing else tells why no successor has corrected them. */
    private void explainFailedChecks(Engine.End end) {
        if (end instanceof Engine.End.Finished finished && !finished.broken().isEmpty() && !latestExcesses.isEmpty()) {
            approved.listener()
                    .say("The approval does not cover the rest:"
                            + current.withAccountNames(ApplyFailure.formatList(latestExcesses))
                            + "\nCorrect that and run this command again, or create and review a plan for the rest.");
        }
    }

    private Engine.Setup currentSetup() {
        if (progress.successors() == 0) {
            return approved;
        }
        // An earlier run may have chosen a successor, which has limits of its own.
        Plan limited = ApprovalLimits.areExact(approved.plan()) ? current.withLimits(ApprovalLimits.EXACT) : current;
        return approved.withPlan(limited, replanner.endCheckFor(current));
    }

    /** Without a successor, the blocked step keeps waiting: what blocks it may still pass. */
    private boolean findsSuccessor(Step blocked, @Nullable StepId pauseAfter) {
        Result result = successorsLeft > 0 ? planAround(blocked, pauseAfter) : new Result.None();
        if (result instanceof Result.Found found) {
            nextPlan = found.plan();
        }
        latestExcesses = result instanceof Result.BeyondApproval beyond ? beyond.excesses() : List.of();
        return nextPlan != null;
    }

    /** Returns the successor that continues after a failure, or throws what the operator must know. */
    private Plan planAfter(ApplyFailure failure, Engine engine, @Nullable StepId pauseAfter) throws ApplyFailure {
        Step failed = failure.step();
        if (failed == null || successorsLeft <= 0 || !isAvoidable(failure, failed)) {
            throw failure;
        }
        engine.awaitCallsInFlight();
        // A removal that was only held up by an unlisted loss may be the successor's first change again.
        // No successor has a step for a halted stream, so none runs into it again.
        boolean isCauseKnown = failure.hasReason(Reason.UNPLANNED_LOSS) || failure.hasReason(Reason.STREAM_HALTED);
        Result result = planAround(isCauseKnown ? null : failed, pauseAfter);
        if (result instanceof Result.Found found) {
            return found.plan();
        }
        if (result instanceof Result.BeyondApproval beyond && failure.kind() == ApplyFailure.Kind.STOPPED) {
            throw ApplyFailure.stopped(
                    Reason.BEYOND_APPROVAL,
                    """
                    %s

                    The plan is partly applied, and its approval does not cover the rest:%s

                    Correct that and run this command again, or create and review a plan for the rest.""",
                    failure.summary(),
                    current.withAccountNames(ApplyFailure.formatList(beyond.excesses())));
        }
        throw failure;
    }

    /** What a driver has begun on a server is for the operator to look at. */
    private boolean isAvoidable(ApplyFailure failure, Step failed) {
        boolean hasUsedDriver = failed.action().is(Trait.NEEDS_DRIVER) && progress.wasCalled(failed.id());
        return !hasUsedDriver && AVOIDABLE_FAILURES.stream().anyMatch(failure::hasReason);
    }

    /** Plans the rest, and returns a successor only if it does not run into the blocked step again. */
    private Result planAround(@Nullable Step blocked, @Nullable StepId pauseAfter) {
        PlanInput input;
        try {
            input = replanner.observe();
        } catch (QueryFault e) {
            LOG.debug("Cannot plan again: {}", e.reason());
            return new Result.None();
        }
        Result result = planner.plan(current, progress, input);
        LOG.debug("Planned again: {}", result instanceof Result.Found ? "within the limits" : result);
        if (!(result instanceof Result.Found found)) {
            return result;
        }
        List<Action> changes = findChanges(found.plan().steps(), input.snapshot());
        boolean repeatsLatest = !changes.isEmpty() && changes.equals(latestChanges);
        boolean leadsOn = blocked == null || continuesDifferently(blocked, changes, input.snapshot());
        if (repeatsLatest || !leadsOn || !canPause(found.plan(), pauseAfter)) {
            return new Result.None();
        }
        latestChanges = changes;
        return result;
    }

    /** Compares the next change of both plans: that of the blocked step's stream, if it has one. */
    private boolean continuesDifferently(Step blocked, List<Action> changes, ClusterSnapshot snapshot) {
        StreamId stream = blocked.action().stream();
        Predicate<Action> isRelevant = action -> stream == null || stream.equals(action.stream());
        List<Step> pending = current.steps().stream()
                .filter(step -> !progress.isDone(step.id()))
                .toList();
        Optional<Action> before =
                findChanges(pending, snapshot).stream().filter(isRelevant).findFirst();
        Optional<Action> after = changes.stream().filter(isRelevant).findFirst();
        return after.isPresent() ? !after.equals(before) : StepWork.changesCluster(blocked.action());
    }

    private static List<Action> findChanges(List<Step> steps, ClusterSnapshot snapshot) {
        return steps.stream()
                .filter(step -> StepWork.isNeeded(step, snapshot))
                .map(Step::action)
                .toList();
    }

    /** Returns whether a plan has the step that the operator wants to pause after, if there is one. */
    public static boolean canPause(Plan plan, @Nullable StepId pauseAfter) {
        return pauseAfter == null
                || plan.steps().stream().anyMatch(step -> step.id().equals(pauseAfter));
    }
}
