package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands of the shipped StatefulSet patch, run against a lab of three servers in three sites. */
@Tag("long")
final class PreStopHookIT {
    @TempDir
    private Path home = Path.of("");

    /** Kubernetes tells both containers to end; the server's hook waits for the answer of the sidecar. */
    @Test
    @Timeout(180)
    void anEvictedServerStopsOnceNoGroupLosesItsQuorum() throws Exception {
        JsonNode pod = Pipeline.readYaml("src/docs/examples/statefulset.yaml").at("/spec/template/spec/containers");
        var started = new ArrayList<Process>();
        stretchc(
                "init",
                home + "/prod.yaml",
                "--cluster",
                "PROD",
                "--sites",
                "a,b,c",
                "--servers",
                "1",
                "--server-version",
                "2.12.15");
        stretchc("lab", "up", home + "/prod.yaml", "--ports", "28100");
        try {
            long server = SystemView.parseJson(stretchc("lab", "status", "--format", "json"))
                    .at("/labs/0/servers/0/pid")
                    .asLong();
            Files.writeString(home.resolve("nats.pid"), String.valueOf(server));
            stretchc("lab", "kill", "b_1");

            Process hook = startInPod(pod.at("/0/lifecycle/preStop/exec/command"), "hook.txt");
            started.add(hook);
            Process sidecar = startInPod(pod.at("/1/command"), "sidecar.txt");
            started.add(sidecar);
            await().untilAsserted(() ->
                    assertThat(home.resolve("sidecar.txt")).content().contains("`a_1`"));
            sidecar.destroy();
            assertThat(hook.isAlive()).isTrue();

            stretchc("lab", "start", "b_1");
            assertThat(hook.waitFor()).isZero();
            assertThat(sidecar.waitFor()).isZero();

            await().until(() -> ProcessHandle.of(server).isEmpty());
        } finally {
            started.forEach(Process::destroyForcibly);
            stretchc("lab", "down");
        }
    }

    private String stretchc(String... arguments) {
        var environment = new HashMap<>(System.getenv());
        environment.putAll(labState());
        CommandRun result = CommandRun.run(environment, arguments);
        assertThat(result.code()).as(result.toString()).isZero();
        return result.out();
    }

    private Map<String, String> labState() {
        return Map.of("STRETCHC_STATE", home + "/state");
    }

    /** Starts a command of a container of the pod {@code a_1}, with its mounts in the directory of this test. */
    private Process startInPod(JsonNode command, String output) throws IOException {
        Files.createDirectories(home.resolve("answer"));
        var words = new ArrayList<>(List.of(
                "bash", "-c", "eval \"$(stretchc lab env)\"; STRETCHC_STATE=none HOSTNAME=a_1 exec \"$@\"", "bash"));
        command.forEach(word -> words.add(word.asText()
                .replace("/answer", home + "/answer")
                .replace("/topology", home.toString())
                .replace("nats-server ", Binaries.of("2.12.15") + " ")
                .replace("/var/run/nats", home.toString())));
        var builder = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve(output).toFile());
        builder.environment().putAll(labState());
        builder.environment().put("PATH", Path.of("").toAbsolutePath() + ":" + System.getenv("PATH"));
        return builder.start();
    }
}
