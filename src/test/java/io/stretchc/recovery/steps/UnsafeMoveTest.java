package io.stretchc.recovery.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.recovery.plan.OwnerTask;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Tenants;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UnsafeMoveTest {
    @ParameterizedTest
    @CsvSource({"2.10.27, 0", "2.12.15, 0", "2.15.3, 1"})
    void aPlanHasACommandThatMovesASingleReplicaOnlyWhereThatIsSafe(String version, int commands) {
        assertThat(moveIn(PlannedScenario.of("converge", version).plan())
                        .byHand()
                        .commands())
                .hasSize(commands);
    }

    @Test
    void theCommandsOfAStoredPlanAreWithheld() {
        Plan stored = PlannedScenario.of("converge", "2.15.3").plan();
        Plan onOlderVersion = PlannedScenario.of("converge", "2.12.15").plan();

        assertThat(stored.steps().stream()
                        .map(UnsafeMove.withholdingCommands(stored.steps(), onOlderVersion.version()))
                        .filter(UnsafeMove::isWithheld))
                .contains(moveIn(stored).withByHand(moveIn(onOlderVersion).byHand()));
    }

    @ParameterizedTest
    @CsvSource({"2.12.15, 0", "2.15.4, 1"})
    void anOwnerGetsSuchACommandOnlyWhereItIsSafe(String version, int commands) {
        ClusterFixture world = Tenants.healthy(version);
        ClusterFixture.Stream own = new ClusterFixture.Stream("emea_1", "emea_2", "emea_3");
        world.with("own", own); // gives the plan a step
        for (ClusterFixture.Stream away : List.of(own, Tenants.add(world, "away", "emea_1"))) {
            away.placement = List.of("dc:2");
            away.more = """
                    ,"metadata":{"stretchc.former_tags":"dc:1","stretchc.given_tags":"dc:2"},"placement":{"tags":["dc:2"]}""";
        }

        Plan plan = Tenants.plan(world, new Scenario.Home());

        assertThat(plan.accounts().get(0).tasks()).singleElement().satisfies(task -> {
            assertThat(task.state()).isEqualTo(OwnerTask.State.MISPLACED);
            assertThat(task.commands()).hasSize(commands);
        });
    }

    @Test
    void anOwnerAddsASecondReplicaBeforeTheMoveIfTheStreamShouldHaveMore() {
        ClusterFixture world = Tenants.healthy("2.12.15");
        ClusterFixture.Stream own = new ClusterFixture.Stream("emea_1", "emea_2", "emea_3");
        world.with("own", own); // gives the plan a step
        ClusterFixture.Stream reduced = Tenants.add(world, "away", "emea_1");
        for (ClusterFixture.Stream away : List.of(own, reduced)) {
            away.placement = List.of("dc:2");
            away.more = """
                    ,"metadata":{"stretchc.former_tags":"dc:1","stretchc.given_tags":"dc:2",\
                    "stretchc.former_replicas":"3","stretchc.given_replicas":"1"},"placement":{"tags":["dc:2"]}""";
        }
        reduced.more += ",\"num_replicas\":1";

        Plan plan = Tenants.plan(world, new Scenario.Home());

        assertThat(plan.accounts().get(0).tasks().get(0).commands())
                .satisfiesExactly(
                        grow -> assertThat(grow).contains("--replicas=2").doesNotContain("--tag"),
                        await -> assertThat(await).startsWith("until "),
                        move -> assertThat(move).contains("dc:1", "former_replicas=3", "given_replicas=2"),
                        scale -> assertThat(scale).contains("--replicas=3"));
    }

    private static Step moveIn(Plan plan) {
        return plan.steps().stream()
                .filter(step -> step.id().text().equals("move-APP-moves"))
                .findFirst()
                .orElseThrow();
    }
}
