package io.stretchc.recovery.run.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.recovery.plan.Tenants;
import io.stretchc.recovery.run.guard.RescaleGuard;
import io.stretchc.recovery.steps.RepairAction.RescaleConsumers;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RescaleGuardTest {
    private static final List<String> SERVERS = List.of("us_1", "us_2", "emea_1", "emea_2", "emea_3");

    @ParameterizedTest
    @CsvSource({
        "2.10.27, 3, 0, false",
        "2.10.27, 3, 1, false",
        "2.10.27, 5, 1, true",
        "2.10.27, 5, 2, false",
        "2.15.4, 5, 1, false"
    })
    void withUnreachablePeersItObjectsIfTheEmptyReplicasAreAQuorum(
            String version, int replicas, int down, boolean objects) throws QueryFault {
        var guard = new RescaleGuard(new ScriptedAccount(), /* mayHaveTiers= */ false);

        assertThat(ask(guard, version, replicas, down).isPresent()).isEqualTo(objects);
    }

    @Test
    void itObjectsUnlessTheAccountIsKnownToAllowTwoReplicas() throws QueryFault {
        assertThat(askWithAccountInfo("{\"limits\":{},\"tiers\":{\"R1\":{},\"R3\":{}}}")
                        .orElseThrow())
                .contains("no tier R2");
        assertThat(askWithAccountInfo(ScriptedAccount.ERROR)).isPresent();
        assertThat(askWithAccountInfo("{\"limits\":{},\"tiers\":{\"R2\":{},\"R3\":{}}}"))
                .isEmpty();
        assertThat(askWithAccountInfo("{\"limits\":{}}")).isEmpty();
    }

    private static Optional<String> askWithAccountInfo(String info) throws QueryFault {
        return ask(new RescaleGuard(new ScriptedAccount(info), /* mayHaveTiers= */ true), "2.10.27", 3, 0);
    }

    private static Optional<String> ask(RescaleGuard guard, String version, int replicas, int down) throws QueryFault {
        ClusterFixture cluster = Tenants.healthy(version);
        ClusterFixture.Stream foo = cluster.stream("foo");
        foo.replicas = replicas;
        foo.leader = "emea_1";
        foo.members = new ArrayList<>(SERVERS.subList(0, replicas));
        foo.consumerMembers = new ArrayList<>(foo.members);
        cluster.killed(SERVERS.subList(0, down).toArray(String[]::new));
        return guard.findObjection(
                new RescaleConsumers(new StreamId("APP", "foo"), List.of("dur")), cluster.snapshot());
    }
}
