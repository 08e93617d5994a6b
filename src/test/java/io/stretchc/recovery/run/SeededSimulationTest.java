package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.fail;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs every operation with every technique under seeded faults; {@link SeededRun} states what must hold. The seed also
 * selects the operation. {@code -Dsimulation.seed=N} runs only that seed and shows the log of a failure, and {@code
 * -Dsimulation.runs=N} changes the number of seeds.
 */
@Tag("slow")
class SeededSimulationTest {
    private static final int ALL_RUNS = 2000;
    private static final int QUICK_RUNS = 500;
    private static final int REPEATED_RUNS = 30;

    @Test
    void everyRunReachesItsGoalInsideItsApproval() {
        Long onlySeed = Long.getLong("simulation.seed");
        if (onlySeed != null) {
            SeededRun run = SeededOperations.runOf(onlySeed);
            assertThatCode(run::run).as(run.cluster::log).doesNotThrowAnyException();
            return;
        }
        assertRunsPass(LongStream.range(0, Long.getLong("simulation.runs", QUICK_RUNS)));
    }

    @Test
    @Tag("exhaustive")
    void theRunsOfFurtherSeedsReachTheirGoalsInsideTheirApprovals() {
        assertRunsPass(LongStream.range(QUICK_RUNS, ALL_RUNS));
    }

    private static void assertRunsPass(LongStream seeds) {
        List<String> failures = seeds.mapToObj(SeededSimulationTest::findFailure)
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

    /** A change of the simulation must not make it harmless without anybody noticing. */
    @Test
    void theRunsContainEveryKindOfTrouble() throws Exception {
        var missing = new TreeSet<>(List.of(
                "* an application creates APP/",
                "* an application deletes APP/",
                "* an application creates the consumer",
                "* an application deletes the consumer",
                "* the meta group elects",
                "* APP/foo elects",
                "* emea_1 crashes",
                "* apply crashes",
                "< no answer",
                "successor: ",
                "> $JS.API.CONSUMER.DELETE.foo.watcher",
                "$ start "));
        for (long seed = 0; seed < QUICK_RUNS && !missing.isEmpty(); seed++) {
            SeededRun run = SeededOperations.runOf(seed);
            run.run();
            missing.removeIf(run.cluster.log()::contains);
        }

        assertThat(missing).isEmpty();
    }

    @Test
    void aSeedAlwaysGivesTheSameRun() throws Exception {
        var random = new Random(1);
        for (int i = 0; i < REPEATED_RUNS; i++) {
            long seed = random.nextInt(ALL_RUNS);
            SeededRun first = SeededOperations.runOf(seed);
            SeededRun second = SeededOperations.runOf(seed);

            first.run();
            second.run();

            assertThat(second.cluster.log()).as("seed %d", seed).isEqualTo(first.cluster.log());
            assertThat(second.cluster.journal).as("seed %d", seed).isEqualTo(first.cluster.journal);
        }
    }
}
