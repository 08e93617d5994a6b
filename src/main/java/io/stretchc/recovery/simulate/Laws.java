package io.stretchc.recovery.simulate;

import io.stretchc.recovery.steps.Action;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Laws that a plan must hold while it is carried out, and what breaks them. */
abstract class Laws {
    final Trace trace;
    final List<Violation> found = new ArrayList<>();
    /** The step that is looked at. */
    int step;

    private final Set<String> told = new HashSet<>();

    Laws(Trace trace) {
        this.trace = trace;
    }

    /** Looks for what breaks these laws. */
    abstract void check();

    Action action() {
        return trace.plan().get(step);
    }

    World before() {
        return trace.before(step);
    }

    World after() {
        return trace.before(step + 1);
    }

    void broken(SafetyRule law, String sentence) {
        found.add(new Violation(step, law, sentence));
    }

    /** Names only the first step that breaks a law for something. */
    void broken(SafetyRule law, Object about, String sentence) {
        if (told.add(law + " " + about)) {
            broken(law, sentence);
        }
    }
}
