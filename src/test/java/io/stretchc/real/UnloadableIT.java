package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Streams and consumers of applications that a server does not load with another limit or version. */
final class UnloadableIT {
    private static final int FIRST_PORT = 27_420;
    private static final String LOW_LIMITS = "extra: { jetstream: { max_ack_pending: 200, max_bytes_required: true } }";

    @Test
    void lowerLimitIsRefusedUntilTheStreamsAndConsumersFit(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape("2.15.4", 3, FIRST_PORT), home)) {
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3");
            cluster.createConsumer("ORDERS", "billing", "");
            consumeFirstOfTwo(cluster, "billing");
            cluster.declareAccountKeys(LOW_LIMITS);

            assertRefused(cluster.plan(), "`APP/ORDERS`", "max_bytes", "`APP/ORDERS/billing`", "max_ack_pending");
            assertRefused(cluster.plan("--restart"), "`APP/ORDERS/billing`");

            cluster.api("STREAM.UPDATE.ORDERS", "name: ORDERS, subjects: [orders], num_replicas: 3, max_bytes: 100000");
            cluster.createConsumer("ORDERS", "billing", "max_ack_pending: 200");
            planAndApply(cluster, "--restart");

            assertSecondIsNext(cluster, "billing");
        }
    }

    @Test
    @Tag("slow")
    void upgradeIsRefusedUntilNoSubjectStartsWithAWildcard(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape("2.10.27", 3, FIRST_PORT), home)) {
            cluster.createStream("EVENTS", "subjects: ['*.events'], num_replicas: 3");
            await().until(() -> cluster.publish("shop.events", 10));

            assertRefused(cluster.plan("--upgrade-to", "2.11.17"), "`APP/EVENTS`", "`*.events`");

            cluster.api("STREAM.UPDATE.EVENTS", "name: EVENTS, subjects: [shop.events], num_replicas: 3");
            planAndApply(cluster, "--upgrade-to", "2.11.17");

            assertThat(cluster.findUnreadable("EVENTS", 1)).isEmpty();
            await().until(() -> cluster.publish("shop.events", 10));
        }
    }

    private static void consumeFirstOfTwo(FaultyCluster cluster, String... consumers) {
        await().until(() -> cluster.publish("orders", 10));
        await().until(() -> cluster.publish("orders", 10));
        for (String consumer : consumers) {
            cluster.acknowledge(cluster.awaitNext("ORDERS", consumer));
        }
    }

    private static void assertSecondIsNext(FaultyCluster cluster, String consumer) {
        assertThat(cluster.awaitNext("ORDERS", consumer).metaData().streamSequence())
                .isEqualTo(2);
    }

    private static void assertRefused(CommandRun run, String... named) {
        assertThat(run.code()).as("%s", run).isEqualTo(4);
        assertThat(run.err()).contains(named);
    }

    private static void planAndApply(FaultyCluster cluster, String... options)
            throws IOException, InterruptedException {
        CommandRun planned = cluster.plan(options);
        assertThat(planned.code()).as("%s", planned).isZero();
        CommandRun applied = cluster.applyLastPlan();
        assertThat(applied.code()).as("%s", applied).isZero();
    }
}
