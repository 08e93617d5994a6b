package io.stretchc.recovery.run.approval;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.Trait;

/** Tells the steps that change the cluster from those that wait, verify or only work on hosts. */
public final class StepWork {
    private StepWork() {}

    /** Returns whether an action changes servers, streams or leaders. */
    public static boolean changesCluster(Action action) {
        return action.completionEvidence() == Action.CompletionEvidence.REPLY
                && !action.is(Trait.WAITS)
                && !action.is(Trait.CHECKS_REACHABILITY);
    }

    /** Returns whether a step would make a change if it ran in this snapshot. */
    public static boolean isNeeded(Step step, ClusterSnapshot snapshot) {
        return changesCluster(step.action())
                && (step.action().is(Trait.NEVER_SKIPPED)
                        || !step.after().stream().allMatch(condition -> condition.holds(snapshot)));
    }
}
