package io.stretchc.driver.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.platform.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs one round of the boot check of {@code us_1} in a local shell, with substitutes for the programs that it calls. */
@DisabledOnOs(OS.WINDOWS)
class HostBootCheckTest {
    private static final String STARTED = "systemctl start";

    private final Path root;
    private final Path server;

    HostBootCheckTest(@TempDir Path root) throws IOException {
        this.root = root;
        this.server = Files.createDirectories(root.resolve("servers/us_1"));
        ServerSetup setup = ServerSetupTest.setupOf("us_1", Role.SERVER);
        Files.writeString(server.resolve("boot-check"), ServerSetup.BOOT_CHECK);
        Files.writeString(server.resolve("unit"), "nats.service");
        Files.writeString(server.resolve("store"), "store");
        Files.writeString(server.resolve("witnesses"), setup.findWitnesses().orElseThrow());
        Files.writeString(server.resolve("other-sites"), setup.listOtherSites());
        Files.createDirectories(root.resolve("lost"));
        substitute("systemctl", "echo systemctl $*");
        substitute("sleep", "exit 1");
        substitute("timeout", "cat greeting.$7");
    }

    @Test
    void theOnlySurvivingSiteStartsUntilTheLostOneReturns() throws IOException {
        assertThat(runCheck()).contains("stays stopped");

        record("site@emea", 1);
        assertThat(runCheck()).contains(STARTED);

        record("return@emea", 1);
        assertThat(runCheck()).contains("stays stopped");

        record("site@emea", 2);
        assertThat(runCheck()).contains(STARTED);
    }

    @Test
    void itWaitsWhileAThirdSiteCanHaveFailedOver() throws IOException {
        Files.writeString(
                server.resolve("other-sites"), "south 127.0.0.1:4230 \"south_1\"\n", StandardOpenOption.APPEND);
        record("site@emea", 1);

        assertThat(runCheck()).contains("stays stopped");
    }

    @Test
    void itWaitsIfTheLostSiteRunsAgain() throws IOException {
        record("site@emea", 1);
        Files.writeString(root.resolve("greeting.4224"), "INFO {\"server_name\":\"emea_2\",\"jetstream\":true}\r\n");

        assertThat(runCheck()).contains("stays stopped", "declared lost is running");
    }

    private void record(String name, long epoch) throws IOException {
        Files.writeString(root.resolve("lost").resolve(name), String.valueOf(epoch));
    }

    private void substitute(String program, String script) throws IOException {
        Path file = Files.writeString(root.resolve(program), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private String runCheck() throws IOException {
        Files.deleteIfExists(root.resolve("permits/us_1"));
        return new ProcessRunner(Map.of("PATH", root + ":/usr/bin:/bin"))
                .run(
                        List.of("sh", "servers/us_1/boot-check", "servers/us_1", "permits/us_1"),
                        root,
                        Duration.ofMinutes(1))
                .out();
    }
}
