package io.stretchc.recovery.simulate;

import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Searches one simulation for violations of a group of related safety rules. An instance is used once. */
abstract class SafetyCheck {
    final SimulationTrace trace;
    final List<Violation> violations = new ArrayList<>();

    /** The index of the step that is being checked; violations are reported at this step. */
    int step;

    private record Subject(SafetyRule rule, String name) {}

    private final Set<Subject> reportedSubjects = new HashSet<>();

    SafetyCheck(SimulationTrace trace) {
        this.trace = trace;
    }

    /** Adds every violation to {@link #violations}. */
    abstract void check();

    /** Returns the action of the current step. */
    Action action() {
        return trace.actions().get(step);
    }

    /** Returns the world before the current step. */
    World before() {
        return trace.before(step);
    }

    /** Returns the world after the current step. */
    World after() {
        return trace.before(step + 1);
    }

    void report(ViolationCause cause, String sentence) {
        report(cause, null, sentence);
    }

    void report(ViolationCause cause, @Nullable StreamId stream, String sentence) {
        violations.add(new Violation(step, cause, stream, sentence));
    }

    /** Reports a violation that lasts for several steps only at the first of them. */
    void reportOnce(ViolationCause cause, String subject, String sentence) {
        if (reportedSubjects.add(new Subject(cause.rule(), subject))) {
            report(cause, sentence);
        }
    }

    void reportOnce(ViolationCause cause, StreamId stream, String sentence) {
        if (reportedSubjects.add(new Subject(cause.rule(), stream.toString()))) {
            report(cause, stream, sentence);
        }
    }
}
