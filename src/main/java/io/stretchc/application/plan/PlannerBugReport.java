package io.stretchc.application.plan;

import io.stretchc.cluster.status.NextStep;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.simulate.UnsafePlanException;
import io.stretchc.recovery.simulate.Violation;
import io.stretchc.render.ErrorText;
import io.stretchc.render.Screen;
import java.util.List;
import java.util.stream.Collectors;

/** Tells the operator that the planner created an unsafe plan, and which safety rules it violates. */
final class PlannerBugReport {
    private static final String REQUEST =
            "Please report this bug. Attach the topology and a snapshot from `stretchc observe -o FILE`.";

    private PlannerBugReport() {}

    static List<String> lines(UnsafePlanException bug) {
        String violations = bug.violations().stream()
                .map(violation -> "\n  " + violation.rule() + ", " + locate(violation, bug.plan()) + ": "
                        + Messages.sanitizeSentence(violation.sentence()))
                .collect(Collectors.joining());
        String message = Messages.format("""
                    the generated plan is unsafe; this is a bug in stretchc, not in your input

                    The plan `%s` was discarded. It violates these safety rules:%s

                    %s""", bug.plan().title(), violations, REQUEST);
        return ErrorText.render(message, Screen.FILE).lines().toList();
    }

    /** Returns the report as a step of {@code status}, which must still show the state of the cluster. */
    static NextStep asNextStep(UnsafePlanException bug) {
        return NextStep.manual("No plan can be recommended, because of a bug in stretchc: the plan "
                + Messages.quote(bug.plan().title()) + " violates the safety rule "
                + bug.violations().get(0).rule() + ". " + REQUEST);
    }

    private static String locate(Violation violation, Plan plan) {
        if (violation.step() >= plan.steps().size()) {
            return "at the end";
        }
        return "step " + Messages.quote(plan.steps().get(violation.step()).id().text());
    }
}
