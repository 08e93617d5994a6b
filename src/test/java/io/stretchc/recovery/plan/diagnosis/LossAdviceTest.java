package io.stretchc.recovery.plan.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.GoldenTexts;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Planner;
import io.stretchc.recovery.plan.Recommendation.LossQuestion;
import io.stretchc.recovery.plan.SmallSuperCluster;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The choices that {@code status} and {@code plan} offer for an unreachable site. */
final class LossAdviceTest {
    @RegisterExtension
    final GoldenTexts wording = new GoldenTexts();

    private static LossAdvice adviceOn(String version) {
        var input = new PlanInput(
                LostSite.RICH, LostSite.SOURCE, LostSite.of(version).snapshot(), "sha256:s", null);
        var selector = new ScenarioSelector(input, Planner::plan, lost -> new PlanResult.NothingToDo(""), Set.of());
        return new LossAdvice(
                (LossQuestion) selector.decide().recommendation(), input, "t.yaml", /* hasManagedHosts= */ false);
    }

    @Test
    void eachAnswerHasAPlainPlanCommand() {
        LossAdvice advice = adviceOn("2.10.27");

        assertThat(advice.steps())
                .extracting(NextStep::command)
                .containsExactly(
                        "stretchc plan --unavailable us t.yaml -o plan.yaml",
                        "stretchc plan --lost us t.yaml -o recover-us.yaml");
        wording.expect(advice.prompt().strip());
        wording.expect(advice.refusal().problem() + "\n" + advice.refusal().remedy());
    }

    @Test
    void versionWithoutTemporaryFailoverOnlyOffersToWait() {
        LossAdvice advice = adviceOn("2.12.15");

        assertThat(advice.steps())
                .extracting(NextStep::kind)
                .containsExactly(NextStep.Kind.MANUAL, NextStep.Kind.PLAN_LOST);
        assertThat(advice.steps().get(0).text()).contains("2.12.15").doesNotContain("stretchc plan");
        wording.expect(advice.prompt().strip());
        wording.expect(advice.refusal().remedy());
    }

    @Test
    void noFailoverIsSuggestedIfTheOtherClustersKeepTheirQuorum() {
        SmallSuperCluster shape = SmallSuperCluster.of("2.15.4", 3, 3, 3);
        PlanInput input = SmallSuperCluster.input(shape.topology(), shape.observe(shape.siteServers("c")));
        var selector = new ScenarioSelector(
                input,
                (scoped, scenario) -> Planner.plan(scoped.withFailureScope(scenario.site()), scenario),
                lost -> new PlanResult.NothingToDo(""),
                Set.of());
        var question = (LossQuestion) selector.decide().recommendation();

        List<NextStep> steps = new LossAdvice(question, input, "t.yaml", /* hasManagedHosts= */ false).steps();

        assertThat(steps.get(1).text()).contains("need no failover");
    }

    @Test
    void aDriverWithHostsFencesAndRebuildsByItself() {
        var input = new PlanInput(
                LostSite.RICH,
                LostSite.SOURCE,
                ClusterFixture.healthy().killed("us_1").snapshot(),
                "sha256:s",
                null);
        var question = new LossQuestion(
                new SiteName("us_1"),
                adviceOn("2.10.27").question().ifLost(),
                adviceOn("2.10.27").question().ifAway());

        List<NextStep> steps = new LossAdvice(question, input, "t.yaml", /* hasManagedHosts= */ true).steps();

        assertThat(steps.get(0).command()).isEqualTo("stretchc plan t.yaml -o plan.yaml");
        assertThat(steps.get(1).text()).contains("The plan fences it");
    }

    @Test
    void removedServersAreReportedOnlyAfterAFailover() {
        assertThat(removedServers(
                        ClusterFixture.healthy().killed("us_1", "us_2", "us_3").leaderless()))
                .isEmpty();
        assertThat(removedServers(ClusterFixture.healthy()
                        .killed("us_1", "us_2", "us_3")
                        .withMetaMembers(3, "emea_1", "emea_2", "emea_3")))
                .extracting(ServerName::text)
                .containsExactly("us_1", "us_2", "us_3");
    }

    private static List<ServerName> removedServers(ClusterFixture world) {
        var input = new PlanInput(LostSite.RICH, LostSite.SOURCE, world.snapshot(), "sha256:s", null);
        var selector = new ScenarioSelector(input, Planner::plan, lost -> new PlanResult.NothingToDo(""), Set.of());
        return selector.removedServers(selector.decide());
    }
}
