package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.JetStreamManagement;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.system.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the shipped script against a real S3-compatible server on loopback, and restores as the manual says. */
@Tag("slow")
final class ScheduledBackupIT {
    private static final String VERSION = "2.12.15";
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: PROD, server_version: %s }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: ./store }
            sites: [{ name: main, servers: [{ name: n1, ports: { client: 31910, cluster: 31911 } }] }]
            accounts:
              - { name: SYS, system: true, users: [{ user: admin, password: { env: PASSWORD } }] }
              - { name: APP, users: [{ user: app, password: { env: PASSWORD } }] }
            streams: [{ name: DECLARED, account: APP, subjects: [DECLARED], replicas: 1 }]
            """.formatted(VERSION);

    @TempDir
    private Path home = Path.of("");

    private final Map<String, String> environment = new TreeMap<>(Map.of("PASSWORD", "app-Secret"));

    @Test
    void streamsAreRestoredFromObjectStorageAfterEverythingLocalIsLost() throws Exception {
        try (var store = ObjectStore.start(home.resolve("s3"), "127.0.0.1", UnaryOperator.identity())) {
            prepare(store);
            try (var server = startServer();
                    var client = connect()) {
                for (String stream : List.of("ORDERS", "DECLARED", "DELETED")) {
                    create(client, stream, StorageType.File);
                    publish(client, stream, "first");
                }
                assertFirstUploadExpiresOldSnapshots(store);
                publish(client, "ORDERS", "second");
                assertFailedUploadLeavesTheMetric();
                backUpWithAStreamThatCannotBeSaved(client);
                assertThat(server.isAlive()).isTrue();
            }

            AtomicFile.delete(home.resolve("store"));
            AtomicFile.delete(home.resolve("backup"));
            try (var server = startServer();
                    var client = connect()) {
                ProcessResult restore = run(environment, "sh", "-ec", restoreCommandsOfTheManual());

                assertThat(restore.isSuccess())
                        .as("%s\n%s", restore, server.log())
                        .isTrue();
                JetStreamManagement streams = client.connection().jetStreamManagement();
                assertThat(streams.getStreamNames()).containsExactly("DECLARED", "ORDERS");
                assertThat(streams.getMessage("ORDERS", 1).getData())
                        .asString(UTF_8)
                        .isEqualTo("first");
                assertThat(streams.getLastMessage("ORDERS", "ORDERS").getData())
                        .asString(UTF_8)
                        .isEqualTo("second");
                assertThat(streams.getConsumerNames("ORDERS")).containsExactly("billing");
            }
        }
    }

    private void assertFirstUploadExpiresOldSnapshots(ObjectStore store) throws IOException {
        assertThat(backUpWithWrongPassword().exitCode()).isEqualTo(1);
        assertThat(savedUntil("ORDERS")).as("a local backup does not count").isEqualTo(Instant.EPOCH);

        store.run("""
                old() { restic backup --host $1 --tag $2 --time "$(date -d "$3 days ago" '+%F %T')" s3.json; }
                old stretchc expired 31
                old stretchc recent 29
                old other foreign 31
                """);
        Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        ProcessResult result = backUp(environment);

        assertThat(result.isSuccess()).as("%s", result).isTrue();
        assertThat(savedUntil("ORDERS")).isAfterOrEqualTo(start);
        JsonNode snapshots = SystemView.parseJson(store.run("restic snapshots --json"));
        assertThat(snapshots)
                .extracting(snapshot -> snapshot.path("tags").path(0).asText("new"))
                .containsExactlyInAnyOrder("recent", "foreign", "new");
    }

    private void assertFailedUploadLeavesTheMetric() throws IOException {
        Instant before = savedUntil("ORDERS");
        await().until(() -> Instant.now().getEpochSecond() > before.getEpochSecond());

        assertThat(backUpWithWrongPassword().exitCode()).isEqualTo(1);
        assertThat(savedUntil("ORDERS")).isEqualTo(before);
    }

    private void backUpWithAStreamThatCannotBeSaved(TestClient client) throws Exception {
        JetStreamManagement streams = client.connection().jetStreamManagement();
        create(client, "MEMORY", StorageType.Memory);
        streams.addOrUpdateConsumer(
                "ORDERS", ConsumerConfiguration.builder().durable("billing").build());
        streams.deleteStream("DELETED");
        streams.deleteStream("DECLARED");

        ProcessResult result = backUp(environment);

        assertThat(result.exitCode()).as("%s", result).isEqualTo(3);
        assertThat(result.out()).contains("APP/MEMORY: NOT BACKED UP");
        assertThat(result.err()).contains("Deleted the backup of `APP/DELETED`");
    }

    private void prepare(ObjectStore store) throws IOException {
        Path programs = Files.createDirectories(home.resolve("bin"));
        Path launcher = Files.writeString(
                programs.resolve("stretchc"),
                "#!/bin/sh\nexec '%s' \"$@\"\n".formatted(Path.of("stretchc").toAbsolutePath()));
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        environment.putAll(store.environment());
        environment.put("PATH", programs + ":" + environment.get("PATH"));
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        environment.put("METRICS_FILE", home.resolve("backup.prom").toString());
        Files.writeString(home.resolve("prod.yaml"), TOPOLOGY);
        ProcessResult compile = run(environment, "sh", "-c", "stretchc compile prod.yaml");
        assertThat(compile.isSuccess()).as("%s", compile).isTrue();
    }

    /** An error of the store would do too, but restic retries it for 15 minutes. */
    private ProcessResult backUpWithWrongPassword() {
        var wrong = new TreeMap<>(environment);
        wrong.put("RESTIC_PASSWORD", "wrong");
        return backUp(wrong);
    }

    private ProcessResult backUp(Map<String, String> variables) {
        return run(variables, BackupTools.EXAMPLES.resolve("stretchc-backup.sh").toString(), "prod.yaml", "backup");
    }

    private ProcessResult run(Map<String, String> variables, String... command) {
        ProcessResult result = new ProcessRunner(variables).run(List.of(command), home, BackupTools.TIMEOUT);
        assertThat(result.out() + result.err()).doesNotContain("-Secret");
        return result;
    }

    private Instant savedUntil(String stream) throws IOException {
        return BackupTools.savedUntil(Files.readString(home.resolve("backup.prom")), stream);
    }

    private static String restoreCommandsOfTheManual() throws IOException {
        return Pattern.compile("```bash\n([^`]*restic restore[^`]*)```")
                .matcher(Files.readString(Path.of("src/docs/backup.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private RealServer startServer() throws IOException {
        return RealServer.start(Binaries.of(VERSION), home.resolve("out/PROD"), "servers/n1.conf", home, environment);
    }

    private static TestClient connect() {
        return TestClient.connect(RealCluster.clientOptions("nats://127.0.0.1:31910")
                .userInfo("app", "app-Secret")
                .build());
    }

    private static void create(TestClient client, String stream, StorageType storage) throws Exception {
        client.connection()
                .jetStreamManagement()
                .addStream(StreamConfiguration.builder()
                        .name(stream)
                        .subjects(stream)
                        .storageType(storage)
                        .build());
    }

    private static void publish(TestClient client, String stream, String text) throws Exception {
        client.connection().jetStream().publish(stream, text.getBytes(UTF_8));
    }
}
