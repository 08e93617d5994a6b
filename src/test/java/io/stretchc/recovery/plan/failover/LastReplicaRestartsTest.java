package io.stretchc.recovery.plan.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import org.junit.jupiter.api.Test;

class LastReplicaRestartsTest {
    private static final Scenario FAILOVER = new Scenario.Recover(Tenants.US);

    /** No placement has four servers in the surviving site, and only one of them has the stream's tag. */
    private static ClusterFixture withLastReplica(String version) {
        ClusterFixture world = Tenants.healthy(version);
        ClusterFixture.Stream wide = Tenants.add(world, "wide", "us_1", "us_2", "us_3", "emea_1");
        wide.account = "APP";
        wide.placement = List.of("ha:1");
        return world;
    }

    private static Plan failOver(ClusterFixture world) {
        return Tenants.plan(world.killed("us_1", "us_2", "us_3").leaderless(), FAILOVER);
    }

    private static ClusterFixture withInactiveStream(String storage) {
        ClusterFixture world = Tenants.healthy("2.10.27");
        Tenants.add(world, "lone", "emea_1").storage = storage;
        world.server("emea_1").health = new ServerHealth(
                /* answered= */ true,
                List.of(),
                List.of(new ServerHealth.InactiveStream(Tenants.SHOP, "lone")),
                /* subscriptionsUnknown= */ false);
        return world;
    }

    @Test
    void theServerOfALastReplicaRestartsAfterTheRemovals() {
        assertThat(LostSite.ids(failOver(withLastReplica("2.10.27"))))
                .containsSubsequence("scale-APP-wide", "remove-us_3", "restart-emea_1", "verify");
    }

    @Test
    void noServerRestartsIfTheLastReplicaTakesOverByItself() {
        assertThat(LostSite.ids(failOver(withLastReplica("2.12.8"))))
                .contains("scale-APP-wide")
                .doesNotContain("restart-emea_1");
    }

    @Test
    void aRestartThatWouldDeleteMessagesIsLeftToTheOperator() {
        ClusterFixture world = withLastReplica("2.10.27");
        Tenants.add(world, "cache", "emea_1").storage = "memory";

        Plan plan = failOver(world);

        assertThat(LostSite.ids(plan)).doesNotContain("restart-emea_1");
        assertThat(plan.streamsLeftToOwners()).containsEntry(new StreamId("APP", "wide"), OwnerTask.State.UNAVAILABLE);
    }

    @Test
    void aRestartThatCouldFillTheStorageIsLeftToTheOperator() {
        ClusterFixture world = withLastReplica("2.10.27");
        world.server("emea_1").limit = 1000;
        world.server("emea_1").storage = 700;

        Plan plan = failOver(world);

        assertThat(LostSite.ids(plan)).doesNotContain("restart-emea_1");
        assertThat(plan.streamsLeftToOwners()).containsKey(new StreamId("APP", "wide"));
    }

    @Test
    void aFailoverRestartsForAStreamThatIsInactiveAlready() {
        assertThat(LostSite.ids(failOver(withInactiveStream("file")))).contains("restart-emea_1");
    }

    @Test
    void aRepairRestartsForAnInactiveStreamUnlessItIsInMemory() {
        assertThat(LostSite.ids(Tenants.plan(withInactiveStream("file"), new Scenario.Refill())))
                .contains("restart-emea_1");
        assertThat(Tenants.result(Tenants.input(withInactiveStream("memory").snapshot()), new Scenario.Refill()))
                .isInstanceOf(PlanResult.NothingToDo.class);
    }

    @Test
    void anInactiveStreamIsAProblem() {
        ClusterSnapshot snapshot = withInactiveStream("file").snapshot();

        assertThat(HealthChecks.findProblems(
                        new CheckContext(ClusterFixture.TOPOLOGY, snapshot, null, null, ConfigComparison.UNKNOWN)))
                .anyMatch(problem -> problem.kind() == ProblemKind.NO_LEADER
                        && problem.stream().equals("lone"));
    }
}
