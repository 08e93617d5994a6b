package io.stretchc.drill.render;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.drill.report.DrillReport;
import io.stretchc.drill.report.DrillStage;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.platform.template.Template;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Renders drills as JUnit XML for build servers: a test suite for each drill, and a test case for each stage. */
public final class DrillJunit {
    private DrillJunit() {}

    private record TestSuites(@JsonProperty("suites") List<TestSuite> suites) {}

    /** A drill, as {@code junit.xml.j2} reads it. */
    private record TestSuite(
            @JsonProperty("name") String name,
            @JsonProperty("class_name") String className,
            @JsonProperty("failures") long failures,
            @JsonProperty("seconds") String seconds,
            @JsonProperty("cases") List<TestCase> cases) {}

    /**
     * A stage or the outcome of a drill, as {@code junit.xml.j2} reads it.
     *
     * @param failure the failure message; empty if the case passed
     */
    private record TestCase(
            @JsonProperty("name") String name,
            @JsonProperty("seconds") String seconds,
            @JsonProperty("failure") String failure,
            @JsonProperty("output") String output) {}

    public static String render(List<DrillReport> reports) {
        List<TestSuite> suites = reports.stream().map(DrillJunit::testSuite).toList();
        return Template.html(PackagedText.read("render/junit.xml.j2")).render(JsonResult.toMap(new TestSuites(suites)));
    }

    private static TestSuite testSuite(DrillReport report) {
        var cases = new ArrayList<TestCase>();
        for (DrillStage stage : report.stages()) {
            String failure = stage.asExpected() ? "" : "exited with code " + stage.exitCode();
            cases.add(testCase(stage.name(), stage.nanos(), failure, stage.output()));
        }
        cases.add(testCase(
                "result",
                0,
                report.outcome().isSuccess() ? "" : report.outcome().title(),
                report.failures()));
        return new TestSuite(
                "drill " + report.scenario() + " " + report.version(),
                "drill." + report.scenario().replace(' ', '.') + "-"
                        + report.version().replace('.', '-'),
                cases.stream().filter(testCase -> !testCase.failure().isEmpty()).count(),
                seconds(report.stages().stream().mapToLong(DrillStage::nanos).sum()),
                cases);
    }

    private static TestCase testCase(String name, long nanos, String failure, List<String> output) {
        String text = output.stream()
                .flatMap(String::lines)
                .map(Messages::escapeControls)
                .collect(Collectors.joining("\n"));
        return new TestCase(name, seconds(nanos), failure, text);
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f", nanos / 1e9);
    }
}
