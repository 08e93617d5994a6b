package io.stretchc.recovery.steps;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.diag.Messages;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamCondition.StreamScaled;
import io.stretchc.recovery.steps.StreamCondition.StreamTagged;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the old and new stream values that steps record. */
public final class RecordedValues {
    private RecordedValues() {}

    /** Returns whether the step edits the settings of a stream. */
    public static boolean isEdit(Step step) {
        return step.action() instanceof EditStream;
    }

    /**
     * The values that an edit step changes and that the approved one does not.
     *
     * @param approved null if the approved plan has no such step
     */
    public static List<StreamSettingChange> unapproved(Step step, @Nullable Step approved) {
        if (!(step.action() instanceof EditStream edit)) {
            return List.of();
        }
        return approved != null && approved.action() instanceof EditStream planned
                ? edit.changes().stream()
                        .filter(change -> !includes(planned, change))
                        .toList()
                : edit.changes();
    }

    private static boolean includes(EditStream planned, StreamSettingChange change) {
        return planned.changes().isEmpty()
                ? planned.settings().contains(change.field())
                : planned.changes().stream().anyMatch(other -> other.setting().equals(change.setting()));
    }

    /** Describes each value of a stream that is neither the old nor the new one of these steps, which are all about it. */
    public static List<String> conflicts(StreamState stream, List<Step> steps, ClusterSnapshot seen) {
        var conflicts = new ArrayList<String>();
        for (Step step : steps) {
            if (step.action() instanceof EditStream edit) {
                conflicts.addAll(edit.conflictsIn(stream.config().json()));
            }
        }
        String name = StreamId.of(stream).path();
        unexpected(StreamScaled.class, steps, seen)
                .ifPresent(old -> conflicts.add(Messages.text(
                        "in the stream `%s`, `replicas` is `%s`, but the plan changes it from `%s`",
                        name, stream.config().replicas(), old.replicas())));
        unexpected(StreamTagged.class, steps, seen)
                .ifPresent(old -> conflicts.add(Messages.text(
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
