package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.PlannedScenario;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.description.Description;
import org.assertj.core.description.LazyTextDescription;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs every plan on every kind of nats-server version against the simulated cluster. A run that is killed at any point
 * and resumed with its journal, at once or minutes later, must reach the same end as an uninterrupted one.
 */
@Tag("slow")
class InterruptionTest {
    private static final List<String> VERSIONS =
            List.of("2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.0", "2.14.10", "2.15.3");

    /** One version each with arbiters, stand-ins and a rescue. */
    private static final List<String> TECHNIQUE_VERSIONS = List.of("2.10.27", "2.12.15", "2.15.3");

    /** At once, and after a rescue has expired. */
    private static final List<Duration> RESUME_DELAYS = List.of(Duration.ZERO, Duration.ofMinutes(10));

    private static final int SAMPLES = 6;

    static Stream<Arguments> plans() {
        return plansOn(VERSIONS, (scenario, version) -> true);
    }

    static Stream<Arguments> sampleOfPlans() {
        return plansOn(VERSIONS, InterruptionTest::isInSample);
    }

    private static Stream<Arguments> plansOn(List<String> versions, BiPredicate<String, String> selection) {
        return PlannedScenario.WORDS.stream()
                .flatMap(scenario -> versions.stream()
                        .filter(version -> hasPlan(scenario, version) && selection.test(scenario, version))
                        .map(version -> Arguments.of(scenario, version)));
    }

    /** There is no temporary failover on versions that need stand-ins, and no upgrade from the newest version. */
    static boolean hasPlan(String scenario, String version) {
        return switch (scenario) {
            case "bridge" -> !List.of("2.12.15", "2.14.10").contains(version);
            case "upgrade" -> !version.equals("2.15.3");
            default -> true;
        };
    }

    /** The sample has every kind of plan on one of {@link #TECHNIQUE_VERSIONS}, in turn, and a recovery on each. */
    private static boolean isInSample(String scenario, String version) {
        List<String> versions =
                TECHNIQUE_VERSIONS.stream().filter(v -> hasPlan(scenario, v)).toList();
        if (scenario.equals("recover")) {
            return versions.contains(version);
        }
        return version.equals(versions.get(PlannedScenario.WORDS.indexOf(scenario) % versions.size()));
    }

    @Nested
    class SampleOfPlans extends PlanChecks {
        @Override
        boolean selects(String scenario, String version) {
            return isInSample(scenario, version);
        }
    }

    @Nested
    @Tag("exhaustive")
    class RemainingPlans extends PlanChecks {
        @Override
        boolean selects(String scenario, String version) {
            return !isInSample(scenario, version);
        }
    }

    /** The tests that run for each selected plan. */
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class PlanChecks {
        abstract boolean selects(String scenario, String version);

        Stream<Arguments> selectedPlans() {
            return plansOn(VERSIONS, this::selects);
        }

        Stream<Arguments> selectedPlansOfEachTechnique() {
            return plansOn(TECHNIQUE_VERSIONS, this::selects);
        }

        @ParameterizedTest
        @MethodSource("selectedPlansOfEachTechnique")
        @Tag("exhaustive")
        void aPlanResumesFromTheObservedStateWhenItsJournalIsLost(String scenario, String version) throws Exception {
            var uninterrupted = SimulatedRun.of(scenario, version);
            uninterrupted.runToEnd();

            for (int point : uninterrupted.cluster().distinctKillPoints()) {
                var run = new SimulatedRun(uninterrupted.scenario());
                run.killAt(point);
                boolean midRestore = run.isSendingBackup();
                run.loseJournal();

                if (midRestore) {
                    assertEndsOrKeepsPartialStream(uninterrupted, run);
                } else if (run.hasWorkLeft()) {
                    assertSameEnd(
                            uninterrupted,
                            run,
                            "journal lost at " + point + ", reconstructed as " + run.cluster().journal);
                }
            }
        }

        @ParameterizedTest
        @MethodSource("selectedPlans")
        void noProgressIsObservedBeforeTheFirstRun(String scenario, String version) throws Exception {
            var run = SimulatedRun.of(scenario, version);

            run.loseJournal();

            assertThat(run.cluster().journal).isEmpty();
        }

        @ParameterizedTest
        @MethodSource("selectedPlansOfEachTechnique")
        void aPlanKilledTwiceAtRandomPointsResumesToTheSameEnd(String scenario, String version) throws Exception {
            var uninterrupted = SimulatedRun.of(scenario, version);
            uninterrupted.runToEnd();
            var random = new Random(1);

            for (int i = 0; i < SAMPLES; i++) {
                List<Integer> points = List.of(
                        random.nextInt(uninterrupted.cluster().points()),
                        random.nextInt(uninterrupted.cluster().points()));
                assertResumesAfterKills(uninterrupted, points, RESUME_DELAYS.get(i % RESUME_DELAYS.size()));
            }
        }

        /** The first attempt of every request is lost, or its reply is. */
        @ParameterizedTest
        @MethodSource("selectedPlans")
        void lostRequestsAndRepliesAreRetried(String scenario, String version) throws Exception {
            var uninterrupted = SimulatedRun.of(scenario, version);
            uninterrupted.runToEnd();

            for (Network.Loss loss : List.of(Network.Loss.REQUEST, Network.Loss.REPLY)) {
                var run = new SimulatedRun(uninterrupted.scenario());
                run.cluster().network = Network.losingOnce(loss);
                assertSameEnd(uninterrupted, run, loss.toString());
            }
        }

        /** The only accepted violation is the stream that lost all replicas and that no plan recreates. */
        @ParameterizedTest
        @MethodSource("selectedPlans")
        void anUninterruptedPlanLosesNoMessagesAndMeetsItsInvariants(String scenario, String version) throws Exception {
            var run = SimulatedRun.of(scenario, version);

            run.runToEnd();

            assertThat(run.cluster().harm()).isEmpty();
            assertThat(run.violations()).allMatch(b -> b.contains("APP/usr3"));
        }
    }

    /**
     * Only the journal proves that the messages of a partly restored stream came from the backup, and may be deleted.
     */
    private static void assertEndsOrKeepsPartialStream(SimulatedRun uninterrupted, SimulatedRun run) throws Exception {
        try {
            run.runToEnd();
            assertThat(run.finalState()).isEqualTo(uninterrupted.finalState());
        } catch (ApplyFailure e) {
            assertThat(e.failureReason()).contains(ApplyFailure.Reason.STEP_TIMED_OUT);
            assertThat(e.getMessage()).contains("no server has messages of stream `APP/usr3`");
        }
        assertThat(run.cluster().harm()).isEmpty();
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @MethodSource("plans")
    void aPlanKilledAtAnyPointResumesAfterEachDelayOnEveryVersion(String scenario, String version) throws Exception {
        var uninterrupted = SimulatedRun.of(scenario, version);
        uninterrupted.runToEnd();

        for (int point : uninterrupted.cluster().distinctKillPoints()) {
            for (Duration resumeDelay : RESUME_DELAYS) {
                assertResumesAfterKills(uninterrupted, List.of(point), resumeDelay);
            }
        }
    }

    /** The number of runs is quadratic in the length of a plan, so this test takes each kind of plan on one version. */
    @Tag("exhaustive")
    @ParameterizedTest
    @MethodSource("sampleOfPlans")
    void aPlanKilledAtAnyTwoPointsResumesToTheSameEnd(String scenario, String version) throws Exception {
        var uninterrupted = SimulatedRun.of(scenario, version);
        uninterrupted.runToEnd();

        for (int first : uninterrupted.cluster().distinctKillPoints()) {
            for (Duration resumeDelay : RESUME_DELAYS) {
                SimulatedRun run = killAt(uninterrupted, List.of(first), resumeDelay);
                assertSameEnd(uninterrupted, run, "killed at " + first);
                for (int second : run.cluster().distinctKillPoints()) {
                    assertResumesAfterKills(uninterrupted, List.of(first, second), resumeDelay);
                }
            }
        }
    }

    /**
     * A server that keeps running after its removal rejoins minutes later (2.15.1), and may then be stopped
     * permanently.
     */
    @ParameterizedTest
    @ValueSource(strings = {"2.11.17", "2.12.8", "2.15.3"})
    void aRemovalThatDidNotLastIsRepeated(String version) throws Exception {
        var uninterrupted = SimulatedRun.of("recover", version);
        uninterrupted.runToEnd();

        for (int point : uninterrupted.cluster().distinctKillPoints()) {
            var run = new SimulatedRun(uninterrupted.scenario());
            run.killAt(point);
            run.cluster().rejoin("us_1");
            assertSameEnd(uninterrupted, run, "`us_1` is a member again at " + point);
        }
    }

    private static void assertResumesAfterKills(SimulatedRun uninterrupted, List<Integer> points, Duration resumeDelay)
            throws Exception {
        assertSameEnd(
                uninterrupted,
                killAt(uninterrupted, points, resumeDelay),
                "killed at " + points + ", applied again after " + resumeDelay);
    }

    private static SimulatedRun killAt(SimulatedRun uninterrupted, List<Integer> points, Duration resumeDelay)
            throws Exception {
        var run = new SimulatedRun(uninterrupted.scenario());
        for (int point : points) {
            run.killAt(point);
            run.cluster().passTime(resumeDelay);
        }
        return run;
    }

    private static void assertSameEnd(SimulatedRun uninterrupted, SimulatedRun run, String description)
            throws Exception {
        try {
            run.runToEnd();
        } catch (ApplyFailure e) {
            throw new AssertionError(
                    description + ": " + e.getMessage() + "\n" + run.cluster().log(), e);
        }
        assertThat(run.cluster().harm()).as(describe(description, run)).isEmpty();
        assertThat(run.violations()).as(describe(description, run)).isEqualTo(uninterrupted.violations());
        assertThat(run.finalState()).as(describe(description, run)).isEqualTo(uninterrupted.finalState());
    }

    private static Description describe(String description, SimulatedRun run) {
        return new LazyTextDescription(() -> description + "\n" + run.cluster().log());
    }

    // Planted faults, which prove that the tests above can fail.

    @Test
    void theTestDetectsARemovalThatIsNotIdempotent() {
        assertFaultIsDetected("recover", "2.10.27", run -> run.cluster().removesAnotherServer = true);
    }

    @Test
    void theTestDetectsAJournalThatForgetsCalls() {
        assertFaultIsDetected(
                "recover", "2.12.15", run -> run.cluster().journal.removeIf(e -> e instanceof Entry.Call));
    }

    @Test
    void theTestDetectsAJournalThatTreatsACallAsDone() {
        assertFaultIsDetected("recover", "2.15.3", run -> {
            for (Entry e : List.copyOf(run.cluster().journal)) {
                if (e instanceof Entry.Call c) {
                    run.cluster().journal.add(new Entry.Done(c.at(), c.step(), 0, Entry.How.CALLED));
                }
            }
        });
    }

    private static void assertFaultIsDetected(String scenario, String version, Consumer<SimulatedRun> fault) {
        assertThatThrownBy(() -> {
                    var uninterrupted = SimulatedRun.of(scenario, version);
                    uninterrupted.runToEnd();
                    for (int point : uninterrupted.cluster().distinctKillPoints()) {
                        var run = new SimulatedRun(uninterrupted.scenario());
                        run.killAt(point);
                        fault.accept(run);
                        assertSameEnd(uninterrupted, run, "with a fault");
                    }
                })
                .isInstanceOf(AssertionError.class);
    }
}
