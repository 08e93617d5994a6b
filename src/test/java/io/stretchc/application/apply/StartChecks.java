package io.stretchc.application.apply;

import io.stretchc.application.apply.PlanSelection.Decision;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.change.diff.Diffs;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.resume.ReplanningEngine;
import java.util.List;
import java.util.Optional;

/** Lets tests of the executor run the check that {@link ApplyRun} makes before a plan's first change. */
public final class StartChecks {
    private StartChecks() {}

    /**
     * Refuses a stale plan, or lets the engine continue with its successor.
     *
     * @return whether anything is left to do
     */
    public static boolean checkNewRun(ReplanningEngine engine, Progress progress, PlanInput input)
            throws ApplyFailure, RecorderFault {
        Decision decision = selectionFor(engine.currentPlan(), input).checkNewRun(progress, null);
        if (decision instanceof Decision.Replace replacement) {
            engine.continueWith(replacement.successor(), replacement.reason());
        }
        return !(decision instanceof Decision.NothingToDo);
    }

    /** Refuses to resume a plan whose remaining steps now risk more. */
    public static void checkResumedRun(Plan plan, Progress progress, PlanInput input) throws ApplyFailure {
        selectionFor(plan, input).checkResumedRun(progress);
    }

    private static PlanSelection selectionFor(Plan plan, PlanInput input) {
        var topology = new LiveTopology(input.topology(), null, input.source().hash(), List.of(), Optional.empty());
        var refusal = new StalePlanRefusal(plan, input.snapshot(), "topology.yaml");
        return new PlanSelection(Diffs.comparison(), plan, topology, input, refusal);
    }
}
