package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.run.SimulatedCluster.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.description.Description;
import org.assertj.core.description.LazyTextDescription;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every plan on every kind of release, carried out by the engine over the simulated world: cut off at every point, right
 * away or minutes later applied again with the same journal, it comes to the end that it has without interruption.
 */
class InterruptionTest {
    private static final List<String> VERSIONS =
            List.of("2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.0", "2.14.10", "2.15.3");

    /** At once, and when a rescue has run out. */
    private static final List<Duration> LATER = List.of(Duration.ZERO, Duration.ofMinutes(10));

    private static final int SAMPLES = 6;

    /** Nothing can bridge a loss where stand-ins are the only means, and nothing is newer than the newest release. */
    static Stream<Arguments> plans() {
        return PlannedScenario.WORDS.stream()
                .flatMap(w -> VERSIONS.stream()
                        .filter(v -> !w.equals("bridge")
                                || !List.of("2.12.15", "2.14.10").contains(v))
                        .filter(v -> !w.equals("upgrade") || !v.equals("2.15.3"))
                        .map(v -> Arguments.of(w, v)));
    }

    /** The plans on one version each with arbiters, stand-ins and a rescue. */
    static Stream<Arguments> plansOfEachTechnique() {
        return plans().filter(plan -> List.of("2.10.27", "2.12.15", "2.15.3").contains((String) plan.get()[1]));
    }

    @ParameterizedTest
    @MethodSource("plans")
    void cutOffAnywhereItComesToTheSameEnd(String word, String version) throws Exception {
        var whole = SimulatedRun.of(word, version);
        whole.toTheEnd();

        List<Integer> points = whole.cluster().differentPoints();
        for (int i = 0; i < points.size(); i++) {
            cutAndEnded(whole, List.of(points.get(i)), LATER.get(i % LATER.size()));
        }
    }

    @ParameterizedTest
    @MethodSource("plansOfEachTechnique")
    void aPlanResumesFromTheObservedStateWhenItsJournalIsLost(String word, String version) throws Exception {
        var whole = SimulatedRun.of(word, version);
        whole.toTheEnd();

        for (int point : whole.cluster().differentPoints()) {
            var run = new SimulatedRun(whole.scenario());
            run.cutAt(point);
            boolean midRestore = run.isSendingBackup();
            run.loseJournal();

            if (midRestore) {
                assertEndsOrKeepsPartialStream(run);
            } else if (run.hasWorkLeft()) {
                assertSameEnd(whole, run, "journal lost at " + point + ", reconstructed as " + run.cluster().journal);
            }
        }
    }

    /** Only the journal proves that the messages of a partly restored stream came from the backup, and may be deleted. */
    private static void assertEndsOrKeepsPartialStream(SimulatedRun run) throws Exception {
        try {
            run.toTheEnd();
        } catch (ApplyFailure e) {
            assertThat(e.kind()).isEqualTo(ApplyFailure.Kind.STOPPED);
        }
        assertThat(run.cluster().harm()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("plans")
    void noProgressIsObservedBeforeTheFirstRun(String word, String version) throws Exception {
        var run = SimulatedRun.of(word, version);

        run.loseJournal();

        assertThat(run.cluster().journal).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("plans")
    void cutOffTwiceItDoesSoToo(String word, String version) throws Exception {
        var whole = SimulatedRun.of(word, version);
        whole.toTheEnd();
        var random = new Random(1);

        for (int i = 0; i < SAMPLES; i++) {
            List<Integer> points = List.of(
                    random.nextInt(whole.cluster().points()),
                    random.nextInt(whole.cluster().points()));
            cutAndEnded(whole, points, LATER.get(i % LATER.size()));
        }
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @MethodSource("plans")
    void cutOffTwiceAtAnyTwoPointsItDoesSoToo(String word, String version) throws Exception {
        var whole = SimulatedRun.of(word, version);
        whole.toTheEnd();

        for (int first : whole.cluster().differentPoints()) {
            for (Duration later : LATER) {
                SimulatedRun run = cut(whole, List.of(first), later);
                assertSameEnd(whole, run, "cut off at " + first);
                for (int second : run.cluster().differentPoints()) {
                    cutAndEnded(whole, List.of(first, second), later);
                }
            }
        }
    }

    /** Each request the first time, or each reply: a call is made again when nothing came of it. */
    @ParameterizedTest
    @MethodSource("plans")
    void whatIsLostOnTheWayIsAskedForAgain(String word, String version) throws Exception {
        var whole = SimulatedRun.of(word, version);
        whole.toTheEnd();

        for (Fault loss : List.of(Fault.REQUESTS_ARE_LOST, Fault.REPLIES_ARE_LOST)) {
            var run = new SimulatedRun(whole.scenario());
            run.cluster().has(loss);
            assertSameEnd(whole, run, loss.toString());
        }
    }

    /** A server that runs on after its removal is a member again minutes later (2.15.1), and may then be stopped for good. */
    @ParameterizedTest
    @ValueSource(strings = {"2.11.17", "2.12.8", "2.15.3"})
    void aRemovalThatDidNotLastIsRepeated(String version) throws Exception {
        var whole = SimulatedRun.of("recover", version);
        whole.toTheEnd();

        for (int point : whole.cluster().differentPoints()) {
            var run = new SimulatedRun(whole.scenario());
            run.cutAt(point);
            run.cluster().takesBack("us_1");
            assertSameEnd(whole, run, "`us_1` is a member again at " + point);
        }
    }

    private static void cutAndEnded(SimulatedRun whole, List<Integer> points, Duration later) throws Exception {
        assertSameEnd(whole, cut(whole, points, later), "cut off at " + points + ", applied again after " + later);
    }

    private static SimulatedRun cut(SimulatedRun whole, List<Integer> points, Duration later) throws Exception {
        var run = new SimulatedRun(whole.scenario());
        for (int point : points) {
            run.cutAt(point);
            run.cluster().rest(later);
        }
        return run;
    }

    private static void assertSameEnd(SimulatedRun whole, SimulatedRun run, String what) throws Exception {
        try {
            run.toTheEnd();
        } catch (ApplyFailure e) {
            throw new AssertionError(
                    what + ": " + e.getMessage() + "\n" + run.cluster().log(), e);
        }
        assertThat(run.cluster().harm()).as(described(what, run)).isEmpty();
        assertThat(run.broken()).as(described(what, run)).isEqualTo(whole.broken());
        assertThat(run.state()).as(described(what, run)).isEqualTo(whole.state());
    }

    private static Description described(String what, SimulatedRun run) {
        return new LazyTextDescription(() -> what + "\n" + run.cluster().log());
    }

    /** What no copy was left of, and no plan brings back, is all that is not as it should be. */
    @ParameterizedTest
    @MethodSource("plans")
    void inTheEndAllIsAsItShouldBe(String word, String version) throws Exception {
        var run = SimulatedRun.of(word, version);

        run.toTheEnd();

        assertThat(run.cluster().harm()).isEmpty();
        assertThat(run.broken()).allMatch(b -> b.contains("APP/usr3"));
    }

    // the faults that these tests must see

    @Test
    void aRemovalThatTakesAnotherTheSecondTimeIsSeen() {
        seen("recover", "2.10.27", run -> run.cluster().has(Fault.A_REMOVAL_TAKES_ANOTHER));
    }

    @Test
    void aJournalThatForgetsCallsIsSeen() {
        seen("recover", "2.12.15", run -> run.cluster().journal.removeIf(e -> e instanceof Entry.Call));
    }

    @Test
    void aJournalThatTakesACallForItsEndIsSeen() {
        seen("recover", "2.15.3", run -> {
            for (Entry e : List.copyOf(run.cluster().journal)) {
                if (e instanceof Entry.Call c) {
                    run.cluster().journal.add(new Entry.Done(c.at(), c.step(), 0, Entry.How.CALLED));
                }
            }
        });
    }

    private static void seen(String word, String version, Consumer<SimulatedRun> fault) {
        assertThatThrownBy(() -> {
                    var whole = SimulatedRun.of(word, version);
                    whole.toTheEnd();
                    for (int point : whole.cluster().differentPoints()) {
                        var run = new SimulatedRun(whole.scenario());
                        run.cutAt(point);
                        fault.accept(run);
                        assertSameEnd(whole, run, "with a fault");
                    }
                })
                .isInstanceOf(AssertionError.class);
    }
}
