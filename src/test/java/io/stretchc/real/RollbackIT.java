package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rolls three servers back to the previous minor version while a client writes. */
@Tag("slow")
final class RollbackIT {
    private static final int FIRST_PORT = 23940;
    private static final String OLDER = "2.12.15";

    @Test
    void rollbackKeepsMessagesAndPositionsOnceNothingNeedsTheNewerVersion(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape("2.14.11", 3, FIRST_PORT), home)) {
            cluster.createStream("ORDERS", "subjects: [orders], num_replicas: 3");
            cluster.createStream("PAIR", "subjects: [pair], num_replicas: 2");
            cluster.createConsumer("ORDERS", "billing", "max_deliver: 5");
            await().until(() -> cluster.publish("orders", 100));
            cluster.acknowledge(await().until(() -> cluster.next("ORDERS", "billing"), Optional::isPresent)
                    .orElseThrow());
            var acknowledged = new AtomicLong(1);
            cluster.keepDoing(Duration.ofMillis(50), () -> {
                if (cluster.publish("orders", 100)) {
                    acknowledged.incrementAndGet();
                }
            });
            CommandRun planned = cluster.plan("--upgrade-to", OLDER);
            assertThat(planned.out() + planned.err()).contains("Rollback to nats-server " + OLDER);

            cluster.createStream("FAST", "subjects: [fast], num_replicas: 3, allow_batched: true");
            CommandRun refused = cluster.applyLastPlan();
            assertThat(refused.code()).as("%s", refused).isEqualTo(4);
            assertThat(refused.err()).contains("APP/FAST", "allow_batched");

            cluster.api("STREAM.DELETE.FAST", "");
            CommandRun applied = cluster.applyLastPlan();

            assertThat(applied.code()).as("%s", applied).isZero();
            for (String server : List.of("n1", "n2", "n3")) {
                assertThat(cluster.askServer(server, "VARZ", "{}")
                                .path("version")
                                .asText())
                        .isEqualTo(OLDER);
            }
            long expected = acknowledged.get();
            assertThat(cluster.api("STREAM.INFO.ORDERS", "")
                            .at("/state/messages")
                            .asLong())
                    .isGreaterThanOrEqualTo(expected);
            assertThat(cluster.api("CONSUMER.INFO.ORDERS.billing", "")
                            .at("/ack_floor/stream_seq")
                            .asLong())
                    .isEqualTo(1);
            assertThat(cluster.peersOf("PAIR")).hasSize(2);
        }
    }
}
