package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Options;
import io.nats.client.impl.Headers;
import io.stretchc.backups.store.Transfer;
import io.stretchc.backups.store.Transfer.Scope;
import io.stretchc.backups.store.TransferException;
import io.stretchc.cluster.observe.JetStreamApiError;
import io.stretchc.nats.JnatsTransfer;
import io.stretchc.platform.json.JsonText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * Servers whose account {@code APP} shares its streams with three others: completely with {@code FULL}, without flow
 * control with {@code NOFC}, and without the delivery subjects with {@code DEAF}.
 */
final class FlowCluster implements AutoCloseable {
    static final String EXTERNAL = "external: { api: from.app, deliver: feed }";
    static final int EDGE_PORT = 20779;

    private static final int FIRST_PORT = 20771;
    private static final int TRANSFER_BYTES = 128 * 1024;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String PASSWORD = "flow-password";
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: FLOW, server_version: "%s", domain: hub }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1 }
            sites: [{ name: a, servers: [%s] }]
            accounts:
              - { name: SYS, system: true, users: [{ user: SYS, password: { env: SYS_PW }, context: { name: SYS } }] }
              - name: APP
                users: [{ user: APP, password: { env: PW }, context: { name: APP } }]
                exports: [{ service: "$JS.API.CONSUMER.>" }, { stream: "feed.>" }, { service: "$JS.FC.>" }]
              - name: FULL
                users: [{ user: FULL, password: { env: PW }, context: { name: FULL } }]
                imports:
                  - &api { service: "$JS.API.CONSUMER.>", account: APP, to: "from.app.CONSUMER.>" }
                  - &feed { stream: "feed.>", account: APP }
                  - { service: "$JS.FC.>", account: APP }
              - { name: NOFC, users: [{ user: NOFC, password: { env: PW }, context: { name: NOFC } }], imports: [*api, *feed] }
              - { name: DEAF, users: [{ user: DEAF, password: { env: PW }, context: { name: DEAF } }], imports: [*api] }
            """;

    /** The accounts for which a command has credentials. */
    enum Access {
        ALL_ACCOUNTS,
        SYSTEM_ACCOUNT
    }

    /** The archive of a stream, and the request that restores it. */
    record Backup(String stream, String request, ByteArrayOutputStream archive) {}

    private final String version;
    private final int size;
    private final Path home;
    private final String topology;
    private final RealCluster cluster;
    private final List<RealServer> leafNodes = new ArrayList<>();
    private final Map<String, TestClient> clients = new ConcurrentHashMap<>();

    FlowCluster(String version, int size, Path home) throws IOException {
        this.version = version;
        this.size = size;
        this.home = home;
        topology = TOPOLOGY.formatted(
                version,
                IntStream.range(0, size)
                        .mapToObj(i -> "{ name: n%s, ports: { client: %s, leaf: %s%s } }"
                                .formatted(
                                        i,
                                        FIRST_PORT + i,
                                        FIRST_PORT + 20 + i,
                                        size == 1 ? "" : ", cluster: " + (FIRST_PORT + 10 + i)))
                        .collect(Collectors.joining(", ")));
        Path compiled =
                CompiledTopologies.compileText("flow.yaml", topology, home).resolve("FLOW");
        declare("");
        cluster = RealCluster.boot(Binaries.of(version), compiled, home, environment(Access.ALL_ACCOUNTS));
        if (size > 1) {
            try (var view = SystemView.connect(clientOptions("SYS").build())) {
                cluster.awaitMetaGroup(view, cluster.names());
            } catch (RuntimeException | AssertionError e) {
                cluster.close();
                throw e;
            }
        }
    }

    /** Starts somebody else's leaf node in the domain {@code edge}, which is connected to {@code APP}. */
    RealServer startEdge() throws IOException {
        Files.writeString(home.resolve("edge.conf"), """
                listen: "127.0.0.1:%s"
                jetstream { domain: edge, store_dir: edge }
                leafnodes { remotes: [{ url: "nats://APP:%s@127.0.0.1:%s" }] }
                """.formatted(EDGE_PORT, PASSWORD, FIRST_PORT + 20));
        RealServer edge = RealServer.start(Binaries.of(version), home, "edge.conf", home, Map.of());
        leafNodes.add(edge);
        return edge;
    }

    void declare(String streams) throws IOException {
        Files.writeString(home.resolve("t.yaml"), topology + "streams: [" + streams + "]\n");
    }

    /** Deletes all streams and their declarations, and waits until no server reports one. */
    void removeStreams() throws IOException {
        declare("");
        for (String account : List.of("FULL", "NOFC", "DEAF", "APP")) {
            JsonNode names = request(account, "$JS.API.STREAM.NAMES", "").path("streams");
            JsonText.texts(names).forEach(stream -> request(account, "$JS.API.STREAM.DELETE." + stream, ""));
        }
        await().untilAsserted(() -> assertThat(
                        stretchc(Access.ALL_ACCOUNTS, "observe").snapshot().streams())
                .isEmpty());
    }

    private Map<String, String> environment(Access access) {
        var variables = new HashMap<>(Map.of(
                "SYS_PW", PASSWORD, "STRETCHC_STATE", home.resolve("state").toString()));
        if (access == Access.ALL_ACCOUNTS) {
            variables.put("PW", PASSWORD);
        }
        return variables;
    }

    CommandRun stretchc(Access access, String command, String... options) {
        return CommandRun.run(
                environment(access),
                Stream.concat(Stream.of(command, home.resolve("t.yaml").toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    CommandRun planAndApply() throws IOException {
        String plan =
                Files.createTempDirectory(home, "plan").resolve("plan.yaml").toString();
        StreamCluster.assertSucceeds(stretchc(Access.ALL_ACCOUNTS, "plan", "-o", plan));
        return CommandRun.run(
                environment(Access.ALL_ACCOUNTS),
                "apply",
                plan,
                "--yes",
                "--topology",
                home.resolve("t.yaml").toString());
    }

    Connection connection(String account) {
        return clients.computeIfAbsent(
                        account, user -> TestClient.connect(clientOptions(user).build()))
                .connection();
    }

    /** Creates a stream from the members of a YAML mapping. */
    void create(String account, String name, String settings) {
        create(account, name, size, settings);
    }

    void create(String account, String name, int replicas, String settings) {
        await().pollDelay(Duration.ZERO)
                .untilAsserted(() -> request(
                        account,
                        "$JS.API.STREAM.CREATE." + name,
                        "name: %s, num_replicas: %s, %s".formatted(name, replicas, settings)));
    }

    void putConsumer(String stream, String name, String settings) {
        request(
                "APP",
                "$JS.API.CONSUMER.CREATE." + stream + "." + name,
                "stream_name: %s, config: { durable_name: %s, ack_policy: explicit, %s }"
                        .formatted(stream, name, settings));
    }

    void publish(String subject, int count, int bytes) {
        for (int i = 0; i < count; i++) {
            requireSuccess(subject, send("APP", subject, "x".repeat(bytes)));
        }
    }

    /** Receives the next message of a consumer, and acknowledges it. */
    void consume(String stream, String consumer) {
        try {
            Objects.requireNonNull(connection("APP")
                            .getConsumerContext(stream, consumer)
                            .next())
                    .ackSync(TIMEOUT);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** Backs up a stream of the account {@code APP}. */
    Backup backUp(String stream) throws IOException, TransferException {
        try (Transfer transfer = openTransfer()) {
            var archive = new ByteArrayOutputStream();
            String response = transfer.snapshot(
                    stream, Scope.MESSAGES_AND_CONSUMERS, TRANSFER_BYTES, TRANSFER_BYTES, TIMEOUT, archive::write);
            var description = (ObjectNode) JsonText.parseOrMissing(response);
            return new Backup(stream, JsonText.toLine(description.retain("config", "state")), archive);
        }
    }

    /** Unlike the nats CLI, a {@link Transfer} waits until its server knows the subscription that takes the archive. */
    void restore(Backup backup) throws IOException, TransferException {
        try (Transfer transfer = openTransfer()) {
            var archive = new ByteArrayInputStream(backup.archive().toByteArray());
            String response = transfer.restore(backup.stream(), backup.request(), TIMEOUT, archive::readNBytes);
            assertThat(JetStreamApiError.parse(response)).isEmpty();
        }
        awaitSubscription(backup.stream());
    }

    /** A server confirms a restore before the stream has a leader (2.10.27). The stream rejects this message. */
    private void awaitSubscription(String stream) {
        Headers otherStream = new Headers().put("Nats-Expected-Stream", "another");
        await().until(() -> connection("APP").request(stream, otherStream, new byte[0], TIMEOUT) != null);
    }

    private static Transfer openTransfer() {
        Options options = clientOptions("APP").reportNoResponders().build();
        return new JnatsTransfer(TestClient.connect(options).connection(), "$JS.API");
    }

    private static Options.Builder clientOptions(String user) {
        return RealCluster.clientOptions("nats://127.0.0.1:" + FIRST_PORT).userInfo(user, PASSWORD);
    }

    long lastSequence(String account, String stream) {
        return request(account, "$JS.API.STREAM.INFO." + stream, "")
                .at("/state/last_seq")
                .asLong();
    }

    /** Sends the members of a YAML mapping as JSON. */
    JsonNode request(String account, String subject, String members) {
        Object body = new Yaml().load("{" + members + "}");
        return requireSuccess(
                subject,
                send(
                        account,
                        subject,
                        members.isEmpty() ? "" : JsonText.toLine(new ObjectMapper().<JsonNode>valueToTree(body))));
    }

    private Message send(String account, String subject, String body) {
        Message response = connection(account)
                .requestWithTimeout(subject, body.getBytes(StandardCharsets.UTF_8), TIMEOUT)
                .exceptionally(timeout -> null)
                .join();
        assertThat(response).as(subject).isNotNull();
        return response;
    }

    private static JsonNode requireSuccess(String subject, Message response) {
        JsonNode tree = JsonText.parseOrMissing(new String(response.getData(), StandardCharsets.UTF_8));
        assertThat(tree.has("error")).as("%s: %s", subject, tree).isFalse();
        return tree;
    }

    @Override
    public void close() {
        clients.values().forEach(TestClient::close);
        leafNodes.forEach(RealServer::close);
        cluster.close();
    }
}
