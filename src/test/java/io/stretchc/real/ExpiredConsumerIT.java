package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.platform.json.JsonText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An ephemeral consumer expires while there is no meta leader, and its stream moves before its server reports that again. */
@Tag("long")
@Tag("failover")
final class ExpiredConsumerIT {
    private static final FaultyCluster.Shape SHAPE = new FaultyCluster.Shape("2.10.27", 4, 23_880);
    private static final String STREAM = "subjects: [orders], num_replicas: 3, placement: { tags: [%s] }";
    private static final Duration INACTIVE_THRESHOLD = Duration.ofSeconds(4);

    @Test
    void itsAssignmentIsReportedUntilItsServerRestarts(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            cluster.createStream("ORDERS", STREAM.formatted("left"));
            // Both placements have these servers. A meta leader would keep the deletion in its own log.
            String metaLeader = cluster.askServer("n1", "JSZ", "{}")
                    .at("/meta_cluster/leader")
                    .asText();
            String survivor = metaLeader.equals("n2") ? "n3" : "n2";
            String consumer = createEphemeralOn(survivor, cluster);
            List<String> others = Stream.of("n1", "n2", "n3", "n4")
                    .filter(name -> !name.equals(survivor))
                    .toList();

            others.forEach(cluster::kill);
            // The server shows nothing of the expiry, which comes up to a second late.
            await().during(INACTIVE_THRESHOLD.plusSeconds(2))
                    .until(() -> cluster.processOf(survivor).isAlive());
            cluster.start(others);
            await().untilAsserted(
                            () -> cluster.api("STREAM.UPDATE.ORDERS", "name: ORDERS, " + STREAM.formatted("right")));

            await().atMost(Duration.ofSeconds(90))
                    .untilAsserted(() -> assertThat(cluster.query("status").unwrappedOut())
                            .contains("No server runs a replica of `" + consumer + "`", "a restart of the servers"));
            assertThatThrownBy(() -> cluster.api("CONSUMER.INFO.ORDERS." + consumer, ""))
                    .hasMessageContaining("10014");

            cluster.restartByHand(survivor, SHAPE.version());

            await().untilAsserted(() -> assertThat(JsonText.texts(
                            cluster.api("CONSUMER.NAMES.ORDERS", "").path("consumers")))
                    .isEmpty());
            assertSucceeds(cluster.query("verify"));
        }
    }

    /** The meta leader chooses the server at random. */
    private static String createEphemeralOn(String server, FaultyCluster cluster) {
        String request = "stream_name: ORDERS, config: { ack_policy: none, inactive_threshold: %d }"
                .formatted(INACTIVE_THRESHOLD.toNanos());
        while (true) {
            JsonNode info = cluster.api("CONSUMER.CREATE.ORDERS", request);
            String name = info.path("name").asText();
            if (info.at("/cluster/leader").asText().equals(server)) {
                return name;
            }
            cluster.api("CONSUMER.DELETE.ORDERS." + name, "");
        }
    }
}
