package io.stretchc.drill.render;

import static io.stretchc.platform.json.JsonResult.all;
import static io.stretchc.platform.json.JsonResult.fields;

import io.stretchc.drill.report.DrillReport;
import io.stretchc.drill.report.Stage;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.platform.template.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Renders drills as JUnit XML, which every build server shows: a suite for each drill, a case for each of its stages.
 */
public final class DrillJunit {
    private DrillJunit() {}

    /** The suites. */
    public static String render(List<DrillReport> reports) {
        return Template.html(PackagedText.of("render/junit.xml.j2"))
                .render(fields("suites", all(reports, DrillJunit::testSuite)));
    }

    private static Map<String, @Nullable Object> testSuite(DrillReport report) {
        var cases = new ArrayList<Object>();
        int failures = 0;
        long nanos = 0;
        for (Stage stage : report.stages()) {
            cases.add(testCase(
                    stage.name(),
                    stage.nanos(),
                    stage.asExpected() ? "" : "exit code " + stage.exitCode(),
                    stage.output()));
            failures += stage.asExpected() ? 0 : 1;
            nanos += stage.nanos();
        }
        boolean passed = report.outcome().good();
        cases.add(testCase("outcome", 0, passed ? "" : report.outcome().title(), report.failures()));
        return fields(
                "name", "drill " + report.scenario() + " " + report.version(),
                "type",
                        "drill." + report.scenario().replace(' ', '.') + "-"
                                + report.version().replace('.', '-'),
                "failures", failures + (passed ? 0 : 1),
                "seconds", seconds(nanos),
                "cases", cases);
    }

    private static Map<String, @Nullable Object> testCase(
            String name, long nanos, String failure, List<String> output) {
        String text =
                output.stream().flatMap(String::lines).map(Messages::shown).collect(Collectors.joining("\n"));
        return fields("name", name, "seconds", seconds(nanos), "failure", failure, "said", text);
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f", nanos / 1e9);
    }
}
