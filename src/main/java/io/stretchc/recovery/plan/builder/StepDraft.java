package io.stretchc.recovery.plan.builder;

import com.google.errorprone.annotations.CheckReturnValue;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step that is not in the plan yet. The step factories fill in what is the same for every use, and the scenario
 * planner adds the reason, which appends the step to the plan. A new draft has no conditions, is safe, has nothing to
 * undo, and has the default timeout of its action.
 */
@CheckReturnValue
public final class StepDraft {
    private final StepSequence sequence;
    private final String baseId;
    private final Action action;
    private final List<Condition> preconditions = new ArrayList<>();
    private final List<Condition> postconditions = new ArrayList<>();
    private Duration timeout;
    private Risk risk = Risk.SAFE;
    private @Nullable String undo = "nothing to undo";
    private ByHand manualInstructions = new ByHand("");
    private @Nullable String previousValue;
    private @Nullable Instant targetCreated;
    private @Nullable String targetGroup;

    StepDraft(StepSequence sequence, String baseId, Action action) {
        this.sequence = sequence;
        this.baseId = baseId;
        this.action = action;
        timeout = StepTimeouts.defaultFor(action);
    }

    /** Adds conditions that must hold before the action is executed. */
    public StepDraft requires(Condition... conditions) {
        return requires(List.of(conditions));
    }

    public StepDraft requires(List<Condition> conditions) {
        preconditions.addAll(conditions);
        return this;
    }

    /** Adds conditions that must hold for the step to be complete. */
    StepDraft ensures(Condition... conditions) {
        return ensures(List.of(conditions));
    }

    StepDraft ensures(List<Condition> conditions) {
        postconditions.addAll(conditions);
        return this;
    }

    /** Records the value that the step replaces, for the summary of the plan. */
    StepDraft replaces(String value) {
        previousValue = value;
        return this;
    }

    /** Binds the step to a stream that the snapshot of the planner leaves out. */
    StepDraft targets(StreamState stream) {
        targetCreated = stream.live().latestCreation();
        targetGroup = stream.live().raftGroup();
        return this;
    }

    StepDraft timeout(Duration limit) {
        timeout = limit;
        return this;
    }

    public StepDraft safe(String howToUndo) {
        return withRisk(Risk.SAFE, howToUndo);
    }

    public StepDraft disruptive(String howToUndo) {
        return withRisk(Risk.DISRUPTIVE, howToUndo);
    }

    /** Marks the step as impossible to undo. The first such step is the plan's point of no return. */
    public StepDraft irreversible() {
        return withRisk(Risk.IRREVERSIBLE, null);
    }

    private StepDraft withRisk(Risk newRisk, @Nullable String howToUndo) {
        risk = newRisk;
        undo = howToUndo;
        return this;
    }

    /**
     * Says how an operator performs the step without {@code apply}.
     *
     * @param instruction what to expect from the commands, or what to do if there are none
     */
    StepDraft manually(String instruction, String... commands) {
        manualInstructions = new ByHand(List.of(commands), instruction);
        return this;
    }

    /** Appends the step to the plan. Conditions about an empty list of servers are dropped. */
    public void addWithReason(String reason) {
        sequence.add(new Step(
                sequence.allocateId(baseId),
                action,
                withoutEmpty(preconditions),
                withoutEmpty(postconditions),
                timeout,
                risk,
                undo,
                manualInstructions,
                reason,
                previousValue,
                targetCreated,
                targetGroup));
    }

    private static List<Condition> withoutEmpty(List<Condition> conditions) {
        return conditions.stream().filter(condition -> !condition.isEmpty()).toList();
    }
}
