package io.stretchc.recovery.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.diagnosis.ScenarioSelector;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ForecastTest {
    static Stream<Arguments> stagesThatOthersCanFollow() {
        return Stream.of(
                        "restore",
                        "restore-same-names",
                        "return",
                        "readmit",
                        "purge",
                        "home",
                        "refill",
                        "rebuild",
                        "upgrade")
                .flatMap(word -> Stream.of("2.10.27", "2.12.15").map(version -> Arguments.of(word, version)));
    }

    @ParameterizedTest
    @MethodSource("stagesThatOthersCanFollow")
    void theForecastOfAPlanNeedsNoneOfItsChanges(String word, String version) {
        PlannedScenario planned = PlannedScenario.of(word, version);
        Plan plan = planned.plan();
        Scenario scenario = plan.scenario();
        var input = new PlanInput(
                planned.topology(), plan.topology(), SnapshotProjection.of(planned.start(), plan.cluster()), "", null);

        PlanInput after = Forecast.of(input).after(plan).input();

        PlanResult again = Planner.plan(after.withFailureScope(scenario.site()), scenario);
        assertThat(after.snapshot()).isNotEqualTo(input.snapshot());
        assertThat(again).isNotInstanceOf(PlanResult.Refused.class);
        assertThat(again instanceof PlanResult.Planned rest ? ScenarioSelector.listChanges(rest.plan()) : List.of())
                .isEmpty();
    }
}
