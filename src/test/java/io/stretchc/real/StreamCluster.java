package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.plan.Plan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Four servers that run compiled files, with a client in the account {@code APP} and the commands that change its streams. */
final class StreamCluster implements AutoCloseable {
    /** Each JVM has a hundred ports of its own, so that test classes can use such a cluster at the same time. */
    private static final int BASE_PORT = 15_000 + 100 * Integer.getInteger("fork.number", 0);

    static final String URL = "nats://127.0.0.1:" + clientPort(1);

    private static final Map<String, String> PASSWORDS = Map.of("SYS_PASSWORD", "sys-pw", "APP_PASSWORD", "app-pw");
    private static final int REFUSED = 4;
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: EDITS, server_version: "%s" }
            sites:
              - name: a
                servers:
                  - { name: n1, host: 127.0.0.1, listen: 127.0.0.1, ports: %s, tags: [left] }
                  - { name: n2, host: 127.0.0.1, listen: 127.0.0.1, ports: %s, tags: [left, right] }
                  - { name: n3, host: 127.0.0.1, listen: 127.0.0.1, ports: %s, tags: [left, right] }
                  - { name: n4, host: 127.0.0.1, listen: 127.0.0.1, ports: %s, tags: [right] }
            placements:
              - { name: left, tags: [left] }
              - { name: right, tags: [right] }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD }, context: { name: SYS } }] }
              - { name: APP, users: [{ user: app, password: { env: APP_PASSWORD }, context: { name: APP } }] }
            streams: [%s]
            """;

    private final String version;
    private final Path home;
    private final Path compiled;
    private final RealCluster servers;
    private final TestClient client;
    private final Map<String, String> environment = new HashMap<>(PASSWORDS);
    private int fileCount;

    private StreamCluster(String version, String topology, Path home) throws IOException {
        this.version = version;
        this.home = home;
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        compiled = CompiledTopologies.compileText("edits.yaml", topology, home).resolve("EDITS");
        servers = RealCluster.boot(Binaries.of(version), compiled, home, PASSWORDS);
        try (var view = SystemView.connect(
                RealCluster.clientOptions(URL).userInfo("sys", "sys-pw").build())) {
            servers.awaitMetaGroup(view, servers.names());
        } catch (RuntimeException | AssertionError e) {
            servers.close();
            throw e;
        }
        client = TestClient.connect(
                RealCluster.clientOptions(URL).userInfo("app", "app-pw").build());
    }

    static StreamCluster start(String version, Path home) throws IOException {
        return new StreamCluster(version, topology(version, ""), home);
    }

    /** Starts empty servers from a topology that was imported from such a cluster. */
    static StreamCluster startImported(String version, String topology, Path home) throws IOException {
        return new StreamCluster(version, topology, home);
    }

    private static String topology(String version, String streams) {
        return TOPOLOGY.formatted(version, ports(1), ports(2), ports(3), ports(4), streams);
    }

    private static String ports(int server) {
        return "{ client: %d, cluster: %d }".formatted(clientPort(server), routePort(server));
    }

    static int clientPort(int server) {
        return BASE_PORT + server;
    }

    static int routePort(int server) {
        return BASE_PORT + 20 + server;
    }

    static int gatewayPort(int server) {
        return BASE_PORT + 40 + server;
    }

    Path home() {
        return home;
    }

    Path serverFiles() {
        return compiled.resolve("servers");
    }

    /** Replaces a text in the files of all servers, and reloads them. */
    void reloadWithReplacement(String oldText, String newText) throws IOException, InterruptedException {
        for (String server : servers.names()) {
            Path file = serverFiles().resolve(server + ".conf");
            Files.writeString(file, Files.readString(file).replace(oldText, newText));
        }
        servers.reload();
    }

    Connection connection() {
        return client.connection();
    }

    /** Writes the topology of this cluster with these streams, and returns its file. */
    String writeTopology(String streams) throws IOException {
        return Files.writeString(Path.of(newFile()), topology(version, streams)).toString();
    }

    String newFile() {
        fileCount++;
        return home.resolve(fileCount + ".yaml").toString();
    }

    /** Plans as soon as the streams that were just created have their leaders and replicas. */
    String plan(String topology) {
        String file = newFile();
        await().untilAsserted(() -> assertSucceeds(stretchc("plan", "converge", topology, "-o", file)));
        return file;
    }

    JsonNode showAsJson(String plan) {
        return JsonText.parseOrMissing(
                CommandRun.run(Map.of(), "show", plan, "--format", "json").out());
    }

    CommandRun apply(String plan, String... options) {
        String id = Plan.shortId(showAsJson(plan).path("id").asText());
        return stretchc(Stream.concat(Stream.of("apply", plan, "--approve", id), Stream.of(options))
                .toArray(String[]::new));
    }

    /** Lets the following commands use only the system account. */
    void withholdAccountCredentials() {
        environment.remove("APP_PASSWORD");
    }

    CommandRun stretchc(String... arguments) {
        return CommandRun.run(environment, arguments);
    }

    static void assertSucceeds(CommandRun result) {
        assertThat(result.code()).as("%s%n%s", result.out(), result.err()).isZero();
    }

    static void assertRefused(CommandRun result, String... named) {
        assertThat((result.out() + result.err()).replaceAll("\\s+", " ")).contains(named);
        assertThat(result.code()).isEqualTo(REFUSED);
    }

    void createStream(String config) {
        String name = JsonText.parseOrMissing(config).path("name").asText();
        await().untilAsserted(() -> request("STREAM.CREATE." + name, config));
    }

    /** Creates a durable consumer, or updates it. */
    void putConsumer(String stream, String config) {
        String name = JsonText.parseOrMissing(config).path("durable_name").asText();
        request(
                "CONSUMER.CREATE." + stream + "." + name,
                "{\"stream_name\":\"" + stream + "\",\"config\":" + config + "}");
    }

    ObjectNode streamConfig(String stream) {
        return (ObjectNode) request("STREAM.INFO." + stream, "").path("config");
    }

    JsonNode consumerInfo(String stream, String consumer) {
        return request("CONSUMER.INFO." + stream + "." + consumer, "");
    }

    List<String> streamNames() {
        return JsonText.texts(request("STREAM.NAMES", "").path("streams"));
    }

    List<String> consumerNames(String stream) {
        return JsonText.texts(request("CONSUMER.NAMES." + stream, "").path("consumers"));
    }

    /** Sends a request to the JetStream API, and returns its successful response. */
    JsonNode request(String operation, String body) {
        Message response = connection()
                .requestWithTimeout(
                        "$JS.API." + operation, body.getBytes(StandardCharsets.UTF_8), Duration.ofSeconds(10))
                .exceptionally(timeout -> null)
                .join();
        assertThat(response).as(operation).isNotNull();
        JsonNode tree = JsonText.parseOrMissing(new String(response.getData(), StandardCharsets.UTF_8));
        assertThat(tree.has("error")).as("%s %s: %s", operation, body, tree).isFalse();
        return tree;
    }

    @Override
    public void close() {
        try {
            client.close();
        } finally {
            servers.close();
        }
    }
}
