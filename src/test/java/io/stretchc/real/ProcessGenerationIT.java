package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.ProcessDriver;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.StartServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The process driver finds a replacement whose file has moved, because the topology now declares its generation. */
@Tag("long")
final class ProcessGenerationIT {
    private static final ServerName NAME = new ServerName("a1.1");
    private static final String VERSION = "2.12.15";
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C }
            lifecycle: { kind: process }
            sites: [{ name: a, replacements: 1, servers: [{ name: a1, generation: %d }] }]
            """;

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void stopServer() {
        Processes.killBelow(home);
    }

    @Test
    void aReplacementIsReloadedAndRestartedAfterTheEdit() throws Exception {
        Path before = writeConfiguration("replacements", 10);
        assertThat(driver(0).start(new StartServer(NAME, Role.REPLACEMENT, new SiteName("a"), /* blank= */ false)))
                .isInstanceOf(Outcome.Acted.class);
        Path log = home.resolve("C.logs/a1.1.log");
        await().untilAsserted(() -> assertThat(log).content().contains("Server is ready"));
        Files.delete(before);
        Path after = writeConfiguration("servers", 20);

        assertThat(driver(1).reload(NAME)).isInstanceOf(Outcome.Acted.class);
        await().untilAsserted(() -> assertThat(log).content().contains("max_connections = 20"));

        assertThat(driver(1).restart(new RestartServer(NAME, Role.SERVER), /* isReachable= */ true))
                .isInstanceOf(Outcome.Acted.class);
        assertThat(Processes.isAnyRunningBelow(before)).isFalse();
        assertThat(Processes.isAnyRunningBelow(after)).isTrue();
    }

    private Path writeConfiguration(String directory, int limit) throws IOException {
        return Files.writeString(
                Files.createDirectories(home.resolve("C").resolve(directory)).resolve(NAME + ".conf"),
                "listen: \"127.0.0.1:-1\"\nmax_connections: " + limit + "\n");
    }

    private ProcessDriver driver(int generation) throws IOException {
        Path binary = Binaries.of(VERSION).toRealPath();
        return new ProcessDriver(
                Topologies.resolve(TOPOLOGY.formatted(generation)).backbone(),
                Map.of(),
                /* newStores= */ Set.of(NAME),
                home,
                binary,
                ServerVersion.parse(VERSION).orElseThrow(),
                home.resolve("copies"),
                version -> binary,
                Map.of());
    }
}
