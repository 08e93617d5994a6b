package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Stored;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One step of a plan: an action with its preconditions and postconditions.
 *
 * <p>If the postconditions already hold, there is nothing to do, so every step can be repeated. A step without
 * postconditions, such as the operator's confirmation, leaves nothing to observe and is never skipped because of an
 * observation.
 *
 * @param before the conditions that must hold immediately before the action
 * @param after the conditions that must hold afterwards; they are observed in the cluster, not taken from a reply
 * @param within the timeout in whole seconds, from the beginning of the step; {@code StepWatchdog} restarts it on progress
 * @param undo how to undo the step, or null if it is irreversible
 * @param byHand how the operator performs the step without stretchc
 * @param reason why the plan has the step at this position
 * @param previousValue the placement or the replica count that the step replaces, as a plan's summary shows
 *     them; null for other steps, and in plans of earlier versions
 * @param targetCreated when the stream or consumer was created that the step deletes or changes irreversibly, which tells
 *     it from a later one of the same name; null for other steps, and if it is unknown
 * @param targetGroup the name of that target's Raft group, which does so even after a restart; null likewise
 */
public record Step(
        @JsonProperty("id") @Stored(pattern = "[A-Za-z0-9_.~-]+")
        StepId id,

        @JsonProperty("action") Action action,
        @JsonProperty("before") @Stored(mayBeEmpty = true) List<Condition> before,
        @JsonProperty("after") @Stored(mayBeEmpty = true) List<Condition> after,
        @JsonProperty("within_seconds") Duration within,
        @JsonProperty("risk") Risk risk,
        @JsonProperty("undo") @Nullable String undo,
        @JsonProperty("by_hand") ByHand byHand,
        @JsonProperty("reason") @Stored(mayBeEmpty = true) String reason,

        @JsonProperty("previous_value") @Stored(optional = true) @Nullable
        String previousValue,

        @JsonProperty("target_created") @Stored(optional = true) @Nullable
        Instant targetCreated,

        @JsonProperty("target_group") @Stored(optional = true) @Nullable
        String targetGroup) {
    public Step {
        // Which changes of a stream have a command depends on the version of stretchc that made the plan.
        int count = byHand.commands().size();
        boolean isComplete = action instanceof StreamAction.EditStream
                ? count <= 1
                : count == action.commands().size();
        if (!isComplete && !(count == 0 && UnsafeMove.isMove(action))) {
            throw new IllegalArgumentException("a step lacks the commands for doing it by hand");
        }
    }

    /** Creates a step for whichever stream or consumer has the name of its target. */
    public Step(
            StepId id,
            Action action,
            List<Condition> before,
            List<Condition> after,
            Duration within,
            Risk risk,
            @Nullable String undo,
            ByHand byHand,
            String reason,
            @Nullable String previousValue) {
        this(id, action, before, after, within, risk, undo, byHand, reason, previousValue, null, null);
    }

    /** Creates a step that replaces no value. */
    public Step(
            StepId id,
            Action action,
            List<Condition> before,
            List<Condition> after,
            Duration within,
            Risk risk,
            @Nullable String undo,
            ByHand byHand,
            String reason) {
        this(id, action, before, after, within, risk, undo, byHand, reason, null);
    }

    /** Returns this step as one that cannot be undone, with a sentence that says why. */
    public Step asIrreversible(String why) {
        return new Step(
                id,
                action,
                before,
                after,
                within,
                Risk.IRREVERSIBLE,
                null,
                byHand,
                reason + " " + why,
                previousValue,
                targetCreated,
                targetGroup);
    }

    Step withByHand(ByHand other) {
        return new Step(
                id,
                action,
                before,
                after,
                within,
                risk,
                undo,
                other,
                reason,
                previousValue,
                targetCreated,
                targetGroup);
    }

    Step withTarget(Instant created, @Nullable String group) {
        return new Step(id, action, before, after, within, risk, undo, byHand, reason, previousValue, created, group);
    }

    /** Returns the command line with the given purpose, which must be one of the action's {@link Action#commands()}. */
    public String command(NatsCommand purpose) {
        return byHand.commands().get(action.commands().indexOf(purpose));
    }
}
