package io.stretchc.recovery.plan.risk;

import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Says for which action the replicas are compared before each step of a plan. That is the step's own, unless an interest
 * stream has got limits retention: its replicas stop removing acknowledged messages at different moments, and differ from
 * then on (2.15.4). They are therefore compared before that change, and not after it.
 */
public final class GuardedActions {
    private final Map<StepId, Action> comparedEarly = new HashMap<>();
    private final Set<StepId> withSuspendedRetention = new HashSet<>();
    private final Set<StepId> notCompared = new HashSet<>();

    public GuardedActions(List<Step> steps) {
        var retentionChanges = new HashMap<StreamId, StepId>();
        for (Step step : steps) {
            Action action = step.action();
            StreamId stream = action.stream();
            if (stream == null) {
                continue;
            }
            StepId retentionChange = retentionChanges.get(stream);
            if (retentionChange != null) {
                withSuspendedRetention.add(step.id());
            }
            if (action.settingChanges().contains(StreamEdit.toLimitsRetention())) {
                retentionChanges.put(stream, step.id());
            } else if (action.settingChanges().contains(StreamEdit.toInterestRetention())) {
                retentionChanges.remove(stream);
            } else if (retentionChange != null && action.is(Trait.CHANGES_REPLICAS)) {
                comparedEarly.putIfAbsent(retentionChange, action);
                notCompared.add(step.id());
            }
        }
    }

    /** Returns whether the step's stream has limits retention only for the time of the plan. */
    public boolean hasSuspendedRetention(Step step) {
        return withSuspendedRetention.contains(step.id());
    }

    /** Returns empty if no comparison precedes the step. */
    public Optional<Action> before(Step step) {
        return notCompared.contains(step.id())
                ? Optional.empty()
                : Optional.of(comparedEarly.getOrDefault(step.id(), step.action()));
    }
}
