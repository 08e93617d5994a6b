package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.driver.HostException;
import io.stretchc.language.topology.KubernetesSettings.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The scripts for a pod, which a substitute for {@code kubectl} runs in a local shell. */
@DisabledOnOs(OS.WINDOWS)
class PodShellTest {
    private final Path directory;
    private final Path store;
    private final PodShell shell;

    PodShellTest(@TempDir Path directory) throws IOException {
        store = directory.resolve("store");
        this.directory = directory;
        writeProgram("kubectl", "printf 'A wrapper prints this.'\nexec sh -es");
        shell = new PodShell(
                new Kubectl(KubectlProcess.in(Map.of("PATH", directory + ":/usr/bin:/bin")), Target.CURRENT), "nats-0");
    }

    @Test
    void onlyAStoreWithContentHasData() throws Exception {
        assertThat(shell.hasData(store.toString())).isFalse();

        Files.createDirectories(store.resolve("jetstream"));
        assertThat(shell.hasData(store.toString())).isFalse();

        Files.createDirectory(store.resolve("jetstream/APP"));
        assertThat(shell.hasData(store.toString())).isTrue();
    }

    @Test
    void aStoreThatCannotBeEnteredIsNotTakenForEmpty() throws IOException {
        Files.createFile(store);

        assertThatThrownBy(() -> shell.hasData(store.toString())).isInstanceOf(HostException.class);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void onlyNatsServerCanRejectAConfiguration() throws Exception {
        writeProgram("nats-server", "if grep -q bad \"$3\"; then echo 'unknown field' >&2; exit 1; fi");

        assertThat(shell.test("port: 4222", Map.of(), Map.of())).isEmpty();
        assertThat(shell.test("bad: 1", Map.of(), Map.of())).contains("unknown field");

        writeProgram("kubectl", "echo 'connection refused' >&2; exit 1");

        assertThatThrownBy(() -> shell.test("port: 4222", Map.of(), Map.of())).isInstanceOf(HostException.class);
    }

    private void writeProgram(String name, String script) throws IOException {
        Path program = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }
}
