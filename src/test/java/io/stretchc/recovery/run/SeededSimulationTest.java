package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.fail;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Runs every operation with every technique under seeded faults; {@link SeededRun} states what must hold. The seed also
 * selects the operation. {@code -Dsimulation.seed=N} runs only that seed and shows the log of a failure, and {@code
 * -Dsimulation.runs=N} changes the number of seeds.
 */
class SeededSimulationTest {
    private static final int DEFAULT_RUNS = 2000;
    private static final int REPEATED_RUNS = 30;

    @Test
    void everyRunReachesItsGoalInsideItsApproval() {
        Long onlySeed = Long.getLong("simulation.seed");
        if (onlySeed != null) {
            SeededRun run = SeededOperations.runOf(onlySeed);
            assertThatCode(run::run).as(run.cluster::log).doesNotThrowAnyException();
            return;
        }
        List<String> failures = LongStream.range(0, Long.getLong("simulation.runs", DEFAULT_RUNS))
                .mapToObj(SeededSimulationTest::findFailure)
                .flatMap(Optional::stream)
                .toList();
        if (!failures.isEmpty()) {
            fail(String.join("\n", failures));
        }
    }

    private static Optional<String> findFailure(long seed) {
        try {
            SeededOperations.runOf(seed).run();
            return Optional.empty();
        } catch (Exception | AssertionError e) {
            return Optional.of(describeFailure(seed, e));
        }
    }

    private static String describeFailure(long seed, Throwable failure) {
        return """
                seed %d (%s): %s
                  To run it alone, with its log: mvn -B test -Dtest=SeededSimulationTest -Dsimulation.seed=%d""".formatted(
                seed, SeededOperations.describe(seed), failure.toString().replace('\n', ' '), seed);
    }

    @Test
    void aSeedAlwaysGivesTheSameRun() throws Exception {
        var random = new Random(1);
        for (int i = 0; i < REPEATED_RUNS; i++) {
            long seed = random.nextInt(DEFAULT_RUNS);
            SeededRun first = SeededOperations.runOf(seed);
            SeededRun second = SeededOperations.runOf(seed);

            first.run();
            second.run();

            assertThat(second.cluster.log()).as("seed %d", seed).isEqualTo(first.cluster.log());
            assertThat(second.cluster.journal).as("seed %d", seed).isEqualTo(first.cluster.journal);
        }
    }
}
