package io.stretchc.recovery.plan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.change.survival.SimulatedLoss;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.MetaGroup;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.simulate.World;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Unusual states in which a plan must exist, because every refusal would only refer to another command. */
final class DeadEndStatesTest {
    private static final String SERVERS = """
            format: 1
            cluster: { name: CORE, server_version: 2.10.27, unique_value: none }
            sites:
              - name: main
                servers:
                  - { name: n1, host: 10.0.0.1 }
                  - { name: n2, host: 10.0.0.2 }
                  - { name: n3, host: 10.0.0.3 }
            accounts: [{ name: SYS, system: true, users: [{ user: sys, password: { env: S } }] }]
            """;

    private static final Scenario.Upgrade UPGRADE = new Scenario.Upgrade(new ServerVersion(2, 11, 17), false);

    private static ClusterSnapshot running(ResolvedTopology topology) {
        return SimulatedLoss.ofDeclaredCluster(topology, new ServerVersion(2, 10, 27), Set.of());
    }

    /** Returns the ids of the steps of a plan, which must be safe. */
    private static List<String> planAndProve(ResolvedTopology topology, ClusterSnapshot snapshot, Scenario scenario) {
        var input = new PlanInput(topology, new Plan.Source("t.yaml", "sha256:t"), snapshot, "sha256:s", null);
        PlanResult result = Planner.plan(input.withFailureScope(scenario.site()), scenario);
        assertThat(result).isInstanceOf(PlanResult.Planned.class);
        Plan plan = ((PlanResult.Planned) result).plan();
        ResolvedTopology about = input.withFailureScope(plan.scenario().site())
                .withoutUnjoinedServers(plan.scenario().site())
                .topology();
        assertThat(Simulator.prove(World.of(snapshot, about), plan).violations())
                .isEmpty();
        return plan.steps().stream().map(s -> s.id().text()).toList();
    }

    @Test
    void aClusterWithoutJetStreamIsChangedOneServerAtATime() {
        ResolvedTopology topology = Topologies.resolve(SERVERS + "defaults: { jetstream: false }\n");
        List<ServerName> all = List.of(new ServerName("n1"), new ServerName("n2"), new ServerName("n3"));
        var change = LostSite.change(List.of(), all);

        assertThat(planAndProve(topology, running(topology), change))
                .containsExactly("census", "configure-n1", "configure-n2", "configure-n3", "verify");
        assertThat(planAndProve(topology, running(topology), UPGRADE)).hasSize(5);
    }

    @Test
    void aServerThatRunsAloneIsUpgraded() {
        ResolvedTopology topology = Topologies.resolve(SERVERS.replaceAll("(?m)^ *- \\{ name: n[23].*\n", ""));
        ClusterSnapshot group = running(topology);
        ServerState server = group.servers().get(0);
        var alone = new ServerState(
                server.name(),
                server.peer(),
                server.version(),
                "",
                null,
                server.site(),
                server.tags(),
                server.jetstream(),
                new ServerState.Live("N1", "2026-01-01T00:00:00Z", null, null, 0, 0));
        var snapshot = new ClusterSnapshot(
                "",
                null,
                List.of(alone),
                new MetaGroup(0, List.of(), new MetaGroup.Live(null, List.of())),
                List.of(),
                List.of());

        assertThat(planAndProve(topology, snapshot, UPGRADE)).containsExactly("census", "upgrade-n1-2.11.17", "verify");
    }

    /** The lost majority could elect a leader if it were alive, but the active rescue shows that it was attested. */
    @Test
    void aRecoveryContinuesWhileTheQuorumIsLowered() {
        ClusterFixture world =
                ClusterFixture.healthy().joined("old_1").joined("old_2").joined("old_3");
        List.of("us_1", "us_2", "us_3").forEach(n -> world.server(n).version = "2.15.3");
        world.killed("emea_1", "emea_2", "emea_3", "old_1", "old_2", "old_3").rescued(3);
        var lost = new SiteName("emea,old_1,old_2,old_3");

        assertThat(planAndProve(ClusterFixture.TOPOLOGY, world.snapshot(), new Scenario.Recover(lost)))
                .contains("remove-old_1");
    }

    /** The topology no longer has its configuration, and an invented one would start a different server. */
    @Test
    void aServerThatTheTopologyNoLongerHasIsNotStarted() {
        ClusterFixture world = ClusterFixture.healthy().joined("old_1").killed("old_1", "us_1");
        var away = new Scenario.Return(new SiteName("old_1,us_1"));
        var input = new PlanInput(ClusterFixture.TOPOLOGY, LostSite.SOURCE, world.snapshot(), "sha256:s", null);

        assertThat(LostSite.refused(Planner.plan(input.withFailureScope(away.site()), away)))
                .singleElement()
                .returns(Refusal.Reason.CONFIGURATION_UNKNOWN, Refusal::reason)
                .satisfies(r -> assertThat(r.problem()).contains("`old_1`"));
    }

    /** The stream's new peers are empty, and do not vote while it has lost peers (2.12.15). */
    @Test
    void lostPeersAreRemovedFromAStreamThatWasBeingMoved() {
        ClusterFixture world = LostSite.beforeLoss("2.12.15");
        var moved = new ClusterFixture.Stream("emea_2", "emea_3", "us_3", "emea_1", "us_1", "us_2");
        moved.replicas = 3;
        moved.leader = null;
        List.of("emea_1", "us_1", "us_2").forEach(s -> moved.messages.put(s, 0L));
        world.with("moved", moved).killed("emea_3", "us_3");
        ResolvedTopology topology =
                Topologies.resolve(LostSite.TEXT.replace("server_version: 2.10.27", "server_version: 2.12.15"));

        assertThat(planAndProve(topology, world.snapshot(), new Scenario.Recover(new SiteName("emea_3,us_3"))))
                .containsSubsequence("remap-APP-moved", "remap-APP-moved~2", "remove-emea_3");
    }

    @Test
    void aDeadServerIsPurgedAlthoughAStreamNeedsItAndVersionsDiffer() {
        var stream = new ClusterFixture.Stream("emea_1", "old_1");
        stream.replicas = 2;
        ClusterFixture world =
                ClusterFixture.healthy().joined("old_1").with("two", stream).killed("old_1");
        stream.leader = null;
        world.server("us_1").version = "2.12.15";

        assertThat(planAndProve(ClusterFixture.TOPOLOGY, world.snapshot(), new Scenario.Purge()))
                .contains("remove-old_1");
    }
}
