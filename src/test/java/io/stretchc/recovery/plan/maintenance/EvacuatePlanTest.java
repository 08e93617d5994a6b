package io.stretchc.recovery.plan.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.AlteredPlans;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Warnings;
import io.stretchc.recovery.plan.warning.AvailabilityWarning;
import io.stretchc.recovery.plan.warning.PlacementWarning;
import io.stretchc.recovery.simulate.Simulator;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EvacuatePlanTest {
    @Test
    void drainingOneServerMovesOnlyLeaders() {
        Plan plan = LostSite.planned(evacuate("2.12.15", "us_1"));

        assertThat(plan.steps())
                .extracting(s -> s.id().text())
                .containsExactly("census", "close-us_1", "lead-APP-foo", "lead-APP-usr3", "lead-meta", "verify");
    }

    /** Up to 2.9, a stream has no metadata, so no later plan knows where it was. */
    @Test
    void undeclaredStreamGetsManualFailbackAdvice() {
        assertThat(Warnings.kinds(evacuate("2.12.15", "us_1", "us_2", "us_3")))
                .doesNotContain(PlacementWarning.ManualFailbackNeeded.class);
        assertThat(Warnings.only(
                        evacuate("2.9.25", "us_1", "us_2", "us_3"), PlacementWarning.ManualFailbackNeeded.class))
                .contains("`nats stream edit usr3 --tag=dc:1`");
    }

    /** When the other site is lost during the maintenance, its arbiter is lost with it. */
    @Test
    void arbiterWithoutStandInCausesWarning() {
        String standIn = "`- { for: emea_4, ports: { client: PORT, cluster: PORT } }`";

        assertThat(Warnings.only(
                        evacuate("2.14.10", "us_1", "us_2", "us_3"), AvailabilityWarning.ArbiterWithoutStandIn.class))
                .contains("`emea`", standIn);
        for (String other : List.of("2.10.27", "2.15.3")) {
            assertThat(Warnings.kinds(evacuate(other, "us_1", "us_2", "us_3")))
                    .doesNotContain(AvailabilityWarning.ArbiterWithoutStandIn.class);
        }
    }

    @Test
    void evacuationIsRefusedWithoutArbitersInOtherSite() {
        assertThat(evacuate("2.12.15", "us_1", "us_2", "us_3", "emea_1"))
                .isInstanceOfSatisfying(
                        PlanResult.Refused.class,
                        refused -> assertThat(refused.reasons()).first().satisfies(r -> {
                            assertThat(r.reason()).isEqualTo(Reason.TOO_FEW_SERVERS);
                            assertThat(r.problem()).containsSubsequence(" 2/6 ", " 3 ");
                        }));
    }

    @Test
    void unreachableServerNeedsNoEvacuation() {
        assertThat(evacuate("2.12.15", "us_9")).isInstanceOf(PlanResult.NothingToDo.class);
    }

    /** The safety rule for evacuations detects what would break when the servers stop. */
    @Test
    void evacuationWithoutArbiterOrMoveFailsVerification() {
        PlannedScenario scenario = PlannedScenario.of("evacuate", "2.12.15");

        List<Step> needed = scenario.plan().steps().stream()
                .filter(s -> List.of("start-emea_4", "move-APP-usr3").contains(s.id().text()))
                .toList();

        assertThat(needed)
                .hasSize(2)
                .allSatisfy(step -> assertThat(
                                Simulator.prove(scenario.start(), AlteredPlans.without(scenario.plan(), step))
                                        .holds())
                        .isFalse());
    }

    private static PlanResult evacuate(String version, String... servers) {
        List<ServerName> names = Stream.of(servers).map(ServerName::new).toList();
        return LostSite.result(LostSite.beforeLoss(version), LostSite.RICH, new Scenario.Evacuate(names), null);
    }
}
