package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A consumer replica whose Raft log is longer than that of its leader, and which therefore ignores the leader. That can
 * happen when nats-server brings a deleted consumer back, and only some servers have discarded its log.
 */
@Tag("long")
final class StaleConsumerLogIT {
    /**
     * Both placements have the same three servers. With a fourth peer, the consumer's leader would lack a quorum until
     * that one answers. If it noticed, the replica with the longest log would be elected, and need no repair.
     */
    private static final FaultyCluster.Shape SHAPE = new FaultyCluster.Shape("2.12.15", 3, 23980);

    private static final int ACKNOWLEDGED = 100;

    @Test
    void moveRepairsTheConsumerAndKeepsItsPosition(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3, placement: { tags: [left] }");
            cluster.createConsumer("ORDERS", "billing", "max_deliver: 5");
            for (int count = 0; count < ACKNOWLEDGED; count++) {
                cluster.store("orders", 10);
                cluster.acknowledge(cluster.awaitNext("ORDERS", "billing"));
            }
            leaveStaleLogOnThirdServer(cluster);
            cluster.declare("{ name: ORDERS, account: APP, subjects: [orders], replicas: 3, placement: right }");

            cluster.plan();
            CommandRun applied = cluster.applyLastPlan();

            assertThat(applied.code()).as("%s", applied).isZero();
            assertThat(applied.err()).contains("a consumer has a replica that stays behind");
            assertThat(groupOf(cluster).path("replicas")).hasSize(2);
            assertThat(findFollowersBehind(cluster)).isEmpty();
            cluster.store("orders", 10);
            assertThat(cluster.awaitNext("ORDERS", "billing").metaData().streamSequence())
                    .isEqualTo(ACKNOWLEDGED + 1);
        }
    }

    @Test
    void applyFailsForAWorkQueueThatItDoesNotAwaitAndItsAdviceWorks(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3, retention: workqueue");
            cluster.createConsumer("ORDERS", "billing", "max_deliver: 5");
            for (int count = 0; count < ACKNOWLEDGED; count++) {
                cluster.store("orders", 10);
                cluster.acknowledge(cluster.awaitNext("ORDERS", "billing"));
            }
            cluster.store("orders", 10);
            leaveStaleLogOnThirdServer(cluster);
            cluster.declare("{ name: OTHER, account: APP, subjects: [other], replicas: 3 }");
            cluster.plan();

            CommandRun failed = cluster.applyLastPlan();

            assertThat(failed.code()).as("%s", failed).isEqualTo(3);
            assertThat((failed.out() + failed.err()).replaceAll("\\s+", " "))
                    .contains("nats stream cluster peer-remove -f ORDERS n3");

            CommandRun removed = cluster.runAsOwner(
                    NatsCli.find().orElseThrow(), List.of("nats stream cluster peer-remove -f ORDERS n3"));
            await().untilAsserted(() ->
                    assertThat(cluster.peersOf("ORDERS")).as("%s", removed).hasSize(2));
            CommandRun planned = cluster.plan();
            CommandRun repaired = cluster.applyLastPlan();

            assertThat(repaired.code()).as("%s%n%s", planned, repaired).isZero();
            assertThat(cluster.query("verify").code()).isZero();
            assertThat(cluster.peersOf("ORDERS", "billing")).hasSize(3);
            assertThat(cluster.awaitNext("ORDERS", "billing").metaData().streamSequence())
                    .isEqualTo(ACKNOWLEDGED + 1);
        }
    }

    static void leaveStaleLogOnThirdServer(FaultyCluster cluster) throws IOException {
        await().untilAsserted(() -> assertThat(findFollowersBehind(cluster)).isEmpty());
        String group = groupOf(cluster).path("raft_group").asText();
        List.of("n3", "n2", "n1").forEach(cluster::kill);
        for (String server : List.of("n1", "n2")) {
            Path log = cluster.storeOf(server).resolve("jetstream/SYS/_js_").resolve(group);
            Files.move(log, cluster.storeOf(server).resolveSibling(server + "-discarded-log"));
        }
        cluster.start(List.of("n1", "n2"));
        await().untilAsserted(() ->
                assertThat(groupOf(cluster).path("leader").asText()).isNotEmpty());
        cluster.start("n3");
        cluster.awaitCurrent("ORDERS");
        await().untilAsserted(() -> assertThat(findFollowersBehind(cluster)).containsExactly("n3"));
    }

    private static List<String> findFollowersBehind(FaultyCluster cluster) {
        return groupOf(cluster)
                .path("replicas")
                .valueStream()
                .filter(peer -> !peer.path("current").asBoolean())
                .map(peer -> peer.path("name").asText())
                .toList();
    }

    private static JsonNode groupOf(FaultyCluster cluster) {
        return cluster.api("CONSUMER.INFO.ORDERS.billing", "").path("cluster");
    }
}
