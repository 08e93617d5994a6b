package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.RandomTopology;
import io.stretchc.Topologies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * On servers started from the compiled files of a random topology, a successful {@code apply} leaves nothing to plan.
 */
@Tag("long")
@Tag("settings")
final class RandomTopologiesIT {
    private static final int FIRST_PORT = 28_800;
    private static final int EXIT_CHANGES_PENDING = 3;

    private final Map<String, String> environment = new TreeMap<>(System.getenv());

    @TempDir
    private Path home = Path.of("");

    @ParameterizedTest
    @CsvSource({"1, 2.10.27", "2, 2.12.15", "3, 2.14.11"})
    void thePlanAfterAnApplyIsEmptyOnOlderVersions(int seed, String version) throws IOException {
        thePlanAfterAnApplyIsEmpty(seed, version);
    }

    @ParameterizedTest
    @CsvSource("4, 2.15.4")
    void thePlanAfterAnApplyIsEmpty(int seed, String version) throws IOException {
        environment.put(RandomTopology.PASSWORD, "not-a-secret");
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        environment.putAll(RealServer.environmentWithoutStartRace(version));
        String text = RandomTopology.onLoopback(seed, version, FIRST_PORT).text() + "lifecycle: { kind: process }\n";
        Path compiled = CompiledTopologies.compileText("t.yaml", text, home)
                .resolve(Topologies.resolve(text).backbone().name());
        String changed = text.replace("max_payload: 2MB", "max_payload: 4MB")
                .replace("[\"s0.>\"]", "[\"s0.>\", more], max_msgs: 1000");

        try (var cluster = RealCluster.boot(Binaries.of(version), compiled, home, environment)) {
            converge(text);
            CompiledTopologies.compileText("t.yaml", changed, home);
            converge(changed);
            assertThat(cluster.log(cluster.names().get(0))).contains("Reloaded server configuration");
        }
    }

    private void converge(String text) throws IOException {
        String topology = home.resolve("t.yaml").toString();
        Path plan = home.resolve("plan.yaml");
        await().untilAsserted(() -> runExpecting(
                EXIT_CHANGES_PENDING, text, "plan", topology, "-o", plan.toString(), "--detailed-exitcode"));
        String id = PlanFiles.readId(plan);

        runExpecting(
                0,
                text,
                "apply",
                plan.toString(),
                "--approve",
                id,
                "--out",
                home.resolve("out").toString());

        runExpecting(0, text, "plan", topology, "--detailed-exitcode");
    }

    private void runExpecting(int code, String topology, String... arguments) {
        CommandRun run = CommandRun.run(environment, arguments);
        assertThat(run.code())
                .as("%s%n%s%n%s", topology, String.join(" ", arguments), run)
                .isEqualTo(code);
    }
}
