package io.stretchc.recovery.run.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.SimulatedRun;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The leader of a stream is judged only by snapshots that are newer than its last step-down. */
final class StepDownTest {
    @Test
    void theLeaderOfAMirrorReturnsToItsPreferredSiteAfterItReconnects() throws Exception {
        var mirror = new ClusterFixture.Stream("emea_1", "us_1", "us_2");
        ClusterFixture world = ClusterFixture.healthy().with("copy", mirror);
        mirror.more = ",\"mirror\":{\"name\":\"foo\"}";
        mirror.origins.add(new StreamState.Origin("foo", 0, null, null));
        Plan plan = LostSite.planned(LostSite.result(world, ClusterFixture.TOPOLOGY, new Scenario.Home(), null));
        assertThat(LostSite.ids(plan)).containsSubsequence("resume-APP-foo", "lead-APP-copy");
        var run = new SimulatedRun(new PlannedScenario(
                "home", World.of(world.snapshot(), ClusterFixture.TOPOLOGY), ClusterFixture.TOPOLOGY, plan));
        var copy = new StreamId("APP", "copy");
        ClusterSnapshot beforeStepDown = run.cluster().look();
        // The step-down takes effect while the next snapshot is being taken, and its reply follows that snapshot.
        run.cluster().beforeCall = () -> {
            run.cluster().beforeCall = () -> {};
            run.cluster().snapshotFilter = seen -> {
                run.cluster().snapshotFilter = later -> later;
                return beforeStepDown;
            };
        };

        run.runUntil("lead-APP-copy");
        run.cluster().passTime(Duration.ofMinutes(1));

        assertThat(run.cluster().leader(copy)).isEqualTo(new ServerName("emea_1"));
    }
}
