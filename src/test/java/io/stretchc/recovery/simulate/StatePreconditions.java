package io.stretchc.recovery.simulate;

import java.util.List;
import java.util.stream.Stream;

/** Lets tests in other packages recognise the refusal for an unmet {@link StatePrecondition}. */
public final class StatePreconditions {
    private StatePreconditions() {}

    /** Returns the sentences, one of which such a refusal contains. */
    public static List<String> problems() {
        return Stream.of(StatePrecondition.values())
                .map(StatePrecondition::problem)
                .toList();
    }
}
