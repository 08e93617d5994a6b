package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.platform.json.JsonText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Former peers and deleted consumers that nats-server brings back from an earlier assignment. */
@Tag("long")
final class FormerAssignmentsIT {
    private static final FaultyCluster.Shape SHAPE = new FaultyCluster.Shape("2.12.15", 4, 23960);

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
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3, placement: { tags: [left] }");
            var remaining = new ConcurrentLinkedQueue<String>();
            IntStream.range(0, 40).forEach(number -> remaining.add("c" + number));
            remaining.forEach(name -> cluster.createConsumer("ORDERS", name, "max_deliver: 5"));
            cluster.declare("{ name: ORDERS, account: APP, subjects: [orders], replicas: 3, placement: right }");
            var deleted = new ConcurrentSkipListSet<String>();
            cluster.keepDoing(Duration.ofMillis(10), () -> {
                if (!remaining.isEmpty() && cluster.peersOf("ORDERS").size() > 3) {
                    String name = remaining.remove();
                    cluster.api("CONSUMER.DELETE.ORDERS." + name, "");
                    deleted.add(name);
                }
            });

            cluster.plan();
            CommandRun applied = cluster.applyLastPlan();

            assertThat(applied.code()).as("%s", applied).isZero();
            assertThat(deleted).isNotEmpty();
            assertThat(JsonText.texts(cluster.api("CONSUMER.NAMES.ORDERS", "").path("consumers")))
                    .noneMatch(deleted::contains);
        }
    }
}
