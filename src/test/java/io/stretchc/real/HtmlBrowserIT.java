package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stretchc.drill.render.HtmlDrill;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.drill.report.Drills;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.render.HtmlTemplate;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the HTML pages in a real browser: they cause no errors, load nothing external, and fit the screen of a phone.
 */
@Tag("slow")
final class HtmlBrowserIT {
    private static final Path SCREENSHOTS = Path.of("target/pictures");
    private static final int PHONE_WIDTH = 390;
    private static final int HEIGHT = 812;

    /** A script that counts the visible command blocks of steps. */
    private static final String COUNT_VISIBLE_COMMANDS =
            "[...document.querySelectorAll('.step pre')].filter(e => e.checkVisibility()).length";

    @Test
    void thePagesRenderWithoutErrorsAtPhoneAndDesktopWidth(@TempDir Path home) throws Exception {
        Optional<Path> chromium = Browser.find();
        assumeTrue(
                chromium.isPresent(),
                "no browser: neither is CHROMIUM set nor chromium, chromium-browser, google-chrome or chrome on PATH");
        Files.createDirectories(SCREENSHOTS);
        try (Browser browser = Browser.open(chromium.get(), home.resolve("profile"))) {
            for (String plan : new String[] {"recover-2.10.27", "recover-2.12.15", "upgrade-2.12.15"}) {
                String[] scenario = plan.split("-", 2);
                assertPlanPage(
                        browser,
                        home,
                        plan,
                        PlannedScenario.of(scenario[0], scenario[1]).plan());
            }
            assertPlanPage(browser, home, "many", LostSite.recoverMany(2000, "2.10.27"));
            String words = "a-name-without-any-place-to-break-it-" + "x".repeat(200);
            assertRenders(
                    browser,
                    writePage(
                            home,
                            "hostile",
                            renderReport(DrillReport.Outcome.GUARANTEE_VIOLATED, words + "<script>alert(1)</script>")),
                    "drill-hostile");
            assertRenders(
                    browser, writePage(home, "drill", renderReport(DrillReport.Outcome.PASSED, "STRETCH")), "drill");
        }
    }

    private static void assertPlanPage(Browser browser, Path home, String name, Plan plan) throws Exception {
        Path page = writePlanPage(home, name, plan);
        assertRenders(browser, page, name);
        assertStepsCollapsed(browser);
        browser.show(page, PHONE_WIDTH, HEIGHT, "light");
        assertThat(browser.evaluateNumber("document.getElementById('summary').getBoundingClientRect().bottom"))
                .as("the cluster, the plan ID and the summary of %s need at most half the screen of a phone", name)
                .isLessThan(HEIGHT / 2.0);
    }

    private static Path writePlanPage(Path home, String name, Plan plan) throws Exception {
        Path file = Files.writeString(home.resolve(name + ".yaml"), new PlanCodec().yaml(plan));
        CommandRun shown = CommandRun.run(Map.of(), "show", file.toString(), "--format", "html");
        assertThat(shown.code()).as(shown.err()).isZero();
        return writePage(home, name, shown.out());
    }

    /** Asserts that steps are grouped, collapsed on screen and expanded in print. */
    private static void assertStepsCollapsed(Browser browser) throws Exception {
        assertThat(browser.evaluateNumber("document.querySelectorAll('.step').length"))
                .isLessThan(20);
        assertThat(browser.evaluateNumber(COUNT_VISIBLE_COMMANDS)).isZero();
        browser.emulatePrint();
        assertThat(browser.evaluateNumber(COUNT_VISIBLE_COMMANDS)).isGreaterThan(3);
    }

    private static void assertRenders(Browser browser, Path page, String name) throws Exception {
        for (int width : new int[] {PHONE_WIDTH, 1280}) {
            String scheme = width == PHONE_WIDTH ? "dark" : "light";
            browser.show(page, width, HEIGHT, scheme);

            assertThat(browser.evaluateNumber("document.documentElement.scrollWidth"))
                    .as("%s at %d", name, width)
                    .isLessThanOrEqualTo(width);
            assertThat(browser.evaluateNumber("document.styleSheets.length"))
                    .as("its own style is let in")
                    .isEqualTo(1);
            assertThat(browser.errors()).as("%s at %d", name, width).isEmpty();
            assertThat(browser.requests()).containsExactly(page.toUri().toString());
            browser.screenshot(SCREENSHOTS.resolve(name + "-" + width + ".png"));
        }
    }

    private static String renderReport(DrillReport.Outcome outcome, String words) throws Exception {
        Path from = Path.of("src/main/resources/io/stretchc/render");
        return HtmlDrill.render(
                Drills.report(outcome, words),
                new HtmlTemplate(
                        Files.readString(from.resolve("drill.html.j2")), Files.readString(from.resolve("page.css"))));
    }

    private static Path writePage(Path home, String name, String text) throws Exception {
        return Files.writeString(home.resolve(name + ".html"), text, StandardCharsets.UTF_8);
    }
}
