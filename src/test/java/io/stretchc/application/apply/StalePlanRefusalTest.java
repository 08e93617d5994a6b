package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.Remedy;
import io.stretchc.golden.GoldenFile;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import io.stretchc.render.ErrorText;
import io.stretchc.render.Screen;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class StalePlanRefusalTest {
    private static final Plan UPGRADE = PlannedScenario.of("upgrade", "2.12.15").plan();
    private static final List<String> DIFFERENCES = List.of("first difference", "second difference");
    private static final List<Refusal> REFUSALS = List.of(
            new Refusal(Refusal.Reason.UNFINISHED, "First problem.", new Remedy("Run `stretchc plan TOPOLOGY`.")),
            new Refusal(Refusal.Reason.STREAM_NOT_SETTLED, "Second problem.", "Second remedy."));

    @Test
    void anUnreachableServerIsTheOnlyCauseThatIsReported() {
        StalePlanRefusal refusal = refusalIn(ClusterFixture.healthy().killed("us_2"));

        ApplyFailure failure = refusal.ofRefusals(REFUSALS);

        assertThat(failure.failureReason()).contains(Reason.REQUIRED_SERVER_UNREACHABLE);
        assertThat(failure).hasMessageContainingAll("`us_2`", "`APP/foo` (2/3)", "--journal");
        assertThat(refusal.ofDifferences(DIFFERENCES)).hasMessage(failure.getMessage());
        assertMatchesGolden("stale-unreachable.txt", failure);
    }

    @Test
    void ofSeveralRefusalsOnlyTheFirstRemedyIsGiven() {
        ApplyFailure failure = refusalIn(ClusterFixture.healthy()).ofRefusals(REFUSALS);

        assertThat(failure.failureReason()).contains(Reason.PLAN_NO_LONGER_POSSIBLE);
        assertThat(failure).hasMessageContaining("`stretchc plan prod.yaml`").hasMessageNotContaining("Second remedy");
        assertMatchesGolden("stale-refused.txt", failure);
    }

    @Test
    void differencesAreListedIfAllServersAreUp() {
        ApplyFailure failure = refusalIn(ClusterFixture.healthy()).ofDifferences(DIFFERENCES);

        assertThat(failure.failureReason()).contains(Reason.PLAN_STALE);
        assertMatchesGolden("stale-differences.txt", failure);
    }

    private static StalePlanRefusal refusalIn(ClusterFixture world) {
        return new StalePlanRefusal(UPGRADE, world.snapshot(), "prod.yaml");
    }

    private static void assertMatchesGolden(String name, ApplyFailure failure) {
        new GoldenFile(Path.of("src/test/golden/executor", name))
                .assertMatches(ErrorText.render(failure.getMessage(), Screen.FILE) + "\n");
    }
}
