package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.change.stop.StopCheck;
import io.stretchc.change.stop.StopTolerance;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.cluster.status.report.ClusterState;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.warning.ObservationWarning;
import io.stretchc.recovery.run.PlannedEnd;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Gateways make one meta group of several clusters: all votes count, and no plan touches the servers of another
 * cluster.
 */
final class ConnectedClustersTest {
    private static ClusterFixture superCluster() {
        return ClusterFixture.healthy()
                .partner("apac_1", "APAC")
                .partner("apac_2", "APAC")
                .partner("apac_3", "APAC");
    }

    private static PlanResult plan(ClusterFixture world, Scenario scenario) {
        ClusterSnapshot seen = world.snapshot();
        return Planner.plan(
                new PlanInput(ClusterFixture.TOPOLOGY, new Plan.Source("t.yaml", "sha256:t"), seen, "sha256:s", null),
                scenario);
    }

    @Test
    void superClusterIsHealthyWhereverItsMetaLeaderIs() {
        ClusterStatus status = superCluster().claimedBy("apac_2").status();

        assertThat(status.state()).isEqualTo(ClusterState.HEALTHY);
        assertThat(status.meta().liveMembers()).isEqualTo(9);
        assertThat(status.meta().undeclaredMembers()).isEmpty();
    }

    @Test
    void sharedMetaLeaderHasNoPreferredSite() {
        assertThat(misplacedLeaders(ClusterFixture.healthy().claimedBy("us_2"))).isNotEmpty();
        assertThat(misplacedLeaders(superCluster().claimedBy("us_2"))).isEmpty();
    }

    private static List<Finding> misplacedLeaders(ClusterFixture world) {
        var context = new CheckContext(ClusterFixture.TOPOLOGY, world.snapshot(), null, null, ConfigComparison.UNKNOWN);
        return HealthChecks.evaluateInvariants(context).stream()
                .filter(finding -> finding.invariant() == Invariant.IV208 && finding.verdict() == Verdict.BROKEN)
                .toList();
    }

    @Test
    void planWarnsThatItCannotSeeStreamsOfConnectedCluster() {
        ClusterFixture world = superCluster().killed("apac_3");
        var lost = new Scenario.Recover(new SiteName("apac_3"));
        PlanInput input = new PlanInput(
                        ClusterFixture.TOPOLOGY,
                        new Plan.Source("t.yaml", "sha256:t"),
                        world.snapshot(),
                        "sha256:s",
                        null)
                .withFailureScope(lost.site());

        PlanResult result = Planner.plan(input, lost);

        assertThat(Warnings.only(result, ObservationWarning.ConnectedClusterUnseen.class))
                .contains("`apac_3`");
    }

    @Test
    void votesOfAllClustersDecideWhichServersCanStop() {
        List<ServerName> three = List.of(name("us_1"), name("us_2"), name("us_3"));

        assertThat(StopCheck.findObstacles(
                        ClusterFixture.TOPOLOGY,
                        ClusterFixture.healthy().snapshot(),
                        three,
                        Set.of(StopTolerance.SINGLE_REPLICA_PAUSE)))
                .anyMatch(o -> o.subject().equals("meta group"));
        assertThat(StopCheck.findObstacles(
                        ClusterFixture.TOPOLOGY,
                        superCluster().snapshot(),
                        three,
                        Set.of(StopTolerance.SINGLE_REPLICA_PAUSE)))
                .noneMatch(o -> o.subject().equals("meta group"));
    }

    @Test
    void convergeLeavesConnectedClusterAlone() {
        var change = LostSite.change(List.of(), List.of(name("us_1"), name("emea_1")));

        PlanResult result = plan(superCluster().claimedBy("apac_2"), change);

        assertThat(result).isInstanceOf(PlanResult.Planned.class);
        Plan plan = ((PlanResult.Planned) result).plan();
        assertThat(plan.steps()).noneMatch(s -> s.id().text().contains("apac"));
        assertThat(Simulator.prove(World.of(superCluster().snapshot(), ClusterFixture.TOPOLOGY), plan)
                        .violations())
                .isEmpty();
    }

    /** No change of this cluster brings it back, and the others are a majority with one to spare. */
    @Test
    void convergeIgnoresUnreachableServerOfConnectedCluster() {
        var change = LostSite.change(List.of(), List.of(name("us_1")));
        ClusterFixture world = superCluster().killed("apac_3").claimedBy("apac_2");

        Plan plan = LostSite.planned(plan(world, change));

        assertThat(plan.steps()).noneMatch(s -> s.id().text().contains("apac"));
        assertThat(new PlannedEnd(ClusterFixture.TOPOLOGY, plan).broken(world.snapshot(), null, null))
                .isEmpty();
        assertThat(new PlannedEnd(ClusterFixture.TOPOLOGY, plan)
                        .broken(world.killed("us_3").snapshot(), null, null))
                .anyMatch(b -> b.startsWith("IV103"));
        assertThat(plan(superCluster().killed("apac_1", "apac_2", "apac_3", "us_3"), change))
                .isInstanceOf(PlanResult.Refused.class);
    }

    @Test
    void purgeKeepsMemberThatMayBelongToConnectedCluster() {
        ClusterFixture world = superCluster().killed("apac_3");

        assertThat(plan(world, new Scenario.Purge())).isInstanceOf(PlanResult.NothingToDo.class);
    }

    @Test
    void leafClusterWithSameServerNamesHasItsOwnMetaGroup() {
        ClusterSnapshot seen = ClusterFixture.healthy().killed("us_3").snapshot();
        var servers = new ArrayList<>(seen.servers());
        ServerState like = servers.get(0);
        servers.add(new ServerState(
                name("us_3"),
                name("us_3").peerId(),
                like.version(),
                "LEAF",
                "leaf",
                null,
                List.of(),
                like.jetstream(),
                like.live()));
        var both =
                new ClusterSnapshot(seen.cluster(), seen.domain(), servers, seen.meta(), seen.streams(), seen.gaps());

        assertThat(both.connectedClusterVoters()).isEmpty();
    }

    private static ServerName name(String text) {
        return new ServerName(text);
    }
}
