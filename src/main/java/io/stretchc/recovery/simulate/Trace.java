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
 * @param plan the actions of the steps
 * @param worlds the worlds before the first step, and after each step that was carried out
 * @param failed the step that was refused or never answered; null if all were carried out
 */
record Trace(
        ExpectedEndState target,
        List<Step> steps,
        List<Action> plan,
        SortedMap<StreamId, LossEntry> losses,
        List<World> worlds,
        @Nullable Violation failed) {
    static Trace of(World start, List<Step> steps, List<LossEntry> losses, ExpectedEndState target) {
        List<Action> plan = steps.stream().map(Step::action).toList();
        var entries = new TreeMap<StreamId, LossEntry>();
        losses.forEach(e -> entries.put(e.id(), e));
        var worlds = new ArrayList<World>();
        worlds.add(start);
        Violation failed = null;
        for (int step = 0; step < plan.size() && failed == null; step++) {
            Outcome outcome = Effects.of(plan.get(step), worlds.get(step));
            if (outcome.fine()) {
                worlds.add(outcome.world());
            } else {
                failed = new Violation(step, SafetyRule.WORKS, outcome.reason());
            }
        }
        return new Trace(target, steps, plan, entries, worlds, failed);
    }

    World start() {
        return worlds.get(0);
    }

    World before(int step) {
        return worlds.get(step);
    }

    /** The number of steps that were carried out. */
    int done() {
        return worlds.size() - 1;
    }

    /** The number of steps that were tried, including one that failed. */
    int tried() {
        return failed == null ? done() : done() + 1;
    }

    World end() {
        return worlds.get(done());
    }

    /** Returns whether the loss report says that copies of the stream are given up. */
    boolean givesUp(StreamGroup stream) {
        LossEntry entry = losses.get(stream.id());
        return entry != null && !entry.fate().weaker();
    }

    /** The site that was lost; null when none was, or when it comes back. */
    @Nullable
    SiteName lost() {
        return target.lost();
    }
}
