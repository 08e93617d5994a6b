package io.stretchc.recovery.repair;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ByHand;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One occurrence of a {@link Defect}, and what is done about it next. The actions run in order, as one call, and are all
 * prepared from the same snapshot. After a failure, the remaining actions on the same stream are left out.
 *
 * @param cause what the detector has checked, as a clause to follow "because"; the note adds the stream or server
 * @param effectTime how long the next call waits for the effect; null for the time that the actions themselves need
 * @param step the step under which the journal records the repair; null for that of the {@link RepairSite}
 */
public record Repair(
        String cause,
        List<Action> actions,
        @Nullable Duration effectTime,
        @Nullable Step step) {
    public Repair {
        if (actions.isEmpty()) {
            throw new IllegalArgumentException("a remedy has no action");
        }
        actions = List.copyOf(actions);
    }

    public static Repair of(String cause, Action... actions) {
        return new Repair(cause, List.of(actions), null, null);
    }

    /** Returns empty if there are no actions. */
    public static Optional<Repair> ofAny(String cause, List<? extends Action> actions) {
        return actions.isEmpty() ? Optional.empty() : Optional.of(new Repair(cause, List.copyOf(actions), null, null));
    }

    public Repair withEffectTime(Duration time) {
        return new Repair(cause, actions, time, step);
    }

    public Repair onBehalfOf(Step other) {
        return new Repair(cause, actions, effectTime, other);
    }

    /** Returns the actions as steps that take the place of a stalled one, for the checks of steps. */
    public List<Step> steps(Step stalled) {
        return actions.stream().map(action -> asStep(action, stalled)).toList();
    }

    /** Does the same with the {@linkplain Action#simulatedActions actions that the simulator models}. */
    public List<Step> simulatedSteps(Step stalled) {
        return actions.stream()
                .flatMap(action -> action.simulatedActions().stream())
                .map(action -> asStep(action, stalled))
                .toList();
    }

    private Step asStep(Action action, Step stalled) {
        return new Step(
                new StepId("repair-of-" + stalled.id()),
                action,
                List.of(),
                List.of(),
                stalled.within(),
                stalled.risk(),
                stalled.undo(),
                new ByHand(Collections.nCopies(action.commands().size(), "nats"), ""),
                cause);
    }

    /**
     * Names what is repaired: the streams of the actions, or else their server. An action on the meta group can also serve
     * the stream of the step at which the defect was found.
     */
    public String subject(Step site) {
        List<String> streams = actions.stream()
                .flatMap(action -> Stream.ofNullable(action.stream()))
                .map(StreamId::path)
                .distinct()
                .toList();
        if (!streams.isEmpty()) {
            return (streams.size() == 1 ? "stream " : "streams ") + Messages.format("%s", streams);
        }
        return actions.stream()
                .flatMap(action -> Stream.ofNullable(action.restartedServer()))
                .findFirst()
                .map(server -> "server " + Messages.quote(server))
                .or(() -> Optional.ofNullable(Objects.requireNonNullElse(step, site).action().stream())
                        .map(stream -> "stream " + Messages.quote(stream.path())))
                .orElse("the meta group");
    }
}
