package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.recovery.plan.context.Lists;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A consumer with other peers than its work queue. nats-server refuses to scale such a consumer. */
@Tag("long")
final class QueueConsumerPeersIT {
    private static final int FIRST_PORT = 23840;
    private static final int ACKNOWLEDGED = 5;
    private static final int PUBLISHED = 10;

    /** Whether the consumer lacks a peer, or has one that is no peer of its stream. */
    enum Fault {
        MISSING,
        STRAY
    }

    @ParameterizedTest
    @CsvSource({"2.10.27, 2, MISSING", "2.10.27, 2, STRAY", "2.12.15, 3, MISSING", "2.12.15, 3, STRAY"})
    void applyGivesItThePeersOfItsStream(String version, int replicas, Fault fault, @TempDir Path home)
            throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape(version, replicas + 1, FIRST_PORT), home)) {
            cluster.createStream("JOBS", "subjects: [jobs], retention: workqueue, num_replicas: " + replicas);
            cluster.createConsumer("JOBS", "worker", "max_deliver: 5");
            for (int count = 0; count < PUBLISHED; count++) {
                cluster.store("jobs", 10);
            }
            for (int count = 0; count < ACKNOWLEDGED; count++) {
                cluster.acknowledge(cluster.awaitNext("JOBS", "worker"));
            }
            List<String> peers = listPeersFromLeader(cluster);
            assign(cluster, peers.subList(0, replicas - 1));
            if (fault == Fault.STRAY) {
                assign(cluster, List.of(peers.get(0), peers.get(1), findServerWithoutReplica(cluster)));
            }
            cluster.plan();

            CommandRun applied = cluster.applyLastPlan();

            assertThat(applied.code()).as("%s", applied).isZero();
            assertThat(applied.err()).contains("a consumer has other peers than the stream");
            assertThat(cluster.peersOf("JOBS", "worker")).hasSize(replicas).isEqualTo(cluster.peersOf("JOBS"));
            for (int sequence = ACKNOWLEDGED + 1; sequence <= PUBLISHED; sequence++) {
                assertThat(cluster.awaitNext("JOBS", "worker").metaData().streamSequence())
                        .isEqualTo(sequence);
            }
        }
    }

    private static List<String> listPeersFromLeader(FaultyCluster cluster) {
        String leader = cluster.api("CONSUMER.INFO.JOBS.worker", "")
                .at("/cluster/leader")
                .asText();
        var peers = new ArrayList<>(cluster.peersOf("JOBS", "worker"));
        peers.remove(leader);
        peers.add(0, leader);
        return peers;
    }

    private static String findServerWithoutReplica(FaultyCluster cluster) {
        return Lists.without(List.of("n1", "n2", "n3", "n4"), cluster.peersOf("JOBS"))
                .get(0);
    }

    /**
     * The first peer must lead. nats-server takes a surplus peer for a move away from the first one, and any other leader
     * would end that move at once.
     */
    private static void assign(FaultyCluster cluster, List<String> peers) {
        cluster.proposeConsumerPeers("JOBS", "worker", peers);
        await().untilAsserted(() -> assertThat(listPeersFromLeader(cluster))
                .hasSameElementsAs(peers)
                .startsWith(peers.get(0)));
    }
}
