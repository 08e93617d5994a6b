package io.stretchc.recovery.plan.converge;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.simulate.PlanVerifier;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Plans from a half-applied change or upgrade. Each is also simulated. */
class StrandedServerPlanTest {
    private static final ServerVersion OLD = new ServerVersion(2, 10, 27);

    @Test
    void aServerThatIsDownRestartsBeforeTheOthers() {
        assertThat(restarts(ClusterFixture.healthy().killed("us_2"), change("emea_2", "us_2", "us_3")))
                .extracting(step -> step.id().toString())
                .containsExactly("configure-us_2", "configure-us_3", "configure-emea_2");
    }

    @Test
    void streamsThatDependOnTheMissingServerDoNotBlockItsRestart() {
        var single = new ClusterFixture.Stream("us_2");
        single.replicas = 1;
        single.subjects = List.of("single");
        var pair = new ClusterFixture.Stream("us_1", "us_2");
        pair.replicas = 2;
        pair.subjects = List.of("pair");
        ClusterFixture world = ClusterFixture.healthy()
                .with("single", single)
                .with("pair", pair)
                .killed("us_2");
        assertThat(restarts(world, change("us_1", "us_2"))).hasSize(2);
        assertThat(restarts(world, new Scenario.Upgrade(OLD, /* direct= */ false)))
                .hasSize(1);
    }

    @Test
    void aCutOffServerWithUnseenStreamsRestartsOnlyWithApprovalById() {
        ClusterFixture cutOff = ClusterFixture.healthy().partitioned("us_2");
        assertThat(restarts(cutOff, change("us_2")).get(0).risk()).isEqualTo(Risk.DISRUPTIVE);
        assertThat(restarts(cutOff.gap("account TENANT", "no credentials"), change("us_2"))
                        .get(0)
                        .risk())
                .isEqualTo(Risk.IRREVERSIBLE);
    }

    @Test
    void aChangeThatLeavesTheMissingServerAloneIsRefused() {
        assertThat(plan(ClusterFixture.healthy().killed("us_2"), change("us_3")))
                .isInstanceOf(PlanResult.Refused.class);
    }

    @Test
    void twoMissingServersAreNoHalfAppliedChange() {
        assertThat(plan(ClusterFixture.healthy().killed("us_2", "us_3"), change("us_2", "us_3")))
                .isInstanceOf(PlanResult.Refused.class);
    }

    @Test
    void anUpgradeIsUndoneFromTheServerThatIsDown() {
        ClusterFixture world = ClusterFixture.healthy().killed("us_2");
        world.server("us_3").version = "2.11.17";
        assertThat(restarts(world, new Scenario.Upgrade(OLD, /* direct= */ false)))
                .extracting(step -> step.id().toString())
                .containsExactly("upgrade-us_2-2.10.27", "upgrade-us_3-2.10.27");
    }

    @Test
    void anUpgradeDoesNotBeginWhileAServerIsDown() {
        var upgrade = new Scenario.Upgrade(new ServerVersion(2, 11, 17), /* direct= */ false);
        assertThat(plan(ClusterFixture.healthy().killed("us_2"), upgrade)).isInstanceOf(PlanResult.Refused.class);
    }

    private static Scenario change(String... restarted) {
        List<ServerName> servers = Stream.of(restarted).map(ServerName::new).toList();
        return new Scenario.Converge(List.of(), servers, List.of(), List.of(), List.of(), List.of(), List.of());
    }

    private static PlanResult plan(ClusterFixture world, Scenario scenario) {
        var input = new PlanInput(ClusterFixture.TOPOLOGY, LostSite.SOURCE, world.snapshot(), "sha256:s", null);
        return new PlanVerifier().verify(input, Planner.plan(input, scenario));
    }

    private static List<Step> restarts(ClusterFixture world, Scenario scenario) {
        PlanResult result = plan(world, scenario);
        assertThat(result).isInstanceOf(PlanResult.Planned.class);
        return ((PlanResult.Planned) result)
                .plan().steps().stream()
                        .filter(step -> step.action().restartedServer() != null)
                        .toList();
    }
}
