package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Message;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Takes two clusters with a topology each through the loss of one, and follows the way out of every refusal. */
@ExtendWith(FixedPorts.class)
@Tag("slow")
final class SuperClusterIT {

    private static final String VERSION = "2.15.4";
    private static final int FIRST_PORT = 28_240;
    private static final int REFUSED = 4;
    private static final List<String> EAST = List.of("e1", "e2", "e3");
    private static final List<String> SERVERS = List.of("e1", "e2", "e3", "w1", "w2", "w3");
    private static final Map<String, String> PASSWORD = Map.of("PASSWORD", "secret");
    private static final Pattern PLAN_ID = Pattern.compile("--approve (\\w+)");

    private static final String ORDERS = "{ name: ORDERS, account: APP, subjects: [orders], replicas: 3 }";
    private static final String MIRROR = "{ name: ORDERS_DR, account: APP, mirror: { name: ORDERS }, replicas: 3 }";
    private static final String PROMOTED = "{ name: ORDERS_DR, account: APP, subjects: [orders], replicas: 3 }";

    @TempDir
    private Path home = Path.of("");

    @Test
    void writesMoveToTheMirrorOfALostClusterWhichThenRejoins() throws Exception {
        compile("east", writeTopology("east", "west", ORDERS), "out");
        compile("west", writeTopology("west", "east", MIRROR), "out");
        compile("east", writeTopology("east", "elsewhere", ORDERS), "partitioned");
        writeTopology("east", "west", ORDERS);
        try (RealCluster west = boot("out", "west")) {
            try (RealCluster east = boot("out", "east")) {
                createStreams(east);
                assertStreamOfEastCannotBeDeclaredInWest();
            }
            try (RealCluster partitioned = boot("partitioned", "east")) {
                assertPartitionedClusterCannotBeDeclaredLost(partitioned);
            }
            failOverFromEast();
            promoteMirror();
            try (RealCluster removed = boot("out", "east")) {
                assertRemovedClusterIsToldToStop(removed);
            }
            prepareRejoin(west);
            try (RealCluster rejoined = boot("out", "east")) {
                assertEastIsHealthy(rejoined);
            }
        }
    }

    private void createStreams(RealCluster east) throws Exception {
        await().untilAsserted(() -> assertThat(status("east").at("/meta/live").asInt())
                .isEqualTo(2 * east.names().size()));
        applyChanges("east");
        assertThat(request("e1", "app", "orders", "first").path("seq").asInt()).isEqualTo(1);
        applyChanges("west");
        await().until(() -> request("w1", "app", "$JS.API.STREAM.INFO.ORDERS_DR", "")
                        .at("/state/messages")
                        .asInt()
                == 1);
    }

    private void assertStreamOfEastCannotBeDeclaredInWest() throws IOException {
        writeTopology("west", "east", MIRROR + ", " + ORDERS);
        assertRefused(plan("west"), "already exists in cluster `east`");
        writeTopology("west", "east", MIRROR);
    }

    private void assertPartitionedClusterCannotBeDeclaredLost(RealCluster east) {
        await().untilAsserted(() -> assertRefused(
                plan("west", "--lost", String.join(",", east.names())), "`e1` at gateway", "`e3` at gateway"));
    }

    private void failOverFromEast() {
        String west = "nats://127.0.0.1:" + port("w1");
        assertRefused(
                plan("east", "--lost", "east", "--server", west),
                "`stretchc plan --lost e1,e2,e3` with the topology of cluster `west`");
        CommandRun failover = plan("west", "--lost", "e1,e2,e3");
        assertThat(failover.unwrappedOut()).as("%s", failover).contains("APP/ORDERS unknown all messages");
        apply("west", failover, "--attest-lost", "e1,e2,e3", "--reason", "test");
    }

    private void promoteMirror() throws Exception {
        writeTopology("west", "east", PROMOTED);
        assertRefused(plan("west"), "nats stream rm -f --context=APP ORDERS");
        request("w1", "app", "$JS.API.STREAM.DELETE.ORDERS", "");
        applyChanges("west");
        JsonNode acknowledgement = request("w1", "app", "orders", "second");
        assertThat(acknowledgement.path("stream").asText()).isEqualTo("ORDERS_DR");
        assertThat(acknowledgement.path("seq").asInt()).isEqualTo(2);
    }

    private void assertRemovedClusterIsToldToStop(RealCluster east) {
        await().untilAsserted(() -> assertRefused(
                plan("east"), "Stop `" + String.join("`, `", east.names()) + "` now", "make it the meta leader"));
    }

    private void prepareRejoin(RealCluster west) throws IOException {
        for (String server : EAST) {
            Files.move(home.resolve("data").resolve(server), home.resolve("kept-" + server));
        }
        west.restart("w2");
        await().until(() -> {
            boolean isLeader = status("west").at("/meta/leader").asText().equals("w2");
            if (!isLeader) {
                request("w1", "sys", "$JS.API.META.LEADER.STEPDOWN", "{\"placement\":{\"preferred\":\"w2\"}}");
            }
            return isLeader;
        });
    }

    private void assertEastIsHealthy(RealCluster east) throws IOException {
        await().untilAsserted(() -> assertThat(status("east").at("/meta/live").asInt())
                .isEqualTo(2 * east.names().size()));
        assertRefused(plan("east"), "overlap those of stream `APP/ORDERS_DR` in cluster `west`");
        writeTopology("east", "west", "{ name: BACK, account: APP, mirror: { name: ORDERS_DR }, replicas: 3 }");
        applyChanges("east");
        await().until(() -> request("e1", "app", "$JS.API.STREAM.INFO.BACK", "")
                        .at("/state/messages")
                        .asInt()
                == 2);
    }

    private static void assertRefused(CommandRun run, String... texts) {
        assertThat(run.code()).as("%s", run).isEqualTo(REFUSED);
        assertThat(run.err().replaceAll("\\s+", " ")).contains(texts);
    }

    private void applyChanges(String cluster) {
        apply(cluster, plan(cluster));
    }

    private void apply(String cluster, CommandRun plan, String... options) {
        assertThat(plan.code()).as("%s", plan).isZero();
        Matcher id = PLAN_ID.matcher(plan.unwrappedOut());
        var arguments = new ArrayList<>(List.of("apply", planFile(cluster)));
        arguments.addAll(id.find() ? List.of("--approve", id.group(1)) : List.of("--yes"));
        arguments.addAll(List.of(options));
        CommandRun run = stretchc(arguments);
        assertThat(run.code()).as("%s", run).isZero();
    }

    private CommandRun plan(String cluster, String... options) {
        var arguments = new ArrayList<>(List.of("plan", topologyFile(cluster), "-o", planFile(cluster)));
        arguments.addAll(List.of(options));
        return stretchc(arguments);
    }

    private JsonNode status(String cluster) {
        return stretchc(List.of("status", topologyFile(cluster), "--format", "json"))
                .json();
    }

    private void compile(String cluster, String file, String directory) {
        CommandRun run = stretchc(
                List.of("compile", file, "--out", home.resolve(directory).toString()));
        assertThat(run.code()).as("%s: %s", cluster, run).isZero();
    }

    private RealCluster boot(String directory, String cluster) throws IOException {
        return RealCluster.boot(Binaries.of(VERSION), home.resolve(directory).resolve(cluster), home, PASSWORD);
    }

    private CommandRun stretchc(List<String> arguments) {
        return CommandRun.run(
                Map.of("PASSWORD", "secret", "HOME", home.toString(), "STRETCHC_STATE", home + "/state"),
                arguments.toArray(String[]::new));
    }

    /** Returns the response, or an empty object if there is none. */
    private static JsonNode request(String server, String user, String subject, String body)
            throws InterruptedException {
        try (var client = TestClient.connect(RealCluster.clientOptions("nats://127.0.0.1:" + port(server))
                .userInfo(user, "secret")
                .build())) {
            Message reply =
                    client.connection().request(subject, body.getBytes(StandardCharsets.UTF_8), Duration.ofSeconds(5));
            return SystemView.parseJson(reply == null ? "{}" : new String(reply.getData(), StandardCharsets.UTF_8));
        }
    }

    /** A cluster rejects every gateway but that of {@code connectedTo}, so another name partitions it. */
    private String writeTopology(String cluster, String connectedTo, String streams) throws IOException {
        var servers = new ArrayList<String>();
        var gateways = new ArrayList<String>();
        for (String server : SERVERS) {
            int port = port(server);
            if (server.charAt(0) == cluster.charAt(0)) {
                servers.add("{ name: %s, ports: { client: %d, cluster: %d, gateway: %d } }"
                        .formatted(server, port, port + 10, port + 20));
            } else {
                gateways.add("\"127.0.0.1:" + (port + 20) + "\"");
            }
        }
        String text = """
                format: 1
                cluster: { name: %1$s, server_version: %2$s }
                defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "./data/{server}" }
                sites: [{ name: %1$s, servers: %3$s }]
                gateway: { reject_unknown_cluster: true, clusters: [{ name: %4$s, hosts: %5$s }] }
                accounts:
                  - { name: SYS, system: true, users: [{ user: sys, password: { env: PASSWORD } }] }
                  - { name: APP, users: [{ user: app, password: { env: PASSWORD } }] }
                streams: [%6$s]
                """.formatted(cluster, VERSION, servers, connectedTo, gateways, streams);
        return Files.writeString(Path.of(topologyFile(cluster)), text).toString();
    }

    private static int port(String server) {
        return FIRST_PORT + SERVERS.indexOf(server);
    }

    private String topologyFile(String cluster) {
        return home.resolve(cluster + ".yaml").toString();
    }

    private String planFile(String cluster) {
        return home.resolve(cluster + "-plan.yaml").toString();
    }
}
