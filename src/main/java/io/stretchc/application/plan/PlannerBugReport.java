package io.stretchc.application.plan;

import io.stretchc.cluster.status.NextStep;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.simulate.UnsafePlanException;
import io.stretchc.recovery.simulate.Violation;
import java.util.ArrayList;
import java.util.List;

/** Tells the operator that the planner created an unsafe plan, and which safety rules it violates. */
final class PlannerBugReport {
    private static final String REQUEST =
            "Please report this, with the topology and the snapshot that `stretchc observe -o FILE` writes.";

    private PlannerBugReport() {}

    static List<String> lines(UnsafePlanException bug) {
        var lines = new ArrayList<String>();
        lines.add("stretchc: this is a bug in stretchc, not in your input. Its plan to "
                + Messages.quote(bug.plan().scenario().title()) + " violates a safety rule, so the plan is not shown.");
        for (Violation violation : bug.violations()) {
            lines.add("  " + violation.rule() + ", " + locate(violation, bug.plan()) + ": "
                    + Messages.sanitizeSentence(violation.sentence()));
        }
        lines.add(REQUEST);
        return lines;
    }

    /** Returns the report as a step of {@code status}, which must still show the state of the cluster. */
    static NextStep asNextStep(UnsafePlanException bug) {
        return NextStep.manual("No plan can be recommended, because of a bug in stretchc: its plan to "
                + Messages.quote(bug.plan().scenario().title()) + " violates the safety rule "
                + bug.violations().get(0).rule() + ". " + REQUEST);
    }

    private static String locate(Violation violation, Plan plan) {
        if (violation.step() >= plan.steps().size()) {
            return "the end";
        }
        return "step " + Messages.quote(plan.steps().get(violation.step()).id().text());
    }
}
