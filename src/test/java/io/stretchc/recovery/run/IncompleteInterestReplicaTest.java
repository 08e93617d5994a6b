package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.run.resume.ReplanningEngine;
import io.stretchc.recovery.run.resume.SuccessorPlanner;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class IncompleteInterestReplicaTest {
    private static final StreamId WITHOUT_PLACEMENT = Tenants.id("orders");
    private static final StreamId ON_ALL_SERVERS_OF_ITS_PLACEMENT = new StreamId("APP", "foo");

    @Test
    void anIncompleteReplicaMovesWithinItsSiteAndTheOthersStay() throws Exception {
        var interest = new InterestStreamRun(WITHOUT_PLACEMENT);
        ServerName incomplete = interest.peerInUs();
        List<ServerName> complete = interest.peers().stream()
                .filter(peer -> !peer.equals(incomplete))
                .toList();
        interest.hasDiscarded = incomplete::equals;

        interest.run.runToEnd();

        assertThat(interest.peers())
                .containsAll(complete)
                .doesNotContain(incomplete)
                .anyMatch(InterestStreamRun::isInUs);
        assertThat(interest.repairs()).hasSize(1);
        assertThat(interest.run.violations()).isEmpty();
    }

    @Test
    void aSuccessorPlanStillRepairsTheStreamsThatAnEarlierPlanHasMoved() throws Exception {
        var interest = new InterestStreamRun(WITHOUT_PLACEMENT);
        SimulatedRun run = interest.run;
        Plan approved = run.scenario().plan();
        Progress progress = Progress.of(run.cluster().journal);
        var replanner = new SimulatedReplanner(run);
        var successor = (SuccessorPlanner.Result.Found)
                new SuccessorPlanner(approved, run.scenario().topology()).plan(approved, progress, replanner.observe());
        var engine = new ReplanningEngine(run.setup(approved), progress, Runnable::run, replanner);
        engine.continueWith(successor.plan(), "the cluster has changed");
        ServerName incomplete = interest.peerInUs();
        interest.hasDiscarded = incomplete::equals;

        assertThat(engine.run(null)).isEqualTo(new Engine.End.Finished(List.of()));
        assertThat(interest.peers()).doesNotContain(incomplete);
    }

    @Test
    void aReplicaThatOnlyAppliesAcknowledgementsEarlierStays() throws Exception {
        var interest = new InterestStreamRun(WITHOUT_PLACEMENT);
        ServerName early = interest.peerInUs();
        Instant othersCatchUp = interest.run.cluster().now().plusSeconds(2);
        interest.hasDiscarded =
                server -> server.equals(early) || interest.run.cluster().now().isAfter(othersCatchUp);

        interest.run.runToEnd();

        assertThat(interest.repairs()).isEmpty();
    }

    @Test
    void replacementsThatAreIncompleteTooAreRetriedForThreeMinutesAndThenReported() throws Exception {
        var interest = new InterestStreamRun(WITHOUT_PLACEMENT);
        interest.hasDiscarded = InterestStreamRun::isInUs;

        interest.run.runToEnd();

        assertThat(interest.repairs()).hasSize(4);
        assertThat(Duration.between(
                        interest.repairs().get(0).at(),
                        interest.repairs().get(3).at()))
                .isGreaterThanOrEqualTo(Duration.ofMinutes(3));
        assertThat(interest.run.violations()).singleElement().asString().contains("IV209", "SHOP/orders");
    }

    @Test
    void aReplicaThatNoServerCanTakeOverFailsTheVerification() throws Exception {
        var interest = new InterestStreamRun(ON_ALL_SERVERS_OF_ITS_PLACEMENT);
        interest.hasDiscarded = interest.peerInUs()::equals;

        interest.run.runToEnd();

        assertThat(interest.repairs()).isEmpty();
        assertThat(interest.run.violations()).singleElement().asString().contains("IV209", "APP/foo");
    }

    @Test
    void anIncompleteLeaderIsReplacedTooAndTheCompleteReplicasStay() throws Exception {
        var interest = new InterestStreamRun(WITHOUT_PLACEMENT);
        ServerName leader = Objects.requireNonNull(interest.stream().live().leader());
        List<ServerName> complete =
                interest.peers().stream().filter(peer -> !peer.equals(leader)).toList();
        interest.hasDiscarded = leader::equals;

        interest.run.runToEnd();

        assertThat(interest.peers())
                .as("%s", interest.run.printedLines)
                .containsAll(complete)
                .doesNotContain(leader);
        assertThat(interest.run.violations()).isEmpty();
    }
}
