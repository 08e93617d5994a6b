package io.stretchc.drill.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.drill.random.TenantStream;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnavailabilityCauseTest {
    @ParameterizedTest
    @CsvSource({"2.10.27, NO_QUORUM_WITHOUT_CREDENTIALS", "2.15.3, NO_LEADER"})
    void theLastPeerOfAReplicatedStreamHasAQuorumOnlyWhereRemovalsShrinkItsGroup(
            String version, UnavailabilityCause cause) {
        var lastPeer = new ClusterFixture.Stream("us_1");
        lastPeer.leader = null;
        ClusterFixture world = ClusterFixture.healthy().with("foo", lastPeer);
        ClusterFixture.TOPOLOGY
                .backbone()
                .servers()
                .forEach(server -> world.server(server.name().text()).version = version);
        var tenant = new TenantStream.Tenant("APP", "APP", /* managed= */ false);
        var stream =
                new TenantStream(tenant, "foo", TenantStream.Kind.LIMITS, 3, List.of(), /* inMemory= */ false, null);

        assertThat(UnavailabilityCause.find(stream, world.snapshot())).contains(cause);
    }
}
