package io.stretchc.recovery.simulate;

import io.stretchc.recovery.steps.Action;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Laws that a plan must hold while it is carried out, and what breaks them. */
abstract class SafetyCheck {
    final SimulationTrace trace;
    final List<Violation> violations = new ArrayList<>();
    /** The step that is looked at. */
    int step;

    private final Set<String> reportedSubjects = new HashSet<>();

    SafetyCheck(SimulationTrace trace) {
        this.trace = trace;
    }

    /** Looks for what breaks these laws. */
    abstract void check();

    Action action() {
        return trace.actions().get(step);
    }

    World before() {
        return trace.before(step);
    }

    World after() {
        return trace.before(step + 1);
    }

    void report(SafetyRule rule, String sentence) {
        violations.add(new Violation(step, rule, sentence));
    }

    /** Names only the first step that breaks a law for something. */
    void reportOnce(SafetyRule rule, Object subject, String sentence) {
        if (reportedSubjects.add(rule + " " + subject)) {
            report(rule, sentence);
        }
    }
}
