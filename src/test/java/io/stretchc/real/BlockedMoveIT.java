package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Connection;
import io.nats.client.ConsumerContext;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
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
    /** The meta leader replaces a peer that is removed in the large site, which has spare servers, but not in the small one. */
    private static final Map<String, List<Integer>> SITES =
            Map.of("small", List.of(1, 2, 3), "large", List.of(4, 5, 6, 7, 8, 9));

    private static final Map<String, Integer> REPLICAS_BY_CONSUMER = Map.of("billing", 1, "shipping", 3);
    private static final int MESSAGES = 20;
    private static final int ACKNOWLEDGED = 7;

    @Test
    void theMoveEndsAndOlderConsumersKeepTheirPositions(@TempDir Path home) throws Exception {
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
        try (var cluster = StreamCluster.startImported(version, topology(version, "small"), home)) {
            placeStream(cluster, version, "small");
            consumePartly(cluster);
            var created = new AtomicInteger();
            var unused = applications.scheduleAtFixedRate(
                    () -> createConsumer(cluster.connection(), created.incrementAndGet()),
                    0,
                    100,
                    TimeUnit.MILLISECONDS);

            // There, any move can reset a consumer with one replica, and the plan lists it as at risk.
            boolean resetsSingleReplicas = !ServerFact.SINGLE_REPLICA_MOVES_RELIABLY.isTrueFor(
                    ServerVersion.parse(version).orElseThrow());
            for (String site : List.of("large", "small")) {
                placeStream(cluster, version, site);

                assertThat(peers(cluster.request("STREAM.INFO.ORDERS", "")))
                        .hasSize(3)
                        .allMatch(peer -> peer.startsWith(site));
                REPLICAS_BY_CONSUMER.forEach((name, replicas) -> {
                    JsonNode consumer = cluster.consumerInfo("ORDERS", name);
                    assertThat(peers(consumer)).as(name).hasSize(replicas);
                    if (replicas == 1 && resetsSingleReplicas) {
                        return;
                    }
                    assertThat(consumer.at("/ack_floor/stream_seq").asInt())
                            .as(name)
                            .isEqualTo(ACKNOWLEDGED);
                    assertThat(consumer.path("num_pending").asInt()).as(name).isEqualTo(MESSAGES - ACKNOWLEDGED);
                });
            }
        } finally {
            applications.shutdownNow();
        }
    }

    private static void placeStream(StreamCluster cluster, String version, String site) throws IOException {
        Path file = Files.writeString(Path.of(cluster.newFile()), topology(version, site));
        assertSucceeds(cluster.apply(cluster.plan(file.toString())));
    }

    private static String topology(String version, String placement) {
        return """
                format: 1
                cluster: { name: EDITS, server_version: "%s" }
                defaults: { listen: 127.0.0.1 }
                sites: [%s, %s]
                placements: [{ name: small, tags: ["dc:small"] }, { name: large, tags: ["dc:large"] }]
                accounts:
                  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
                  - { name: APP, users: [{ user: app, password: { env: APP_PASSWORD } }] }
                streams: [{ name: ORDERS, account: APP, subjects: [orders], replicas: 3, placement: %s }]
                """.formatted(version, site("small"), site("large"), placement);
    }

    private static String site(String name) {
        String servers = Objects.requireNonNull(SITES.get(name)).stream()
                .map(number -> "{ name: %s%d, host: 127.0.0.1, ports: { client: %d, cluster: %d } }"
                        .formatted(name, number, 20_710 + number, 20_720 + number))
                .collect(Collectors.joining(", "));
        return "{ name: %s, dc: %s, servers: [%s] }".formatted(name, name, servers);
    }

    private static void consumePartly(StreamCluster cluster) throws Exception {
        for (int i = 0; i < MESSAGES; i++) {
            cluster.connection().jetStream().publish("orders", new byte[0]);
        }
        for (Map.Entry<String, Integer> durable : REPLICAS_BY_CONSUMER.entrySet()) {
            String name = durable.getKey();
            cluster.putConsumer("ORDERS", """
                    {"durable_name":"%s","ack_policy":"explicit","num_replicas":%d}""".formatted(name, durable.getValue()));
            ConsumerContext consumer = cluster.connection().getConsumerContext("ORDERS", name);
            for (int i = 0; i < ACKNOWLEDGED; i++) {
                consumer.next().ackSync(Duration.ofSeconds(10));
            }
            await().until(() -> cluster.consumerInfo("ORDERS", name)
                            .at("/ack_floor/stream_seq")
                            .asInt()
                    == ACKNOWLEDGED);
        }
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
