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
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The scripts for a pod, which a substitute for {@code kubectl} runs in a local shell. */
@DisabledOnOs(OS.WINDOWS)
class PodShellTest {
    private final Path store;
    private final PodShell shell;

    PodShellTest(@TempDir Path directory) throws IOException {
        store = directory.resolve("store");
        Path kubectl = Files.writeString(
                directory.resolve("kubectl"), "#!/bin/sh\nprintf 'A wrapper prints this.'\nexec sh -es\n");
        Files.setPosixFilePermissions(kubectl, PosixFilePermissions.fromString("rwx------"));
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
}
