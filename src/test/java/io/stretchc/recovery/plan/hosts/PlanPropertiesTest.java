package io.stretchc.recovery.plan.hosts;

import static io.stretchc.recovery.plan.hosts.Inventories.TOPOLOGY;
import static io.stretchc.recovery.plan.hosts.Inventories.locationsOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the executor concludes from the steps of a plan is true of its scenario, with and without a running cluster. */
class PlanPropertiesTest {
    private static final PlanInput STOPPED = new PlanInput(
            TOPOLOGY, LostSite.SOURCE, ClusterSnapshot.ofStoppedCluster(TOPOLOGY.backbone()), "sha256:s", null);

    static Stream<Named<Plan>> plans() {
        var hosts =
                new HostSteps(STOPPED, Inventories.afterPowerFailure().build(), version -> locationsOf(Inventories.US));
        Stream<Plan> fromHosts = Stream.of(
                start(new Scenario.Start(locationsOf(Inventories.ALL), /* isFirstDeployment= */ true, null)),
                start(new Scenario.Start(locationsOf(Inventories.ALL), /* isFirstDeployment= */ false, null)),
                start(new Scenario.Start(
                        locationsOf(Inventories.EMEA), /* isFirstDeployment= */ false, new SiteName("us"))),
                hosts.planUpdate(),
                hosts.planFencing(locationsOf(Inventories.US), FenceServers.Cause.PARTITIONED));
        Stream<Plan> fromCluster = PlannedScenario.WORDS.stream()
                .map(word -> PlannedScenario.of(word, "2.10.27").plan());
        return Stream.concat(fromHosts, fromCluster).map(plan -> Named.of(plan.title(), plan));
    }

    @ParameterizedTest
    @MethodSource("plans")
    void stepsShowWhatKindOfPlanItIs(Plan plan) {
        Scenario scenario = plan.scenario();

        assertThat(plan.isFailover()).isEqualTo(scenario.lost() != null);
        assertThat(plan.needsRunningCluster()).isEqualTo(!scenario.isPlannedFromHosts());
        assertThat(plan.changesOnlyHosts()).isEqualTo(scenario instanceof Scenario.UpdateHosts);
    }

    private static Plan start(Scenario.Start scenario) {
        return LostSite.planned(Planner.plan(STOPPED, scenario));
    }
}
