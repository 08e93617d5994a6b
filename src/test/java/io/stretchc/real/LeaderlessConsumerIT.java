package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.run.calls.ScriptedAccount;
import io.stretchc.recovery.run.guard.RescaleGuard;
import io.stretchc.recovery.steps.RepairAction.RescaleConsumers;
import io.stretchc.recovery.steps.StreamId;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A consumer without a leader is not scaled down while a replica is unknown, and the way out keeps its position. */
@Tag("long")
final class LeaderlessConsumerIT {
    private static final FaultyCluster.Shape SHAPE = new FaultyCluster.Shape("2.12.15", 3, 21_860);
    private static final StreamId ORDERS = new StreamId("APP", "ORDERS");

    @Test
    void theCommandsOfTheObjectionRecreateItAtItsPosition(@TempDir Path home) throws Exception {
        assumeTrue(NatsCli.find().isPresent(), "needs the nats CLI");
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3");
            cluster.createConsumer("ORDERS", "billing", "num_replicas: 2");
            cluster.store("orders", 10);
            cluster.store("orders", 10);
            cluster.acknowledge(cluster.awaitNext("ORDERS", "billing"));
            List<String> peers = cluster.peersOf("ORDERS", "billing");
            await().until(() -> ackFloorOn(peers.get(0), cluster) == 1);
            String victim = peers.get(1);
            cluster.moveMetaLeaderTo("n1");
            cluster.makeLeader("ORDERS", "n1");

            cluster.kill(victim);

            ClusterSnapshot snapshot = await().until(
                            () -> cluster.query("observe").snapshot(),
                            seen -> ORDERS.in(seen)
                                    .flatMap(stream -> stream.consumer("billing"))
                                    .filter(consumer -> consumer.live() == null)
                                    .isPresent());
            String deletion = "nats consumer rm -f ORDERS billing";
            assertThat(findObjection(snapshot)).contains("`" + victim + "` has not reported", deletion, "--deliver=2");

            // If the killed server is the preferred leader, the reply follows an election, which outlasts the CLI's 5
            // s.
            CommandRun recreated = cluster.runAsOwner(
                    NatsCli.find().orElseThrow(),
                    List.of(deletion, "nats consumer add --pull --timeout=30s --defaults --deliver=2 ORDERS billing"));

            assertThat(recreated.code()).as("%s", recreated).isZero();
            assertThat(cluster.awaitNext("ORDERS", "billing").metaData().streamSequence())
                    .isEqualTo(2);
        }
    }

    private static long ackFloorOn(String server, FaultyCluster cluster) {
        return cluster.askServer(server, "JSZ", "{\"account\":\"APP\",\"streams\":true,\"consumer\":true}")
                .at("/account_details/0/stream_detail/0/consumer_detail/0/ack_floor/stream_seq")
                .asLong();
    }

    private static String findObjection(ClusterSnapshot snapshot) throws Exception {
        return new RescaleGuard(
                        new ScriptedAccount(),
                        /* mayHaveTiers= */ false,
                        Set.of(),
                        List.of(),
                        (stream, consumer) -> consumer.replicas())
                .findObjection(new RescaleConsumers(ORDERS, List.of("billing")), snapshot)
                .orElseThrow();
    }
}
