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
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves that nats-server does not end: applications create consumers faster than any expires, or the handover stalls. */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
@Tag("heavy")
final class BlockedMoveIT {
    /** The meta leader replaces a peer that is removed in the large site, which has spare servers, but not in the small one. */
    private static final Map<String, List<Integer>> SITES =
            Map.of("small", List.of(1, 2, 3), "large", List.of(4, 5, 6, 7, 8, 9));

    /** Each number of replicas needs another repair. */
    private static final Map<String, Integer> REPLICAS_BY_STREAM = Map.of("ORDERS", 3, "PAIR", 2, "SINGLE", 1);

    /** The subjects on which new peers ask the leader for its messages. */
    private static final String SYNC_SUBJECTS = "$JSC.SYNC.>";

    private static final int MESSAGES = 20;
    private static final int ACKNOWLEDGED = 7;

    @Test
    void theMoveEndsAndOlderConsumersKeepTheirPositions(@TempDir Path home) throws Exception {
        assertMovesBackAndForth("2.12.15", home);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void theMoveEndsOnOtherVersions(String version, @TempDir Path home) throws Exception {
        assertMovesBackAndForth(version, home);
    }

    /** The third cluster has the meta leader without a replica that the repair needs. */
    @Test
    void aMoveToAnotherClusterEnds(@TempDir Path home) throws Exception {
        String version = "2.12.15";
        ScheduledExecutorService applications = Executors.newSingleThreadScheduledExecutor();
        try (var cluster = StreamCluster.startImported(version, superCluster(version, "east"), home)) {
            placeInCluster(cluster, version, "east");
            consumePartly(cluster, "ORDERS");
            var created = new AtomicInteger();
            var unused = applications.scheduleAtFixedRate(
                    () -> createConsumer(cluster.connection(), "ORDERS", created.incrementAndGet()),
                    0,
                    200,
                    TimeUnit.MILLISECONDS);

            for (String target : List.of("west", "east")) {
                placeInCluster(cluster, version, target);

                JsonNode info = cluster.request("STREAM.INFO.ORDERS", "");
                assertThat(peers(info)).hasSize(3).allMatch(peer -> peer.startsWith(target));
                assertThat(info.at("/state/messages").asInt()).isEqualTo(MESSAGES);
                assertConsumersAreUnchanged(cluster, version, "ORDERS");
            }
        } finally {
            applications.shutdownNow();
        }
    }

    private static void placeInCluster(StreamCluster cluster, String version, String target) throws IOException {
        Path file = Files.writeString(Path.of(cluster.newFile()), superCluster(version, target));
        assertSucceeds(cluster.apply(cluster.plan(file.toString())));
    }

    private static String superCluster(String version, String placement) {
        String sites = String.join(", ", region("east", 1, 2, 3), region("west", 4, 5, 6), region("south", 7));
        return """
                format: 1
                cluster: { name: EDITS, server_version: "%s" }
                defaults: { listen: 127.0.0.1, host: 127.0.0.1 }
                sites: [%s]
                placements: [{ name: east, cluster: east }, { name: west, cluster: west }]
                accounts:
                  - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
                  - { name: APP, users: [{ user: app, password: { env: APP_PASSWORD } }] }
                streams: [{ name: ORDERS, account: APP, subjects: [ORDERS], replicas: 3, placement: %s }]
                """.formatted(version, sites, placement);
    }

    private static String region(String name, int... numbers) {
        String servers = IntStream.of(numbers)
                .mapToObj(number -> "{ name: %s%d, ports: { client: %d, cluster: %d, gateway: %d } }"
                        .formatted(
                                name,
                                number,
                                StreamCluster.clientPort(number),
                                StreamCluster.routePort(number),
                                StreamCluster.gatewayPort(number)))
                .collect(Collectors.joining(", "));
        return "{ name: %s, cluster: %s, servers: [%s] }".formatted(name, name, servers);
    }

    /** The applications pause at the first cancellation, because at this rate hardly any move would end. */
    @Test
    void withoutCredentialsTheMoveIsCancelledAndRequestedAgain(@TempDir Path home) throws Exception {
        String version = "2.12.15";
        String topology = topology(version, "small").replaceFirst("(?m)^streams: .*$", "");
        ScheduledExecutorService applications = Executors.newSingleThreadScheduledExecutor();
        try (var cluster = StreamCluster.startImported(version, topology, home)) {
            String config = "{\"name\":\"ORDERS\",\"subjects\":[\"ORDERS\"],\"num_replicas\":3%s}";
            cluster.createStream(config.formatted(",\"placement\":{\"tags\":[\"dc:small\"]}"));
            cluster.request("STREAM.UPDATE.ORDERS", config.formatted(""));
            cluster.withholdAccountCredentials();
            String file =
                    Files.writeString(Path.of(cluster.newFile()), topology).toString();
            Path plan = Path.of(cluster.newFile());
            assertSucceeds(cluster.stretchc("plan", file, "--rebalance", "-o", plan.toString()));
            var created = new AtomicInteger();
            var unused = applications.scheduleAtFixedRate(
                    () -> {
                        if (!hasCancelledMove(plan)) {
                            createConsumer(cluster.connection(), "ORDERS", created.incrementAndGet());
                        }
                    },
                    0,
                    50,
                    TimeUnit.MILLISECONDS);

            assertSucceeds(cluster.apply(plan.toString()));

            assertThat(hasCancelledMove(plan)).isTrue();
            assertThat(peers(cluster.request("STREAM.INFO.ORDERS", "")))
                    .hasSize(3)
                    .anyMatch(peer -> peer.startsWith("large"));
        } finally {
            applications.shutdownNow();
        }
    }

    /** The old servers get no request for messages until every stream is scaled up, as if no request met a leader. */
    @Test
    void aStalledHandoverEndsAndConsumersKeepTheirPositions(@TempDir Path home) throws Exception {
        String version = "2.12.15";
        try (var cluster = StreamCluster.startImported(version, ignoringSync(topology(version, "small")), home)) {
            assertSucceeds(cluster.apply(planIgnoringSync(cluster, version, "small")));
            publish(cluster, "ORDERS");
            consumePartly(cluster, "PAIR");
            consumePartly(cluster, "SINGLE");
            // An election compacts the Raft log, from which new peers would otherwise get the messages.
            cluster.request("STREAM.LEADER.STEPDOWN.ORDERS", "");
            cluster.request("STREAM.LEADER.STEPDOWN.PAIR", "");
            String plan = planIgnoringSync(cluster, version, "large");

            CompletableFuture<CommandRun> apply = CompletableFuture.supplyAsync(() -> cluster.apply(plan));
            await().atMost(Duration.ofMinutes(2)).until(() -> apply.isDone() || areAllScaledUp(Path.of(plan)));
            cluster.reloadWithReplacement(SYNC_SUBJECTS, "unused");

            assertSucceeds(apply.join());
            assertThat(areAllScaledUp(Path.of(plan))).isTrue();
            assertStreamsAreIn("large", cluster);
            assertConsumersAreUnchanged(cluster, version, "PAIR");
            assertConsumersAreUnchanged(cluster, version, "SINGLE");
        }
    }

    /**
     * Denies the export of the requests, not their import. A reload that allows an import again announces the existing
     * subscriptions on only one route (2.12.15), so a leader that was elected before it would never get a request.
     */
    private static String ignoringSync(String topology) {
        String extra = "extra: { cluster: { permissions: { export: { deny: [\"%s\"] } } } }".formatted(SYNC_SUBJECTS);
        return topology.replace("dc: large,", "dc: large, defaults: { " + extra + " },");
    }

    private static String planIgnoringSync(StreamCluster cluster, String version, String site) throws IOException {
        Path file = Files.writeString(Path.of(cluster.newFile()), ignoringSync(topology(version, site)));
        return cluster.plan(file.toString());
    }

    private static boolean areAllScaledUp(Path plan) throws IOException {
        List<String> calls = Journal.ofPlan(plan).values("repair_call", "detail");
        return REPLICAS_BY_STREAM.keySet().stream()
                .allMatch(stream -> calls.stream().anyMatch(call -> call.contains("UPDATE." + stream + " replicas")));
    }

    private static boolean hasCancelledMove(Path plan) {
        try {
            return Journal.ofPlan(plan).repairs().contains("cancel_move");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void assertMovesBackAndForth(String version, Path home) throws Exception {
        ScheduledExecutorService applications = Executors.newSingleThreadScheduledExecutor();
        try (var cluster = StreamCluster.startImported(version, topology(version, "small"), home)) {
            placeStreams(cluster, version, "small");
            for (String stream : REPLICAS_BY_STREAM.keySet()) {
                consumePartly(cluster, stream);
            }
            var created = new AtomicInteger();
            var unused = applications.scheduleAtFixedRate(
                    () -> createConsumers(cluster.connection(), version, created.incrementAndGet()),
                    0,
                    100,
                    TimeUnit.MILLISECONDS);

            for (String site : List.of("large", "small")) {
                placeStreams(cluster, version, site);

                assertStreamsAreIn(site, cluster);
                REPLICAS_BY_STREAM.keySet().forEach(stream -> assertConsumersAreUnchanged(cluster, version, stream));
            }
        } finally {
            applications.shutdownNow();
        }
    }

    private static void assertStreamsAreIn(String site, StreamCluster cluster) {
        REPLICAS_BY_STREAM.forEach((stream, replicas) -> {
            JsonNode info = cluster.request("STREAM.INFO." + stream, "");
            assertThat(peers(info)).as(stream).hasSize(replicas).allMatch(peer -> peer.startsWith(site));
            assertThat(info.at("/state/messages").asInt()).as(stream).isEqualTo(MESSAGES);
        });
    }

    private static Map<String, Integer> replicasByConsumer(String stream) {
        return Map.of("billing", 1, "shipping", Objects.requireNonNull(REPLICAS_BY_STREAM.get(stream)));
    }

    /** Returns whether any move can reset a consumer with one replica. The plan then lists it as at risk. */
    private static boolean resetsSingleReplicas(String version) {
        return !ServerFact.SINGLE_REPLICA_MOVES_RELIABLY.isTrueFor(
                ServerVersion.parse(version).orElseThrow());
    }

    private static void assertConsumersAreUnchanged(StreamCluster cluster, String version, String stream) {
        replicasByConsumer(stream).forEach((name, replicas) -> {
            JsonNode consumer = cluster.consumerInfo(stream, name);
            String label = stream + "/" + name;
            assertThat(peers(consumer)).as(label).hasSize(replicas);
            if (replicas == 1 && resetsSingleReplicas(version)) {
                return;
            }
            assertThat(consumer.at("/ack_floor/stream_seq").asInt()).as(label).isEqualTo(ACKNOWLEDGED);
            assertThat(consumer.path("num_pending").asInt()).as(label).isEqualTo(MESSAGES - ACKNOWLEDGED);
        });
    }

    private static void placeStreams(StreamCluster cluster, String version, String site) throws IOException {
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
                streams: [%s]
                """.formatted(version, site("small"), site("large"), streams(placement));
    }

    private static String streams(String placement) {
        return REPLICAS_BY_STREAM.entrySet().stream()
                .map(stream -> "{ name: %s, account: APP, subjects: [%s], replicas: %d, placement: %s }"
                        .formatted(stream.getKey(), stream.getKey(), stream.getValue(), placement))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static String site(String name) {
        String servers = Objects.requireNonNull(SITES.get(name)).stream()
                .map(number -> "{ name: %s%d, host: 127.0.0.1, ports: { client: %d, cluster: %d } }"
                        .formatted(name, number, StreamCluster.clientPort(number), StreamCluster.routePort(number)))
                .collect(Collectors.joining(", "));
        return "{ name: %s, dc: %s, servers: [%s] }".formatted(name, name, servers);
    }

    private static void publish(StreamCluster cluster, String stream) throws Exception {
        for (int i = 0; i < MESSAGES; i++) {
            cluster.connection().jetStream().publish(stream, new byte[0]);
        }
    }

    private static void consumePartly(StreamCluster cluster, String stream) throws Exception {
        publish(cluster, stream);
        for (Map.Entry<String, Integer> durable : replicasByConsumer(stream).entrySet()) {
            String name = durable.getKey();
            cluster.putConsumer(stream, """
                    {"durable_name":"%s","ack_policy":"explicit","num_replicas":%d}""".formatted(name, durable.getValue()));
            ConsumerContext consumer = cluster.connection().getConsumerContext(stream, name);
            for (int i = 0; i < ACKNOWLEDGED; i++) {
                consumer.next().ackSync(Duration.ofSeconds(10));
            }
            await().until(() -> cluster.consumerInfo(stream, name)
                            .at("/ack_floor/stream_seq")
                            .asInt()
                    == ACKNOWLEDGED);
        }
    }

    /** The smaller streams get every third, because nine servers on two cores fall behind the meta log at 30 per second. */
    private static void createConsumers(Connection connection, String version, int number) {
        for (String stream : number % 3 == 0 ? REPLICAS_BY_STREAM.keySet() : Set.of("ORDERS")) {
            // `apply` refuses to move a declared stream if that can reset a consumer which the plan does not list.
            boolean wouldMakePlanStale = stream.equals("SINGLE") && isDurable(number) && resetsSingleReplicas(version);
            if (!wouldMakePlanStale) {
                createConsumer(connection, stream, number);
            }
        }
    }

    private static boolean isDurable(int consumerNumber) {
        return consumerNumber % 5 == 0;
    }

    /** The consumer expires after ten seconds, and nobody waits for the response. */
    private static void createConsumer(Connection connection, String stream, int number) {
        String name = "c" + number;
        String request = """
                {"stream_name":"%s","config":{"%s":"%s","ack_policy":"explicit","inactive_threshold":10000000000}}""".formatted(stream, isDurable(number) ? "durable_name" : "name", name);
        connection.publish(
                "$JS.API.CONSUMER.CREATE." + stream + "." + name,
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
