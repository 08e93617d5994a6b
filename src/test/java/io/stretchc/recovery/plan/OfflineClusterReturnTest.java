package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OfflineClusterReturnTest {
    @Test
    void serversWithoutJetStreamReturnWithTheirCluster() {
        ResolvedTopology topology = Topologies.resolve("""
                format: 1
                cluster: { name: WORLD, server_version: 2.15.4 }
                accounts: [{ name: SYS, system: true }, { name: APP }]
                sites:
                  - name: a
                    cluster: A
                    servers: [{ name: a_1, host: a-1 }, { name: edge, host: edge, jetstream: false }]
                  - { name: b, cluster: B, servers: [{ name: b_1, host: b-1 }] }
                  - { name: c, cluster: C, servers: [{ name: c_1, host: c-1 }] }
                """);
        ClusterSnapshot lost = SmallSuperCluster.of("2.15.4", 1, 1, 1).observe(List.of("a_1"));

        Plan plan = LostSite.planned(SmallSuperCluster.plan(topology, lost, new Scenario.Return(new SiteName("a"))));

        assertThat(plan.steps().stream()
                        .flatMap(step -> Stream.ofNullable(step.action().startedServer())))
                .map(ServerName::text)
                .containsExactly("edge", "a_1");
    }
}
