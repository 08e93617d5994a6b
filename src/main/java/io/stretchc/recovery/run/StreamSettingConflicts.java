package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.steps.RecordedValues;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Detects stream settings that somebody changed after the plan was created, by comparing the old values in the plan
 * with the cluster. Unlike {@link Staleness}, this also works for a partly applied plan: a setting that is already at
 * its target is no conflict.
 */
public final class StreamSettingConflicts {

    private StreamSettingConflicts() {}

    /** Refuses if a step that is still to do would overwrite a value that was changed after the plan was made. */
    public static void check(Plan plan, Progress progress, ClusterSnapshot snapshot) throws ApplyFailure {
        List<String> conflicts = findConflicts(plan, progress, snapshot);
        if (!conflicts.isEmpty()) {
            throw ApplyFailure.stale(Reason.STREAM_SETTINGS_CHANGED, conflicts);
        }
    }

    static List<String> findConflicts(Plan plan, Progress progress, ClusterSnapshot snapshot) {
        var remaining = new LinkedHashMap<StreamId, List<Step>>();
        for (Step step : plan.steps()) {
            StreamId stream = step.action().stream();
            if (stream != null && !progress.isDone(step.id())) {
                remaining.computeIfAbsent(stream, id -> new ArrayList<>()).add(step);
            }
        }
        var conflicts = new ArrayList<String>();
        remaining.forEach((id, steps) -> id.in(snapshot)
                .filter(stream -> stream.config().isKnown())
                .ifPresent(stream -> conflicts.addAll(RecordedValues.describeConflicts(stream, steps, snapshot))));
        return conflicts;
    }
}
