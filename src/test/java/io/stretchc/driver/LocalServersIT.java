package io.stretchc.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.lab.driver.LabFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.real.Binaries;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Takes a real server through its life cycle with each of the drivers that run local processes. */
@DisabledOnOs(OS.WINDOWS)
public class LocalServersIT {
    private static final boolean REACHABLE = true;
    private static final ServerName SERVER = new ServerName("us_1");
    private static final SiteName SITE = new SiteName("us");
    private static final String CONFIGURATION = """
        server_name: "us_1"
        server_tags: ["ha:1"]
        listen: "127.0.0.1:-1"
        jetstream { store_dir: "%s" }
        """;

    @TempDir
    private Path home = Path.of("");

    @Test
    void theProcessDriverControlsARealServer() throws Exception {
        Path store = home.resolve("data/us_1");
        Path configuration = home.resolve("out/STRETCH/servers/us_1.conf");
        Files.createDirectories(configuration.getParent());
        Files.writeString(configuration, CONFIGURATION.formatted(store));
        var driver = new ProcessDriver(
                Topologies.resolve(Topologies.STRETCH.replace("./data", home + "/data"))
                        .backbone(),
                Map.of(),
                home.resolve("out"),
                Binaries.of("2.10.27"),
                new ServerVersion(2, 10, 27),
                home.resolve("copies"),
                v -> Binaries.of(v.toString()));

        assertLifeCycle(driver, configuration, store, home.resolve("out/STRETCH.logs/us_1.log"));
    }

    @Test
    void theLabDriverControlsARealServer() throws Exception {
        LabFixture lab = LabFixture.of(home, Binaries.of("2.10.27"), 21_600);
        Path configuration = lab.server().configuration();
        Files.writeString(configuration, CONFIGURATION.formatted(lab.server().store()));

        assertLifeCycle(
                lab.driver(), configuration, lab.server().store(), lab.server().log());
    }

    private void assertLifeCycle(Driver driver, Path configuration, Path store, Path log) throws IOException {
        try {
            assertThat(driver.start(new StartServer(SERVER, Role.SERVER, SITE, /* blank= */ true)))
                    .isInstanceOf(Outcome.Acted.class);
            Set<Long> first = processes(configuration);
            assertThat(first).hasSize(1);
            await().untilAsserted(() -> assertThat(log).content().contains("Server is ready"));

            // a second start leaves the running process alone
            driver.start(new StartServer(SERVER, Role.SERVER, SITE, /* blank= */ false));
            assertThat(processes(configuration)).isEqualTo(first);

            assertThat(driver.retag(new RetagServer(SERVER, List.of("ha:2")))).isInstanceOf(Outcome.Acted.class);
            assertThat(configuration).content().contains("server_tags: [\"ha:2\"]");
            assertThat(driver.reload(SERVER)).isInstanceOf(Outcome.Acted.class);
            await().untilAsserted(() -> assertThat(log).content().contains("Reloaded"));

            assertThat(driver.copy(SERVER)).as("a store without files").isInstanceOf(Outcome.Failed.class);
            Files.writeString(store.resolve("jetstream/1.blk"), "a message");
            assertThat(driver.copy(SERVER)).isInstanceOf(Outcome.Acted.class);
            assertThat(home.resolve("copies/us_1/jetstream")).isDirectory();

            assertThat(driver.restart(new RestartServer(SERVER, Role.SERVER), REACHABLE))
                    .isInstanceOf(Outcome.Acted.class);
            assertThat(processes(configuration)).hasSize(1).doesNotContainAnyElementsOf(first);
            assertThat(store.resolve("jetstream")).isDirectory();

            // the role need not match: the topology may declare a replacement as a server by now, or not at all
            assertThat(driver.stop(new StopServer(SERVER, Role.REPLACEMENT))).isInstanceOf(Outcome.Acted.class);
            assertThat(processes(configuration)).isEmpty();
        } finally {
            handles(configuration).forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static Set<Long> processes(Path configuration) {
        return handles(configuration).map(ProcessHandle::pid).collect(Collectors.toSet());
    }

    private static Stream<ProcessHandle> handles(Path configuration) {
        return ProcessHandle.allProcesses()
                .filter(p -> List.of(p.info().arguments().orElse(new String[0])).contains(configuration.toString()));
    }
}
