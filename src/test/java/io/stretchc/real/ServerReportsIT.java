package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertRefused;
import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ComparedReplicas;
import io.stretchc.real.FaultyCluster.Shape;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code status} and {@code plan} use what the servers say about their health, their limits and their consumers. */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
@Tag("settings")
final class ServerReportsIT {

    private static final int FIRST_PORT = 20_930;

    @TempDir
    Path home;

    @Test
    @EnabledOnOs(OS.LINUX)
    void planRestartsTheServersWhoseReplicasHaveStoppedAfterAWriteError() throws Exception {
        try (var cluster = new FaultyCluster(new Shape("2.15.4", 3, FIRST_PORT), home)) {
            cluster.createStream("STATE", "subjects: [state], num_replicas: 3");
            IntStream.range(0, 40).forEach(i -> cluster.store("state", 10_000));
            cluster.makeLeader("STATE", "n1");
            for (String follower : List.of("n2", "n3")) {
                cluster.limitFileSize(follower, "100000");
                await().until(() -> {
                    cluster.publish("state", 1);
                    return cluster.askServer(follower, "HEALTHZ", "{}")
                            .toString()
                            .contains("write error");
                });
                cluster.limitFileSize(follower, "unlimited");
            }

            CommandRun status = cluster.query("status");
            assertThat(status.unwrappedOut())
                    .contains("has stopped after a write error", "file too large", "restart `n2`, `n3`")
                    .doesNotContain("explain IV204", "Wait for the replicas");
            assertSucceeds(cluster.plan());
            assertSucceeds(cluster.applyLastPlan());

            cluster.store("state", 1);
            assertThat(cluster.findUnreadable("STATE", 40)).isEmpty();
            assertSucceeds(cluster.query("verify"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void limitsThatRejectRequestsAreNamedAndRefuseAPlan(String version) throws Exception {
        var shape = new Shape(
                version,
                3,
                FIRST_PORT,
                "extra: { jetstream: { limits: { max_ha_assets: 2, max_ack_pending: 100 } } }",
                "jetstream: { max_streams: 2, max_consumers: 1 }");
        try (var cluster = new FaultyCluster(shape, home)) {
            cluster.createStream("JOBS", "subjects: [jobs], num_replicas: 3");
            cluster.createConsumer("JOBS", "worker", "max_ack_pending: 1");
            cluster.createStream("LOG", "subjects: [log], num_replicas: 1");
            IntStream.range(0, 3).forEach(i -> cluster.store("jobs", 1));
            assertThat(cluster.next("JOBS", "worker")).isPresent();
            assertThatThrownBy(() -> cluster.api("STREAM.CREATE.MORE", "name: MORE"))
                    .hasMessageContaining("10027");
            assertThatThrownBy(() -> cluster.createConsumer("JOBS", "more", "")).hasMessageContaining("10026");
            assertThatThrownBy(() -> cluster.createConsumer("LOG", "more", "max_ack_pending: 101"))
                    .hasMessageContaining("10121");

            await().untilAsserted(() -> assertThat(cluster.query("status").unwrappedOut())
                    .contains(
                            "`max_streams` is 2",
                            "`max_consumers` of its account is 1",
                            "`max_ha_assets` is reached",
                            "Consumer `worker` makes no progress, and has 2 messages waiting"));

            cluster.declare("{ name: MORE, account: APP, subjects: [more], replicas: 1 }");
            assertRefused(cluster.plan(), "3 streams, and the limit is 2");
            cluster.declare("{ name: LOG, account: APP, subjects: [log], replicas: 3 }");
            assertRefused(cluster.plan(), "`max_ha_assets` is 2");
            cluster.declare("{ name: JOBS, account: APP, subjects: [jobs], replicas: 3, consumers: [{ name: more }] }");
            assertRefused(cluster.plan(), "`max_consumers` of its account is 1");
            cluster.declare("""
                    { name: LOG, account: APP, subjects: [log], replicas: 1,
                      consumers: [{ name: more, max_ack_pending: 101 }] }""");
            assertRefused(cluster.plan(), "`max_ack_pending` is 101, and the limit is 100");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void busyStreamsThatRemoveMessagesRaiseNoAlarm(String version) throws Exception {
        Map<String, String> streams = Map.of(
                "BUCKET", "max_msgs_per_subject: 1",
                "COUNTED", "max_msgs: 50",
                "SIZED", "max_bytes: 20000",
                "AGED", "max_age: 1000000000",
                "QUEUE", "retention: workqueue",
                "FEED", "retention: interest");
        try (var cluster = new FaultyCluster(new Shape(version, 3, FIRST_PORT), home)) {
            var random = new Random(1);
            streams.forEach((name, settings) ->
                    cluster.createStream(name, "subjects: [%s.*], num_replicas: 3, %s".formatted(name, settings)));
            for (String name : List.of("QUEUE", "FEED")) {
                cluster.createConsumer(name, "worker", "ack_wait: 500000000");
                cluster.keepDoing(
                        Duration.ofMillis(1),
                        () -> cluster.next(name, "worker")
                                .filter(message -> random.nextInt(10) > 0)
                                .ifPresent(cluster::acknowledge));
            }
            // Publishing starts last: replicas of an interest stream can really differ if it gets a consumer meanwhile.
            for (String name : streams.keySet()) {
                cluster.keepDoing(
                        Duration.ofMillis(2),
                        () -> cluster.publish(name + "." + random.nextInt(200), random.nextInt(400)));
            }
            await().until(() ->
                    cluster.api("STREAM.INFO.SIZED", "").at("/state/first_seq").asLong() > 1);

            await().until(() -> Stream.of("QUEUE", "FEED")
                    .allMatch(name -> cluster.api("CONSUMER.INFO." + name + ".worker", "")
                                    .at("/ack_floor/stream_seq")
                                    .asLong()
                            > 0));

            for (int i = 0; i < Integer.getInteger("busy.observations", 5); i++) {
                ClusterSnapshot snapshot = cluster.query("observe").snapshot();
                assertThat(snapshot.streams())
                        .hasSize(streams.size())
                        .allSatisfy(stream -> assertThat(ComparedReplicas.of(snapshot, stream))
                                .as("%s", stream)
                                .contains(ComparedReplicas.MATCHING));
            }
        }
    }
}
