package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Connection;
import io.nats.client.ConsumerContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stream moves while applications create consumers much faster than any of them expires. */
@DisabledOnOs(OS.WINDOWS)
@ExtendWith(FixedPorts.class)
final class BlockedMoveIT {
    private static final String ORDERS =
            "{ name: ORDERS, account: APP, subjects: [orders], replicas: 3, placement: %s }";
    private static final int MESSAGES = 20;
    private static final int ACKNOWLEDGED = 7;

    @Test
    void theMoveEndsAndAnOlderConsumerKeepsItsPosition(@TempDir Path home) throws Exception {
        assertMovesBackAndForth("2.12.15", home);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.14.11", "2.15.4"})
    void theMoveEndsOnOtherVersions(String version, @TempDir Path home) throws Exception {
        assertMovesBackAndForth(version, home);
    }

    private static void assertMovesBackAndForth(String version, Path home) throws Exception {
        ScheduledExecutorService applications = Executors.newSingleThreadScheduledExecutor();
        try (var cluster = StreamCluster.start(version, home)) {
            assertSucceeds(cluster.apply(cluster.plan(cluster.writeTopology(ORDERS.formatted("left")))));
            consumePartly(cluster);
            var created = new AtomicInteger();
            var unused = applications.scheduleAtFixedRate(
                    () -> createConsumer(cluster.connection(), created.incrementAndGet()),
                    0,
                    100,
                    TimeUnit.MILLISECONDS);

            for (String placement : List.of("right", "left")) {
                assertSucceeds(cluster.apply(cluster.plan(cluster.writeTopology(ORDERS.formatted(placement)))));

                assertThat(peers(cluster.request("STREAM.INFO.ORDERS", "")))
                        .containsExactlyInAnyOrder("n2", "n3", placement.equals("left") ? "n1" : "n4");
                JsonNode billing = cluster.consumerInfo("ORDERS", "billing");
                assertThat(billing.at("/config/num_replicas").asInt()).isEqualTo(1);
                assertThat(billing.at("/ack_floor/stream_seq").asInt()).isEqualTo(ACKNOWLEDGED);
                assertThat(billing.path("num_pending").asInt()).isEqualTo(MESSAGES - ACKNOWLEDGED);
            }
        } finally {
            applications.shutdownNow();
        }
    }

    private static void consumePartly(StreamCluster cluster) throws Exception {
        for (int i = 0; i < MESSAGES; i++) {
            cluster.connection().jetStream().publish("orders", new byte[0]);
        }
        cluster.putConsumer("ORDERS", "{\"durable_name\":\"billing\",\"ack_policy\":\"explicit\",\"num_replicas\":1}");
        ConsumerContext billing = cluster.connection().getConsumerContext("ORDERS", "billing");
        for (int i = 0; i < ACKNOWLEDGED; i++) {
            billing.next().ackSync(Duration.ofSeconds(10));
        }
        await().until(() -> cluster.consumerInfo("ORDERS", "billing")
                        .at("/ack_floor/stream_seq")
                        .asInt()
                == ACKNOWLEDGED);
    }

    /** Every fifth consumer is durable. All expire after ten seconds, and nobody waits for the response. */
    private static void createConsumer(Connection connection, int number) {
        String name = "c" + number;
        String request = """
                {"stream_name":"ORDERS","config":{"%s":"%s","ack_policy":"explicit","inactive_threshold":10000000000}}""".formatted(number % 5 == 0 ? "durable_name" : "name", name);
        connection.publish(
                "$JS.API.CONSUMER.CREATE.ORDERS." + name,
                connection.createInbox(),
                request.getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> peers(JsonNode info) {
        var peers = new ArrayList<>(List.of(info.at("/cluster/leader").asText()));
        info.at("/cluster/replicas")
                .forEach(replica -> peers.add(replica.path("name").asText()));
        return peers;
    }
}
