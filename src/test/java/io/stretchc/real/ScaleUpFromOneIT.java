package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.recovery.plan.context.Lists;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Streams with one replica grow to three. The new peers are slow, and so miss the first request for their votes; see
 * {@link io.stretchc.release.ServerFact#SCALE_UP_KEEPS_LEADER}.
 */
@Tag("long")
final class ScaleUpFromOneIT {
    private static final FaultyCluster.Shape SHAPE = new FaultyCluster.Shape("2.12.15", 5, 23820);
    private static final List<String> LEFT = List.of("n1", "n2", "n3");

    private static final List<String> STREAMS =
            IntStream.range(0, 8).mapToObj(number -> "S" + number).toList();

    @Test
    void consumersKeepTheirPositions(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            for (String stream : STREAMS) {
                cluster.createStream(stream, "num_replicas: 1, placement: { tags: [left] }");
                cluster.createConsumer(stream, "worker", "max_deliver: 5");
                cluster.store(stream, 10);
                cluster.store(stream, 10);
                cluster.acknowledge(cluster.awaitNext(stream, "worker"));
            }
            cluster.declare(STREAMS.stream()
                    .map("{ name: %1$s, account: APP, subjects: [%1$s], replicas: 3, placement: left }"::formatted)
                    .collect(Collectors.joining(", ")));

            cluster.moveMetaLeaderTo("n5");

            cluster.plan();
            List<String> newPeers = Lists.without(LEFT, cluster.peersOf(STREAMS.get(0)));
            CommandRun applied = cluster.runWithSlowServers(newPeers, cluster::applyLastPlan);

            assertThat(applied.code()).as("%s", applied).isZero();
            assertThat(STREAMS).allSatisfy(stream -> {
                assertThat(cluster.peersOf(stream, "worker")).hasSize(3);
                assertThat(cluster.awaitNext(stream, "worker").metaData().streamSequence())
                        .isEqualTo(2);
            });
        }
    }
}
