package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One plan gives all servers another encryption key, and keeps every message and position. */
@Tag("long")
final class KeyRotationIT {
    private static final int FIRST_PORT = 30_890;
    private static final String OLD_KEY = "key: { env: OLD_KEY }";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.4"})
    void serversGetANewKeyAlthoughApplyIsKilled(String version, @TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(
                home, version, FIRST_PORT, "jetstream: { " + OLD_KEY + " }", Map.of("OLD_KEY", "link-Secret-1"))) {
            cluster.createStream("LIVE", "\"num_replicas\":1");
            cluster.createStream("PAIR", "\"num_replicas\":2,\"storage\":\"memory\"");
            cluster.createStream("JOBS", "\"num_replicas\":1,\"retention\":\"workqueue\"");
            cluster.createStream("WIDE", "\"num_replicas\":3");
            List<String> streams = List.of("PAIR", "JOBS", "WIDE");
            streams.forEach(stream -> fillWithSingleConsumer(cluster, stream));
            cluster.environment.put("NEW_KEY", "link-Secret-2");
            cluster.change(Map.of(OLD_KEY, "key: { env: NEW_KEY }"));
            assertThat(cluster.plan("--from", EditedCluster.PREVIOUS).needsApprovalById())
                    .isTrue();

            var isDone = new AtomicBoolean();
            CompletableFuture<Map<Long, String>> written = CompletableFuture.supplyAsync(() -> write(cluster, isDone));
            try {
                var running = cluster.processes();
                Process apply = cluster.start(Main.class, cluster.applyArguments(), "killed.log");
                await().atMost(TIMEOUT)
                        .until(() -> !apply.isAlive() || !cluster.processes().equals(running));
                assertThat(apply.isAlive())
                        .as(Files.readString(cluster.file("killed.log")))
                        .isTrue();
                apply.destroyForcibly().waitFor();
                cluster.createStream("LATE", "\"num_replicas\":1");
                fillWithSingleConsumer(cluster, "LATE");
                cluster.apply();
            } finally {
                isDone.set(true);
            }

            assertThat(written.get())
                    .isNotEmpty()
                    .allSatisfy((sequence, text) -> assertThat(
                                    cluster.api("STREAM.MSG.GET.LIVE", "{\"seq\":" + sequence + "}")
                                            .at("/message/data")
                                            .asText())
                            .asBase64Decoded()
                            .asString()
                            .isEqualTo(text));
            cluster.assertIntact();
            Stream.concat(streams.stream(), Stream.of("LATE")).forEach(stream -> assertUnchanged(cluster, stream));
            JsonNode pinned = cluster.api("STREAM.INFO.ON_n2", "");
            assertThat(pinned.at("/config/placement/tags/0").asText()).isEqualTo("unique:n2");
            assertThat(pinned.at("/config/num_replicas").asInt()).isEqualTo(1);
            assertThat(pinned.at("/cluster/leader").asText()).isEqualTo("n2");
            cluster.assertNoChanges();
            cluster.assertFilesHaveNoSecrets();
            assertOnlyNewKeyIsUsed(cluster);
        }
    }

    private static void fillWithSingleConsumer(EditedCluster cluster, String stream) {
        await().until(() -> cluster.api("CONSUMER.CREATE." + stream + ".reader", """
                {"stream_name":"%s","config":{"durable_name":"reader","ack_policy":"explicit","num_replicas":1}}""".formatted(stream))
                .has("created"));
        for (int count = 0; count < 5; count++) {
            assertThat(cluster.request(stream, "text").has("seq")).isTrue();
        }
        await().until(() -> cluster.acknowledgeNext(stream));
    }

    private static void assertUnchanged(EditedCluster cluster, String stream) {
        JsonNode consumer = cluster.api("CONSUMER.INFO." + stream + ".reader", "");
        assertThat(consumer.at("/ack_floor/stream_seq").asLong()).as(stream).isEqualTo(1);
        assertThat(consumer.at("/num_pending").asLong()).as(stream).isEqualTo(4);
        assertThat(consumer.at("/config/num_replicas").asInt()).as(stream).isEqualTo(1);
        assertThat(cluster.api("STREAM.INFO." + stream, "")
                        .at("/config/num_replicas")
                        .asInt())
                .as(stream)
                .isEqualTo(Map.of("PAIR", 2, "WIDE", 3).getOrDefault(stream, 1));
    }

    /** Returns the acknowledged messages by their sequences. */
    private static Map<Long, String> write(EditedCluster cluster, AtomicBoolean isDone) {
        var messages = new ConcurrentHashMap<Long, String>();
        await().forever().until(() -> {
            String text = "message " + System.nanoTime();
            long sequence = cluster.request("LIVE", text).path("seq").asLong();
            assertThat(sequence > 0 ? messages.put(sequence, text) : null)
                    .as("the message %s", sequence)
                    .isNull();
            return isDone.get();
        });
        return messages;
    }

    /** A server that had its old store could not have started. */
    private static void assertOnlyNewKeyIsUsed(EditedCluster cluster) throws IOException {
        for (String server : EditedCluster.SERVERS) {
            long pid = cluster.processesOf(server).get(0).pid();
            assertThat(Files.readString(Path.of("/proc/" + pid + "/environ"))).contains("NEW_KEY");
            assertThat(cluster.file("data/" + server + "/set-aside.1/jetstream"))
                    .isNotEmptyDirectory();
            assertThat(cluster.file("data/" + server + "/set-aside.2")).doesNotExist();
            assertThat(cluster.file("data/" + server + "/jetstream/APP/streams/ALL/meta.key"))
                    .exists();
        }
    }
}
