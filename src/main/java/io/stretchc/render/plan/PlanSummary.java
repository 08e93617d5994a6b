package io.stretchc.render.plan;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Step;
import io.stretchc.render.Screen;
import io.stretchc.render.plan.PlanChange.Kind;
import java.util.ArrayList;
import java.util.List;

/** The parts of a plan that an operator must see before approving it, for {@code plan}, {@code show} and {@code apply}. */
public final class PlanSummary {
    /** The number of rows of each table, and of changes of each kind, in text that is not the full plan. */
    public static final int MAX_TEXT_ROWS = 20;

    private PlanSummary() {}

    /** Returns a line such as {@code Plan: 2 to add, 1 to change, 0 to delete, 3 servers to restart.} */
    public static String headline(Plan plan) {
        if (plan.isEmpty()) {
            return "No changes.";
        }
        PlanChanges changes = PlanChanges.of(plan);
        long replaced = changes.count(Kind.REPLACE);
        var counts = new ArrayList<String>();
        counts.add((changes.count(Kind.ADD) + replaced) + " to add");
        counts.add(changes.count(Kind.CHANGE) + " to change");
        counts.add((changes.count(Kind.DELETE) + replaced) + " to delete");
        if (changes.count(Kind.RESTART) > 0) {
            counts.add(Messages.formatCount(changes.count(Kind.RESTART), "server") + " to restart");
        }
        if (changes.count(Kind.MOVE_LEADER) > 0) {
            counts.add(Messages.formatCount(changes.count(Kind.MOVE_LEADER), "leader") + " to move");
        }
        return "Plan: " + String.join(", ", counts) + ".";
    }

    /**
     * Renders the section "Data at risk" as text: its heading, and the largest streams and consumers as tables. The
     * lines are wrapped for the screen, and the last one ends with a line break.
     */
    public static String dataAtRisk(Plan plan, Screen screen) {
        return new TextPlanLosses(plan, screen, MAX_TEXT_ROWS).render();
    }

    /** Says how many steps the plan has, and which is the first that is irreversible. */
    public static String describeSteps(Plan plan) {
        List<Step> steps = plan.steps();
        String count = Messages.formatCount(steps.size(), "step");
        for (int i = 0; i < steps.size(); i++) {
            if (plan.isPointOfNoReturn(steps.get(i))) {
                return count + ". The first irreversible one is step " + (i + 1) + ": "
                        + Messages.escapeControls(
                                plan.withAccountNames(steps.get(i).action().title())) + ".";
            }
        }
        return count + ", none irreversible.";
    }
}
