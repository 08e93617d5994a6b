package io.stretchc.real;

import static io.stretchc.real.StreamReplacementIT.assertSettled;
import static io.stretchc.real.StreamReplacementIT.configOf;
import static io.stretchc.real.StreamReplacementIT.declare;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.KeyValue;
import io.nats.client.Message;
import io.nats.client.Subscription;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.KeyValueEntry;
import io.nats.client.api.ObjectStoreConfiguration;
import io.nats.client.api.StorageType;
import io.stretchc.compiler.resolve.HiddenStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Buckets never answer with an outdated value while they are replaced, and queues neither lose nor repeat a job. */
final class BucketAndQueueReplacementIT {
    private static final int PORTS = 26_200;
    private static final Duration WINDOW = Duration.ofSeconds(8);

    @Test
    @Tag("long")
    void aBucketAndAQueueKeepTheirNames(@TempDir Path home) throws Exception {
        replaceUnderTheSameNames("2.15.4", home, PORTS);
    }

    @Test
    @Tag("long")
    void aBucketAndAQueueKeepTheirNamesOnTheFirstVersion(@TempDir Path home) throws Exception {
        replaceUnderTheSameNames("2.12.15", home, PORTS + 20);
    }

    private static void replaceUnderTheSameNames(String version, Path home, int ports) throws Exception {
        try (var cluster = new EditedCluster(home, version, ports);
                var client = new ApiClient(cluster.connect("app", Operator.APP_PASSWORD))) {
            KeyValue bucket = createBucket(client, "STATE");
            List<String> history = historyOf(bucket);
            createQueue(cluster, client, "TASKS", "workqueue");
            client.store("TASKS.other", "no consumer covers this");
            declare(cluster, """
                    { kv: STATE, account: APP, replicas: 3, history: 3, storage: file },
                    { name: TASKS, account: APP, replicas: 3, retention: limits }""");
            try (var reader = new CheckedBucketReader(client.connection(), "STATE", "key7");
                    var working = new LedgerApplication(client.connection(), "TASKS.new", List.of("TASKS"));
                    var repeating = new RepeatingPublisher(client.connection(), "TASKS.again", "TASKS")) {
                working.awaitTraffic();
                CommandRun plan = cluster.tryPlan();
                assertThat(plan.out()).as("%s", plan).contains("-/+ APP/KV_STATE", "-/+ APP/TASKS");
                Map<String, List<ProcessHandle>> processes = cluster.processes();

                cluster.apply();

                assertThat(cluster.findRestarted(processes)).isEmpty();
                reader.assertNothingOutdated();
                repeating.assertStoredOncePer(WINDOW);
                working.awaitTraffic();
                working.assertWorkedOffOnce();
            }
            assertThat(historyOf(bucket)).isEqualTo(history);
            assertThat(bucket.getStatus().getStorageType()).isEqualTo(StorageType.File);
            assertThat(configOf(client, "TASKS").path("retention").asText()).isEqualTo("limits");
            assertThat(client.subjects("TASKS")).containsOnlyOnce("TASKS.other");
            assertThat(takeAll(client, "TASKS")).containsExactly(3L, 5L, 6L);
            assertSettled(cluster, client, "KV_STATE", "TASKS");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.15.4"})
    @Tag("long")
    void otherKindsKeepTheirContents(String version, @TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, version, PORTS + 40);
                var client = new ApiClient(cluster.connect("app", Operator.APP_PASSWORD))) {
            List<String> history = historyOf(createBucket(client, "OLD"));
            client.connection()
                    .objectStoreManagement()
                    .create(ObjectStoreConfiguration.builder("FILES")
                            .storageType(StorageType.Memory)
                            .build());
            byte[] object = "content".repeat(100_000).getBytes(UTF_8);
            client.connection().objectStore("FILES").put("report", object);
            createQueue(cluster, client, "EVENTS", "interest");
            createQueue(cluster, client, "JOBS", "workqueue");
            declare(cluster, """
                    { kv: NEW, account: APP, replicas: 3, history: 3, renamed_from: OLD },
                    { object: FILES, account: APP, replicas: 1, storage: file },
                    { name: NEWS, account: APP, replicas: 3, retention: interest, renamed_from: EVENTS },
                    { name: JOBS, account: APP, replicas: 3, retention: workqueue, storage: memory }""");
            try (var notifying = new LedgerApplication(client.connection(), "EVENTS.new", List.of("EVENTS", "NEWS"));
                    var working = new LedgerApplication(client.connection(), "JOBS.new", List.of("JOBS"));
                    var repeating = new RepeatingPublisher(client.connection(), "EVENTS.again", "EVENTS", "NEWS")) {
                CommandRun plan = cluster.tryPlan();
                assertThat(plan.code()).as("%s", plan).isZero();

                cluster.apply();

                repeating.assertStoredOncePer(WINDOW);
                for (LedgerApplication application : List.of(notifying, working)) {
                    application.awaitTraffic();
                    application.assertWorkedOffOnce();
                }
            }
            KeyValue renamed = client.connection().keyValue("NEW");
            assertThat(historyOf(renamed)).isEqualTo(history);
            renamed.update("key1", "later", renamed.get("key1").getRevision());
            var copy = new ByteArrayOutputStream();
            client.connection().objectStore("FILES").get("report", copy);
            assertThat(copy.toByteArray()).isEqualTo(object);
            for (String stream : List.of("NEWS", "JOBS")) {
                assertThat(takeAll(client, stream)).containsExactly(3L, 5L, 6L);
                await().untilAsserted(() ->
                        assertThat(client.messages(stream)).as(stream).isEmpty());
            }
            assertSettled(cluster, client, "KV_NEW", "OBJ_FILES", "NEWS", "JOBS");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.15.4"})
    @Tag("long")
    void aQueueWithoutWorkersKeepsItsJobsIfItsCopyFails(String version, @TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, version, PORTS + 60);
                var client = new ApiClient(cluster.connect("app", Operator.APP_PASSWORD))) {
            cluster.createStream("BACKLOG", "\"num_replicas\":3,\"retention\":\"workqueue\"");
            IntStream.range(0, 30).forEach(number -> client.store("BACKLOG", "job" + number));
            List<JsonNode> jobs = client.messages("BACKLOG");
            declare(cluster, "{ name: TODO, account: APP, replicas: 3, renamed_from: BACKLOG }");
            assertThat(cluster.tryPlan().code()).isZero();

            var apply = SuspendedApply.whileCopying(cluster, client, HiddenStream.API_ALIAS, "TODO", 30);
            client.send(HiddenStream.API_ALIAS + ".STREAM.MSG.DELETE.TODO", "{\"seq\":12}");
            assertThat(apply.resume()).isEqualTo(5);

            assertThat(cluster.file("apply.log")).content().contains("lacks message 12");
            assertThat(client.messages("BACKLOG")).isEqualTo(jobs);
            assertThat(client.state("BACKLOG").path("consumer_count").asInt()).isZero();

            cluster.apply();

            assertThat(client.messages("TODO")).isEqualTo(jobs);
            assertSettled(cluster, client, "TODO");
        }
    }

    private static KeyValue createBucket(ApiClient client, String name) throws Exception {
        client.connection()
                .keyValueManagement()
                .create(KeyValueConfiguration.builder(name)
                        .storageType(StorageType.Memory)
                        .replicas(3)
                        .maxHistoryPerKey(3)
                        .build());
        KeyValue bucket = client.connection().keyValue(name);
        for (int number = 0; number < 40; number++) {
            bucket.put("key" + number % 8, "value" + number);
        }
        bucket.delete("key2");
        bucket.purge("key3");
        return bucket;
    }

    private static List<String> historyOf(KeyValue bucket) throws Exception {
        var history = new ArrayList<String>();
        for (int number = 0; number < 8; number++) {
            for (KeyValueEntry entry : bucket.history("key" + number)) {
                history.add(String.join(
                        " ",
                        entry.getKey(),
                        entry.getRevision() + "",
                        entry.getCreated() + "",
                        entry.getOperation() + "",
                        entry.getValueAsString()));
            }
        }
        return history;
    }

    /** Of six jobs, the consumer {@code reader} has finished the first two and the fourth, and has given back the third. */
    private static void createQueue(EditedCluster cluster, ApiClient client, String stream, String retention)
            throws InterruptedException {
        await().until(() -> cluster.api(
                        "STREAM.CREATE." + stream, """
                {"name":"%s","subjects":["%s.*"],"num_replicas":3,"retention":"%s","duplicate_window":%s}""".formatted(stream, stream, retention, WINDOW.toNanos()))
                .has("created"));
        Map.of("reader", "old", "worker", "new", "repeated", "again")
                .forEach((consumer, subject) -> await().until(() -> client.createConsumer(
                                stream, consumer, """
                        {"durable_name":"%s","ack_policy":"explicit","filter_subject":"%s.%s"}""".formatted(consumer, stream, subject), "create")
                        .has("created")));
        IntStream.rangeClosed(1, 6).forEach(number -> client.store(stream + ".old", "job" + number));
        Subscription inbox = client.pull(stream, "reader", "{\"batch\":4}");
        for (String reply : List.of("+ACK", "+ACK", "+WPI", "+ACK")) {
            client.connection().request(ApiClient.next(inbox).getReplyTo(), reply.getBytes(UTF_8), ApiClient.TIMEOUT);
        }
    }

    /** Acknowledges the jobs of the consumer {@code reader}, and returns their sequences. */
    private static List<Long> takeAll(ApiClient client, String stream) throws InterruptedException {
        long pending = client.consumer(stream, "reader").path("num_pending").asLong();
        Subscription inbox = client.pull(stream, "reader", "{\"batch\":" + pending + "}");
        var sequences = new ArrayList<Long>();
        while (sequences.size() < pending) {
            Message job = ApiClient.next(inbox);
            job.ack();
            sequences.add(job.metaData().streamSequence());
        }
        return sequences;
    }
}
