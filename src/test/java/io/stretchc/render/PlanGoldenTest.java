package io.stretchc.render;

import static org.junit.jupiter.api.Assertions.assertAll;

import io.stretchc.codec.KeyPolicy;
import io.stretchc.codec.RecordMapper;
import io.stretchc.golden.GoldenFile;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.WireNames;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.steps.Step;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares plans with golden files: the steps on each nats-server version, their texts, and each output format. */
class PlanGoldenTest {
    private static final RecordMapper MAPPER = new RecordMapper(KeyPolicy.EXPLICIT);
    private static final Path GOLDEN = Path.of("src/test/golden/plan");

    /** The scenarios, each with the versions on which its steps may differ. */
    private static final Map<String, List<String>> VERSIONS_BY_SCENARIO = Map.ofEntries(
            Map.entry(
                    "recover",
                    List.of("2.9.10", "2.10.27", "2.11.17", "2.12.8", "2.12.15", "2.14.0", "2.14.5", "2.15.1")),
            Map.entry("recover-backup", List.of("2.10.27")),
            Map.entry("bridge", List.of("2.10.27", "2.12.8", "2.15.1")),
            Map.entry("restore", List.of("2.10.27", "2.12.8", "2.12.15", "2.15.1")),
            Map.entry("restore-same-names", List.of("2.10.27", "2.12.15")),
            Map.entry("return", List.of("2.10.27", "2.12.8", "2.15.1")),
            Map.entry("readmit", List.of("2.9.10", "2.10.27", "2.12.15", "2.15.1")),
            Map.entry("purge", List.of("2.10.27", "2.15.1")),
            Map.entry("fallback", List.of("2.10.27", "2.15.1")),
            Map.entry("fallback-undo", List.of("2.10.27", "2.15.1")),
            Map.entry("replace", List.of("2.10.27", "2.15.1")),
            Map.entry("home", List.of("2.10.27", "2.15.1")));

    static List<String> scenarios() {
        return VERSIONS_BY_SCENARIO.keySet().stream().sorted().toList();
    }

    private static Plan plan(String scenario, String version) {
        return PlannedScenario.of(scenario, version).plan();
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void stepsOnEachVersionMatchTheGoldenFile(String scenario) {
        var versionsBySteps = new LinkedHashMap<String, List<String>>();
        for (String version : VERSIONS_BY_SCENARIO.getOrDefault(scenario, List.of())) {
            versionsBySteps
                    .computeIfAbsent(describeSteps(plan(scenario, version)), s -> new ArrayList<>())
                    .add(version);
        }
        var text = new StringBuilder();
        versionsBySteps.forEach((steps, versions) -> text.append("# nats-server ")
                .append(String.join(", ", versions))
                .append('\n')
                .append(steps)
                .append('\n'));

        new GoldenFile(GOLDEN.resolve(scenario + ".steps")).assertMatches(text.toString());
    }

    private static String describeSteps(Plan plan) {
        var text = new StringBuilder();
        for (Step step : plan.steps()) {
            Map<String, Object> action = storedFields(step.action());
            text.append(plan.isPointOfNoReturn(step) ? "-- from here on, nothing can be undone\n" : "")
                    .append(step.id())
                    .append(": ")
                    .append(action.remove("kind"))
                    .append(action.isEmpty() ? "" : " " + action)
                    .append(step.after().isEmpty() ? "" : " -> ")
                    .append(step.after().stream()
                            .map(c -> WireNames.kindOf(c.getClass()))
                            .collect(Collectors.joining(", ")))
                    .append('\n');
        }
        return text.toString();
    }

    /** Lists each sentence of any plan once, except those that the golden files of the complete plan contain. */
    @Test
    void sentencesOfAllPlansMatchTheGoldenFile() {
        var sentences = new TreeSet<String>();
        VERSIONS_BY_SCENARIO.forEach((scenario, versions) ->
                versions.forEach(v -> collectSentences(tree(plan(scenario, v)), sentences)));
        var shown = new TreeSet<String>();
        collectSentences(tree(plan("recover", "2.10.27")), shown);
        sentences.removeAll(shown);

        new GoldenFile(GOLDEN.resolve("words.txt")).assertMatches(String.join("\n", sentences) + "\n");
    }

    private static Map<String, Object> tree(Plan plan) {
        return storedFields(plan);
    }

    private static void collectSentences(Object tree, Set<String> sentences) {
        if (tree instanceof Map<?, ?> map) {
            map.values().forEach(v -> collectSentences(v, sentences));
        } else if (tree instanceof List<?> list) {
            list.forEach(v -> collectSentences(v, sentences));
        } else if (tree instanceof String text && text.contains(" ")) {
            sentences.add(text);
        }
    }

    @Test
    void recoveryPlanMatchesTheGoldenFileInEachFormat() {
        Plan plan = plan("recover", "2.10.27");
        PlanView view = new PlanView(plan, new PlanCodec().id(plan), "plan.yaml");

        assertAll(
                () -> new GoldenFile(GOLDEN.resolve("recover-2.10.27.md")).assertMatches(MarkdownPlan.render(view)),
                () -> new GoldenFile(GOLDEN.resolve("recover-2.10.27.yaml")).assertMatches(new PlanCodec().yaml(plan)),
                () -> new GoldenFile(GOLDEN.resolve("recover-2.10.27.txt")).assertMatches(TextPlan.render(view)),
                () -> new GoldenFile(GOLDEN.resolve("recover-2.10.27.sh")).assertMatches(ShellPlan.render(view)));
    }

    private static Map<String, Object> storedFields(Object record) {
        return JsonResult.toMap(MAPPER.toTree(record));
    }
}
