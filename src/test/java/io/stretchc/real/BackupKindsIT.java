package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.Message;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.Mirror;
import io.nats.client.api.ObjectStoreConfiguration;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.Source;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Backs up and restores mirrors, sourcing streams, work queues, object stores and memory streams, and checks that each
 * continues to work.
 *
 * <p>On 2.15.1, a stream whose source is restored too copies all messages again, also after {@code nats stream
 * restore}; stretchc prints a note about it. On that version a consumer also restarts after its last acknowledgement,
 * and unacknowledged messages count as never delivered.
 */
@DisabledOnOs(OS.WINDOWS)
final class BackupKindsIT {
    private static final int PORTS = 28_400;
    private static final int MESSAGES = 40;
    private static final List<String> STREAMS = List.of("OBJ_store", "mirror", "origin", "sourced", "work");
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @Test
    @Tag("long")
    void everyKindOfStreamIsRestoredAndKeepsWorking(@TempDir Path home) throws Exception {
        backUpAndRestoreEveryKind("2.12.15", home);
    }

    /** Before 2.15, a memory stream is reported as impossible to back up. From 2.15 on, it is restored too. */
    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"2.9.10", "2.15.4"})
    void everyKindOfStreamIsRestoredAndKeepsWorkingOnOtherVersions(String version, @TempDir Path home)
            throws Exception {
        backUpAndRestoreEveryKind(version, home);
    }

    private static void backUpAndRestoreEveryKind(String version, Path home) throws Exception {
        boolean backsUpMemoryStreams = version.startsWith("2.15.");
        boolean copiesSourceAgain = backsUpMemoryStreams;
        try (var lab = BackupLab.up(home, version, PORTS, "");
                var client = lab.client()) {
            byte[] object = new byte[300_000];
            new Random(1).nextBytes(object);
            fill(client, object);
            Map<String, StreamContents> before = readContents(client, backsUpMemoryStreams);

            String out = home.resolve("out").toString();
            CommandRun backedUp = lab.run("backup", lab.topology(), "--out", out, "--format", "json");
            assertThat(backedUp.code()).as(backedUp.toString()).isEqualTo(backsUpMemoryStreams ? 0 : 3);
            JsonNode memory = Reports.find(backedUp.json().path("streams"), "stream", "memory");
            if (backsUpMemoryStreams) {
                assertThat(memory.path("messages").asInt()).isEqualTo(5);
            } else {
                assertThat(memory.path("outcome").asText()).isEqualTo("missing");
                assertThat(memory.path("why").asText()).contains("2.15");
            }
            deleteAllStreams(client);
            CommandRun restored = lab.runOk("restore-stream", out, "--topology", lab.topology());
            assertThat(restored.err()
                            .lines()
                            .anyMatch(line -> line.contains("`acc1/sourced`") && line.contains("`acc1/origin`")))
                    .isEqualTo(copiesSourceAgain);

            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .untilAsserted(
                            () -> assertThat(findDifferingStreams(readContents(client, backsUpMemoryStreams), before))
                                    .isEqualTo(backsUpMemoryStreams ? List.of("sourced", "work") : List.of()));
            var stored = new ByteArrayOutputStream();
            client.connection().objectStore("store").get("one object", stored);
            assertThat(stored.toByteArray()).isEqualTo(object);
            assertKeepsCopying(client, "mirror", before, MESSAGES);
            assertKeepsCopying(client, "sourced", before, copiesSourceAgain ? 2 * MESSAGES : MESSAGES);
            assertWorkQueueResumes(client);
        }
    }

    /** Asserts that a mirror or sourcing stream has kept its messages, and copies a new one. */
    private static void assertKeepsCopying(
            TestClient client, String name, Map<String, StreamContents> before, int expectedCount) throws Exception {
        JetStreamManagement management = client.connection().jetStreamManagement();
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(countMessages(management, name)).as(name).isGreaterThanOrEqualTo(expectedCount));
        long countBefore = countMessages(management, name);
        client.connection().jetStream().publish("origin.1", "after".getBytes(StandardCharsets.UTF_8));
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(countMessages(management, name)).as(name).isGreaterThan(countBefore));
        List<String> original = Objects.requireNonNull(before.get(name)).messages();
        List<String> current = StreamContents.of(client, name).messages();
        assertThat(current.subList(1, MESSAGES + 1)).as(name).isEqualTo(original.subList(1, original.size()));
        assertThat(current.get(current.size() - 1)).as(name).endsWith(" YWZ0ZXI=");
        assertThat(current).as(name).hasSizeLessThanOrEqualTo(expectedCount + 3);
    }

    private static List<String> findDifferingStreams(
            Map<String, StreamContents> current, Map<String, StreamContents> original) {
        return current.keySet().stream()
                .filter(name -> !Objects.equals(current.get(name), original.get(name)))
                .toList();
    }

    /** Asserts that the work queue delivers exactly the messages that were not acknowledged before the backup. */
    private static void assertWorkQueueResumes(TestClient client) throws Exception {
        var unacknowledged = new TreeSet<String>();
        for (int i = 5; i < 20; i++) {
            unacknowledged.add("work " + i);
        }
        var pull = client.connection().jetStream().subscribe("work", PullSubscribeOptions.bind("work", "worker"));
        var delivered = new TreeSet<String>();
        await().atMost(TIMEOUT).untilAsserted(() -> {
            for (Message message : pull.fetch(20, Duration.ofSeconds(1))) {
                delivered.add(new String(message.getData(), StandardCharsets.UTF_8));
                message.ackSync(Duration.ofSeconds(60));
            }
            assertThat(delivered).isEqualTo(unacknowledged);
        });
        JetStreamManagement management = client.connection().jetStreamManagement();
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(countMessages(management, "work")).isZero());
    }

    private static long countMessages(JetStreamManagement management, String stream)
            throws IOException, JetStreamApiException {
        return management.getStreamInfo(stream).getStreamState().getMsgCount();
    }

    private static void fill(TestClient client, byte[] object) throws Exception {
        deleteAllStreams(client);
        JetStreamManagement management = client.connection().jetStreamManagement();
        var stream = client.connection().jetStream();
        management.addStream(
                fileStream("origin").subjects("origin.*").replicas(3).build());
        management.addStream(fileStream("work")
                .subjects("work")
                .replicas(3)
                .retentionPolicy(RetentionPolicy.WorkQueue)
                .build());
        management.addStream(fileStream("memory")
                .subjects("memory")
                .storageType(StorageType.Memory)
                .build());
        for (int i = 0; i < MESSAGES; i++) {
            stream.publish("origin." + i % 3, ("message " + i).getBytes(StandardCharsets.UTF_8));
        }
        for (int i = 0; i < 5; i++) {
            stream.publish("memory", ("memory " + i).getBytes(StandardCharsets.UTF_8));
        }
        management.addStream(fileStream("mirror")
                .replicas(3)
                .mirror(Mirror.builder().name("origin").build())
                .build());
        management.addStream(fileStream("sourced")
                .addSource(Source.builder().name("origin").build())
                .build());
        fillWorkQueue(client);
        client.connection()
                .objectStoreManagement()
                .create(ObjectStoreConfiguration.builder("store").replicas(3).build());
        client.connection().objectStore("store").put("one object", object);
        for (String name : List.of("mirror", "sourced")) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(countMessages(management, name)).as(name).isEqualTo(MESSAGES));
        }
    }

    /** Publishes twenty messages: five are acknowledged, five delivered but unacknowledged, and ten not delivered. */
    private static void fillWorkQueue(TestClient client) throws Exception {
        var stream = client.connection().jetStream();
        for (int i = 0; i < 20; i++) {
            stream.publish("work", ("work " + i).getBytes(StandardCharsets.UTF_8));
        }
        client.connection()
                .jetStreamManagement()
                .addOrUpdateConsumer(
                        "work",
                        ConsumerConfiguration.builder()
                                .durable("worker")
                                .filterSubject("work")
                                .ackWait(Duration.ofSeconds(2))
                                .build());
        var pull = stream.subscribe("work", PullSubscribeOptions.bind("work", "worker"));
        var fetched = new ArrayList<Message>(); // Pull requests are lost until the consumer has a leader.
        await().atMost(TIMEOUT).untilAsserted(() -> {
            fetched.addAll(pull.fetch(10 - fetched.size(), Duration.ofSeconds(1)));
            assertThat(fetched).hasSize(10);
        });
        for (Message message : fetched.subList(0, 5)) {
            message.ackSync(Duration.ofSeconds(60));
        }
        pull.unsubscribe();
    }

    private static StreamConfiguration.Builder fileStream(String name) {
        return StreamConfiguration.builder().name(name).storageType(StorageType.File);
    }

    private static Map<String, StreamContents> readContents(TestClient client, boolean backsUpMemoryStreams)
            throws Exception {
        var all = new TreeMap<String, StreamContents>();
        for (String stream : STREAMS) {
            all.put(stream, StreamContents.of(client, stream));
        }
        if (backsUpMemoryStreams) {
            all.put("memory", StreamContents.of(client, "memory"));
        }
        return all;
    }

    private static void deleteAllStreams(TestClient client) throws Exception {
        JetStreamManagement management = client.connection().jetStreamManagement();
        for (String stream : management.getStreamNames()) {
            management.deleteStream(stream);
        }
    }
}
