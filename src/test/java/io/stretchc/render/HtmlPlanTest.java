package io.stretchc.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.steps.StepId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The plan as a page: all of it there, nothing from outside, nothing of it read as markup. */
public class HtmlPlanTest {
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.8", "2.12.15", "2.15.1"})
    void everyStepWarningAndLossIsThere(String version) {
        Plan plan = LostSite.recover(version);

        String page = page(view(plan));

        plan.steps().forEach(s -> assertThat(page).contains("<code>" + s.id() + "</code> <span"));
        plan.losses().forEach(l -> assertThat(page).contains(l.stream()));
        assertThat(Pattern.compile("<li class=\"step ").matcher(page).results()).hasSameSizeAs(AlikeSteps.of(plan));
        assertThat(Pattern.compile("<li class=\"no-return").matcher(page).results())
                .hasSize(1);
        assertThat(page).doesNotContain("This run");
    }

    @Test
    void oneStepTellsForThoseLikeIt() {
        assertThat(groups(LostSite.recover("2.10.27")))
                .contains(
                        "8–9 Wait until the stream foo of APP is whole; the same for em2",
                        "10–12 Remove us_1 from the meta group; the same for us_2, us_3");
        assertThat(groups(PlannedScenario.of("restore", "2.12.15").plan()))
                .contains("9–14 Remove us_1 from the meta group, wait until the stream usr3 of APP is whole,"
                        + " stop the stand-in us_1 for good; the same for us_2");
    }

    private static List<String> groups(Plan plan) {
        return AlikeSteps.of(plan).stream()
                .map(g -> g.numbers() + " " + g.title())
                .toList();
    }

    @Test
    void aPlanForManyStreamsStaysSmall() {
        Plan plan = LostSite.recoverMany(2000, "2.10.27");

        assertThat(plan.steps()).hasSizeGreaterThan(4000);
        assertThat(AlikeSteps.of(plan)).hasSizeLessThan(20);
        assertThat(page(view(plan))).hasSizeLessThan(150_000).contains("s1999", "the time to copy 2.0 TB of streams");
        assertThat(MarkdownPlan.render(view(plan))).hasSizeLessThan(150_000).contains("s1999");
    }

    @Test
    void nothingComesFromOutsideAndNothingRuns() {
        String page = page(view(LostSite.recover("2.10.27")));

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
    void aHostileNameStaysAName() {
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
                        LossEntry.Fate.ONE_COPY_ALIVE,
                        List.of(new ServerName("emea_1")),
                        1,
                        1,
                        name,
                        null)),
                List.of(new ConsumerLoss(name, name, List.of(name), ConsumerLoss.Fate.LOST, name)),
                plan.pointOfNoReturn(),
                List.of(name),
                plan.steps());

        String page = page(view(hostile));

        assertThat(page)
                .doesNotContain("<script")
                .doesNotContain("\u202e")
                .contains("&lt;script&gt;alert(1)&lt;/script&gt;{{ 7*7 }}{% raw %}");
    }

    @Test
    void theStatesOfARunAreShown() {
        Plan plan = LostSite.recover("2.10.27");
        var states = new TreeMap<StepId, StepState>();
        states.put(plan.steps().get(0).id(), StepState.DONE);
        states.put(plan.steps().get(1).id(), StepState.RUNNING);

        String page = page(view(plan).with(states));

        assertThat(page)
                .contains("This run: 1 of " + plan.steps().size() + " done")
                .contains(">done</span>")
                .contains(">running</span>")
                .contains(">to do</span>");
        assertThat(MarkdownPlan.render(view(plan).with(states)))
                .contains("Count the servers that answer **done**", " **running**", " **to do**");
        assertThat(MarkdownPlan.render(view(plan))).doesNotContain("**done**", "**to do**");
    }

    @Test
    void thePictureSaysWhoIsThereAndWhatBecomesOfThem() {
        PlanView view = view(LostSite.recover("2.10.27"));

        assertThat(figures(view))
                .contains(
                        "emea_1 all other sites ALIVE ALIVE",
                        "us_1 us SILENT REMOVED",
                        "us_1.1 us ABSENT ABSENT",
                        "emea_4 all other sites null STOPPED");
        assertThat(figures(view.from(LostSite.RICH)))
                .contains("emea_1 emea ALIVE ALIVE", "us_1 us SILENT REMOVED", "emea_4 emea null STOPPED")
                .noneMatch(f -> f.startsWith("us_1.1"));
    }

    @Test
    void aStandInStandsBesideTheLostServerOfItsName() {
        assertThat(figures(view(LostSite.recover("2.12.15")).from(LostSite.RICH)))
                .contains("us_1 us SILENT SILENT", "us_1 emea null STARTED");
    }

    private static List<String> figures(PlanView view) {
        return new PlanScene(view)
                .figures().stream()
                        .map(f -> f.name() + " " + f.place() + " " + f.before() + " " + f.after())
                        .toList();
    }

    private static PlanView view(Plan plan) {
        return new PlanView(plan, new PlanCodec().id(plan), "plan.yaml");
    }

    static String page(PlanView view) {
        return HtmlPlan.render(view, template("plan"));
    }

    public static HtmlTemplate template(String name) {
        Path from = Path.of("src/main/resources/io/stretchc/render");
        try {
            return new HtmlTemplate(
                    Files.readString(from.resolve(name + ".html.j2")), Files.readString(from.resolve("page.css")));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
