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

/** The process driver starts a standby server with the variables of a survivor, which {@code apply} need not have. */
@Tag("long")
final class ProcessStandbyIT {

    private static final String VERSION = "2.12.15";
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C }
            lifecycle: { kind: process }
            sites: [{ name: a, servers: [{ name: a1 }], arbiters: [{ name: vote }] }]
            """;

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void stopServers() {
        Processes.killBelow(home);
    }

    @Test
    void aStandbyGetsTheVariablesOfASurvivor() throws IOException {
        Path binary = Binaries.of(VERSION).toRealPath();
        var survivor = new ProcessBuilder(
                        binary.toString(),
                        "-c",
                        writeConfiguration("servers", "a1").toString())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("a1.log").toFile());
        survivor.environment().put("SURVIVOR_VALUE", "value-of-the-survivor");
        survivor.start();
        await().untilAsserted(() -> assertThat(home.resolve("a1.log")).content().contains("Server is ready"));
        writeConfiguration("arbiters", "vote");
        var driver = new ProcessDriver(
                Topologies.resolve(TOPOLOGY).backbone(),
                Map.of(),
                /* newStores= */ Set.of(new ServerName("vote")),
                home,
                binary,
                ServerVersion.parse(VERSION).orElseThrow(),
                home.resolve("copies"),
                version -> binary,
                Map.of());

        Outcome started = driver.start(
                new StartServer(new ServerName("vote"), Role.ARBITER, new SiteName("a"), /* blank= */ false));

        assertThat(started).isInstanceOf(Outcome.Acted.class);
        await().untilAsserted(() ->
                assertThat(home.resolve("C.logs/vote.log")).content().contains("value-of-the-survivor"));
    }

    /** The server logs its name, unlike a password. */
    private Path writeConfiguration(String directory, String name) throws IOException {
        return Files.writeString(
                Files.createDirectories(home.resolve("C").resolve(directory)).resolve(name + ".conf"),
                "listen: \"127.0.0.1:-1\"\nserver_name: $SURVIVOR_VALUE\n");
    }
}
