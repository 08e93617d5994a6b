package io.stretchc.recovery.simulate;

import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.Topology;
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
 * The worlds that a plan passes through when it is applied once, without interruption.
 *
 * @param actions the actions of the steps
 * @param worlds the world before the first step, and after each completed step
 * @param failure the violation of the step that was refused or never answered; null if all steps completed
 */
record SimulationTrace(
        ExpectedEndState expected,
        OwnerScope owners,
        List<Step> steps,
        List<Action> actions,
        SortedMap<StreamId, LossEntry> losses,
        List<World> worlds,
        @Nullable Violation failure) {
    static SimulationTrace simulate(
            World start, List<Step> steps, List<LossEntry> losses, ExpectedEndState expected, OwnerScope owners) {
        List<Action> actions = steps.stream().map(Step::action).toList();
        var entries = new TreeMap<StreamId, LossEntry>();
        losses.forEach(e -> entries.put(e.id(), e));
        var worlds = new ArrayList<World>();
        worlds.add(start);
        Violation failure = null;
        for (int step = 0; step < actions.size() && failure == null; step++) {
            Outcome outcome = ActionEffects.apply(actions.get(step), worlds.get(step));
            if (outcome.isSuccess()) {
                worlds.add(outcome.world());
            } else {
                failure = new Violation(
                        step, outcome.cause().orElseThrow(), actions.get(step).stream(), outcome.reason());
            }
        }
        return new SimulationTrace(expected, owners, steps, actions, entries, worlds, failure);
    }

    World start() {
        return worlds.get(0);
    }

    World before(int step) {
        return worlds.get(step);
    }

    int completedSteps() {
        return worlds.size() - 1;
    }

    /** Returns the number of completed steps, plus the one that failed. */
    int attemptedSteps() {
        return failure == null ? completedSteps() : completedSteps() + 1;
    }

    World end() {
        return worlds.get(completedSteps());
    }

    /** Returns the streams at the start that the topology does not declare absent. */
    List<StreamGroup> streamsToKeep() {
        Topology topology = start().declared().topology();
        var streams = new TreeMap<>(start().streams());
        if (topology != null) {
            topology.absentStreams().forEach(absent -> streams.remove(StreamId.of(absent)));
        }
        return List.copyOf(streams.values());
    }

    /** Returns whether the loss report says that replicas of the stream are given up. */
    boolean reportsLossOf(StreamGroup stream) {
        LossEntry entry = losses.get(stream.id());
        return entry != null && !entry.impact().isReducedRedundancy();
    }

    /** Returns the site that is unreachable throughout the plan; null if there is none. */
    @Nullable
    SiteName lostSite() {
        return expected.lostSite();
    }
}
