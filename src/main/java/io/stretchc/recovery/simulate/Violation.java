package io.stretchc.recovery.simulate;

import io.stretchc.language.diag.Issue;
import io.stretchc.language.diag.Severity;
import io.stretchc.recovery.steps.StreamId;
import org.jspecify.annotations.Nullable;

/**
 * A safety rule that a plan violates, with a counterexample.
 *
 * @param step the index of the step in the plan, from 0; the number of steps for a violation in the end state
 * @param cause how the rule is violated; null only from another {@link PlanVerifier.Prover} than the simulator
 * @param stream the stream that the violation concerns; null if it concerns the meta group, a server or the whole plan
 * @param sentence the counterexample, for display
 */
public record Violation(
        int step,
        SafetyRule rule,
        @Nullable ViolationCause cause,
        @Nullable StreamId stream,
        String sentence) implements Issue {
    Violation(int step, ViolationCause cause, @Nullable StreamId stream, String sentence) {
        this(step, cause.rule(), cause, stream, sentence);
    }

    /** Creates a violation without a specific cause or stream. */
    public Violation(int step, SafetyRule rule, String sentence) {
        this(step, rule, /* cause= */ null, /* stream= */ null, sentence);
    }

    Violation atStep(int index) {
        return new Violation(index, rule, cause, stream, sentence);
    }

    @Override
    public Severity severity() {
        return Severity.ERROR;
    }

    @Override
    public String subject() {
        return "step " + step + ", " + rule;
    }

    @Override
    public String text() {
        return sentence;
    }

    @Override
    public String toString() {
        return describe();
    }
}
