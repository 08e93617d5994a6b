package io.stretchc.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the checks before any process starts; {@code ServerRuntimesIT} runs real servers. */
class ProcessDriverTest {
    private static final boolean REACHABLE = true;
    private static final ServerName SERVER = new ServerName("us_1");

    private static final StartServer START =
            new StartServer(SERVER, Role.SERVER, new SiteName("us"), /* blank= */ false);
    private static final StartServer START_EMPTY =
            new StartServer(SERVER, Role.SERVER, new SiteName("us"), /* blank= */ true);

    @TempDir
    private Path home = Path.of("");

    private Path configuration = Path.of("");
    private Path store = Path.of("");
    private ProcessDriver driver = driver(home);

    @BeforeEach
    void files() throws IOException {
        driver = driver(home);
        store = Files.createDirectories(home.resolve("data/us_1"));
        configuration = home.resolve("out/STRETCH/servers/us_1.conf");
        Files.createDirectories(configuration.getParent());
        Files.writeString(configuration, "server_name: \"us_1\"\n");
    }

    private static ProcessDriver driver(Path home) {
        return new ProcessDriver(
                Topologies.resolve(Topologies.STRETCH.replace("./data", home + "/data"))
                        .backbone(),
                Map.of(),
                Set.of(),
                home.resolve("out"),
                home.resolve("no-such-nats-server"),
                new ServerVersion(2, 10, 27),
                home.resolve("copies"),
                v -> home.resolve("no-such-nats-server"),
                Map.of());
    }

    /** The store may hold the last replica of a stream. */
    @Test
    void aBlankStartFailsAndKeepsANonEmptyStore() throws IOException {
        Path last = Files.writeString(store.resolve("last"), "the last copy");

        assertThat(driver.start(START_EMPTY))
                .isInstanceOf(Outcome.Failed.class)
                .asString()
                .contains(store.toString());

        assertThat(last).hasContent("the last copy");
        assertThat(home.resolve("out/STRETCH.logs")).doesNotExist();
    }

    @Test
    void aConfigurationThatIsMissingIsNamed() throws IOException {
        Files.delete(configuration);

        assertThat(driver.start(START))
                .isInstanceOf(Outcome.Failed.class)
                .asString()
                .contains(configuration.toString());
    }

    /** With {@code setsid}, a process starts and exits at once, and the error appears in the log. */
    @Test
    void aMissingBinaryFailsTheStartAndIsNamedInTheOutcomeOrTheLog() throws IOException {
        Outcome outcome = driver.start(START_EMPTY);

        Path log = home.resolve("out/STRETCH.logs/us_1.log");
        assertThat(outcome).isInstanceOf(Outcome.Failed.class);
        assertThat(outcome + Files.readString(log)).contains("no-such-nats-server");
    }

    @Test
    void aRestartCreatesTheLogDirectory() {
        driver.restart(new RestartServer(SERVER, Role.SERVER), !REACHABLE);

        assertThat(home.resolve("out/STRETCH.logs/us_1.log")).exists();
    }

    @Test
    void startingAnUndeclaredStandInFails() {
        assertThat(driver.start(new StartServer(SERVER, Role.STAND_IN, new SiteName("us"), /* blank= */ true)))
                .isInstanceOf(Outcome.Failed.class)
                .asString()
                .contains("us_1");
    }

    /** The path of its configuration identifies the process of a server that has left the topology. */
    @Test
    void aServerWithoutADeclarationCanBeStopped() {
        assertThat(driver.stop(new StopServer(new ServerName("us_9"), Role.SERVER)))
                .isInstanceOf(Outcome.Acted.class);
    }

    @Test
    void aMissingConfigurationIsPredicted() {
        assertThat(driver.foreseen(
                        new StartServer(new ServerName("us_2"), Role.SERVER, new SiteName("us"), /* blank= */ true)))
                .get()
                .isInstanceOf(Outcome.Failed.class)
                .asString()
                .contains("us_2.conf", "stretchc compile");
    }

    @Test
    void stoppingAStoppedServerSucceeds() {
        assertThat(driver.stop(new StopServer(SERVER, Role.SERVER))).isInstanceOf(Outcome.Acted.class);
    }

    /** A reachable server without a local process runs elsewhere, so a local start would duplicate it. */
    @Test
    void aServerThatRunsElsewhereIsNotStartedHere() {
        assertThat(driver.restart(new RestartServer(SERVER, Role.SERVER), REACHABLE))
                .isInstanceOf(Outcome.Failed.class)
                .asString()
                .contains(configuration.toString());
    }

    @Test
    void retagReloadAndCopyFailWithoutALocalProcess() {
        assertThat(driver.retag(new RetagServer(SERVER, List.of("ha:2")))).isInstanceOf(Outcome.Failed.class);
        assertThat(driver.reload(SERVER)).isInstanceOf(Outcome.Failed.class);
        assertThat(driver.copy(SERVER))
                .isInstanceOf(Outcome.Failed.class)
                .asString()
                .contains("--copies-made");

        assertThat(configuration).hasContent("server_name: \"us_1\"\n");
        assertThat(home.resolve("copies")).doesNotExist();
    }
}
