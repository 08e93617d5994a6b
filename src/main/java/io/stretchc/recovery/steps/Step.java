package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.json.Key;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step of a plan. When its result holds already, there is nothing to do, so every step can be repeated. A step without conditions after it, such as a person's consent, leaves nothing to observe in the cluster, and is never skipped because of an observation.
 *
 * @param before the conditions that must hold right before the call
 * @param after the conditions that must hold in the end, observed in the cluster and not taken from a reply
 * @param within the time limit for these conditions, in whole seconds
 * @param undo how to undo it; null when it cannot be undone
 * @param reason why the step is there, at this place
 */
public record Step(
        @JsonProperty("id") @Key(pattern = "[A-Za-z0-9_.~-]+")
        StepId id,

        @JsonProperty("action") Action action,
        @JsonProperty("before") @Key(mayBeEmpty = true) List<Condition> before,
        @JsonProperty("after") @Key(mayBeEmpty = true) List<Condition> after,
        @JsonProperty("within_seconds") Duration within,
        @JsonProperty("risk") Risk risk,
        @JsonProperty("undo") @Nullable String undo,
        @JsonProperty("by_hand") ByHand byHand,
        @JsonProperty("reason") @Key(mayBeEmpty = true) String reason) {
    public Step {
        if (byHand.commands().size() != action.commands().size()) {
            throw new IllegalArgumentException("a step lacks the commands for doing it by hand");
        }
    }

    /** The command line with this purpose; only for a kind that has one. */
    public String command(NatsCommand name) {
        return byHand.commands().get(action.commands().indexOf(name));
    }
}
