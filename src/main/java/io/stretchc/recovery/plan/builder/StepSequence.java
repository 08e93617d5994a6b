package io.stretchc.recovery.plan.builder;

import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The steps of a plan in execution order, with unique ids. */
final class StepSequence {
    private static final Pattern ILLEGAL_ID_CHARACTER = Pattern.compile("[^\\w.-]");

    private final ProjectedState projected;
    private final List<Step> steps = new ArrayList<>();
    private final Set<String> usedIds = new HashSet<>();

    StepSequence(ProjectedState projected) {
        this.projected = projected;
    }

    StepDraft draft(String baseId, Action action) {
        return new StepDraft(this, baseId, action);
    }

    void add(Step step) {
        steps.add(step);
        step.action().restartedServers().forEach(projected::recordRestart);
    }

    List<Step> steps() {
        return Collections.unmodifiableList(steps);
    }

    /** Calls the consumer for each existing step. Steps that it adds are inserted directly after that step. */
    void insertAfterEach(Consumer<Step> addFollowingSteps) {
        List<Step> existing = List.copyOf(steps);
        steps.clear();
        for (Step step : existing) {
            steps.add(step);
            addFollowingSteps.accept(step);
        }
    }

    /** Takes steps out of the sequence, and calls {@code addSteps} where the step {@code position} ends. */
    void replaceAt(Step position, Set<Step> removed, Runnable addSteps) {
        insertAfterEach(step -> {
            if (removed.contains(step)) {
                steps.remove(steps.size() - 1);
            }
            if (step.equals(position)) {
                addSteps.run();
            }
        });
    }

    /** Returns an id that no other step has, by appending {@code ~2}, {@code ~3} and so on if necessary. */
    StepId allocateId(String baseId) {
        String sanitized = ILLEGAL_ID_CHARACTER.matcher(baseId).replaceAll("_");
        String id = sanitized;
        for (int suffix = 2; !usedIds.add(id); suffix++) {
            id = sanitized + "~" + suffix;
        }
        return new StepId(id);
    }
}
