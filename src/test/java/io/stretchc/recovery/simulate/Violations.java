package io.stretchc.recovery.simulate;

import java.util.function.Predicate;
import java.util.stream.Stream;

/** Matches violations by their cause and by the values that they name. */
final class Violations {
    private Violations() {}

    /** Matches a violation with this cause whose sentence names all of these servers, streams or numbers. */
    static Predicate<Violation> causedBy(ViolationCause cause, String... values) {
        return violation -> violation.cause() == cause && Stream.of(values).allMatch(violation.sentence()::contains);
    }
}
