package io.stretchc.recovery.run;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.diag.Quote;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamCondition.StreamScaled;
import io.stretchc.recovery.steps.StreamCondition.StreamTagged;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
                .ifPresent(stream -> conflicts.addAll(conflicts(stream, steps, seen))));
        return conflicts;
    }

    private static List<String> conflicts(StreamState stream, List<Step> steps, ClusterSnapshot seen) {
        var conflicts = new ArrayList<String>();
        for (Step step : steps) {
            if (step.action() instanceof EditStream edit) {
                conflicts.addAll(edit.conflictsIn(stream.config().json()));
            }
        }
        String name = StreamId.of(stream).path();
        unexpected(StreamScaled.class, steps, seen)
                .ifPresent(old -> conflicts.add(Quote.text(
                        "in the stream `%s`, `replicas` is `%s`, but the plan changes it from `%s`",
                        name, stream.config().replicas(), old.replicas())));
        unexpected(StreamTagged.class, steps, seen)
                .ifPresent(old -> conflicts.add(Quote.text(
                        "in the stream `%s`, `placement.tags` is %s, but the plan changes it from %s",
                        name, stream.config().placementTags(), old.tags())));
        return conflicts;
    }

    /** The first old value of a kind, if the stream has neither that nor a value that one of the steps gives it. */
    private static <T extends Condition> Optional<T> unexpected(Class<T> kind, List<Step> steps, ClusterSnapshot seen) {
        boolean known = steps.stream()
                .flatMap(step -> Stream.concat(step.before().stream(), step.after().stream()))
                .anyMatch(condition -> kind.isInstance(condition) && condition.holds(seen));
        return known
                ? Optional.empty()
                : steps.stream()
                        .flatMap(step -> step.before().stream())
                        .filter(kind::isInstance)
                        .map(kind::cast)
                        .findFirst();
    }
}
