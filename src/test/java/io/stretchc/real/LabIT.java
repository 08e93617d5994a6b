package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The {@code lab} commands: starting a topology as local servers, injecting faults, and cleaning up. */
final class LabIT {
    private static final String STRETCH = "topologies/stretch.yaml";
    private static final int FIRST_PORT = 19_000;

    @TempDir
    private Path home = Path.of("");

    private CommandRun lab(String... arguments) {
        return stretchc(Stream.concat(Stream.of("lab"), Stream.of(arguments)).toArray(String[]::new));
    }

    private CommandRun stretchc(String... arguments) {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.put("STRETCHC_STATE", home.toString());
        return CommandRun.run(environment, arguments);
    }

    private CommandRun up(String... more) {
        return lab(Stream.concat(Stream.of("up", STRETCH, "--ports", Integer.toString(FIRST_PORT)), Stream.of(more))
                .toArray(String[]::new));
    }

    @AfterEach
    void killServers() {
        processes().forEach(ProcessHandle::destroyForcibly);
    }

    private List<ProcessHandle> processes() {
        return TestProcesses.findUnder(home);
    }

    @ParameterizedTest
    @CsvSource("2.15.1")
    void aLabStartsLosesASiteRestartsItAndShutsDownCleanly(String version) throws Exception {
        CommandRun up = up("--server-version", version);
        assertThat(up.code()).as(up.err()).isZero();
        assertThat(up.err()).contains("ready, in ");
        assertThat(up.out()).contains("us_3    server  us    " + version);
        assertThat(processes()).hasSize(6);
        // A new leader may step down once more in its first seconds.
        await().untilAsserted(() -> assertThat(stretchc("observe", STRETCH).err())
                .contains("6 servers, meta leader", "of 6 members, 1 stream (1 with a leader), 0 gaps"));

        assertThat(stretchc("drift", STRETCH).err().contains("This command assumes " + version))
                .isEqualTo(!version.equals("2.10.27")); // The version that the topology declares.

        assertThat(lab("kill", "us").out()).isEqualTo("killed: us_1, us_2, us_3\n");
        assertThat(processes()).hasSize(3);
        assertThat(stretchc("observe", STRETCH).err()).contains("did not answer: `us_1`, `us_2`, `us_3`");
        assertThat(lab("kill", "us").out()).isEqualTo("none of them was running\n");

        CommandRun start = lab("start", "us");
        assertThat(start.code()).as(start.err()).isZero();
        assertThat(start.out()).isEqualTo("started: us_1, us_2, us_3\n");
        // A leader that briefly lost its followers may step down although they are back.
        await().untilAsserted(() ->
                assertThat(stretchc("observe", STRETCH).err()).contains("1 stream (1 with a leader), 0 gaps"));

        assertThat(up("--server-version", version).code()).isZero();
        assertThat(lab("down").out()).isEqualTo("lab STRETCH: 6 processes ended, everything deleted\n");
        assertThat(processes()).isEmpty();
        assertThat(home.resolve("lab/STRETCH")).doesNotExist();
        for (int port = FIRST_PORT; port < FIRST_PORT + 30; port++) {
            try (var free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                assertThat(free.isBound()).isTrue();
            }
        }
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"2.9.10", "2.10.27", "2.12.15"})
    void aLabStartsLosesASiteRestartsItAndShutsDownCleanlyOnOlderVersions(String version) throws Exception {
        aLabStartsLosesASiteRestartsItAndShutsDownCleanly(version);
    }

    @Test
    void aSiteCanRunAVersionOfItsOwn() {
        CommandRun up = up("--server-version", "2.10.27", "--server-version", "us=2.15.1", "--no-streams");
        assertThat(up.code()).as(up.err()).isZero();
        assertThat(up.out()).contains("emea_1  server  emea  2.10.27", "us_1    server  us    2.15.1");
        assertThat(stretchc("observe", STRETCH).err()).contains("different versions: `2.10.27`, `2.15.1`.");
        assertThat(lab("down").code()).isZero();
    }

    @Test
    void anArbiterStartsButAStandInIsRefusedWhileItsServerRuns() {
        assertThat(up("--no-streams").code()).isZero();
        assertThat(lab("run", "arbiter", "emea_4").out()).isEqualTo("started: emea_4\n");
        assertThat(stretchc("observe", STRETCH).err()).contains("7 servers");

        CommandRun wrong = lab("run", "stand-in", "us_1");
        assertThat(wrong.code()).isEqualTo(4);
        assertThat(wrong.err()).contains("`us_1` runs");
        assertThat(lab("run", "stand-in", "us_9").code()).isEqualTo(2);
        assertThat(lab("run", "arbiter", "emea_9").err())
                .contains("it has `emea_4`, `emea_5`, `emea_6`, `us_4`, `us_5`, `us_6`.");
        assertThat(lab("run", "witness", "emea_4").code()).isEqualTo(2);

        // Killing a site also kills its arbiters.
        assertThat(lab("kill", "emea").out()).isEqualTo("killed: emea_1, emea_2, emea_3, emea_4\n");
        assertThat(lab("down").code()).isZero();
    }

    /** Skipped without the right to mount. */
    @Test
    void aFullDiskDisablesJetStreamAndNothingIsLostOnceItIsFreed() {
        assertThat(up().code()).isZero();
        assertThat(lab("fill", "us_1").err()).contains("Server `us_1` runs");
        assertThat(lab("kill", "us_1").code()).isZero();
        CommandRun filled = lab("fill", "us_1");
        assumeThat(filled.err()).doesNotContain("Mounting a disk needs Linux and the right to mount");
        assertThat(filled.out()).isEqualTo("almost full: us_1\n");

        try {
            assertThat(lab("start", "us_1").code()).isZero();
            String ledger = home.resolve("ledger.jsonl").toString();
            // The tag gives both streams a replica on us_1.
            CommandRun load = lab(
                    "load",
                    STRETCH,
                    "--streams",
                    "r3,kv",
                    "--tag",
                    "ha:1",
                    "--for",
                    "3s",
                    "--rate",
                    "600",
                    "--ledger",
                    ledger);
            assertThat(load.code()).as(load.toString()).isZero();
            publishUntilJetStreamIsDisabled();

            assertThat(lab("kill", "us_1").code()).isZero();
            assertThat(lab("fill", "--undo", "us_1").out()).isEqualTo("with room again: us_1\n");
            CommandRun start = lab("start", "us_1");
            assertThat(start.code()).as(start.err()).isZero();
            assertThat(lab("audit", STRETCH, "--ledger", ledger).code()).isZero();
        } finally {
            lab("down"); // Unmounts the disk.
        }
    }

    /**
     * Publishes to {@code foo}, which has a replica on {@code us_1}, until {@code status} reports the full disk. How
     * much a timed load writes depends on the speed of the machine.
     */
    private void publishUntilJetStreamIsDisabled() {
        LabEnv account = LabEnv.parse(lab("env", "--account", "acc1").out());
        try (var client = TestClient.connect(account.options())) {
            await().untilAsserted(() -> {
                for (int i = 0; i < 16; i++) {
                    client.connection().publish("foo.ballast", new byte[32 * 1024]);
                }
                assertThat(stretchc("status", STRETCH).out()).contains("JetStream is off there", "make room");
            });
        }
    }

    @Test
    void aStoreIsWipedOnlyWhileItsServerIsStopped() {
        assertThat(up().code()).isZero();
        CommandRun refused = lab("wipe", "us_1");
        assertThat(refused.code()).isEqualTo(4);
        assertThat(refused.err()).contains("Server `us_1` runs", "stretchc lab kill us_1");
        Path store = home.resolve("lab/STRETCH/stores/STRETCH/servers/us_1");
        assertThat(store).isDirectory();

        assertThat(lab("kill", "us_1").code()).isZero();
        assertThat(lab("wipe", "us_1").out()).isEqualTo("wiped: us_1\n");
        assertThat(store).doesNotExist();
        CommandRun start = lab("start", "us_1");
        assertThat(start.code()).as(start.err()).isZero();
        assertThat(lab("stop", "us_1").out()).isEqualTo("stopped: us_1\n");
        assertThat(lab("logs", "us_1").out()).contains("== us_1 (server)");
        assertThat(lab("logs", "us_1", "--lines", "400").out()).contains("Entering lame duck mode");
    }

    @Test
    void twoLabsOfOneTopologyRunIndependently() {
        assertThat(up("--no-streams").code()).isZero();
        CommandRun taken = lab("up", STRETCH, "--name", "second", "--ports", "19010");
        assertThat(taken.code()).isEqualTo(4);
        assertThat(taken.err()).contains("is used by another program", "--ports");
        CommandRun other = up("--server-version", "2.12.15");
        assertThat(other.code()).isEqualTo(4);
        assertThat(other.err()).contains("A lab `STRETCH` exists already", "stretchc lab down --lab STRETCH");

        assertThat(lab("down", "--lab", "second").err()).contains("There is no lab `second`");
        assertThat(lab("up", STRETCH, "--name", "second", "--ports", "19100", "--no-streams")
                        .code())
                .isZero();
        CommandRun ambiguous = lab("kill", "us");
        assertThat(ambiguous.code()).isEqualTo(2);
        assertThat(ambiguous.err()).contains("several labs, `STRETCH`, `second`", "--lab");
        assertThat(stretchc("observe", STRETCH).code()).isEqualTo(6);
        assertThat(stretchc("observe", STRETCH, "--lab", "second").code()).isZero();
        assertThat(lab("kill", "us", "--lab", "second").code()).isZero();
        assertThat(processes()).hasSize(9);
        assertThat(lab("down", "--lab", "second").out()).contains("3 processes ended");
        assertThat(lab("down").out()).contains("6 processes ended");
    }

    @Test
    void aLabWithDamagedStateCanBeShutDownAndDoesNotBlockOthers() throws IOException {
        assertThat(up("--no-streams").code()).isZero();
        assertThat(lab("up", STRETCH, "--name", "second", "--ports", "19100", "--no-streams")
                        .code())
                .isZero();
        Files.writeString(home.resolve("lab/second/lab.json"), "{");

        assertThat(lab("kill", "us_1").out()).isEqualTo("killed: us_1\n");
        CommandRun status = lab("status");
        assertThat(status.out()).contains("lab STRETCH: 5 servers run");
        assertThat(status.err()).contains("is not usable", "stretchc lab down --lab second");
        assertThat(lab("up", STRETCH, "--name", "second", "--ports", "19100").code())
                .isEqualTo(4);
        assertThat(lab("down", "--lab", "second").out()).contains("6 processes ended, everything deleted");

        Files.delete(home.resolve("lab/STRETCH/lab.json"));
        CommandRun orphans = up();
        assertThat(orphans.code()).isEqualTo(4);
        assertThat(orphans.err()).contains("Servers of a former lab `STRETCH` still run");
        assertThat(lab("down", "--lab", "STRETCH").out()).contains("5 processes ended");
        assertThat(processes()).isEmpty();
    }

    @Test
    void mistypedArgumentsStopNoServer() {
        assertThat(up("--no-streams").code()).isZero();
        CommandRun down = lab("down", "nope.yaml");
        assertThat(down.code()).isEqualTo(2);
        assertThat(down.err()).contains("There is no topology `nope.yaml`.");
        assertThat(lab("kill", "").code()).isEqualTo(2);
        assertThat(lab("kill", STRETCH).err()).contains("No server or site was given.");
        assertThat(processes()).hasSize(6);
        assertThat(lab("down", STRETCH).code()).isZero();
    }

    @Test
    void startDoesNotWaitForServersThatWereKilled() {
        assertThat(up().code()).isZero();
        assertThat(lab("kill", "us,emea_2").code()).isZero();
        CommandRun alone = lab("start", "emea_2");
        assertThat(alone.code()).as(alone.err()).isZero();
        CommandRun enough = lab("start", "us_3");
        assertThat(enough.code()).as(enough.err()).isZero();
        assertThat(lab("down").code()).isZero();
    }

    /** Only a nats-server that was started with the configuration belongs to the lab. */
    @Test
    void aProcessThatOnlyNamesAConfigurationIsLeftAlone() throws IOException {
        assertThat(up("--no-streams").code()).isZero();
        Path configuration = home.resolve("lab/STRETCH/configuration/STRETCH/servers/us_1.conf");
        Process reader = new ProcessBuilder("tail", "-f", "-c", "1", configuration.toString()).start();
        try {
            assertThat(lab("kill", "us_1").code()).isZero();
            assertThat(lab("down").out()).contains("5 processes ended");
            assertThat(reader.isAlive()).isTrue();
        } finally {
            reader.destroyForcibly();
        }
    }

    @Test
    void thePasswordIsOnlyInTheOwnerReadableStateFile() throws IOException {
        assertThat(up("--no-streams").code()).isZero();
        Path state = home.resolve("lab/STRETCH/lab.json");
        String password = Files.readString(state).replaceAll("(?s).*\"password\" : \"(\\w+)\".*", "$1");
        assertThat(password).hasSizeGreaterThan(20);
        assertThat(Files.getPosixFilePermissions(state)).hasSize(2);
        assertThat(lab("kill", "us,emea").code()).isZero(); // No file may change during the search.
        try (Stream<Path> all = Files.walk(home)) {
            for (Path file : all.filter(Files::isRegularFile)
                    .filter(f -> !f.equals(state))
                    .toList()) {
                assertThat(Files.readAllBytes(file))
                        .as(file.toString())
                        .asString(StandardCharsets.ISO_8859_1)
                        .doesNotContain(password);
            }
        }
        assertThat(lab("status", "--format", "json").out()).doesNotContain(password);
        assertThat(lab("down").code()).isZero();
    }

    @Test
    void aServerThatFailsToStartIsReportedWithTheEndOfItsLog() throws IOException {
        Path topology = home.resolve("broken.yaml");
        Files.writeString(
                topology,
                Files.readString(Path.of(STRETCH))
                        .replace("  http_base_path: /nats/dashboard", "  extra: { max_control_line: 9999999999 }"));
        CommandRun up = lab("up", topology.toString(), "--ports", "19200");
        assertThat(up.code()).isEqualTo(6);
        assertThat(up.err()).contains("ended. The last lines of its log:", "max_control_line");
        assertThat(lab("down").code()).isZero();
    }
}
