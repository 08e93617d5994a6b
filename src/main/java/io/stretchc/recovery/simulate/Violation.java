package io.stretchc.recovery.simulate;

import io.stretchc.recovery.steps.StreamId;
import org.jspecify.annotations.Nullable;

/**
 * A safety rule that a plan violates, with a counterexample.
 *
 * @param step the index of the step in the plan, from 0; the number of steps for a violation in the end state
 * @param stream the stream that the violation concerns; null if it concerns the meta group, a server or the whole plan
 * @param sentence the counterexample, for display
 */
public record Violation(int step, SafetyRule rule, @Nullable StreamId stream, String sentence) {
    /** Creates a violation that concerns no single stream. */
    public Violation(int step, SafetyRule law, String sentence) {
        this(step, law, null, sentence);
    }

    Violation atStep(int index) {
        return new Violation(index, rule, stream, sentence);
    }

    @Override
    public String toString() {
        return "step " + step + ", " + rule + ": " + sentence;
    }
}
