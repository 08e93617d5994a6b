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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages in a real browser: no complaint, nothing from outside, nothing wider than a telephone. */
final class HtmlBrowserIT {
    private static final Path PICTURES = Path.of("target/pictures");

    /** The number of steps of which the commands can be seen. */
    private static final String SEEN =
            "[...document.querySelectorAll('.step pre')].filter(e => e.checkVisibility()).length";

    @Test
    void thePagesAreFineOnATelephoneAndOnADesk(@TempDir Path home) throws Exception {
        Optional<Path> chromium = Browser.find();
        assumeTrue(
                chromium.isPresent(),
                "no browser: neither is CHROMIUM set nor chromium, chromium-browser, google-chrome or chrome on PATH");
        Files.createDirectories(PICTURES);
        try (Browser browser = Browser.open(chromium.get(), home.resolve("profile"))) {
            for (String plan : new String[] {"recover-2.10.27", "recover-2.12.15", "upgrade-2.12.15"}) {
                String[] scenario = plan.split("-", 2);
                look(
                        browser,
                        plan(
                                home,
                                plan,
                                PlannedScenario.of(scenario[0], scenario[1]).plan()),
                        plan);
                steps(browser);
            }
            look(browser, plan(home, "many", LostSite.recoverMany(2000, "2.10.27")), "many");
            steps(browser);
            String words = "a-name-without-any-place-to-break-it-" + "x".repeat(200);
            look(
                    browser,
                    page(home, "hostile", report(DrillReport.Outcome.BROKEN, words + "<script>alert(1)</script>")),
                    "drill-hostile");
            look(browser, page(home, "drill", report(DrillReport.Outcome.PASSED, "STRETCH")), "drill");
        }
    }

    private static Path plan(Path home, String name, Plan plan) throws Exception {
        Path file = Files.writeString(home.resolve(name + ".yaml"), new PlanCodec().yaml(plan));
        Stretchc shown = Stretchc.run(Map.of(), "show", file.toString(), "--format", "html");
        assertThat(shown.code()).as(shown.err()).isZero();
        return page(home, name, shown.out());
    }

    /** The command is the first thing to see; steps are folded, those alike into one, and open on paper. */
    private static void steps(Browser browser) throws Exception {
        assertThat(browser.number("document.getElementById('command').getBoundingClientRect().top"))
                .isLessThan(150);
        assertThat(browser.number("document.querySelectorAll('.step').length")).isLessThan(20);
        assertThat(browser.number(SEEN)).isZero();
        browser.print();
        assertThat(browser.number(SEEN)).isGreaterThan(3);
    }

    private static void look(Browser browser, Path page, String name) throws Exception {
        for (int width : new int[] {390, 1280}) {
            String scheme = width == 390 ? "dark" : "light";
            browser.show(page, width, 812, scheme);

            assertThat(browser.number("document.documentElement.scrollWidth"))
                    .as("%s at %d", name, width)
                    .isLessThanOrEqualTo(width);
            assertThat(browser.number("document.styleSheets.length"))
                    .as("its own style is let in")
                    .isEqualTo(1);
            assertThat(browser.complaints()).as("%s at %d", name, width).isEmpty();
            assertThat(browser.requests()).containsExactly(page.toUri().toString());
            browser.screenshot(PICTURES.resolve(name + "-" + width + ".png"));
        }
    }

    private static String report(DrillReport.Outcome outcome, String words) throws Exception {
        Path from = Path.of("src/main/resources/io/stretchc/render");
        return HtmlDrill.render(
                Drills.report(outcome, words),
                new HtmlTemplate(
                        Files.readString(from.resolve("drill.html.j2")), Files.readString(from.resolve("page.css"))));
    }

    private static Path page(Path home, String name, String text) throws Exception {
        return Files.writeString(home.resolve(name + ".html"), text, StandardCharsets.UTF_8);
    }
}
