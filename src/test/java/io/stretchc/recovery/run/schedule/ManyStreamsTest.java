package io.stretchc.recovery.run.schedule;

import static io.stretchc.recovery.run.ApplyFailures.assertStopped;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.simulate.World;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the engine shares the cluster between the moves of ten healthy streams. */
class ManyStreamsTest {
    private static final int STREAMS = 10;

    private final SimulatedRun run = rebalancing();

    @ParameterizedTest
    @CsvSource({"0, 10", "1000, 3"})
    void noMoveStartsBesideARunningOneWhileTheMetaLeaderHasABacklog(long backlog, int expectedMoves) throws Exception {
        run.moves = 3;
        run.cluster().metaBacklog = backlog;
        Instant firstMoveEnds = run.cluster().now().plusSeconds(40);
        stallAfterTheirMove(name -> name.equals("s0") && run.cluster().now().isBefore(firstMoveEnds));

        run.runToEnd();

        assertThat(run.cluster().journal)
                .filteredOn(entry -> entry instanceof Entry.Call call
                        && call.step().text().startsWith("shift-")
                        && call.at().isBefore(firstMoveEnds))
                .extracting(entry -> ((Entry.Call) entry).step().text())
                .filteredOn(step -> !step.contains("~"))
                .hasSize(expectedMoves);
    }

    @Test
    void aStreamThatTimesOutDoesNotStopTheOthers() {
        run.moves = 1;
        stallAfterTheirMove(name -> name.equals("s0"));

        assertStopped(run::runToEnd, Reason.STEP_TIMED_OUT).hasMessageContaining("SHOP/s0");
        assertThat(movedStreams()).hasSize(STREAMS);
    }

    @Test
    void noFurtherStreamsMoveOnceSeveralHaveTimedOut() {
        run.moves = 1;
        stallAfterTheirMove(name -> true);

        assertStopped(run::runToEnd, Reason.STEP_TIMED_OUT);
        assertThat(movedStreams()).hasSize(4);
    }

    private void stallAfterTheirMove(Predicate<String> stalls) {
        run.cluster().snapshotFilter = snapshot -> snapshot.withMappedMembers(
                (group, peer) -> stalls.test(group.stream()) && movedStreams().contains(group.stream())
                        ? peer.withKeepsUp(false)
                        : peer);
    }

    private List<String> movedStreams() {
        String subject = "$JS.API.ACCOUNT.STREAM.MOVE.SHOP.";
        return run.cluster().calls().stream()
                .filter(call -> call.startsWith(subject))
                .map(call -> call.substring(subject.length()).split(" ", -1)[0])
                .distinct()
                .toList();
    }

    private static SimulatedRun rebalancing() {
        ClusterFixture world = Tenants.healthy("2.10.27");
        for (int i = 0; i < STREAMS; i++) {
            Tenants.add(world, "s" + i, "emea_1", "emea_2", "emea_3");
        }
        Plan plan = Tenants.plan(world, new Scenario.Rebalance());
        var start = World.of(world.snapshot(), LostSite.RICH);
        return new SimulatedRun(new PlannedScenario("rebalance", start, LostSite.RICH, plan));
    }
}
