package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.recovery.steps.ConfigureServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HelmInstructionsTest {
    @TempDir
    private Path values = Path.of("");

    private Optional<String> describeRestart(String name, Role role) throws IOException {
        Files.writeString(values.resolve("west.yaml"), "");
        ServerModel server = Topologies.resolve(Files.readString(Path.of("src/docs/examples/kubernetes.yaml")))
                .backbone()
                .all()
                .filter(model -> model.name().text().equals(name) && model.role() == role)
                .findFirst()
                .orElseThrow();
        return new HelmInstructions(values)
                .describe(server, new ConfigureServer(server.name(), List.of(), /* restart= */ true));
    }

    @Test
    void restartNamesOnePodAndKeepsHelmFromRollingTheOthers() throws IOException {
        assertThat(describeRestart("west-1", Role.SERVER).orElseThrow())
                .containsSubsequence(
                        "kubectl patch statefulset west",
                        "OnDelete",
                        "helm upgrade",
                        "kubectl delete pod west-1 --wait=false");
    }

    @Test
    void serversThatTheValuesCannotStartGetNoAdvice() throws IOException {
        assertThat(describeRestart("west-1", Role.STAND_IN)).isEmpty();
        assertThat(describeRestart("west-1.1", Role.REPLACEMENT)).isEmpty();
        assertThat(describeRestart("east-1", Role.SERVER)).isEmpty();
    }
}
