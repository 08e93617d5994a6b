package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.RecordedValues;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Checks the old values that a plan records against the cluster, before a run changes anything. Unlike {@link Staleness}, it
 * also works for a plan that was applied in part: a value that is already at its target is fine.
 */
public final class ChangedValues {
    private static final int SHOWN = 8;

    private ChangedValues() {}

    /** Refuses if a step that is still to do would overwrite a value that was changed after the plan was made. */
    public static void check(Plan plan, Progress progress, ClusterSnapshot seen) throws ApplyFailure {
        List<String> conflicts = find(plan, progress, seen);
        if (!conflicts.isEmpty()) {
            throw ApplyFailure.refused(
                    """
                    The plan is stale, and this run changed nothing. Stream settings were changed after the plan was made: %s.
                    Create a new plan with `stretchc plan`.""",
                    String.join("; ", conflicts.subList(0, Math.min(SHOWN, conflicts.size())))
                            + (conflicts.size() > SHOWN ? "; and " + (conflicts.size() - SHOWN) + " more" : ""));
        }
    }

    private static List<String> find(Plan plan, Progress progress, ClusterSnapshot seen) {
        var remaining = new LinkedHashMap<StreamId, List<Step>>();
        for (Step step : plan.steps()) {
            StreamId stream = step.action().stream();
            if (stream != null && !progress.done(step.id())) {
                remaining.computeIfAbsent(stream, id -> new ArrayList<>()).add(step);
            }
        }
        var conflicts = new ArrayList<String>();
        remaining.forEach((id, steps) -> id.in(seen)
                .filter(stream -> stream.config().isKnown())
                .ifPresent(stream -> conflicts.addAll(RecordedValues.conflicts(stream, steps, seen))));
        return conflicts;
    }
}
