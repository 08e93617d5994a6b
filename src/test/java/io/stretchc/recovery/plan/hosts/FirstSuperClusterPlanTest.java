package io.stretchc.recovery.plan.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

class FirstSuperClusterPlanTest {
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: 2.15.4 }
            sites:
              - { name: east, cluster: EAST, preferred_leader: true, servers: [{ name: e1, host: e1 }, { name: e2, host: e2 }] }
              - { name: west, cluster: WEST, servers: [{ name: w1, host: w1 }, { name: w2, host: w2 }] }
            accounts: [{ name: SYS, system: true, users: [{ user: sys, password: { env: PW } }] }]
            """;

    @Test
    void firstDeploymentMovesTheMetaLeaderToItsPreferredSite() {
        assertThat(preferredLeadersOf(TOPOLOGY)).containsExactly(new ServerName("e1"), new ServerName("e2"));
    }

    @Test
    void metaLeaderHasNoPreferredSiteIfAnotherTopologySharesIt() {
        assertThat(preferredLeadersOf(TOPOLOGY + "gateway: { clusters: [{ name: APAC, hosts: ['apac:7222'] }] }"))
                .isEmpty();
    }

    private static List<ServerName> preferredLeadersOf(String text) {
        ResolvedTopology topology = Topologies.resolve(text);
        var input = new PlanInput(
                topology,
                Topologies.source(text),
                ClusterSnapshot.ofStoppedCluster(topology.backbone()),
                "sha256:0",
                null);
        List<ServerLocation> servers =
                topology.backbone().servers().stream().map(ServerLocation::of).toList();
        return LostSite.planned(Planner.plan(input, new Scenario.Start(servers, /* isFirstDeployment= */ true, null)))
                .steps()
                .stream()
                .flatMap(step -> step.action().preferredLeaders().stream())
                .toList();
    }
}
