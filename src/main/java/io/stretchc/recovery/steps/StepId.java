package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonValue;

/** Identifies a step within its plan, such as {@code remove-us_1}. Planning again gives the step the same id. */
public record StepId(@JsonValue String text) implements Comparable<StepId> {
    @Override
    public int compareTo(StepId other) {
        return text.compareTo(other.text);
    }

    @Override
    public String toString() {
        return text;
    }
}
