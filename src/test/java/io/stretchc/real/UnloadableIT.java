package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Streams and consumers of applications that a server does not load with another limit or version. */
final class UnloadableIT {
    private static final int FIRST_PORT = 27_420;
    private static final List<String> SERVERS = List.of("n1", "n2", "n3");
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
    @Tag("long")
    void upgradeIsRefusedUnlessTheTopologyRemovesALeadingWildcard(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape("2.10.27", 3, FIRST_PORT), home)) {
            cluster.createStream("EVENTS", "subjects: ['*.events'], num_replicas: 3");
            await().until(() -> cluster.publish("shop.events", 10));

            assertRefused(cluster.plan("--upgrade-to", "2.11.17"), "`APP/EVENTS`", "`*.events`");

            cluster.declare("{ name: EVENTS, account: APP, subjects: [shop.events], replicas: 3 }");
            planAndApply(cluster, "--upgrade-to", "2.11.17");

            assertThat(cluster.findUnreadable("EVENTS", 1)).isEmpty();
            await().until(() -> cluster.publish("shop.events", 10));
        }
    }

    @Test
    @Tag("long")
    void raisedLimitBringsBackConsumersWithTheirPositions(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape("2.15.4", 3, FIRST_PORT), home)) {
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3");
            cluster.createConsumer("ORDERS", "billing", "");
            cluster.createConsumer("ORDERS", "shipping", "num_replicas: 1");
            consumeFirstOfTwo(cluster, "billing", "shipping");
            awaitEstablished();
            cluster.declareAccountKeys("extra: { jetstream: { max_ack_pending: 200 } }");
            for (String server : SERVERS) {
                cluster.restartByHand(server, "2.15.4");
            }

            assertStatusAdvisesGoingBack(cluster, "`APP/ORDERS/billing`", "`APP/ORDERS/shipping`", "10121");

            cluster.declareAccountKeys("");
            planAndApply(cluster);

            assertSecondIsNext(cluster, "billing");
            assertSecondIsNext(cluster, "shipping");
        }
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"2.10.27, 3", "2.15.4, 2", "2.15.4, 3", "2.10.27, 1"})
    void raisedLimitBringsThemBackFromEveryState(String version, int restarted, @TempDir Path home) throws Exception {
        raiseLimitAgain(version, SERVERS.subList(0, restarted), home);
    }

    private static void raiseLimitAgain(String version, List<String> restarted, Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape(version, 3, FIRST_PORT), home)) {
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3, max_bytes: 100000");
            cluster.createStream("EVENTS", "subjects: [events], num_replicas: 3");
            cluster.createStream("AUDIT", "subjects: [audit], num_replicas: 1");
            cluster.createConsumer("ORDERS", "billing", "");
            cluster.createConsumer("ORDERS", "shipping", "num_replicas: 1");
            consumeFirstOfTwo(cluster, "billing", "shipping");
            await().until(() -> cluster.publish("events", 10));
            await().until(() -> cluster.publish("audit", 10));
            awaitEstablished();
            cluster.declareAccountKeys(LOW_LIMITS);
            for (String server : restarted) {
                cluster.restartByHand(server, version);
            }

            assertStatusAdvisesGoingBack(cluster, "APP/EVENTS", "billing");

            cluster.declareAccountKeys("");
            cluster.declare("""
                    { name: EVENTS, account: APP, subjects: [events], replicas: 3 },
                    { name: ORDERS, account: APP, subjects: [orders], replicas: 3, max_bytes: 100000,
                      consumers: [{ name: billing }] }""".replace('\n', ' '));
            planAndApply(cluster, "--restart");

            assertSecondIsNext(cluster, "billing");
            assertSecondIsNext(cluster, "shipping");
            assertThat(cluster.findUnreadable("EVENTS", 1)).isEmpty();
            assertThat(cluster.findUnreadable("AUDIT", 1)).isEmpty();
        }
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(ints = {1, 3})
    void previousVersionBringsBackWhatAnUpgradeHasTakenOffline(int upgraded, @TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape("2.10.27", 3, FIRST_PORT), home)) {
            cluster.createStream("EVENTS", "subjects: ['*.events'], num_replicas: 3");
            cluster.createStream("AUDIT", "subjects: ['*.audit'], num_replicas: 1");
            await().until(() -> cluster.publish("shop.events", 10));
            await().until(() -> cluster.publish("shop.audit", 10));
            awaitEstablished();
            String holder = cluster.peersOf("AUDIT").get(0);
            for (String server : upgraded == 1 ? List.of(holder) : SERVERS) {
                cluster.restartByHand(server, "2.11.17");
            }

            assertStatusAdvisesGoingBack(
                    cluster, "APP/AUDIT", "not loaded stream `APP/EVENTS`", "--upgrade-to 2.10.27");

            planAndApply(cluster, "--upgrade-to", "2.10.27");

            assertThat(cluster.findUnreadable("EVENTS", 1)).isEmpty();
            assertThat(cluster.findUnreadable("AUDIT", 1)).isEmpty();
        }
    }

    /** 2.9.25 cannot be asked which streams it should run, so they only look lost. */
    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"2.9.25", "2.10.27", "2.11.17"})
    void restartIsNoSuccessWhileAnOlderServerLeavesAStreamUnloaded(String version, @TempDir Path home)
            throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape(version, 3, FIRST_PORT), home)) {
            cluster.createStream("AUDIT", "subjects: [audit], num_replicas: 1");
            await().until(() -> cluster.publish("audit", 10));
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3, max_bytes: 100000");
            cluster.createConsumer("ORDERS", "billing", "");
            consumeFirstOfTwo(cluster, "billing");
            String holder = cluster.peersOf("AUDIT").get(0);
            awaitEstablished();
            cluster.declareAccountKeys(LOW_LIMITS);
            for (String server : SERVERS) {
                cluster.restartByHand(server, version);
            }
            assertStatusAdvisesGoingBack(
                    cluster,
                    version.equals("2.9.25")
                            ? "may only have failed to load it"
                            : "`%s` has not loaded stream `APP/AUDIT`".formatted(holder));

            CommandRun planned = cluster.plan("--restart");
            assertThat(planned.code()).as("%s", planned).isZero();
            CommandRun applied = cluster.applyLastPlan();

            assertThat(applied.code()).as("%s", applied).isEqualTo(3);
            assertThat(applied.err()).contains("APP/AUDIT", "APP/ORDERS/billing");

            cluster.declareAccountKeys("");
            planAndApply(cluster, "--restart");
            assertThat(cluster.findUnreadable("AUDIT", 1)).isEmpty();
            assertSecondIsNext(cluster, "billing");
        }
    }

    /** The meta leader deletes a stream or consumer that a server rejects within five seconds of its creation. */
    private static void awaitEstablished() {
        Instant established = Instant.now().plusSeconds(5);
        await().until(() -> Instant.now().isAfter(established));
    }

    private static void assertStatusAdvisesGoingBack(FaultyCluster cluster, String... named) {
        await().untilAsserted(() -> assertThat(cluster.query("status").out().replaceAll("\\s+", " "))
                .contains(named)
                .containsAnyOf("go back", "return to the previous version or limit")
                .doesNotContain(" rm ", "must be deleted", "from a backup"));
        assertThat(cluster.query("verify").code()).isEqualTo(3);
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
