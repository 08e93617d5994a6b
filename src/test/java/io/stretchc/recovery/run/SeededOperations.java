package io.stretchc.recovery.run;

import io.stretchc.recovery.plan.PlannedScenario;
import java.util.List;

/** Maps seeds to operations: consecutive seeds go through every scenario on every version for which it has a plan. */
final class SeededOperations {
    /** Arbiters with an unknown name, arbiters, stand-ins and a rescue, and the versions in which details differ. */
    private static final List<String> VERSIONS =
            List.of("2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.10", "2.15.3");

    private static final List<PlannedScenario> OPERATIONS = PlannedScenario.WORDS.stream()
            .flatMap(scenario -> VERSIONS.stream()
                    .filter(version -> InterruptionTest.hasPlan(scenario, version))
                    .map(version -> PlannedScenario.of(scenario, version)))
            .toList();

    private SeededOperations() {}

    static PlannedScenario of(long seed) {
        return OPERATIONS.get(Math.floorMod(seed, OPERATIONS.size()));
    }

    static SeededRun runOf(long seed) {
        return new SeededRun(of(seed), seed);
    }

    static String describe(long seed) {
        return of(seed).word() + " on " + of(seed).plan().version();
    }
}
