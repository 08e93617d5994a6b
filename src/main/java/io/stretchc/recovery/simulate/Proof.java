package io.stretchc.recovery.simulate;

import java.util.Comparator;
import java.util.List;

/**
 * The result of simulating a plan.
 *
 * @param violations the violations of safety rules, sorted by step; empty if the plan is safe
 * @param prefixes the number of prefixes of the plan that were checked, including the empty one
 */
public record Proof(List<Violation> violations, int prefixes) {
    public Proof {
        violations = violations.stream()
                .sorted(Comparator.comparingInt(Violation::step)
                        .thenComparing(Violation::rule)
                        .thenComparing(Violation::sentence))
                .distinct()
                .toList();
    }

    /** Returns whether the plan violates no safety rule. */
    public boolean holds() {
        return violations.isEmpty();
    }
}
