package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.recovery.steps.StreamId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplanCommandTest {
    private final Progress progress = new Progress();

    @ParameterizedTest
    @CsvSource({
        "recover, stretchc plan --lost us prod.yaml -o plan.yaml",
        "bridge, stretchc plan --unavailable us prod.yaml -o plan.yaml",
        "converge, stretchc plan prod.yaml -o plan.yaml",
        "rebalance, stretchc plan --rebalance prod.yaml -o plan.yaml",
        "restore-same-names, stretchc plan --same-names --rebuild us prod.yaml -o plan.yaml"
    })
    void aStalePlanIsCreatedAgainWithPlainPlan(String scenario, String command) {
        assertThat(lastLine(scenario, Reason.PLAN_STALE)).isEqualTo(command);
    }

    @Test
    void theChoicesOfAReplacementAndOfAReReplicationAreRepeated() {
        var replacement = new Scenario.Replace(new ServerName("us_2"), new ServerName("us_3"));
        var undo = new Scenario.Fallback(List.of(new StreamId("APP", "foo")), /* undo= */ true);

        assertThat(replacement.accept(new ScenarioArguments())).containsExactly("--lost", "us_2", "--by", "us_3");
        assertThat(undo.accept(new ScenarioArguments()))
                .containsExactly("--only", "re-replicate", "--undo", "--stream", "APP/foo");
    }

    @Test
    void aPartlyAppliedPlanIsNotOverwritten() {
        progress.add(new Entry.Call(Instant.EPOCH, new StepId("start-emea_4"), ""));

        assertThat(lastLine("recover", Reason.UNPLANNED_LOSS))
                .isEqualTo("stretchc plan --lost us prod.yaml -o new-plan.yaml");
        assertThat(lastLine("recover", Reason.LEADER_BEHIND_REPLICA))
                .isEqualTo("stretchc plan prod.yaml -o new-plan.yaml");
    }

    @Test
    void aFailureThatCanBeResumedSuggestsNoPlan() {
        assertThat(lastLine("recover", Reason.CALL_FAILED)).isEqualTo("message");
    }

    private String lastLine(String scenario, Reason reason) {
        Plan plan = PlannedScenario.of(scenario, "2.10.27").plan();
        String text = new ReplanCommand(OptionsFixture.defaults(), plan, Path.of("prod.yaml"), progress)
                .appendTo(ApplyFailure.refused(reason, "message"));
        return text.substring(text.lastIndexOf('\n') + 1).strip();
    }
}
