package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import io.stretchc.platform.json.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Former peers and deleted consumers that nats-server brings back from an earlier assignment. */
@Tag("long")
final class FormerAssignmentsIT {
    private static final FaultyCluster.Shape SHAPE = new FaultyCluster.Shape("2.12.15", 4, 23960);
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(5);

    @Test
    void serverThatReturnsWithItsOldStoreIsDroppedFromTheRaftGroups(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3");
            cluster.createConsumer("ORDERS", "billing", "max_deliver: 5");
            cluster.keepDoing(Duration.ofMillis(2), () -> {
                cluster.publish("orders", 10);
                cluster.next("ORDERS", "billing").ifPresent(cluster::acknowledge);
            });
            await().atMost(Duration.ofMinutes(3)).until(() -> replaceAndReturn(cluster));

            CommandRun verified = cluster.query("verify");
            assertThat(verified.out()).contains("FAIL    IV105", "3 of 4 votes");
            cluster.plan();
            CommandRun applied = cluster.applyLastPlan();

            assertThat(applied.code()).as("%s", applied).isZero();
            assertThat(groupSizes(cluster)).isNotEmpty().containsOnly(3);
            assertThat(cluster.query("verify").out()).contains("PASS    IV105");
        }
    }

    /** Returns whether the server has answered the leader before it learnt that it was replaced. */
    private static boolean replaceAndReturn(FaultyCluster cluster) throws IOException {
        cluster.awaitCurrent("ORDERS");
        List<String> before = cluster.peersOf("ORDERS");
        String replaced = cluster.groupOf("ORDERS").at("/replicas/0/name").asText();
        cluster.kill(replaced);
        await().untilAsserted(() -> cluster.api("STREAM.PEER.REMOVE.ORDERS", "peer: " + replaced));
        String replacement = await().ignoreExceptions()
                .until(
                        () -> cluster.peersOf("ORDERS").stream()
                                .filter(peer -> !peer.isEmpty() && !before.contains(peer))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        cluster.makeLeader("ORDERS", replacement); // The others remember the removal for five minutes.
        cluster.start(replaced);
        await().until(() -> cluster.replicaState(replaced, "ORDERS").isMissingNode());
        return groupSizes(cluster).contains(4);
    }

    private static List<Integer> groupSizes(FaultyCluster cluster) {
        return cluster.peersOf("ORDERS").stream()
                .flatMap(peer -> cluster.askServer(peer, "RAFTZ", "{\"account\":\"APP\"}")
                        .path("APP")
                        .valueStream())
                .map(group -> group.path("size").asInt())
                .toList();
    }

    @Test
    void consumersThatAreDeletedDuringAMoveStayDeleted(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(SHAPE, home);
                TestClient application = cluster.connect()) {
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3, placement: { tags: [left] }");
            List<String> consumers =
                    IntStream.range(0, 40).mapToObj(number -> "c" + number).toList();
            consumers.forEach(name -> cluster.createConsumer("ORDERS", name, "max_deliver: 5"));
            cluster.declare("{ name: ORDERS, account: APP, subjects: [orders], replicas: 3, placement: right }");
            cluster.plan();

            var hasMoveBegun = new AtomicBoolean();
            Connection connection = application.connection();
            connection.createDispatcher(update -> hasMoveBegun.set(true)).subscribe("$JS.API.STREAM.UPDATE.ORDERS");
            connection.flush(REPLY_TIMEOUT);
            var deletions = new ConcurrentHashMap<String, CompletableFuture<Boolean>>();
            cluster.keepDoing(Duration.ofMillis(25), () -> {
                if (hasMoveBegun.get() && deletions.size() < consumers.size()) {
                    String name = consumers.get(deletions.size());
                    deletions.put(name, requestDeletion(connection, name));
                }
            });
            CommandRun applied = cluster.applyLastPlan();

            assertThat(applied.code()).as("%s", applied).isZero();
            await().until(() -> deletions.size() == consumers.size());
            List<String> deleted = deletions.entrySet().stream()
                    .filter(deletion -> deletion.getValue().join())
                    .map(Map.Entry::getKey)
                    .toList();
            assertThat(deleted).isNotEmpty();
            assertThat(JsonText.texts(cluster.api("CONSUMER.NAMES.ORDERS", "").path("consumers")))
                    .noneMatch(deleted::contains);
        }
    }

    /** Tells whether a server confirms the deletion. Waiting for that here could take longer than the whole move. */
    private static CompletableFuture<Boolean> requestDeletion(Connection connection, String consumer) {
        return connection
                .requestWithTimeout("$JS.API.CONSUMER.DELETE.ORDERS." + consumer, new byte[0], REPLY_TIMEOUT)
                .thenApply(reply -> JsonText.parseOrMissing(new String(reply.getData(), StandardCharsets.UTF_8)))
                .thenApply(response -> response.path("success").asBoolean())
                .exceptionally(timeout -> false);
    }
}
