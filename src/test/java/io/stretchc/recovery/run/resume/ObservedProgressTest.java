package io.stretchc.recovery.run.resume;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.AlteredPlans;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.simulate.Node;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StepId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The limits of what a cluster proves about an earlier run. {@code InterruptionTest} covers every point of every plan.
 */
class ObservedProgressTest {
    private final SimulatedRun upgrade = SimulatedRun.of("upgrade", "2.12.15");
    private final List<Step> restarts = upgrade.scenario().plan().steps().stream()
            .filter(step -> step.action().restartedServer() != null)
            .toList();

    @Test
    void aServerThatIsDownAtItsTurnIsAnInterruptedRestart() throws Exception {
        upgrade.cluster().setServerState(server(0), Node.State.DOWN);

        upgrade.loseJournal();

        assertThat(Progress.of(upgrade.cluster().journal)
                        .wasCalled(restarts.get(0).id()))
                .isTrue();
    }

    @Test
    void aServerThatIsDownBeforeItsTurnIsNoEvidence() throws Exception {
        upgrade.cluster().setServerState(server(2), Node.State.DOWN);

        upgrade.loseJournal();

        assertThat(upgrade.cluster().journal).isEmpty();
    }

    @Test
    void aServerThatWasRemovedSinceThePlanIsNotStartedAgain() throws Exception {
        upgrade.cluster().removeExternally(server(0));

        upgrade.loseJournal();

        assertThat(upgrade.cluster().journal).isEmpty();
    }

    @Test
    void theLastOfSeveralScaleUpsIsEvidence() throws Exception {
        var converge = SimulatedRun.of("converge", "2.12.15");
        converge.runUntil("scale-APP-moves~2");

        converge.loseJournal();

        assertThat(Progress.of(converge.cluster().journal).wasCalled(new StepId("scale-APP-moves~2")))
                .isTrue();
    }

    @Test
    void aRunningStandInIsNoEvidenceThatItWasStoppedAndStartedAgain() throws Exception {
        var failedOver = SimulatedRun.of("restore-same-names", "2.12.15");
        var standIn = new ServerName("us_1");
        Step startStandIn = PlannedScenario.of("recover", "2.12.15").plan().steps().stream()
                .filter(step -> standIn.equals(step.action().startedServer()))
                .findFirst()
                .orElseThrow();
        Plan restart = AlteredPlans.steps(
                AlteredPlans.onlySteps(
                        failedOver.scenario().plan(),
                        step -> standIn.equals(step.action().server())),
                step -> step.action().startedServer() == null ? step : startStandIn);

        assertThat(restart.steps()).hasSize(2);
        assertThat(ObservedProgress.reconstruct(
                        restart,
                        failedOver.scenario().topology().backbone(),
                        failedOver.cluster().look(),
                        (snapshot, earlier, without) -> List.of(),
                        failedOver.cluster().now()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void aServerThatRebootedSinceThePlanRestartsUnlessADigestConfirmsIt(boolean hasDigests, int expectedRestarts)
            throws Exception {
        var change = SimulatedRun.of("converge", "2.12.15");
        change.confirmsConfigurations = hasDigests;
        change.cluster().snapshotFilter = seen -> new ClusterSnapshot(
                seen.cluster(),
                seen.domain(),
                seen.servers().stream().map(ObservedProgressTest::rebooted).toList(),
                seen.meta(),
                seen.streams(),
                seen.gaps());

        change.runUntil("configure-emea_3");

        assertThat(change.cluster().log().lines())
                .filteredOn(line -> line.contains("> restart emea_3"))
                .hasSize(expectedRestarts);
    }

    /** Gives the first process of {@code emea_3} another id than the plan knows. */
    private static ServerState rebooted(ServerState server) {
        ServerState.Live live = server.live();
        if (!live.id().equals("Nemea_3")) {
            return server;
        }
        return server.with(
                server.jetstream(),
                new ServerState.Live(
                        "Nrebooted",
                        live.started(),
                        live.configDigest(),
                        live.configLoadTime(),
                        live.meta(),
                        live.usage(),
                        live.settings(),
                        live.links()));
    }

    private String server(int turn) {
        return String.valueOf(restarts.get(turn).action().restartedServer());
    }
}
