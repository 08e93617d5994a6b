package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.recovery.plan.context.PlanPreconditions;
import io.stretchc.recovery.plan.context.PlanningContext;
import org.junit.jupiter.api.Test;

class UnknownSettingsTest {
    @Test
    void settingUnknownToNotYetUpgradedServerIsRefused() {
        ResolvedTopology topology = Topologies.resolve("""
                format: 1
                cluster: { name: C, server_version: 2.15.4 }
                defaults: { extra: { max_connect_line: 8192 } }
                sites: [{ name: a, servers: [{ name: a1, host: h1 }, { name: a2, host: h2 }, { name: a3, host: h3 }] }]
                """);
        ClusterFixture world = ClusterFixture.of(topology);
        world.server("a1").version = "2.15.4";
        world.server("a2").version = "2.15.4";
        world.server("a3").version = "2.15.3";
        var context =
                new PlanningContext(new PlanInput(topology, LostSite.SOURCE, world.snapshot(), "sha256:0", null), null);

        assertThat(PlanPreconditions.refusals(PlanPreconditions.Purpose.CONVERGE_WITH_RESTARTS, context))
                .singleElement()
                .returns(Refusal.Reason.VERSIONS, Refusal::reason)
                .satisfies(r -> assertThat(r.problem()).contains("`a3`", "`max_connect_line`"));
    }
}
