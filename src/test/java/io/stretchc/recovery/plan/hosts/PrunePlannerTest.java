package io.stretchc.recovery.plan.hosts;

import static io.stretchc.recovery.plan.hosts.Inventories.TOPOLOGY;
import static io.stretchc.recovery.plan.hosts.Inventories.locationOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.host.KeptStore;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.host.StoreInventory;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Refusal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrunePlannerTest {
    private static final String BACKUP = "copy.2026-12-18T03.45.10Z-3f2a9c1d07be";
    private static final PlanInput INPUT = new PlanInput(
            TOPOLOGY,
            Topologies.source(Inventories.TEXT),
            ClusterSnapshot.ofStoppedCluster(TOPOLOGY.backbone()),
            "sha256:s",
            null);
    private static final List<KeptStore> KEPT = List.of(
            kept("emea_1", BACKUP),
            kept("emea_1", "copy.mine"),
            kept("emea_1", "set-aside.1"),
            kept("emea_2", "set-aside.1"),
            kept("us_2", "jetstream"));

    @ParameterizedTest
    @CsvSource({
        "emea_1, emea_1/" + BACKUP + " emea_1/set-aside.1",
        "set-aside.1, emea_1/set-aside.1 emea_2/set-aside.1",
        "emea_2/set-aside.1, emea_2/set-aside.1"
    })
    void eachChosenDirectoryHasAnIrreversibleStep(String name, String ids) {
        Plan plan = ((PlanResult.Planned) plan(name)).plan();

        assertThat(plan.irreversible()).isEqualTo(plan.steps());
        assertThat(plan.steps())
                .map(step -> step.action().prunedStore().orElseThrow().id())
                .containsExactly(ids.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({
        "emea_1/copy.mine, NOT_PRUNABLE",
        "us_2/jetstream, NOT_PRUNABLE",
        "us_1, HOST_UNREACHABLE",
        "all, HOST_UNREACHABLE"
    })
    void foreignDirectoriesAndUnknownHostsAreRefused(String name, Refusal.Reason reason) {
        assertThat(((PlanResult.Refused) plan(name)).reasons())
                .map(Refusal::reason)
                .containsExactly(reason);
    }

    @Test
    void planCanBeSaved() {
        var planned = (PlanResult.Planned) plan("emea_1");

        assertThat(new PlanCodec().yaml(planned.plan())).contains("prune-1");
    }

    @Test
    void serverWithOnlyItsOwnStoreNeedsNoPlan() {
        assertThat(plan("us_2")).isInstanceOf(PlanResult.NothingToDo.class);
    }

    @Test
    void onlyNamedServersAreInspectedUnlessANameCanBeAnywhere() {
        List<ServerLocation> all = Inventories.locationsOf(Inventories.ALL);

        assertThat(PrunePlanner.findServersToInspect(List.of("emea_1/set-aside.1", "emea_2"), all))
                .containsExactly(locationOf("emea_1"), locationOf("emea_2"));
        assertThat(PrunePlanner.findServersToInspect(List.of("emea_1", "set-aside.1"), all))
                .isEqualTo(all);
    }

    private static PlanResult plan(String name) {
        var inventory = new StoreInventory(
                List.of(), KEPT, new TreeMap<>(Map.of(locationOf("us_1").host(), "It is down.")));
        return new PrunePlanner(INPUT, Inventories.locationsOf(Inventories.ALL), inventory).plan(List.of(name));
    }

    private static KeptStore kept(String server, String name) {
        return new KeptStore(locationOf(server), name, "/store/" + name, 1, 1);
    }
}
