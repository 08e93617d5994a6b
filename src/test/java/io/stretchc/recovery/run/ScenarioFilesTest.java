package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.golden.GoldenFile;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares each scenario with a golden file: the initial state, the plan, what {@code apply} does, the final state. */
class ScenarioFilesTest {
    private static final Path FILES = Path.of("src/test/golden/scenario");

    /** Scenario, version and golden file: each scenario once, and the recovery on each kind of version. */
    static Stream<Arguments> files() {
        return Stream.of(
                Arguments.of("recover", "2.10.27", "recover-arbiter"),
                Arguments.of("recover", "2.12.8", "recover-new-servers"),
                Arguments.of("recover", "2.12.15", "recover-stand-ins"),
                Arguments.of("recover", "2.15.3", "recover-rescue"),
                Arguments.of("recover-recreated", "2.10.27", "recover-recreated"),
                Arguments.of("recover-backup", "2.15.3", "recover-from-backup"),
                Arguments.of("recover-scattered", "2.12.15", "recover-scattered"),
                Arguments.of("recover-copied", "2.12.15", "recover-copied"),
                Arguments.of("recover-scaled", "2.10.27", "recover-scaled"),
                Arguments.of("bridge", "2.10.27", "bridge"),
                Arguments.of("restore", "2.12.8", "restore"),
                Arguments.of("restore-same-names", "2.12.15", "restore-same-names"),
                Arguments.of("return", "2.15.3", "return"),
                Arguments.of("readmit", "2.12.15", "readmit"),
                Arguments.of("purge", "2.10.27", "purge"),
                Arguments.of("fallback", "2.10.27", "fallback"),
                Arguments.of("fallback-undo", "2.10.27", "fallback-undo"),
                Arguments.of("replace", "2.15.3", "replace"),
                Arguments.of("home", "2.10.27", "home"),
                Arguments.of("refill", "2.12.15", "refill"),
                Arguments.of("upgrade", "2.12.15", "upgrade"),
                Arguments.of("converge", "2.12.15", "converge"),
                Arguments.of("evacuate", "2.12.15", "evacuate"),
                Arguments.of("recover-tenants", "2.10.27", "recover-tenants"),
                Arguments.of("rebalance", "2.12.15", "rebalance"),
                Arguments.of("reboot", "2.12.15", "reboot"),
                Arguments.of("rebuild", "2.12.15", "rebuild"));
    }

    @ParameterizedTest
    @MethodSource("files")
    void applyingAScenarioMatchesItsGoldenFile(String scenario, String version, String file) throws Exception {
        var run = SimulatedRun.of(scenario, version);
        Plan plan = run.scenario().plan();
        String start = WorldText.of(run.cluster().world());

        run.runToEnd();

        String end = WorldText.of(run.cluster().world());
        String broken = run.violations().isEmpty() ? "" : "\n" + String.join("\n", run.violations()) + "\n";
        new GoldenFile(FILES.resolve(file + ".md"))
                .assertMatches("# " + file + ", nats-server " + version + "\n\n"
                        + plan.strategy().reason() + "\n"
                        + section("State", start)
                        + section("Plan", steps(plan))
                        + section("Apply", run.cluster().log() + "\n")
                        + section("End", end + broken));
    }

    private static String section(String title, String text) {
        return "\n## " + title + "\n\n```\n" + text + "```\n";
    }

    private static String steps(Plan plan) {
        var lines = new ArrayList<String>();
        Action.Phase phase = Action.Phase.CLUSTER;
        for (Step step : plan.steps()) {
            Action.Phase next = step.action().phase();
            if (next != phase) {
                lines.add("-- " + phaseLabel(next));
                phase = next;
            }
            lines.add(String.format(
                    Locale.ROOT, "%-22s %s", step.id(), step.action().title()));
        }
        return String.join("\n", lines) + "\n";
    }

    @Test
    void everyScenarioHasAGoldenFile() {
        assertThat(files().map(a -> a.get()[0]).distinct()).containsExactlyElementsOf(PlannedScenario.WORDS);
    }

    @Test
    void everyGoldenFileBelongsToAScenario() throws IOException {
        try (Stream<Path> goldens = Files.list(FILES)) {
            assertThat(goldens.map(f -> f.getFileName().toString()).filter(f -> !f.equals("README.md")))
                    .containsExactlyInAnyOrderElementsOf(
                            files().map(a -> a.get()[2] + ".md").toList());
        }
    }

    /** The label in the golden files, which must not depend on the name of the constant. */
    private static String phaseLabel(Action.Phase phase) {
        return switch (phase) {
            case CLUSTER -> "cluster";
            case DELETE -> "delete";
            case ANY -> "any";
            case MOVE -> "move";
            case RECREATE -> "recreate";
            case RESTORE -> "restore";
            case TRANSFER_LEADER -> "lead";
        };
    }
}
