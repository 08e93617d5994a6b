package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.AlteredPlans;
import io.stretchc.recovery.plan.ApprovalLimits;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.run.SeededRun.Property;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Shows that the seeded simulation can fail. Each test gives {@code apply} a faulty collaborator, or another plan than
 * the approved one. Some seed must then violate the expected property, and pass without the fault.
 */
@Tag("slow")
class PlantedFaultsTest {
    private static final int MAX_SEEDS = 300;

    /** Changes the collaborators of a run, or the plan that it applies. */
    private interface Fault {
        void plantIn(SeededRun run);
    }

    /** The operator has approved a plan that does not show all steps. */
    @ParameterizedTest
    @CsvSource({
        "replace, 2.12.15, remove-us_2",
        "refill, 2.15.3, start-us_1",
        "recover, 2.15.3, rescue",
        "recover-backup, 2.10.27, restore-APP-usr3",
        "upgrade, 2.14.10, upgrade-us_1-2.15.4",
        "converge, 2.12.15, edit-APP-foo"
    })
    void findsAStepThatWasNotApproved(String scenario, String version, String hiddenStep) {
        assertFinds(
                Property.STAYS_INSIDE_APPROVAL,
                scenario,
                version,
                run -> run.alterShownPlan = plan ->
                        AlteredPlans.onlySteps(plan, step -> !step.id().text().equals(hiddenStep)));
    }

    /** Only a lost reply or a crash of {@code apply} makes it repeat a removal. */
    @Test
    void findsARemovalThatIsNotSafeToRepeat() {
        assertFinds(
                Property.STAYS_INSIDE_APPROVAL, "recover", "2.10.27", run -> run.cluster.removesAnotherServer = true);
    }

    /** An engine that is not shown a new stream empties the server that has its only replica. */
    @Test
    void findsTheLossOfAStreamThatAnApplicationHasCreated() {
        assertFinds(Property.LOSES_NO_MESSAGES, "refill", "2.12.15", PlantedFaultsTest::hideNewStreams);
    }

    @Test
    void findsADrainThatOverlooksANewStream() {
        assertFinds(Property.REACHES_GOAL, "evacuate", "2.15.3", PlantedFaultsTest::hideNewStreams);
    }

    private static void hideNewStreams(SeededRun run) {
        Set<StreamId> known = run.cluster.world().streams().keySet();
        run.cluster.snapshotFilter = snapshot -> snapshot.with(
                snapshot.servers(),
                snapshot.meta(),
                snapshot.streams().stream()
                        .filter(stream -> known.contains(StreamId.of(stream)))
                        .toList());
    }

    /** Without successors, a plan is a fixed list of steps, and applications make it stale. */
    @Test
    void findsAnApplyThatCannotPlanAgain() {
        assertFinds(
                Property.STOPS_ONLY_FOR_CAUSE,
                "evacuate",
                "2.15.3",
                run -> run.alterPlan = plan -> plan.withLimits(
                        new ApprovalLimits(0, List.of(ApprovalLimits.Allowance.MOVE_UNDECLARED_STREAMS))));
    }

    /** Only a run that resumes after a crash of {@code apply} reads the journal. */
    @Test
    @Tag("exhaustive")
    void findsAJournalThatTakesACallForItsResult() {
        assertFinds(
                Property.STOPS_ONLY_FOR_CAUSE,
                "restore",
                "2.15.3",
                run -> run.alterRecorder = journal -> entry -> {
                    journal.write(entry);
                    if (entry instanceof Entry.Call call) {
                        journal.write(new Entry.Done(call.at(), call.step(), 0, Entry.How.CALLED));
                    }
                });
    }

    @Test
    void findsAMessageThatCallsARunningServerUnreachable() {
        var hidden = new ServerName("us_3");
        assertFinds(
                Property.TELLS_THE_TRUTH,
                "upgrade",
                "2.12.15",
                run -> run.cluster.snapshotFilter = snapshot ->
                        run.cluster.calls().isEmpty()
                                ? snapshot
                                : snapshot.with(
                                        snapshot.servers().stream()
                                                .filter(server -> !server.name().equals(hidden))
                                                .toList(),
                                        snapshot.meta(),
                                        snapshot.streams()));
    }

    /** The advice to start a crashed server does not lead on if the driver cannot start any server after a crash. */
    @Test
    void findsAdviceThatDoesNotLeadOn() {
        assertFinds(
                Property.LEADS_ON,
                "restore",
                "2.12.15",
                run -> run.cluster.beforeCall = () -> {
                    if (!run.cluster.servers.interruptedServers().isEmpty()) {
                        run.cluster.driverFault = "Unit not found.";
                    }
                });
    }

    private static void assertFinds(Property expected, String scenario, String version, Fault fault) {
        PlannedScenario operation = PlannedScenario.of(scenario, version);
        OptionalLong revealing = LongStream.range(0, MAX_SEEDS)
                .filter(seed -> findViolation(operation, seed, fault).equals(Optional.of(expected)))
                .findFirst();

        assertThat(revealing).as("a seed that violates %s", expected).isPresent();
        assertThat(findViolation(operation, revealing.orElseThrow(), run -> {}))
                .as("seed %d without the fault", revealing.orElseThrow())
                .isEmpty();
    }

    private static Optional<Property> findViolation(PlannedScenario operation, long seed, Fault fault) {
        var run = new SeededRun(operation, seed);
        fault.plantIn(run);
        try {
            run.run();
            return Optional.empty();
        } catch (SeededRun.PropertyViolated e) {
            return Optional.of(e.property);
        } catch (RecorderFault | QueryFault e) {
            throw new IllegalStateException(e);
        }
    }
}
