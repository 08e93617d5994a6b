package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A plan carried out in the model, once, without interruption.
 *
 * @param actions the actions of the steps
 * @param worlds the worlds before the first step, and after each step that was carried out
 * @param failure the step that was refused or never answered; null if all were carried out
 */
record SimulationTrace(
        ExpectedEndState expected,
        List<Step> steps,
        List<Action> actions,
        SortedMap<StreamId, LossEntry> losses,
        List<World> worlds,
        @Nullable Violation failure) {
    static SimulationTrace simulate(World start, List<Step> steps, List<LossEntry> losses, ExpectedEndState expected) {
        List<Action> actions = steps.stream().map(Step::action).toList();
        var entries = new TreeMap<StreamId, LossEntry>();
        losses.forEach(e -> entries.put(e.id(), e));
        var worlds = new ArrayList<World>();
        worlds.add(start);
        Violation failure = null;
        for (int step = 0; step < actions.size() && failure == null; step++) {
            Outcome outcome = Effects.of(actions.get(step), worlds.get(step));
            if (outcome.fine()) {
                worlds.add(outcome.world());
            } else {
                failure = new Violation(step, SafetyRule.WORKS, actions.get(step).stream(), outcome.reason());
            }
        }
        return new SimulationTrace(expected, steps, actions, entries, worlds, failure);
    }

    World start() {
        return worlds.get(0);
    }

    World before(int step) {
        return worlds.get(step);
    }

    /** The number of steps that were carried out. */
    int completedSteps() {
        return worlds.size() - 1;
    }

    /** The number of steps that were tried, including one that failed. */
    int attemptedSteps() {
        return failure == null ? completedSteps() : completedSteps() + 1;
    }

    World end() {
        return worlds.get(completedSteps());
    }

    /** Returns whether the loss report says that copies of the stream are given up. */
    boolean reportsLossOf(StreamGroup stream) {
        LossEntry entry = losses.get(stream.id());
        return entry != null && !entry.fate().weaker();
    }

    /** The site that was lost; null when none was, or when it comes back. */
    @Nullable
    SiteName lostSite() {
        return expected.lostSite();
    }
}
