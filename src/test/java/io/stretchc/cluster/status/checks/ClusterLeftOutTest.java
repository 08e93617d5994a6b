package io.stretchc.cluster.status.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.resolve.ResolvedTopology;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The snapshots of a run have the connections of servers, but not their settings. */
class ClusterLeftOutTest {
    private static final ResolvedTopology TOPOLOGY = Topologies.resolve(
            Topologies.STRETCH + "gateway: { clusters: [{ name: OTHER, hosts: ['127.0.0.1:7222'] }] }\n");

    @Test
    void onlyAFirstDeploymentFailsWithoutTheClusterOfAnotherTopology() {
        CheckContext apart = contextWithGateways(List.of());

        assertThat(Expectation.DEPLOYED.describeViolations(apart)).anyMatch(text -> text.contains("IV404"));
        assertThat(Expectation.FULLY_CONVERGED.describeViolations(apart)).noneMatch(text -> text.contains("IV404"));
    }

    @Test
    void aConnectedClusterIsNotLeftOut() {
        assertThat(LinkChecks.describeClustersLeftOut(contextWithGateways(List.of("OTHER"))))
                .isEmpty();
    }

    private static CheckContext contextWithGateways(List<String> gateways) {
        ClusterFixture cluster = ClusterFixture.healthy();
        cluster.server("us_1").links =
                new ServerState.Links("2026-01-01T12:00:00Z", List.of(), gateways, null, null, 0, List.of());
        return new CheckContext(TOPOLOGY, cluster.snapshot(), null, null, ConfigComparison.UNKNOWN);
    }
}
