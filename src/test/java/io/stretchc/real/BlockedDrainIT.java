package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A drain of two peers of a stream that keeps its placement, so that its replicas move one at a time. The consumers that
 * an application keeps creating block these moves.
 */
@Tag("long")
final class BlockedDrainIT {
    private static final int FIRST_PORT = 23860;
    private static final String READER =
            "stream_name: ORDERS, config: { ack_policy: none, inactive_threshold: 10000000000 }";

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15"})
    void bothReplicasMoveAndAnOlderConsumerKeepsItsPosition(String version, @TempDir Path home) throws Exception {
        var shape = new FaultyCluster.Shape(version, 5, FIRST_PORT, "tags: [any]", "");
        try (var cluster = new FaultyCluster(shape, home)) {
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3, placement: { tags: [any] }");
            cluster.createConsumer("ORDERS", "billing", "max_deliver: 5");
            cluster.store("orders", 10);
            cluster.store("orders", 10);
            cluster.acknowledge(cluster.awaitNext("ORDERS", "billing"));
            List<String> drained = cluster.peersOf("ORDERS").subList(0, 2);
            cluster.plan("--drain", String.join(",", drained));
            cluster.keepDoing(Duration.ofMillis(50), () -> cluster.api("CONSUMER.CREATE.ORDERS", READER));

            CommandRun applied = cluster.applyLastPlan();

            assertThat(applied.code()).as("%s", applied).isZero();
            assertThat(Journal.ofPlan(cluster.lastPlanFile()).repairs()).contains("finish_move");
            assertThat(cluster.peersOf("ORDERS")).hasSize(3).doesNotContainAnyElementsOf(drained);
            assertThat(cluster.awaitNext("ORDERS", "billing").metaData().streamSequence())
                    .isEqualTo(2);
        }
    }
}
