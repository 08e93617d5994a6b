package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Subscription;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deleted consumers that come back, because the proposal that ends their move reaches the meta leader after the deletion. */
@Tag("long")
final class ReturnedConsumerIT {
    private static final FaultyCluster.Shape SHAPE = new FaultyCluster.Shape("2.12.15", 4, 23700);
    private static final String STREAMS = """
            { name: AUDIT, account: APP, subjects: [audit], replicas: 3, placement: %1$s },
            { name: ORDERS, account: APP, subjects: [orders], replicas: 3, placement: %1$s }""";

    /** Longer than any creation that IV411 allows for. */
    private static final Duration AGE = Duration.ofSeconds(16);

    @Test
    void aConsumerThatComesBackIsDeletedOnProofAndOtherwiseNamed(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            cluster.createStream("AUDIT", "subjects: [audit], num_replicas: 3, placement: { tags: [left] }");
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3, placement: { tags: [left] }");
            for (String consumer : List.of("heard", "paused", "unheard", "idle")) {
                cluster.createConsumer("ORDERS", consumer, "max_deliver: 5");
            }

            applyDeletesWhatItHasHeard(cluster);
            resumedApplyNamesWhatItHasHeard(cluster);
            statusAndVerifyNameWhatNobodyHasHeard(cluster);
        }
    }

    /**
     * On this version, no Raft group shows that its consumer has come back. A mere request counts only in a stream that the
     * plan moves, so the rebalancing must move {@code ORDERS}, after {@code AUDIT}.
     */
    @Test
    void theSystemAccountAloneHearsADeletion(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape("2.10.27", 4, 23700), home)) {
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3, placement: { tags: [left] }");
            for (String consumer : List.of("returning", "gone", "idle")) {
                cluster.createConsumer("ORDERS", consumer, "max_deliver: 5");
            }
            cluster.createStream("AUDIT", "subjects: [audit], num_replicas: 3, placement: { tags: [left] }");
            cluster.createStream("FIXED", "subjects: [fixed], num_replicas: 3, placement: { tags: [left] }");
            cluster.api("STREAM.UPDATE.AUDIT", "name: AUDIT, subjects: [audit], num_replicas: 3");
            cluster.api("STREAM.UPDATE.ORDERS", "name: ORDERS, subjects: [orders], num_replicas: 3");
            cluster.withholdAccountCredentials();
            CommandRun planned = cluster.plan("--rebalance");
            assertThat(planned.code()).as("%s", planned).isZero();
            assertThat(cluster.lastPlan().steps())
                    .extracting(step -> step.id().text())
                    .containsSubsequence("shift-APP-AUDIT", "shift-APP-ORDERS");
            Runnable proposal = prepareProposal(cluster, "returning");

            var applying = new FutureTask<>(() -> cluster.applyLastPlan("--moves", "1"));
            new Thread(applying).start();
            await().pollInterval(Duration.ofMillis(5))
                    .until(() -> applying.isDone()
                            || !Journal.ofPlan(cluster.lastPlanFile())
                                    .values("call", "step")
                                    .isEmpty());
            cluster.api("CONSUMER.DELETE.ORDERS.gone", "");
            cluster.api("CONSUMER.DELETE.ORDERS.returning", "");
            proposal.run();
            CommandRun applied = applying.get();

            assertThat(applied.code()).as("%s", applied).isEqualTo(3);
            assertThat(unwrap(applied))
                    .contains("A client requested its deletion", "nats consumer rm -f -- ORDERS returning")
                    .doesNotContain("ORDERS gone", "ORDERS idle");
        }
    }

    private static void applyDeletesWhatItHasHeard(FaultyCluster cluster) throws Exception {
        CommandRun applied = moveWhileConsumerReturns(cluster, "right", "heard");

        assertThat(applied.code()).as("%s", applied).isZero();
        assertThat(listConsumers(cluster)).containsExactly("idle", "paused", "unheard");
    }

    private static void resumedApplyNamesWhatItHasHeard(FaultyCluster cluster) throws Exception {
        moveWhileConsumerReturns(cluster, "left", "paused", "--pause-after", "await-APP-AUDIT");

        CommandRun resumed = cluster.applyLastPlan();

        assertThat(resumed.code()).as("%s", resumed).isEqualTo(3);
        assertThat(unwrap(resumed)).contains("A client deleted it", "nats consumer rm -f -- ORDERS paused");
        assertThat(unwrap(resumed)).contains("Not checked: whether a client deleted", "APP/ORDERS/unheard");
        cluster.api("CONSUMER.DELETE.ORDERS.paused", "");
    }

    private static void statusAndVerifyNameWhatNobodyHasHeard(FaultyCluster cluster) {
        await().until(() -> ageOf(cluster, "unheard").compareTo(AGE) > 0);
        deleteAndBringBack(cluster, "unheard");
        cluster.withholdAccountCredentials();

        CommandRun verified = cluster.query("verify");

        assertThat(verified.code()).as("%s", verified).isEqualTo(3);
        for (CommandRun report : List.of(verified, cluster.query("status"))) {
            assertThat(unwrap(report))
                    .contains("nats consumer rm -f -- ORDERS unheard")
                    .doesNotContain("ORDERS idle");
        }
    }

    /** The consumer returns while the first stream moves: one that changes its own leader may not confirm its deletion. */
    private static CommandRun moveWhileConsumerReturns(
            FaultyCluster cluster, String placement, String consumer, String... options) throws Exception {
        cluster.declare(STREAMS.formatted(placement));
        cluster.plan();
        try (TestClient observer = cluster.connect()) {
            Subscription moves = observer.connection().subscribe("$JS.API.STREAM.UPDATE.AUDIT");
            Runnable proposal = prepareProposal(cluster, consumer);
            var applying = new FutureTask<>(() -> cluster.applyLastPlan(
                    Stream.concat(Stream.of("--moves", "1"), Stream.of(options)).toArray(String[]::new)));
            new Thread(applying).start();
            await().pollInterval(Duration.ofMillis(5))
                    .until(() -> moves.getPendingMessageCount() > 0 || applying.isDone());
            cluster.api("CONSUMER.DELETE.ORDERS." + consumer, "");
            proposal.run();
            return applying.get();
        }
    }

    private static void deleteAndBringBack(FaultyCluster cluster, String consumer) {
        Runnable proposal = prepareProposal(cluster, consumer);
        cluster.api("CONSUMER.DELETE.ORDERS." + consumer, "");
        proposal.run();
        await().untilAsserted(
                        () -> assertThat(cluster.peersOf("ORDERS", consumer)).isEqualTo(cluster.peersOf("ORDERS")));
    }

    private static Runnable prepareProposal(FaultyCluster cluster, String consumer) {
        return cluster.prepareConsumerProposal("ORDERS", consumer, cluster.peersOf("ORDERS", consumer));
    }

    private static Duration ageOf(FaultyCluster cluster, String consumer) {
        JsonNode info = cluster.api("CONSUMER.INFO.ORDERS." + consumer, "");
        return Duration.between(
                Instant.parse(info.path("created").asText()),
                Instant.parse(info.path("ts").asText()));
    }

    private static List<String> listConsumers(FaultyCluster cluster) {
        return cluster.api("CONSUMER.NAMES.ORDERS", "")
                .path("consumers")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    private static String unwrap(CommandRun run) {
        return (run.out() + run.err()).replaceAll("\\s+", " ");
    }
}
