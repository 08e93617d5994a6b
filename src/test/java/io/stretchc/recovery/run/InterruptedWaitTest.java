package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.apply.StartChecks;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.StalePeerFixtures;
import io.stretchc.recovery.run.resume.ReplanningEngine;
import io.stretchc.recovery.simulate.World;
import io.stretchc.recovery.steps.StepId;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A run has stopped in a wait without making a call, and the planner now finds nothing to do. */
final class InterruptedWaitTest {
    private static final Plan PLAN = LostSite.planned(
            LostSite.result(StalePeerFixtures.traces("2.12.15"), LostSite.RICH, new Scenario.Purge(), null));

    @Test
    void theRunResumesWhileOnlyAConsumerHasTheWrongPeers() throws Exception {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").consumerMembers = List.of("us_1", "us_2");

        assertThat(hasWorkLeft(world)).isTrue();
    }

    @Test
    void thereIsNothingToDoOnceTheWaitIsOver() throws Exception {
        assertThat(hasWorkLeft(ClusterFixture.healthy())).isFalse();
    }

    private static boolean hasWorkLeft(ClusterFixture world) throws Exception {
        var input = new PlanInput(LostSite.RICH, LostSite.SOURCE, world.snapshot(), "sha256:s", null);
        var run = new SimulatedRun(
                new PlannedScenario("purge", World.of(input.snapshot(), LostSite.RICH), LostSite.RICH, PLAN));
        Progress progress = Progress.of(List.of(new Entry.Begin(Instant.EPOCH, new StepId("await-APP-foo"))));
        return StartChecks.checkNewRun(
                new ReplanningEngine(run.setup(), progress, Runnable::run, new SimulatedReplanner(run)),
                progress,
                input);
    }
}
