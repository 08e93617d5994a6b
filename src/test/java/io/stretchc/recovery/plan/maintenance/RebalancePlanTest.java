package io.stretchc.recovery.plan.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which replicas and leaders {@code plan --rebalance} moves. */
class RebalancePlanTest {
    private static final Scenario REBALANCE = new Scenario.Rebalance();
    private static final String VERSION = "2.12.15";

    @Test
    void aConfinedStreamGetsOneReplicaInTheOtherSite() {
        ClusterFixture world = Tenants.healthy(VERSION);
        Tenants.add(world, "orders", "emea_1", "emea_2", "emea_3");

        assertThat(replicaMoves(Tenants.plan(world, REBALANCE)))
                .containsExactly(new MoveReplica(
                        Tenants.id("orders"), List.of(new ServerName("emea_1")), 0, List.of("unique:us_3")));
    }

    @Test
    void aStreamWhosePlacementNamesOneSiteStaysThere() {
        ClusterFixture world = Tenants.healthy(VERSION);
        Tenants.add(world, "local", "emea_1", "emea_2", "emea_3").placement = List.of("dc:2");

        assertThat(Tenants.result(Tenants.input(world.snapshot()), REBALANCE))
                .isInstanceOf(PlanResult.NothingToDo.class);
    }

    @Test
    void anEmptyServerGetsItsShareAndNothingElseMoves() {
        ClusterFixture world = Tenants.healthy(VERSION).without("foo");
        List<String> servers = List.of("emea_1", "us_1", "emea_2", "us_2", "emea_3");
        for (int i = 0; i < 10; i++) {
            Tenants.add(world, "s" + i, servers.get(i % 5), servers.get((i + 1) % 5), servers.get((i + 2) % 5));
        }

        List<MoveReplica> moves = replicaMoves(Tenants.plan(world, REBALANCE));

        assertThat(moves).hasSize(5).extracting(MoveReplica::tags).containsOnly(List.of("unique:us_3"));
        assertThat(moves).flatExtracting(MoveReplica::sources).doesNotHaveDuplicates();
    }

    @Test
    void leadersSpreadOverThePeersOfStreamsWithCredentials() {
        ClusterFixture world = Tenants.healthy(VERSION).without("foo");
        for (int i = 0; i < 6; i++) {
            ClusterFixture.Stream stream = i < 3
                    ? Tenants.add(world, "s" + i, "emea_1", "us_1", "us_2")
                    : Tenants.add(world, "s" + i, "emea_2", "emea_3", "us_3");
            stream.account = i < 3 ? "APP" : Tenants.SHOP;
        }

        Plan plan = Tenants.plan(world, REBALANCE);

        assertThat(replicaMoves(plan)).isEmpty();
        assertThat(plan.steps())
                .flatExtracting(step -> step.action().preferredLeaders())
                .extracting(ServerName::text)
                .containsExactlyInAnyOrder("us_1", "us_2");
    }

    @Test
    void consumerLeadersFollowThePreferredSite() {
        ClusterFixture world = Tenants.healthy(VERSION);
        world.stream("foo").leader = "us_1";

        assertThat(LostSite.ids(Tenants.plan(world, REBALANCE)))
                .containsExactly("census", "lead-APP-foo", "lead-consumers-APP-foo", "verify");
    }

    @Test
    void aStreamThatLacksAReplicaIsLeftAlone() {
        ClusterFixture world = Tenants.healthy(VERSION);
        Tenants.add(world, "short", "emea_2", "emea_3").replicas = 3;

        assertThat(LostSite.nothingToDo(Tenants.result(Tenants.input(world.snapshot()), REBALANCE)))
                .contains("`SHOP/short`");
    }

    @Test
    void aServerWithoutRoomGetsNoReplica() {
        ClusterFixture world = Tenants.healthy(VERSION);
        Tenants.add(world, "orders", "emea_1", "emea_2", "emea_3");
        world.server("us_3").limit = 1;

        assertThat(replicaMoves(Tenants.plan(world, REBALANCE)))
                .isNotEmpty()
                .noneMatch(move -> move.tags().contains("unique:us_3"));
    }

    @Test
    void aRebalanceIsRefusedWhileAServerIsDown() {
        ClusterFixture world = Tenants.crowded(VERSION).killed("us_3");

        LostSite.refusedFor(
                Refusal.Reason.SURVIVORS_MISSING, Tenants.result(Tenants.input(world.snapshot()), REBALANCE));
    }

    private static List<MoveReplica> replicaMoves(Plan plan) {
        return plan.steps().stream()
                .map(Step::action)
                .filter(MoveReplica.class::isInstance)
                .map(MoveReplica.class::cast)
                .toList();
    }
}
