package io.stretchc.render.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.stretchc.golden.GoldenFile;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.ChangedTopology;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LossEntry.Impact;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.render.HtmlPlanTest;
import io.stretchc.render.MarkdownPlan;
import io.stretchc.render.PlanView;
import io.stretchc.render.Screen;
import io.stretchc.render.ShellPlan;
import io.stretchc.render.TextPlan;
import io.stretchc.render.TextPlan.StepDetail;
import io.stretchc.render.plan.LossRow.Severity;
import io.stretchc.render.plan.PlanChange.Kind;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the summary of a plan: the counts, the changes with their values, and the order of the data at risk. */
class PlanSummaryTest {
    private static final Screen TERMINAL = new Screen(80, /* colour= */ false);

    @Test
    void changesAreCountedOncePerObject() {
        PlanChanges changes = PlanChanges.of(LostSite.recover("2.10.27"));

        assertThat(changes.all())
                .extracting(PlanChange::kind, PlanChange::subject)
                .containsExactlyInAnyOrder(
                        tuple(Kind.ADD, "arbiter emea_4"),
                        tuple(Kind.CHANGE, "stream APP/foo"),
                        tuple(Kind.CHANGE, "stream APP/em2"),
                        tuple(Kind.DELETE, "server us_1"),
                        tuple(Kind.DELETE, "server us_2"),
                        tuple(Kind.DELETE, "server us_3"),
                        tuple(Kind.DELETE, "arbiter emea_4"));
    }

    @Test
    void aLeaderMoveIsAChangeOnlyIfNoOtherStepCausesIt() {
        Plan failover = LostSite.recover("2.10.27");
        Plan leadersOnly = failover.withSteps(failover.steps().stream()
                .filter(step -> step.action().is(Trait.MOVES_LEADER))
                .toList());

        assertThat(PlanChanges.of(failover).count(Kind.MOVE_LEADER)).isZero();
        assertThat(PlanChanges.of(leadersOnly).all())
                .extracting(PlanChange::subject)
                .containsExactly("meta leader");
    }

    @Test
    void everyFormatBeginsWithTheClusterAndThePlanId() {
        var view = new PlanView(LostSite.recover("2.10.27"), "sha256:0123456789ab", "plan.yaml");
        String html = HtmlPlanTest.renderPage(view);

        assertThat(List.of(
                        TextPlan.render(view),
                        MarkdownPlan.render(view),
                        ShellPlan.render(view),
                        html.substring(html.indexOf("<h1>"))))
                .allSatisfy(text -> assertThat(text.lines().limit(3).collect(Collectors.joining()))
                        .containsSubsequence("STRETCH", view.id()));
    }

    @Test
    void aRestoredStreamCountsAsAddedAndDeleted() {
        assertThat(PlanSummary.headline(LostSite.recoverFromBackup("2.10.27")))
                .startsWith("Plan: 2 to add, 2 to change, 5 to delete");
    }

    @Test
    void anUpgradeOnlyRestartsServers() {
        assertThat(PlanSummary.headline(PlannedScenario.of("upgrade", "2.10.27").plan()))
                .startsWith("Plan: 0 to add, 0 to change, 0 to delete, 6 servers to restart");
    }

    @Test
    void changesOfATopologyHaveTheirOldAndNewValues() {
        Plan plan = ChangedTopology.plan("2.12.15");

        assertThat(PlanChanges.of(plan).all().stream().flatMap(change -> change.details().stream()))
                .contains("replicas: 1 -> 2", "replicas: 2 -> 3")
                .anyMatch(detail -> detail.matches("max_age: .* -> 1h"));
        golden("topology-change.txt").assertMatches(summarize(plan));
    }

    @Test
    void aSingleChangeFitsOnOneScreen() {
        Plan plan = LostSite.planned(ChangedTopology.part(ChangedTopology.cluster("2.12.15"), null, "APP/copies"));

        assertThat(summarize(plan).lines()).hasSizeLessThanOrEqualTo(25);
    }

    @Test
    void aFailoverFitsAnEightyColumnTerminal() {
        String text = summarize(LostSite.recover("2.12.15"));

        assertThat(text.lines().filter(line -> !line.contains("stretchc apply")))
                .allMatch(line -> line.length() <= TERMINAL.columns());
        golden("failover.txt").assertMatches(text);
    }

    @Test
    void dataAtRiskIsOrderedBySeverityAndThenBySize() {
        Plan plan = withLosses(List.of(
                loss("a_empty", Impact.ONE_COPY_ALIVE, 0),
                loss("b_safe", Impact.MAJORITY_ALIVE, 9000),
                loss("c_large", Impact.ONE_COPY_ALIVE, 500),
                loss("d_lost", Impact.NONE_ALIVE, 0)));

        assertThat(LossRow.ofStreams(plan))
                .extracting(LossRow::name, LossRow::severity)
                .containsExactly(
                        tuple("APP/d_lost", Severity.TOTAL_LOSS),
                        tuple("APP/c_large", Severity.PARTIAL_LOSS),
                        tuple("APP/a_empty", Severity.PARTIAL_LOSS),
                        tuple("APP/b_safe", Severity.NONE));
    }

    @Test
    void aTemporaryFailoverLosesNoStream() {
        assertThat(LossRow.ofStreams(PlannedScenario.of("bridge", "2.10.27").plan()))
                .isNotEmpty()
                .noneMatch(LossRow::losesData);
    }

    @Test
    void aLongTableKeepsTheLargestStreamsAndCountsTheOthers() {
        Plan plan = withLosses(IntStream.range(100, 125)
                .mapToObj(size -> loss("s" + size, Impact.ONE_COPY_ALIVE, size))
                .toList());

        assertThat(PlanSummary.dataAtRisk(plan, Screen.FILE))
                .containsSubsequence("APP/s124", "APP/s105", "5 more streams")
                .doesNotContain("APP/s104");
    }

    @Test
    void pagesShowEveryStreamAtRiskBeforeAnythingFolded() {
        Plan plan = withLosses(List.of(loss("one", Impact.ONE_COPY_ALIVE, 1), loss("two", Impact.ONE_COPY_ALIVE, 2)));
        var view = new PlanView(plan, "sha256:0", "plan.yaml");

        assertThat(List.of(MarkdownPlan.render(view), HtmlPlanTest.renderPage(view)))
                .allSatisfy(page -> assertThat(page.substring(0, page.indexOf("<details")))
                        .containsSubsequence(PlanSummary.headline(plan), "APP/two", "APP/one"));
    }

    private static String summarize(Plan plan) {
        return TextPlan.render(new PlanView(plan, "sha256:0123456789ab", "plan.yaml"), TERMINAL, StepDetail.COUNT);
    }

    private static LossEntry loss(String stream, Impact impact, long messages) {
        return new LossEntry("APP", stream, impact, List.of(new ServerName("emea_1")), messages, messages, "", null);
    }

    private static Plan withLosses(List<LossEntry> losses) {
        Plan plan = LostSite.recover("2.10.27");
        return new Plan(
                plan.scenario(),
                plan.cluster(),
                plan.version(),
                plan.topology(),
                plan.snapshot(),
                plan.strategy(),
                losses,
                List.of(),
                plan.pointOfNoReturn(),
                List.of(),
                plan.steps());
    }

    private static GoldenFile golden(String name) {
        return new GoldenFile(Path.of("src/test/golden/render/plan-summary", name));
    }
}
