package io.stretchc.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.golden.GoldenFile;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.steps.StepId;
import io.stretchc.render.plan.ServerOutcomes;
import io.stretchc.render.plan.StepGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an HTML plan is complete, loads no other resource, and never treats a name as markup. */
public class HtmlPlanTest {
    private static final String PROGRESS_PARAGRAPH = "<p><strong>";

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.8", "2.12.15", "2.15.1"})
    void pageContainsEveryStepAndLoss(String version) {
        Plan plan = LostSite.recover(version);

        String page = renderPage(view(plan));

        plan.steps().forEach(s -> assertThat(page).contains("<code>" + s.id() + "</code> <span"));
        plan.losses().forEach(l -> assertThat(page).contains(l.stream()));
        assertThat(Pattern.compile("<li class=\"step ").matcher(page).results())
                .hasSameSizeAs(StepGroup.groupAll(plan));
        assertThat(Pattern.compile("<li class=\"no-return").matcher(page).results())
                .hasSize(1);
        assertThat(page).doesNotContain(PROGRESS_PARAGRAPH);
    }

    @Test
    void repeatedStepsAreShownAsOneGroup() {
        Plan recovery = LostSite.recover("2.10.27");
        Plan restoration = PlannedScenario.of("restore", "2.12.15").plan();

        assertThat(StepGroup.groupAll(recovery))
                .extracting(StepGroup::numberRange)
                .contains("8–9", "10–12");
        assertThat(StepGroup.groupAll(restoration))
                .extracting(StepGroup::numberRange)
                .contains("17–22");
        golden("step-groups.txt").assertMatches(describeGroups(recovery) + "\n" + describeGroups(restoration));
    }

    private static String describeGroups(Plan plan) {
        return StepGroup.groupAll(plan).stream()
                .filter(group -> group.steps().size() > 1)
                .map(group -> group.numberRange() + " " + group.title() + "\n")
                .collect(Collectors.joining());
    }

    @Test
    void pageForThousandsOfStreamsStaysSmall() {
        Plan plan = LostSite.recoverMany(2000, "2.10.27");

        assertThat(plan.steps()).hasSizeGreaterThan(4000);
        assertThat(StepGroup.groupAll(plan)).hasSizeLessThan(20);
        assertThat(renderPage(view(plan))).hasSizeLessThan(150_000).contains("2.0 TB");
        assertThat(MarkdownPlan.render(view(plan))).hasSizeLessThan(150_000);
        assertThat(TextPlan.render(view(plan))).contains("APP/s1999");
    }

    @Test
    void pageHasNoExternalResourceOrScript() {
        String page = renderPage(view(LostSite.recover("2.10.27")));

        assertThat(page)
                .doesNotContain("<script")
                .doesNotContain("<link")
                .doesNotContain("<img")
                .doesNotContain("@import")
                .doesNotContain("url(")
                .doesNotContain(" style=")
                .doesNotContainPattern(" (src|href|on[a-z]+)=")
                .contains("default-src &#39;none&#39;; style-src &#39;sha256-");
    }

    @Test
    void markupInNamesIsEscaped() {
        Plan plan = LostSite.recover("2.10.27");
        String name = "</title><script>alert(1)</script>{{ 7*7 }}{% raw %}\"'&\u202e";
        var hostile = new Plan(
                plan.scenario(),
                name,
                plan.version(),
                plan.topology(),
                plan.snapshot(),
                plan.strategy(),
                List.of(new LossEntry(
                        name,
                        name,
                        LossEntry.Impact.ONE_COPY_ALIVE,
                        List.of(new ServerName("emea_1")),
                        1,
                        1,
                        name,
                        null)),
                List.of(new ConsumerLoss(name, name, List.of(name), ConsumerLoss.Outcome.LOST, name)),
                plan.pointOfNoReturn(),
                List.of(name),
                plan.steps());

        String page = renderPage(view(hostile));

        assertThat(page)
                .doesNotContain("<script")
                .doesNotContain("\u202e")
                .contains("&lt;script&gt;alert(1)&lt;/script&gt;{{ 7*7 }}{% raw %}");
    }

    @Test
    void stepStatesOfARunAreShown() {
        Plan plan = LostSite.recover("2.10.27");
        var states = new TreeMap<StepId, StepState>();
        states.put(plan.steps().get(0).id(), StepState.DONE);
        states.put(plan.steps().get(1).id(), StepState.RUNNING);

        PlanView run = view(plan).with(states);
        String page = renderPage(run);
        String markdown = MarkdownPlan.render(run);

        assertThat(page).contains(PROGRESS_PARAGRAPH);
        golden("step-states.txt")
                .assertMatches(addedLines(renderPage(view(plan)), page) + "\n"
                        + addedLines(MarkdownPlan.render(view(plan)), markdown));
    }

    private static String addedLines(String before, String after) {
        Set<String> known = before.lines().collect(Collectors.toSet());
        return after.lines().filter(line -> !known.contains(line)).collect(Collectors.joining("\n", "", "\n"));
    }

    @Test
    void diagramShowsEachServerBeforeAndAfterThePlan() {
        PlanView view = view(LostSite.recover("2.10.27"));

        assertThat(describeServers(view))
                .contains(
                        "emea_1 other sites RUNNING RUNNING",
                        "us_1 us UNREACHABLE REMOVED",
                        "us_1.1 us MUST_NOT_RUN MUST_NOT_RUN",
                        "emea_4 other sites null STOPPED");
        assertThat(describeServers(view.from(LostSite.RICH)))
                .contains("emea_1 emea RUNNING RUNNING", "us_1 us UNREACHABLE REMOVED", "emea_4 emea null STOPPED")
                .noneMatch(f -> f.startsWith("us_1.1"));
    }

    @Test
    void diagramShowsBothALostServerAndItsStandIn() {
        assertThat(describeServers(view(LostSite.recover("2.12.15")).from(LostSite.RICH)))
                .contains("us_1 us UNREACHABLE UNREACHABLE", "us_1 emea null STARTED");
    }

    private static List<String> describeServers(PlanView view) {
        return ServerOutcomes.of(view).stream()
                .map(s -> s.name() + " " + s.siteLabel() + " " + s.before() + " " + s.after())
                .toList();
    }

    private static PlanView view(Plan plan) {
        return new PlanView(plan, new PlanCodec().id(plan), "plan.yaml");
    }

    public static String renderPage(PlanView view) {
        return HtmlPlan.render(view, template("plan"));
    }

    public static HtmlTemplate template(String name) {
        Path resources = Path.of("src/main/resources/io/stretchc/render");
        try {
            return new HtmlTemplate(
                    Files.readString(resources.resolve(name + ".html.j2")),
                    Files.readString(resources.resolve("page.css")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static GoldenFile golden(String name) {
        return new GoldenFile(Path.of("src/test/golden/render/plan-page", name));
    }
}
