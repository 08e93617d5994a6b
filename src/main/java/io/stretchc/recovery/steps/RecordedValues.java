package io.stretchc.recovery.steps;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamCondition.StreamScaled;
import io.stretchc.recovery.steps.StreamCondition.StreamTagged;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares what the steps of a plan record about their streams and consumers with another plan or with the cluster. */
public final class RecordedValues {
    private RecordedValues() {}

    /** Binds an irreversible step to the stream or consumer that it deletes or edits. Returns other steps as they are. */
    public static Step recordTarget(Step step, ClusterSnapshot snapshot) {
        return step.risk() == Risk.IRREVERSIBLE
                ? findTarget(step.action(), snapshot)
                        .map(target -> step.withTarget(target.created(), target.raftGroup()))
                        .orElse(step)
                : step;
    }

    /**
     * Returns when a step's target was created, if that is later than for the one that it was planned for. A target that
     * still has the recorded Raft group is the same one, whatever time it reports.
     */
    public static Optional<Instant> findLaterCreation(Step step, ClusterSnapshot snapshot) {
        return Optional.ofNullable(step.targetCreated())
                .flatMap(recorded -> findTarget(step.action(), snapshot)
                        .filter(target -> step.targetGroup() == null
                                || !step.targetGroup().equals(target.raftGroup()))
                        .map(AssetIdentity::created)
                        .filter(created -> created.isAfter(recorded.plus(AssetIdentity.CREATION_TIME_TOLERANCE))));
    }

    /** Returns whether a step's target is known to have another Raft group than the one that it was planned for. */
    public static boolean hasOtherGroup(Step step, ClusterSnapshot snapshot) {
        return step.targetGroup() != null
                && findTarget(step.action(), snapshot)
                        .map(AssetIdentity::raftGroup)
                        .filter(group -> !group.equals(step.targetGroup()))
                        .isPresent();
    }

    /** A target that already has the new values does not count, because the action may have created it. */
    private static Optional<AssetIdentity> findTarget(Action action, ClusterSnapshot snapshot) {
        Optional<StreamState> stream = Optional.ofNullable(action.stream()).flatMap(id -> id.in(snapshot));
        if (action instanceof ConsumerAction change) {
            return stream.flatMap(state -> state.consumer(change.consumer()))
                    .filter(consumer -> change.deletesConsumer() || lacksAny(change.changes(), consumer.json()))
                    .flatMap(consumer -> AssetIdentity.of(consumer.created(), consumer.raftGroup()));
        }
        return stream.filter(state -> action.is(Trait.DELETES_STREAM)
                        || lacksAny(action.settingChanges(), state.config().json()))
                .flatMap(AssetIdentity::of);
    }

    private static boolean lacksAny(List<StreamSettingChange> changes, String config) {
        return changes.stream().anyMatch(change -> !change.isAppliedIn(config));
    }

    /** Returns whether the process that a step is to restart has ended, and another one runs. */
    public static boolean hasRestarted(Step step, ClusterSnapshot snapshot) {
        return step.after().stream()
                .anyMatch(condition -> condition instanceof ServerCondition.Restarted && condition.holds(snapshot));
    }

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
            if (step.action() instanceof StreamAction action
                    && !isAtAnotherStage(step, steps, stream)
                    && !isAtAnotherEdit(step, steps, stream)) {
                conflicts.addAll(action.describeConflicts(stream));
            }
        }
        String path = StreamId.of(stream).path();
        findContradictedPrecondition(StreamScaled.class, steps, snapshot)
                .ifPresent(old -> conflicts.add(Messages.format(
                        "in stream `%s`, `replicas` is `%s`, but the plan expects `%s`",
                        path, stream.config().replicas(), old.replicas())));
        findContradictedPrecondition(StreamTagged.class, steps, snapshot)
                .ifPresent(old -> conflicts.add(describeOtherPlacement(stream, old)));
        return conflicts;
    }

    /** Returns whether each value of the stream that a step does not expect is one that another step records. */
    private static boolean isAtAnotherEdit(Step step, List<Step> steps, StreamState stream) {
        List<String> expectedSettings = steps.stream()
                .flatMap(other -> other.action().settingChanges().stream())
                .filter(change -> change.conflictIn(stream.config().json()).isEmpty())
                .map(StreamSettingChange::setting)
                .toList();
        List<StreamSettingChange> changes = step.action().settingChanges();
        return !changes.isEmpty()
                && changes.stream().map(StreamSettingChange::setting).allMatch(expectedSettings::contains);
    }

    /** Returns whether each value of a consumer that its step does not expect is one that another step records. */
    private static boolean isAtAnotherStage(Step step, List<Step> steps, StreamState stream) {
        ConsumerAction edit = step.action().consumerAction().orElse(null);
        ConsumerState consumer =
                edit == null ? null : stream.consumer(edit.consumer()).orElse(null);
        if (edit == null || consumer == null) {
            return false;
        }
        List<String> expectedSettings = steps.stream()
                .flatMap(other -> other.action().consumerAction().stream())
                .filter(other -> other.consumer().equals(edit.consumer()))
                .flatMap(other -> other.changes().stream())
                .filter(change -> change.conflictIn(consumer.json()).isEmpty())
                .map(StreamSettingChange::setting)
                .toList();
        return !edit.changes().isEmpty()
                && edit.changes().stream().map(StreamSettingChange::setting).allMatch(expectedSettings::contains);
    }

    private static String describeOtherPlacement(StreamState stream, StreamTagged expected) {
        String path = StreamId.of(stream).path();
        if (Tag.areEquivalent(stream.config().placementTags(), expected.tags())) {
            return Messages.format(
                    "stream `%s` is no longer in cluster `%s`", path, String.valueOf(expected.cluster()));
        }
        return Messages.format(
                "in stream `%s`, `placement.tags` is %s, but the plan expects %s",
                path, stream.config().placementTags(), expected.tags());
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
