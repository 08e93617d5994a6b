package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Options;
import io.nats.client.impl.Headers;
import io.stretchc.driver.LocalStoreFiles;
import io.stretchc.driver.StoreBackups;
import io.stretchc.driver.StoreFiles;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Directories;
import io.stretchc.recovery.run.Driver.CopyProgress;
import io.stretchc.recovery.run.Driver.Outcome;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Backs up the store of a real server, lets the cluster destroy its replicas while the backup still has hard links to
 * them, and starts servers on the backup.
 */
@DisabledOnOs(OS.WINDOWS)
@Tag("failover")
final class StoreBackupIT {
    private static final String SURVIVOR = "n0";
    private static final List<String> OTHERS = List.of("n1", "n2");
    private static final List<String> ALL = List.of("n0", "n1", "n2");

    /** These fill three blocks, of 4 MB each in a stream with a limit of 12 MB. */
    private static final int MESSAGES = 100;

    private static final int MESSAGE_BYTES = 100_000;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

    @TempDir
    private Path home;

    private final Map<String, RealServer> running = new TreeMap<>();
    private final Map<String, Ports> ports = new TreeMap<>();
    private String version = "";
    private String encryption = "";

    private record Ports(int client, int route) {}

    @AfterEach
    void killServers() {
        running.values().forEach(RealServer::kill);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    @Tag("slow")
    void backupSurvivesDeletionPurgeLimitsAndRemovalOfTheReplica(String version) throws Exception {
        startCluster(version);
        List<String> streams = List.of("DELETED", "PURGED", "OVERWRITTEN", "COMPRESSED", "REMOVED");
        try (var client = connect(SURVIVOR)) {
            for (String stream : streams) {
                fill(client, stream);
            }
            takeBackup(streams);

            request(client, "STREAM.DELETE.DELETED", "");
            request(client, "STREAM.PURGE.PURGED", "");
            request(client, "STREAM.PURGE.COMPRESSED", "");
            publish(client, "OVERWRITTEN", 2 * MESSAGES, 'x');
            removeSurvivorFrom(client, "REMOVED");
        }
        streams.forEach(this::awaitDestruction);

        assertThat(backups().complete(CopyProgress.IGNORED)).isInstanceOf(Outcome.Acted.class);
        assertServersOnBackupHaveAllMessages(streams);
    }

    @ParameterizedTest
    @CsvSource({"2.9.10,", "2.12.15,", "2.14.11,", "2.10.27,secret", "2.15.4,secret"})
    @Tag("long")
    void backupSurvivesOnOtherVersionsAndWithEncryption(String version, @Nullable String key) throws Exception {
        encryption = key == null ? "" : "key: " + key;
        backupSurvivesDeletionPurgeLimitsAndRemovalOfTheReplica(version);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27"})
    @Tag("long")
    void backupSurvivesAnEmptyLeader(String version) throws Exception {
        overwriteByEmptyLeader(version, 37);

        assertThat(backups().complete(CopyProgress.IGNORED)).isInstanceOf(Outcome.Acted.class);
        assertServersOnBackupHaveAllMessages(List.of("ORDERS"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27"})
    @Tag("long")
    void emptyLeaderThatHasDiscardedMoreThanABlockIsReported(String version) throws Exception {
        overwriteByEmptyLeader(version, 78);

        assertThat(backups().complete(CopyProgress.IGNORED))
                .isInstanceOf(Outcome.Failed.class)
                .asString()
                .contains("ORDERS/msgs/2.blk");
    }

    /**
     * The other replicas come back without the stream's files, and elect a leader while the last replica is down. That
     * one then catches up with a stream whose first sequence is near the end of one of its own blocks.
     */
    private void overwriteByEmptyLeader(String version, int firstSequence) throws Exception {
        startCluster(version);
        try (var client = connect(SURVIVOR)) {
            fill(client, "ORDERS");
        }
        takeBackup(List.of("ORDERS"));

        stop(ALL);
        for (String server : OTHERS) {
            AtomicFile.delete(store(server).resolve("jetstream/$G/streams/ORDERS"));
            AtomicFile.delete(raftGroupOfStream(server));
        }
        start(OTHERS);
        try (var client = connect("n1")) {
            assertThat(request(client, "STREAM.INFO.ORDERS", "")
                            .at("/state/messages")
                            .asInt(-1))
                    .isZero();
            // With the higher term, the last replica would win the next election.
            await().until(() -> {
                request(client, "STREAM.LEADER.STEPDOWN.ORDERS", "");
                return termOfStream("n1") > termOfStream(SURVIVOR);
            });
            publish(client, "ORDERS", firstSequence, 'x');
            request(client, "STREAM.PURGE.ORDERS", "{\"seq\":" + firstSequence + "}");
            // This exceeds the 8 MB after which a Raft log is replaced by a snapshot, but not the stream's limit.
            publish(client, "ORDERS", MESSAGES, 'y');
            start(List.of(SURVIVOR));
            await().until(() -> running(SURVIVOR).log().contains("resetting first sequence: " + firstSequence));
            request(client, "STREAM.PURGE.ORDERS", "");
        }
        awaitDestruction("ORDERS");
    }

    @ParameterizedTest
    @CsvSource({"2.10.27,true", "2.12.15,false"})
    @Tag("long")
    void blockThatTheServerRewritesInPlaceIsReported(String version, boolean erasesInPlace) throws Exception {
        startCluster(version);
        try (var client = connect(SURVIVOR)) {
            fill(client, "ORDERS");
            takeBackup(List.of("ORDERS"));
            Instant taken = Files.getLastModifiedTime(store(SURVIVOR).resolve("copy.run/" + StoreFiles.MARKER))
                    .toInstant();
            await().until(() -> Instant.now().isAfter(taken.plusSeconds(1)));

            request(client, "STREAM.MSG.DELETE.ORDERS", "{\"seq\":50}");
            await().until(() -> Files.getLastModifiedTime(innerBlock(store(SURVIVOR), "ORDERS"))
                    .toInstant()
                    .isAfter(taken));
        }

        Outcome outcome = backups().complete(CopyProgress.IGNORED);

        if (erasesInPlace) {
            assertThat(outcome).isInstanceOf(Outcome.Failed.class).asString().contains("ORDERS/msgs/2.blk");
        } else {
            assertThat(outcome).isInstanceOf(Outcome.Acted.class);
            assertServersOnBackupHaveAllMessages(List.of("ORDERS"));
        }
    }

    private void startCluster(String serverVersion) throws IOException {
        version = serverVersion;
        var sockets = new ArrayList<ServerSocket>();
        for (String server : ALL) {
            var client = new ServerSocket(0);
            var route = new ServerSocket(0);
            sockets.addAll(List.of(client, route));
            ports.put(server, new Ports(client.getLocalPort(), route.getLocalPort()));
        }
        for (ServerSocket socket : sockets) {
            socket.close();
        }
        for (String server : ALL) {
            String routes = ALL.stream()
                    .filter(peer -> !peer.equals(server))
                    .map(peer -> "\"nats://127.0.0.1:" + portsOf(peer).route() + "\"")
                    .collect(Collectors.joining(","));
            Ports own = portsOf(server);
            Files.writeString(home.resolve(server + ".conf"), """
                    server_name: %s
                    listen: "127.0.0.1:%s"
                    jetstream { store_dir: "%s", %s }
                    cluster { name: C, listen: "127.0.0.1:%s", routes: [%s] }
                    """.formatted(
                            server, own.client(), store(server), encryption, own.route(), routes));
        }
        start(ALL);
    }

    private void start(List<String> servers) throws IOException {
        Map<String, String> environment = RealServer.environmentWithoutStartRace(version);
        for (String server : servers) {
            running.put(server, RealServer.start(Binaries.of(version), home, server + ".conf", home, environment));
            connect(server).close();
        }
    }

    private void stop(List<String> servers) {
        servers.stream().map(running::remove).forEach(RealServer::kill);
    }

    private static void fill(TestClient client, String stream) {
        request(client, "STREAM.CREATE." + stream, configuration(stream, 3));
        // A leader has stored a message when it acknowledges it.
        awaitLeader(client, stream, SURVIVOR::equals);
        publish(client, stream, MESSAGES, 'o');
    }

    private static String configuration(String stream, int replicas) {
        String compression = stream.equals("COMPRESSED") ? ",\"compression\":\"s2\"" : "";
        return "{\"name\":\"%s\",\"num_replicas\":%s,\"max_bytes\":12000000%s}"
                .formatted(stream, replicas, compression);
    }

    private void takeBackup(List<String> streams) throws IOException {
        assertThat(backups().takeAll("run", CopyProgress.IGNORED)).isInstanceOf(Outcome.Acted.class);
        for (String stream : streams) {
            assertThat(isLinked(stream))
                    .as("the inner block of %s is a hard link", stream)
                    .isTrue();
        }
    }

    /** A stream that is scaled down keeps the replica of its leader. */
    private static void removeSurvivorFrom(TestClient client, String stream) {
        awaitLeader(client, stream, leader -> !leader.equals(SURVIVOR));
        request(client, "STREAM.UPDATE." + stream, configuration(stream, 1));
    }

    private static void awaitLeader(TestClient client, String stream, Predicate<String> isWanted) {
        await().until(() -> {
            String leader = request(client, "STREAM.INFO." + stream, "")
                    .at("/cluster/leader")
                    .asText();
            if (!leader.isEmpty() && !isWanted.test(leader)) {
                send(client.connection(), "$JS.API.STREAM.LEADER.STEPDOWN." + stream, "");
            }
            return !leader.isEmpty() && isWanted.test(leader);
        });
    }

    private void awaitDestruction(String stream) {
        await("the survivor has dropped the inner block of " + stream).until(() -> !isLinked(stream));
    }

    private boolean isLinked(String stream) throws IOException {
        Path block = innerBlock(store(SURVIVOR).resolve("copy.run"), stream);
        return (int) Files.getAttribute(block, "unix:nlink") > 1;
    }

    /** A server outside a cluster does not load a replicated stream, so each server gets a copy of the backup. */
    private void assertServersOnBackupHaveAllMessages(List<String> streams) throws IOException {
        stop(List.copyOf(running.keySet()));
        for (String server : ALL) {
            AtomicFile.delete(store(server));
            String backup = home.resolve("copies/run/" + SURVIVOR).toString();
            ProcessResult copy = ProcessRunner.run(
                    Duration.ofMinutes(1), "cp", "-a", backup, store(server).toString());
            assertThat(copy.isSuccess()).as(copy.err()).isTrue();
        }
        start(ALL);
        try (var client = connect(SURVIVOR)) {
            for (String stream : streams) {
                await().untilAsserted(() -> assertThat(request(client, "STREAM.INFO." + stream, "")
                                .at("/state/messages")
                                .asInt())
                        .as("messages of %s, once its Raft log is replayed", stream)
                        .isEqualTo(MESSAGES));
                for (int sequence = 1; sequence <= MESSAGES; sequence++) {
                    JsonNode stored = request(client, "STREAM.MSG.GET." + stream, "{\"seq\":" + sequence + "}");
                    byte[] data = Base64.getDecoder()
                            .decode(stored.at("/message/data").asText());
                    assertThat(Arrays.equals(data, payload(sequence, 'o')))
                            .as("message %s of %s is intact", sequence, stream)
                            .isTrue();
                }
            }
        }
    }

    private static void publish(TestClient client, String stream, int count, char filler) {
        for (int number = 1; number <= count; number++) {
            var headers = new Headers().add("Nats-Msg-Id", filler + "-" + number);
            byte[] payload = payload(number, filler);
            await().pollDelay(Duration.ZERO).until(() -> {
                Message reply = client.connection().request(stream, headers, payload, REQUEST_TIMEOUT);
                return parse(reply).path("seq").asLong() > 0;
            });
        }
    }

    private static byte[] payload(int number, char filler) {
        return (number + String.valueOf(filler).repeat(MESSAGE_BYTES)).getBytes(StandardCharsets.UTF_8);
    }

    /** Repeats a request until it succeeds, since elections make it fail for a while. */
    @CanIgnoreReturnValue
    private static JsonNode request(TestClient client, String operation, String body) {
        return await(operation)
                .pollDelay(Duration.ZERO)
                .until(
                        () -> send(client.connection(), "$JS.API." + operation, body),
                        response -> response.has("type") && !response.has("error"));
    }

    @CanIgnoreReturnValue
    private static JsonNode send(Connection connection, String subject, String body) throws InterruptedException {
        return parse(connection.request(subject, body.getBytes(StandardCharsets.UTF_8), REQUEST_TIMEOUT));
    }

    private static JsonNode parse(@Nullable Message reply) {
        return JsonText.parseOrMissing(reply == null ? "" : new String(reply.getData(), StandardCharsets.UTF_8));
    }

    private TestClient connect(String server) {
        return TestClient.connect(Options.builder()
                .server("nats://127.0.0.1:" + portsOf(server).client())
                .build());
    }

    private StoreBackups backups() {
        var server = new ServerName(SURVIVOR);
        return new StoreBackups(server, new LocalStoreFiles(server, store(SURVIVOR), home.resolve("copies")));
    }

    private RealServer running(String server) {
        return Objects.requireNonNull(running.get(server));
    }

    private Path raftGroupOfStream(String server) {
        return Directories.list(store(server).resolve("jetstream/$SYS/_js_")).stream()
                .filter(group -> !group.endsWith("_meta_"))
                .findFirst()
                .orElseThrow();
    }

    /** Returns 0 while the server rewrites the file. */
    private long termOfStream(String server) throws IOException {
        byte[] termAndVote = Files.readAllBytes(raftGroupOfStream(server).resolve("tav.idx"));
        return ByteBuffer.wrap(Arrays.copyOf(termAndVote, Long.BYTES))
                .order(ByteOrder.LITTLE_ENDIAN)
                .getLong();
    }

    private Ports portsOf(String server) {
        return Objects.requireNonNull(ports.get(server));
    }

    private Path store(String server) {
        return home.resolve(server);
    }

    private static Path innerBlock(Path store, String stream) {
        return store.resolve("jetstream/$G/streams/" + stream + "/msgs/2.blk");
    }
}
