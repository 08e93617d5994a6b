package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The outdated proposal of a consumer gives it a lost server again, after its stream has left that server. */
@Tag("long")
final class StrayConsumerReplicaIT {
    private static final int ACKNOWLEDGED = 5;
    private static final List<String> STREAM_PEERS = List.of("n1", "n2", "n3");

    @Test
    void theVerificationTakesTheConsumerOffARemovedServer(@TempDir Path home) throws Exception {
        try (var cluster = start("limits", home)) {
            killServerOfConsumer(cluster);
            plan(cluster);

            assertRepaired(cluster, apply(cluster), "a consumer has a peer that the stream has left");
            assertThat(Journal.ofPlan(cluster.lastPlanFile()).values("positions_kept", "stream"))
                    .containsExactly("ORDERS");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"workqueue", "interest"})
    void aFailoverScalesAStreamWhoseConsumerCannotBeScaled(String retention, @TempDir Path home) throws Exception {
        try (var cluster = start(retention, home)) {
            killServerOfConsumer(cluster);
            plan(cluster);

            assertRepaired(cluster, apply(cluster), "a consumer has other peers than the stream");
        }
    }

    @Test
    void theVerificationScalesAWorkQueueThatThePlanHasAwaited(@TempDir Path home) throws Exception {
        try (var cluster = start("workqueue", home)) {
            Runnable proposal = killServerOfConsumer(cluster);
            plan(cluster);
            cluster.proposeConsumerPeers("ORDERS", "billing", STREAM_PEERS);
            await().untilAsserted(() ->
                    assertThat(cluster.peersOf("ORDERS", "billing")).isEqualTo(STREAM_PEERS));
            apply(cluster, "--pause-after", "await-APP-ORDERS");
            propose(cluster, proposal);

            assertRepaired(cluster, apply(cluster), "a consumer has a peer that the stream has left");
        }
    }

    @Test
    void theNextPlanRepairsAWorkQueueThatTheFailoverDidNotAwait(@TempDir Path home) throws Exception {
        try (var cluster = start("workqueue", home)) {
            Runnable proposal = prepareOutdatedProposal(cluster);
            killLastServer(cluster);
            plan(cluster);
            assertThat(apply(cluster).code()).isZero();
            propose(cluster, proposal);
            plan(cluster);

            assertRepaired(cluster, apply(cluster), "a consumer has other peers than the stream");
        }
    }

    private static FaultyCluster start(String retention, Path home) throws IOException {
        var cluster = new FaultyCluster(new FaultyCluster.Shape("2.10.27", 4, 23_780), home);
        try {
            cluster.createStream(
                    "ORDERS",
                    "subjects: [orders], num_replicas: 3, placement: { tags: [left] }, retention: " + retention);
            cluster.createStream("OTHER", "subjects: [other], num_replicas: 3, placement: { tags: [right] }");
            cluster.api("STREAM.UPDATE.OTHER", "name: OTHER, subjects: [other], num_replicas: 3");
            cluster.createConsumer("ORDERS", "billing", "max_deliver: 5");
            for (int count = 0; count < ACKNOWLEDGED; count++) {
                cluster.store("orders", 10);
                cluster.acknowledge(cluster.awaitNext("ORDERS", "billing"));
            }
            return cluster;
        } catch (RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    /** Returns the proposal that has given the consumer the killed server. */
    private static Runnable killServerOfConsumer(FaultyCluster cluster) {
        Runnable proposal = prepareOutdatedProposal(cluster);
        killLastServer(cluster); // A running server would reject the assignment, which deletes a new consumer.
        propose(cluster, proposal);
        return proposal;
    }

    private static Runnable prepareOutdatedProposal(FaultyCluster cluster) {
        String leader = cluster.api("CONSUMER.INFO.ORDERS.billing", "")
                .at("/cluster/leader")
                .asText();
        return cluster.prepareConsumerProposal(
                "ORDERS", "billing", List.of(leader, leader.equals("n1") ? "n2" : "n1", "n4"));
    }

    private static void killLastServer(FaultyCluster cluster) {
        cluster.kill("n4");
        await().untilAsserted(() -> cluster.api("STREAM.NAMES", ""));
        await().until(() -> cluster.publish("other", 10));
    }

    private static void propose(FaultyCluster cluster, Runnable proposal) {
        proposal.run();
        await().untilAsserted(() ->
                assertThat(cluster.peersOf("ORDERS", "billing")).hasSize(3).isNotEqualTo(STREAM_PEERS));
    }

    private static void plan(FaultyCluster cluster) {
        CommandRun planned = cluster.plan("--lost", "n4");
        assertThat(planned.code()).as("%s", planned).isZero();
    }

    private static CommandRun apply(FaultyCluster cluster, String... options) throws Exception {
        return cluster.applyLastPlan(
                Lists.concat(List.of("--attest-lost", "n4", "--reason", "killed"), List.of(options))
                        .toArray(String[]::new));
    }

    private static void assertRepaired(FaultyCluster cluster, CommandRun applied, String cause) {
        assertThat(applied.code()).as("%s", applied).isZero();
        assertThat(applied.err()).contains(cause);
        assertThat(cluster.peersOf("ORDERS", "billing")).isEqualTo(STREAM_PEERS);
        cluster.store("orders", 10);
        assertThat(cluster.awaitNext("ORDERS", "billing").metaData().streamSequence())
                .isEqualTo(ACKNOWLEDGED + 1);
    }
}
