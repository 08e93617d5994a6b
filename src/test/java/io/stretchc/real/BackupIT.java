package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.PublishAck;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.impl.Headers;
import io.nats.client.impl.NatsMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backs up and restores real streams, with stretchc and with the nats CLI. */
@DisabledOnOs(OS.WINDOWS)
final class BackupIT {
    private static final int PORTS = 20_100;
    private static final int MAX_PENDING_ACKS = 500;
    private static final List<String> STREAMS = List.of("KV_bucket", "one", "orders");

    /** Compares every message and consumer. Without the nats CLI, only the round trip within stretchc is checked. */
    @ParameterizedTest
    @ValueSource(strings = "2.15.4")
    void stretchcAndTheNatsCliRestoreEachOthersBackups(String version, @TempDir Path home) throws Exception {
        assertBackupsAreInterchangeable(version, home, 400);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void stretchcAndTheNatsCliRestoreEachOthersLargeBackups(String version, @TempDir Path home) throws Exception {
        assertBackupsAreInterchangeable(version, home, 100_000);
    }

    private static void assertBackupsAreInterchangeable(String version, Path home, int messages) throws Exception {
        try (var lab = BackupLab.up(home, version, PORTS, "");
                var client = lab.client()) {
            fill(client, messages);
            StreamDump before = StreamDump.of(client, STREAMS, home.resolve("before"));
            Path ours = home.resolve("ours");
            JsonNode orders = Reports.find(backUp(lab, ours), "stream", "orders");
            assertThat(orders.path("messages").asInt()).isEqualTo(messages - 10);
            assertThat(orders.path("last_sequence").asInt()).isEqualTo(messages);
            assertThat(orders.path("consumers").asInt()).isEqualTo(1);
            assertThat(Reports.texts(backUp(lab, ours), "outcome")).hasSize(3).containsOnly("unchanged");

            CommandRun exists = lab.run("restore-stream", ours.toString(), "--topology", lab.topology());
            assertThat(exists.code()).isEqualTo(4);
            assertThat(exists.err()).contains("`acc1/orders`");
            deleteAllStreams(client);
            Path declaringOrders = Files.writeString(
                    home.resolve("orders.yaml"),
                    Files.readString(Path.of(lab.topology())).replace("name: foo", "name: orders"));
            assertThat(lab.runOk("restore-stream", ours.toString(), "--topology", declaringOrders.toString())
                            .err())
                    .contains("Warning: stream `acc1/orders`", "`stretchc plan TOPOLOGY`");
            assertThat(findDifferences(client, before, home)).isEmpty();

            var found = NatsCli.find();
            assumeTrue(found.isPresent(), "the nats CLI is not on this machine (STRETCHC_NATS_CLI, PATH)");
            var cli = new NatsCli(found.orElseThrow(), home);
            deleteAllStreams(client);
            restoreWithCli(cli, lab, ours);
            // After a restore, 2.10.27 does not respond to consumer requests for some time.
            await().ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() ->
                            assertThat(findDifferences(client, before, home)).isEmpty());

            Path theirs = home.resolve("theirs");
            cli.run(lab.withCredentials("account", "backup", "-f", "--consumers", theirs));
            deleteAllStreams(client);
            lab.runOk("restore-stream", theirs.toString(), "--account", "acc1", "--topology", lab.topology());
            assertThat(findDifferences(client, before, home)).isEmpty();
        }
    }

    private static void restoreWithCli(NatsCli cli, BackupLab lab, Path backup) throws Exception {
        var interest = new RestoreInterest(lab.account());
        try (interest) {
            for (String stream : STREAMS) {
                cli.run(lab.withCredentials("stream", "restore", "--no-progress", backup.resolve("acc1/" + stream)));
            }
        }
    }

    /** Backs up all streams, and returns the result for each. */
    private static JsonNode backUp(BackupLab lab, Path directory) {
        return lab.runOk("backup", lab.topology(), "--out", directory.toString(), "--format", "json")
                .json()
                .path("streams");
    }

    private static List<String> findDifferences(TestClient client, StreamDump before, Path home) throws Exception {
        return StreamDump.of(client, STREAMS, home.resolve("now")).differences(before);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = "2.9.10")
    void stretchcAndTheNatsCliRestoreEachOthersBackupsOnOlderVersions(String version, @TempDir Path home)
            throws Exception {
        stretchcAndTheNatsCliRestoreEachOthersBackups(version, home);
    }

    /**
     * Covers each kind of damage with and without a manifest. The two intact backups beside it are not restored either.
     */
    @ParameterizedTest
    @ValueSource(strings = "2.15.4")
    void aDamagedBackupIsRefusedBeforeAnythingIsTouched(String version, @TempDir Path home) throws Exception {
        try (var lab = BackupLab.up(home, version, PORTS, "");
                var client = lab.client()) {
            fill(client);
            Path good = home.resolve("good");
            lab.runOk("backup", lab.topology(), "--out", good.toString());
            deleteAllStreams(client);

            for (boolean manifest : new boolean[] {true, false}) {
                for (Damage damage : Damage.values()) {
                    if (!manifest && damage == Damage.EDITED_MANIFEST) {
                        continue;
                    }
                    Path bad = home.resolve("bad-" + damage + "-" + manifest);
                    copyTree(good, bad);
                    damage.applyTo(bad.resolve("acc1/orders"));
                    if (!manifest) {
                        Files.delete(bad.resolve("acc1/orders/stretchc.json"));
                    }
                    CommandRun refused = lab.run(
                            "restore-stream", bad.toString(), "--account", "acc1", "--topology", lab.topology());
                    assertThat(refused.code()).as(damage + ": " + refused).isEqualTo(1);
                    assertThat(refused.err()).contains("orders`").doesNotContain("Exception");
                    assertThat(client.connection().jetStreamManagement().getStreamNames())
                            .isEmpty();
                    CommandRun checked = lab.run("restore-stream", bad.toString(), "--check");
                    assertThat(checked.code()).as(damage + ": " + checked).isEqualTo(1);
                    assertThat(checked.err().lines()).hasSize(1).allMatch(l -> l.contains("orders`"));
                    assertThat(checked.out().lines()).hasSize(2).noneMatch(l -> l.contains("orders"));
                }
            }
            lab.runOk("restore-stream", good.toString(), "--topology", lab.topology());
        }
    }

    private enum Damage {
        TRUNCATED,
        FLIPPED_BIT,
        EMPTY,
        NO_ARCHIVE,
        NO_FILE,
        EDITED_MANIFEST;

        void applyTo(Path backup) throws IOException {
            Path archive = backup.resolve("stream.tar.s2");
            if (!Files.exists(archive)) {
                archive = backup.resolve("stream.arc.s2");
            }
            byte[] bytes = Files.readAllBytes(archive);
            switch (this) {
                case TRUNCATED -> Files.write(archive, Arrays.copyOf(bytes, bytes.length - 20));
                case FLIPPED_BIT -> {
                    bytes[bytes.length / 2] ^= 4;
                    Files.write(archive, bytes);
                }
                case EMPTY -> Files.write(archive, new byte[0]);
                case NO_ARCHIVE -> Files.delete(archive);
                case NO_FILE -> Files.delete(backup.resolve("backup.json"));
                case EDITED_MANIFEST -> {
                    Path manifest = backup.resolve("stretchc.json");
                    Files.writeString(
                            manifest, Files.readString(manifest).replace("\"messages\" : 390", "\"messages\" : 400"));
                }
            }
        }
    }

    /** A killed run leaves no partial backup in place, and the next run skips the streams that are done. */
    @Test
    @Tag("long")
    void aKilledBackupResumesWithoutLeavingAPartialOne(@TempDir Path home) throws Exception {
        try (var lab = BackupLab.up(home, "2.12.15", PORTS, "");
                var client = lab.client()) {
            fill(client);
            Path out = home.resolve("out");
            lab.runOk("backup", lab.topology(), "--out", out.toString(), "--stream", "one");
            createLargeStream(client);
            var builder = new ProcessBuilder(
                            "./stretchc", "backup", lab.topology(), "--out", out.toString(), "--window", "1")
                    .redirectErrorStream(true)
                    .redirectOutput(home.resolve("said.txt").toFile());
            builder.environment().putAll(lab.environment());
            Process backup = builder.start();
            Path partial = out.resolve(".partial/acc1/large/fresh/arriving");
            await().pollInterval(Duration.ofMillis(1)).ignoreExceptions().until(() -> Files.size(partial) > 2_000_000);
            backup.destroyForcibly().waitFor(20, TimeUnit.SECONDS);

            assertThat(partial).exists();
            assertThat(out.resolve("acc1/large")).doesNotExist();
            assertThat(lab.run("restore-stream", out.toString(), "--stream", "large", "--check")
                            .code())
                    .isEqualTo(1);
            JsonNode again = backUp(lab, out);
            assertThat(Reports.find(again, "stream", "large").path("outcome").asText())
                    .isEqualTo("made");
            assertThat(Reports.find(again, "stream", "one").path("outcome").asText())
                    .isEqualTo("unchanged");
            assertThat(out.resolve(".partial")).doesNotExist();
            CommandRun checked = lab.runOk("restore-stream", out.toString(), "--check");
            assertThat(checked.out().lines()).hasSize(4);
        }
    }

    /**
     * {@code salvage} reads the last messages from a copy of a store into a new stream, and does not change the store.
     */
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    @Tag("long")
    void salvageRecoversMessagesFromTheStoreOfALostServer(String version, @TempDir Path home) throws Exception {
        try (var lab = BackupLab.up(home, version, PORTS, "");
                var client = lab.client()) {
            fill(client);
            Path store;
            try (Stream<Path> all = Files.walk(home.resolve("state"))) {
                store = all.filter(path -> path.endsWith("jetstream/acc1/streams/orders"))
                        .min(Comparator.naturalOrder())
                        .orElseThrow();
            }
            Path server = store.resolve("../../../..").normalize();
            String name = server.getFileName().toString();
            lab.runOk("lab", "kill", name);
            Path copy = home.resolve("copy");
            copyTree(server, copy);
            lab.runOk("lab", "start", name);
            List<String> before = listFiles(copy);

            Path out = home.resolve("salvaged");
            CommandRun salvaged = lab.runOk(
                    "salvage",
                    copy.toString(),
                    "--stream",
                    "orders",
                    "--after",
                    "300",
                    "--as",
                    "late",
                    "--server-version",
                    version,
                    "--out",
                    out.toString());
            // The servers of the original placement may be lost.
            assertThat(salvaged.err()).contains("restore-stream " + out + " --replicas 3 --topology TOPOLOGY");
            assertThat(lab.run("restore-stream", out.toString(), "--tag", "gone:1", "--topology", lab.topology())
                            .err())
                    .contains("no suitable peers", "`--tag`");
            lab.runOk("restore-stream", out.toString(), "--replicas", "3", "--topology", lab.topology());

            assertThat(listFiles(copy)).isEqualTo(before);
            await().ignoreExceptions().untilAsserted(() -> {
                var management = client.connection().jetStreamManagement();
                assertThat(management.getStreamInfo("late").getStreamState().getMsgCount())
                        .isEqualTo(100);
                assertThat(management.getMessage("late", 1).getHeaders().getFirst("Number"))
                        .isEqualTo("300");
            });
        }
    }

    /** Lists every file with its size and modification time. */
    private static List<String> listFiles(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            var lines = new ArrayList<String>();
            for (Path path : all.sorted().toList()) {
                lines.add(path + " " + Files.size(path) + " " + Files.getLastModifiedTime(path));
            }
            return lines;
        }
    }

    private static void fill(TestClient client) throws Exception {
        fill(client, 400);
    }

    private static void fill(TestClient client, int messages) throws Exception {
        deleteAllStreams(client); // The lab has created the declared streams.
        var management = client.connection().jetStreamManagement();
        management.addStream(StreamConfiguration.builder()
                .name("orders")
                .subjects("orders.*")
                .replicas(3)
                .storageType(StorageType.File)
                .build());
        management.addStream(StreamConfiguration.builder()
                .name("one")
                .subjects("one.*")
                .storageType(StorageType.File)
                .build());
        var stream = client.connection().jetStream();
        var pendingAcks = new ArrayDeque<CompletableFuture<PublishAck>>();
        for (int i = 0; i < messages; i++) {
            pendingAcks.add(stream.publishAsync(NatsMessage.builder()
                    .subject("orders." + i % 7)
                    .headers(new Headers().add("Number", "" + i).add("Two", "a", "b"))
                    .data(("order " + i + " ä").repeat(1 + i % 5).getBytes(StandardCharsets.UTF_8))
                    .build()));
            if (pendingAcks.size() > MAX_PENDING_ACKS) {
                pendingAcks.remove().get(3, TimeUnit.MINUTES);
            }
        }
        while (!pendingAcks.isEmpty()) {
            pendingAcks.remove().get(3, TimeUnit.MINUTES);
        }
        for (int i = 50; i < 60; i++) {
            management.deleteMessage("orders", i);
        }
        stream.publish("one.x", new byte[0]);
        var buckets = client.connection().keyValueManagement();
        buckets.create(KeyValueConfiguration.builder()
                .name("bucket")
                .replicas(3)
                .maxHistoryPerKey(5)
                .build());
        var bucket = client.connection().keyValue("bucket");
        for (int i = 0; i < 30; i++) {
            bucket.put("key" + i % 4, "value " + i);
        }
        bucket.delete("key1");
        var pull = stream.subscribe(
                "orders.*", PullSubscribeOptions.builder().durable("dur").build());
        for (var message : pull.fetch(25, Duration.ofSeconds(5))) {
            message.ackSync(Duration.ofSeconds(60));
        }
        pull.unsubscribe();
    }

    private static void createLargeStream(TestClient client) throws Exception {
        client.connection()
                .jetStreamManagement()
                .addStream(StreamConfiguration.builder()
                        .name("large")
                        .subjects("large")
                        .storageType(StorageType.File)
                        .build());
        var random = new Random(1);
        var last = client.connection().jetStream().publishAsync("large", new byte[1]);
        for (int i = 0; i < 400; i++) {
            byte[] data = new byte[200_000];
            random.nextBytes(data);
            last = client.connection().jetStream().publishAsync("large", data);
        }
        last.get(3, TimeUnit.MINUTES);
    }

    private static void deleteAllStreams(TestClient client) throws Exception {
        var management = client.connection().jetStreamManagement();
        for (String stream : management.getStreamNames()) {
            management.deleteStream(stream);
        }
    }

    private static void copyTree(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.toList()) {
                Files.copy(path, to.resolve(from.relativize(path).toString()));
            }
        }
    }
}
