package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ProblemKind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The {@code lab} commands: starting a topology as local servers, injecting faults, and cleaning up. */
final class LabIT {
    private static final String STRETCH = "topologies/stretch.yaml";
    private static final String DECLARED_VERSION = "2.10.27";
    private static final int FIRST_PORT = 19_000;
    private static final Pattern SERVER_NAME = Pattern.compile("(emea|us)_\\d");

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

    private ClusterSnapshot observe() throws IOException {
        return stretchc("observe", STRETCH).snapshot();
    }

    /** Asserts that a command has succeeded, and names exactly the servers that it changed. */
    private static void assertChanged(CommandRun run, String... servers) {
        assertThat(run.code()).as(run.toString()).isZero();
        assertThat(SERVER_NAME.matcher(run.out()).results().map(MatchResult::group))
                .containsExactly(servers);
    }

    /** Asserts that {@code lab down} has succeeded, and reports this number of processes. */
    private static void assertEnded(CommandRun down, int processes) {
        assertThat(down.code()).as(down.toString()).isZero();
        assertThat(down.out()).containsPattern("\\b" + processes + "\\b");
    }

    private static void assertFails(CommandRun run, int code, String... named) {
        assertThat(run.code()).as(run.toString()).isEqualTo(code);
        assertThat(run.err()).contains(named);
    }

    @AfterEach
    void killServers() {
        processes().forEach(ProcessHandle::destroyForcibly);
    }

    private List<ProcessHandle> processes() {
        return TestProcesses.findUnder(home);
    }

    @ParameterizedTest
    @CsvSource("2.15.4")
    void aLabStartsLosesASiteRestartsItAndShutsDownCleanly(String version) throws Exception {
        CommandRun up = up("--server-version", version);
        assertThat(up.code()).as(up.err()).isZero();

        assertThat(up.out()).containsPattern("us_3 .* " + version);
        assertThat(processes()).hasSize(6);
        // A new leader may step down once more in its first seconds.
        await().untilAsserted(() -> ObservedCluster.assertComplete(observe(), 1));
        if (!version.equals(DECLARED_VERSION)) {
            assertThat(stretchc("drift", STRETCH).err()).contains(version, DECLARED_VERSION);
        }

        assertChanged(lab("kill", "us"), "us_1", "us_2", "us_3");
        assertThat(processes()).hasSize(3);
        assertThat(stretchc("observe", STRETCH).err()).contains("`us_1`", "`us_2`", "`us_3`");
        assertChanged(lab("kill", "us"));

        assertChanged(lab("start", "us"), "us_1", "us_2", "us_3");
        // A leader that briefly lost its followers may step down although they are back.
        await().untilAsserted(() -> ObservedCluster.assertComplete(observe(), 1));

        assertThat(up("--server-version", version).code()).isZero();
        assertEnded(lab("down"), 6);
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
    @CsvSource("2.9.10")
    void aLabStartsLosesASiteRestartsItAndShutsDownCleanlyOnOlderVersions(String version) throws Exception {
        aLabStartsLosesASiteRestartsItAndShutsDownCleanly(version);
    }

    @Test
    @Tag("long")
    void aSiteCanRunAVersionOfItsOwn() {
        CommandRun up = up("--server-version", "2.10.27", "--server-version", "us=2.15.4", "--no-streams");
        assertThat(up.code()).as(up.err()).isZero();
        assertThat(up.out()).containsPattern("emea_1 .* 2.10.27").containsPattern("us_1 .* 2.15.4");
        assertThat(stretchc("observe", STRETCH).err()).contains("`2.10.27`", "`2.15.4`");
        assertThat(lab("down").code()).isZero();
    }

    @Test
    @Tag("long")
    void anArbiterStartsButAStandInIsRefusedWhileItsServerRuns() throws IOException {
        assertThat(up("--no-streams").code()).isZero();
        assertChanged(lab("run", "arbiter", "emea_4"), "emea_4");
        assertThat(observe().ownClusterServers()).hasSize(7);

        assertFails(lab("run", "stand-in", "us_1"), 4, "`us_1`");
        assertThat(lab("run", "stand-in", "us_9").code()).isEqualTo(2);
        assertThat(lab("run", "arbiter", "emea_9").err())
                .contains("`emea_4`", "`emea_5`", "`emea_6`", "`us_4`", "`us_5`", "`us_6`");
        assertThat(lab("run", "witness", "emea_4").code()).isEqualTo(2);

        // Killing a site also kills its arbiters.
        assertChanged(lab("kill", "emea"), "emea_1", "emea_2", "emea_3", "emea_4");
        assertThat(lab("down").code()).isZero();
    }

    /**
     * Skipped without the right to mount. On nats-server 2.10.27 the replica can lose a message: if the write to the
     * stream fails before one to the Raft log, the replica counts the message as rejected and never stores it.
     */
    @Test
    @Tag("long")
    @EnabledIf("io.stretchc.lab.process.Lab#canFill")
    void aFullDiskDisablesJetStreamAndNothingIsLostOnceItIsFreed() {
        assertThat(up("--server-version", "2.15.4").code()).isZero();
        assertFails(lab("fill", "us_1"), 4, "stretchc lab kill us_1");
        assertThat(lab("kill", "us_1").code()).isZero();
        assertChanged(lab("fill", "us_1"), "us_1");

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
            assertChanged(lab("fill", "--undo", "us_1"), "us_1");
            CommandRun start = lab("start", "us_1");
            assertThat(start.code()).as(start.err()).isZero();
            assertThat(lab("audit", STRETCH, "--ledger", ledger).code()).isZero();
        } finally {
            LabTeardown.run(home);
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
                var metrics = new StatusMetrics(stretchc("status", STRETCH, "--format", "openmetrics"));
                assertThat(metrics.count(ProblemKind.JETSTREAM_OFF)).isEqualTo(1);
                assertThat(stretchc("status", STRETCH).out())
                        .as("the word to search the log for")
                        .contains("`DISABLED`");
            });
        }
    }

    @Test
    @Tag("long")
    void aStoreIsWipedOnlyWhileItsServerIsStopped() {
        assertThat(up().code()).isZero();
        assertFails(lab("wipe", "us_1"), 4, "stretchc lab kill us_1");
        Path store = home.resolve("lab/STRETCH/stores/STRETCH/servers/us_1");
        assertThat(store).isDirectory();

        assertThat(lab("kill", "us_1").code()).isZero();
        assertChanged(lab("wipe", "us_1"), "us_1");
        assertThat(store).doesNotExist();
        CommandRun start = lab("start", "us_1");
        assertThat(start.code()).as(start.err()).isZero();
        assertChanged(lab("stop", "us_1"), "us_1");
        assertThat(lab("logs", "us_1").out()).contains("== us_1 (server)");
        assertThat(lab("logs", "us_1", "--lines", "400").out()).contains("Entering lame duck mode");
    }

    @Test
    @Tag("long")
    void twoLabsOfOneTopologyRunIndependently() {
        assertThat(up("--no-streams").code()).isZero();
        CommandRun taken = lab("up", STRETCH, "--name", "second", "--ports", "19010");
        assertThat(taken.code()).isEqualTo(4);
        assertThat(taken.err()).contains("19010", "--ports");
        CommandRun other = up("--server-version", "2.12.15");
        assertThat(other.code()).isEqualTo(4);
        assertThat(other.err()).contains("`--name`", "stretchc lab down --lab STRETCH");

        assertThat(lab("down", "--lab", "second").err()).contains("`second`");
        assertThat(lab("up", STRETCH, "--name", "second", "--ports", "19100", "--no-streams")
                        .code())
                .isZero();
        CommandRun ambiguous = lab("kill", "us");
        assertThat(ambiguous.code()).isEqualTo(2);
        assertThat(ambiguous.err()).contains("`STRETCH`", "`second`", "--lab");
        assertThat(stretchc("observe", STRETCH).code()).isEqualTo(6);
        assertThat(stretchc("observe", STRETCH, "--lab", "second").code()).isZero();
        assertThat(lab("kill", "us", "--lab", "second").code()).isZero();
        assertThat(processes()).hasSize(9);
        assertEnded(lab("down", "--lab", "second"), 3);
        assertEnded(lab("down"), 6);
    }

    @Test
    @Tag("long")
    void aLabWithDamagedStateCanBeShutDownAndDoesNotBlockOthers() throws IOException {
        assertThat(up("--no-streams").code()).isZero();
        assertThat(lab("up", STRETCH, "--name", "second", "--ports", "19100", "--no-streams")
                        .code())
                .isZero();
        Files.writeString(home.resolve("lab/second/lab.json"), "{");

        assertChanged(lab("kill", "us_1"), "us_1");
        CommandRun status = lab("status", "--format", "json");
        JsonNode intact = Reports.find(status.json().path("labs"), "name", "STRETCH");
        assertThat(intact.path("servers"))
                .filteredOn(server -> server.path("running").asBoolean())
                .hasSize(5);
        assertThat(status.err()).contains("lab.json", "stretchc lab down --lab second");
        assertThat(lab("up", STRETCH, "--name", "second", "--ports", "19100").code())
                .isEqualTo(4);
        assertEnded(lab("down", "--lab", "second"), 6);

        Files.delete(home.resolve("lab/STRETCH/lab.json"));
        assertFails(up(), 4, "stretchc lab down --lab STRETCH");
        assertEnded(lab("down", "--lab", "STRETCH"), 5);
        assertThat(processes()).isEmpty();
    }

    @Test
    @Tag("long")
    void mistypedArgumentsStopNoServer() {
        assertThat(up("--no-streams").code()).isZero();
        assertFails(lab("down", "nope.yaml"), 2, "`nope.yaml`");
        assertThat(lab("kill", "").code()).isEqualTo(2);
        assertThat(lab("kill", STRETCH).code()).isEqualTo(2);
        assertThat(processes()).hasSize(6);
        assertThat(lab("down", STRETCH).code()).isZero();
    }

    @Test
    @Tag("long")
    void startDoesNotWaitForServersThatWereKilled() {
        assertThat(up().code()).isZero();
        assertThat(lab("kill", "us,emea_2").code()).isZero();
        CommandRun alone = lab("start", "emea_2");
        assertThat(alone.code()).as(alone.err()).isZero();
        CommandRun enough = lab("start", "us_3");
        assertThat(enough.code()).as(enough.err()).isZero();
        assertThat(lab("down").code()).isZero();
    }

    /**
     * Until its restart, {@code emea_2} sends no Raft messages, as after the race at the start of 2.10.27. Its route
     * permissions bring that about.
     */
    @Test
    @Tag("long")
    void startRestartsAServerWhoseMissingVotePreventsTheElection() throws IOException {
        assertThat(up("--no-streams").code()).isZero();
        assertThat(lab("kill", "us,emea_2").code()).isZero();
        Path file = home.resolve("lab/STRETCH/configuration/STRETCH/servers/emea_2.conf");
        String compiled = Files.readString(file);
        Files.writeString(
                file, compiled.replace("cluster {", "cluster {\n  permissions { export { deny: \"$NRG.>\" } }"));
        assertThat(lab("start", "emea_2").code()).isZero();
        Files.writeString(file, compiled);

        CommandRun start = lab("start", "us_3");

        assertThat(start.code()).as(start.toString()).isZero();
        assertThat(start.err()).contains("Restarting server `emea_2`");
        assertThat(observe().meta().live().leader()).isNotNull();
    }

    /** Only a nats-server that was started with the configuration belongs to the lab. */
    @Test
    @Tag("long")
    void aProcessThatOnlyNamesAConfigurationIsLeftAlone() throws IOException {
        assertThat(up("--no-streams").code()).isZero();
        Path configuration = home.resolve("lab/STRETCH/configuration/STRETCH/servers/us_1.conf");
        Process reader = new ProcessBuilder("tail", "-f", "-c", "1", configuration.toString()).start();
        try {
            assertThat(lab("kill", "us_1").code()).isZero();
            assertEnded(lab("down"), 5);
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
        assertThat(up("--no-streams").code()).isZero();
        assertChanged(lab("kill", "us_1"), "us_1");
        Path store = home.resolve("lab/STRETCH/stores/STRETCH/servers/us_1");
        Files.move(store, home.resolve("moved-store"));
        Files.createFile(store);

        assertFails(up("--no-streams"), 6, "us_1", "not a directory");
        assertThat(lab("down").code()).isZero();
    }
}
