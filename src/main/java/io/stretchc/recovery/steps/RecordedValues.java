package io.stretchc.recovery.steps;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamCondition.StreamScaled;
import io.stretchc.recovery.steps.StreamCondition.StreamTagged;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the old and new stream settings that the steps of a plan record with another plan or with the cluster. */
public final class RecordedValues {
    private RecordedValues() {}

    /** Returns whether the step edits the settings of a stream. */
    public static boolean isEdit(Step step) {
        return step.action() instanceof EditStream;
    }

    /**
     * Returns the changes that an edit step makes and that the approved step does not.
     *
     * @param approved the corresponding step of the approved plan, or null if it has none
     */
    public static List<StreamSettingChange> findUnapprovedChanges(Step step, @Nullable Step approved) {
        if (!(step.action() instanceof EditStream edit)) {
            return List.of();
        }
        if (approved == null || !(approved.action() instanceof EditStream approvedEdit)) {
            return edit.settingChanges();
        }
        return edit.settingChanges().stream()
                .filter(change -> !isCoveredBy(approvedEdit, change))
                .toList();
    }

    private static boolean isCoveredBy(EditStream approved, StreamSettingChange change) {
        if (approved.settingChanges().isEmpty()) {
            // Plans of older stretchc versions record only the names of the fields.
            return approved.settings().contains(change.field());
        }
        return approved.settingChanges().stream()
                .anyMatch(other -> other.setting().equals(change.setting()));
    }

    /**
     * Describes each setting of a stream whose current value is neither the old nor the new one that the steps record.
     *
     * @param steps the steps of the plan that concern this stream
     */
    public static List<String> describeConflicts(StreamState stream, List<Step> steps, ClusterSnapshot snapshot) {
        var conflicts = new ArrayList<String>();
        for (Step step : steps) {
            if (step.action() instanceof StreamAction action) {
                conflicts.addAll(action.describeConflicts(stream));
            }
        }
        String path = StreamId.of(stream).path();
        findContradictedPrecondition(StreamScaled.class, steps, snapshot)
                .ifPresent(old -> conflicts.add(Messages.format(
                        "in stream `%s`, `replicas` is `%s`, but the plan expects `%s`",
                        path, stream.config().replicas(), old.replicas())));
        findContradictedPrecondition(StreamTagged.class, steps, snapshot)
                .ifPresent(old -> conflicts.add(Messages.format(
                        "in stream `%s`, `placement.tags` is %s, but the plan expects %s",
                        path, stream.config().placementTags(), old.tags())));
        return conflicts;
    }

    /** Returns the first precondition of a kind, if no precondition or postcondition of that kind holds. */
    private static <T extends Condition> Optional<T> findContradictedPrecondition(
            Class<T> kind, List<Step> steps, ClusterSnapshot snapshot) {
        boolean hasRecordedValue = steps.stream()
                .flatMap(step -> Stream.concat(step.before().stream(), step.after().stream()))
                .anyMatch(condition -> kind.isInstance(condition) && condition.holds(snapshot));
        if (hasRecordedValue) {
            return Optional.empty();
        }
        return steps.stream()
                .flatMap(step -> step.before().stream())
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst();
    }
}
