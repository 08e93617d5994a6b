package io.stretchc.lab.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.lab.process.LabHome;
import io.stretchc.lab.process.LabName;
import io.stretchc.language.topology.ServerName;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a lab whose binary is not executable, so no server runs; {@code ServerRuntimesIT} runs real servers. */
class LabDriverTest {
    private static final boolean REACHABLE = true;
    private static final ServerName SERVER = new ServerName("us_1");
    private static final ServerName UNKNOWN = new ServerName("us_9");
    private static final SiteName SITE = new SiteName("us");

    @TempDir
    private Path home = Path.of("");

    private LabFixture createLab(Path binary) throws Exception {
        return LabFixture.of(home, binary, 21_500);
    }

    private Path binary = Path.of("");

    @BeforeEach
    void binary() throws IOException {
        binary = Files.writeString(home.resolve("nats-server"), "no program");
    }

    @Test
    void aBlankStartWipesTheStore() throws Exception {
        LabFixture lab = createLab(binary);
        Path message = writeMessageFile(lab);

        lab.driver().start(new StartServer(SERVER, Role.SERVER, SITE, /* blank= */ true));

        assertThat(message).doesNotExist();
    }

    @Test
    void anOrdinaryStartKeepsTheStore() throws Exception {
        LabFixture lab = createLab(binary);
        Path message = writeMessageFile(lab);

        lab.driver().start(new StartServer(SERVER, Role.SERVER, SITE, /* blank= */ false));

        assertThat(message).hasContent("a message");
    }

    @Test
    void aServerThatTheLabDoesNotHaveIsRefused() throws Exception {
        LabDriver driver = createLab(binary).driver();

        for (Outcome outcome : List.of(
                driver.start(new StartServer(UNKNOWN, Role.SERVER, SITE, /* blank= */ true)),
                driver.stop(new StopServer(UNKNOWN, Role.SERVER)),
                driver.restart(new RestartServer(UNKNOWN, Role.SERVER), REACHABLE))) {
            assertThat(outcome).isInstanceOf(Outcome.Failed.class).asString().contains("us_9");
        }
        assertThat(driver.start(new StartServer(SERVER, Role.STAND_IN, SITE, /* blank= */ true)))
                .isInstanceOf(Outcome.Failed.class);
    }

    @Test
    void retagReloadAndCopyFailForAStoppedServer() throws Exception {
        LabFixture lab = createLab(binary);
        String before = Files.readString(lab.server().configuration());

        for (Outcome outcome : List.of(
                lab.driver().retag(new RetagServer(SERVER, List.of("ha:2"))),
                lab.driver().reload(SERVER),
                lab.driver().copy(SERVER))) {
            assertThat(outcome).isInstanceOf(Outcome.Failed.class).asString().contains("us_1");
        }
        assertThat(lab.server().configuration()).hasContent(before);
        assertThat(home.resolve("copies")).doesNotExist();
    }

    @Test
    void stoppingAStoppedServerSucceeds() throws Exception {
        assertThat(createLab(binary).driver().stop(new StopServer(SERVER, Role.SERVER)))
                .isInstanceOf(Outcome.Acted.class);
    }

    @Test
    void everyActionFailsIfTheLabIsMissing() throws Exception {
        LabHome none = LabHome.of(Map.of("STRETCHC_STATE", home.resolve("none").toString()));
        var driver = new LabDriver(
                none, new LabName("missing"), "STRETCH", Map.of(), home.resolve("copies"), v -> Path.of("none"));

        for (Outcome outcome : List.of(
                driver.start(new StartServer(SERVER, Role.SERVER, SITE, /* blank= */ false)),
                driver.stop(new StopServer(SERVER, Role.SERVER)),
                driver.restart(new RestartServer(SERVER, Role.SERVER), REACHABLE),
                driver.retag(new RetagServer(SERVER, List.of("ha:2"))),
                driver.reload(SERVER),
                driver.copy(SERVER))) {
            assertThat(outcome).isInstanceOf(Outcome.Failed.class).asString().contains("missing");
        }
    }

    private static Path writeMessageFile(LabFixture lab) throws IOException {
        Path file = lab.server().store().resolve("jetstream/1.blk");
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "a message");
    }
}
