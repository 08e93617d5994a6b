package io.stretchc.recovery.plan.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests recoveries in which the survivors lack the storage for the streams that move to them. */
class MoveCapacityTest {
    private static final Scenario RECOVER = new Scenario.Recover(new SiteName("us"));

    /**
     * {@code em2} has a majority and stays; {@code foo} moves to its servers, where both reserve 60 MB of this limit.
     */
    private static PlanResult recover(String limit) {
        ClusterFixture world = LostSite.of("2.10.27");
        world.stream("foo").more = ",\"max_bytes\":62914560";
        world.stream("em2").more = ",\"max_bytes\":62914560";
        var topology = Topologies.resolve(
                Topologies.STRETCH.replace("defaults:\n", "defaults:\n  limits: { max_file_store: " + limit + " }\n"));
        return LostSite.result(world, topology, RECOVER, null);
    }

    @Test
    void storageRefusalNamesServersBytesAndRemedy() {
        List<Refusal> refused = LostSite.refused(recover("100MB"));

        assertThat(refused).hasSize(2).first().satisfies(r -> {
            assertThat(r.reason()).isEqualTo(Reason.INSUFFICIENT_STORAGE);
            assertThat(r.problem()).contains("`APP/foo`", "`emea_2`, `emea_3`", "125829170", "20971570");
            assertThat(r.remedy()).contains("`max_file_store`", "`emea_2`, `emea_3`", "125829170");
        });
    }

    @Test
    void recoveryIsPlannedWithStorageThatRefusalAskedFor() {
        assertThat(recover("125829170")).isInstanceOf(PlanResult.Planned.class);
        assertThat(recover("125829169")).isInstanceOf(PlanResult.Refused.class);
    }
}
