package io.stretchc.render.plan;

import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.steps.Step;
import io.stretchc.render.PlanView;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Summarises how far a run of a plan has got with some of its steps. */
public final class RunProgress {
    private RunProgress() {}

    /**
     * Returns the combined state of the steps, or null if the view shows no run. A stop at any step wins, a mix of done
     * and skipped steps counts as skipped, and any other mix counts as running.
     */
    public static @Nullable StepState combinedState(List<Step> steps, PlanView view) {
        if (view.states() == null) {
            return null;
        }
        Set<StepState> states = EnumSet.noneOf(StepState.class);
        steps.forEach(step -> states.add(Objects.requireNonNull(view.stateOf(step.id()))));
        if (states.contains(StepState.STOPPED)) {
            return StepState.STOPPED;
        }
        if (states.equals(EnumSet.of(StepState.DONE, StepState.SKIPPED))) {
            return StepState.SKIPPED;
        }
        return states.size() == 1 ? states.iterator().next() : StepState.RUNNING;
    }

    /** Describes the progress of the steps, or returns an empty string if the view shows no run. */
    public static String describe(List<Step> steps, PlanView view) {
        StepState state = combinedState(steps, view);
        if (state == null) {
            return "";
        }
        long done = count(steps, StepState.DONE, view);
        long skipped = count(steps, StepState.SKIPPED, view);
        String counts = done + " of " + steps.size() + " done" + (skipped == 0 ? "" : ", " + skipped + " skipped");
        return switch (state) {
            case TO_DO -> "to do";
            case RUNNING -> steps.size() == 1 ? "running" : counts;
            case DONE -> "done";
            case STOPPED -> steps.size() == 1 ? "stopped here" : "stopped, " + counts;
            case SKIPPED -> done == 0 ? "skipped" : counts;
        };
    }

    private static long count(List<Step> steps, StepState state, PlanView view) {
        return steps.stream().filter(step -> view.stateOf(step.id()) == state).count();
    }
}
