package io.stretchc.drill.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.JsonOutput;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.drill.report.Drills;
import io.stretchc.golden.GoldenFile;
import io.stretchc.render.HtmlPlanTest;
import io.stretchc.render.Screen;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

/** Tests all renderers of a drill report. */
class HtmlDrillTest {
    private static final String HOSTILE = "</title><script>alert(1)</script>{{ 7*7 }}\"'&\u202e\u0007";

    @Test
    void pageShowsTheResultsAndEscapesUserText() {
        String page = HtmlDrill.render(
                Drills.report(DrillReport.Outcome.GUARANTEE_VIOLATED, HOSTILE), HtmlPlanTest.template("drill"));

        golden("drill-page.txt").assertMatches(visibleText(page));
        assertThat(page)
                .contains("arbiter", "await-leader", "0.9 s")
                .contains("&lt;script&gt;alert(1)&lt;/script&gt;{{ 7*7 }}")
                .doesNotContain("<script")
                .doesNotContain("\u202e")
                .doesNotContainPattern(" (src|href|style|on[a-z]+)=");
    }

    /** Returns the text of a page without styles and markup, one line per element. */
    private static String visibleText(String page) {
        return page.replaceAll("(?s)<style.*?</style>", "")
                .replaceAll("<[^>]*>", "\n")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static GoldenFile golden(String name) {
        return new GoldenFile(Path.of("src/test/golden/lab", name));
    }

    @Test
    void pageShowsThePhasesOfTheRecoveryTime() {
        String page =
                HtmlDrill.render(Drills.report(DrillReport.Outcome.PASSED, "STRETCH"), HtmlPlanTest.template("drill"));

        assertThat(page)
                .contains("<dt>RTO 14.1 s</dt>", "<dt>RPO 0.9 s</dt>", "2.5 s", "7.0 s")
                .doesNotContain("3 min");
    }

    @Test
    void junitReportIsWellFormedWithMarkupInNames() throws Exception {
        String xml = DrillJunit.render(List.of(Drills.report(DrillReport.Outcome.STOPPED, HOSTILE)));

        Document document =
                DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(xml)));
        assertThat(document.getElementsByTagName("testcase").getLength()).isEqualTo(4);
        assertThat(document.getElementsByTagName("failure").getLength()).isEqualTo(2);
    }

    @Test
    void textTableAndJsonShowTheSameFigures() {
        DrillReport report = Drills.report(DrillReport.Outcome.PASSED, "STRETCH");

        golden("drill-report.txt")
                .assertMatches(
                        DrillText.of(report, Screen.FILE) + "\n" + DrillText.table(List.of(report), Screen.FILE));
        assertThat(DrillText.table(List.of(report), Screen.FILE)).contains("2.10.27", "14.1 s", "0.9 s");
        assertThat(DrillView.json(report))
                .contains("\"outcome\" : \"passed\"", "\"lost_though_held\" : 0", "\"total\" : 14.1");
    }

    @Test
    void tenantsTakeThePlaceOfRtoAndRpo() {
        DrillReport report = Drills.reportWithTenants(HOSTILE);
        String page = HtmlDrill.render(report, HtmlPlanTest.template("drill"));

        golden("drill-tenants.txt").assertMatches(DrillText.of(report, Screen.FILE) + "\n" + visibleText(page));
        assertThat(page).doesNotContain("<script", "RPO");
        JsonOutput.check(DrillView.json(report), "drill", "--format", "json");
    }

    @Test
    void textOfAFailedDrillEndsWithTheFailureAndItsOutput() {
        DrillReport report = Drills.report(DrillReport.Outcome.STOPPED, "STRETCH");

        golden("drill-failed.txt").assertMatches(DrillText.of(report, new Screen(80, /* colour= */ false)));
    }

    @Test
    void mirroredClustersHaveFiguresForEachOperation() {
        DrillReport report = Drills.reportWithMirroredClusters();

        golden("drill-mirrored.txt")
                .assertMatches(String.join(
                        "\n",
                        DrillText.of(report, Screen.FILE),
                        DrillText.table(List.of(report), Screen.FILE),
                        visibleText(HtmlDrill.render(report, HtmlPlanTest.template("drill"))),
                        DrillView.json(report)));
    }
}
