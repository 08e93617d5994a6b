package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Message;
import io.stretchc.platform.json.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Three servers that were started by hand from compiled files, and an operator who edits their topology. The account
 * {@code APP} has a replicated stream {@code ALL}, and a stream {@code ON_n} with one replica on each server. Each has 30
 * messages, and a consumer that has acknowledged 10.
 */
final class EditedCluster extends Operator implements AutoCloseable {
    static final List<String> SERVERS = List.of("n1", "n2", "n3");
    static final String PREVIOUS = "previous.yaml";
    static final List<String> STREAMS = List.of("ALL", "ON_n1", "ON_n2", "ON_n3");
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String EXTRA = "# further settings";
    private static final String TEXT = """
            format: 1
            cluster: { name: C, server_version: "%s" }
            defaults:
              host: 127.0.0.1
              listen: 127.0.0.1
              store_dir: "data/{server}"
              extra:
                pid_file: "{server}.pid"
                %s
            lifecycle: { kind: process }
            sites: [{ name: a, servers: [%s] }]
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: NATS_ADMIN_PASSWORD } }] }
              - { name: APP, users: [{ user: app, password: { env: NATS_APP_PASSWORD } }] }
            """;

    final int firstPort;
    final String version;
    private final Path home;
    private final RealCluster servers;
    private final TestClient client;

    /**
     * Starts the servers.
     *
     * @param extra a further line of the servers' {@code extra}
     * @param variables further variables of the servers
     */
    EditedCluster(Path directory, String version, int firstPort, String extra, Map<String, String> variables)
            throws IOException {
        this(directory, version, firstPort, text -> text.replace(EXTRA, extra), variables);
    }

    /** Starts the servers with an edited topology. */
    EditedCluster(
            Path directory, String version, int firstPort, UnaryOperator<String> edit, Map<String, String> variables)
            throws IOException {
        super(directory.resolve("operator"));
        this.home = file("");
        this.version = version;
        this.firstPort = firstPort;
        environment.putAll(RealServer.environmentWithoutStartRace(version));
        environment.put("STRETCHC_NATS_SERVER", Binaries.of(version).toString());
        String declared = IntStream.rangeClosed(1, SERVERS.size())
                .mapToObj(number -> "{ name: n%s, ports: { client: %s, cluster: %s } }"
                        .formatted(number, firstPort + number, firstPort + 10 + number))
                .collect(Collectors.joining(", "));
        Path compiled =
                CompiledTopologies.compileText(TOPOLOGY, edit.apply(TEXT.formatted(version, EXTRA, declared)), home);
        var serverEnvironment = new HashMap<>(environment);
        serverEnvironment.putAll(variables);
        servers = RealCluster.boot(Binaries.of(version), compiled.resolve("C"), home, serverEnvironment);
        try {
            client = connect("app", APP_PASSWORD);
            STREAMS.forEach(this::fill);
        } catch (RuntimeException | AssertionError e) {
            servers.close();
            throw e;
        }
    }

    EditedCluster(Path directory, String version, int firstPort) throws IOException {
        this(directory, version, firstPort, "", Map.of());
    }

    @Override
    List<String> onOperatorMachine(List<String> command) {
        return command;
    }

    TestClient connect(String user, String password) {
        return TestClient.connect(RealCluster.clientOptions(IntStream.rangeClosed(1, SERVERS.size())
                        .mapToObj(number -> "nats://127.0.0.1:" + (firstPort + number))
                        .toArray(String[]::new))
                .userInfo(user, password)
                .build());
    }

    private void fill(String stream) {
        createStream(
                stream,
                stream.equals("ALL")
                        ? "\"num_replicas\":3"
                        : "\"placement\":{\"tags\":[\"unique:%s\"]}".formatted(stream.substring("ON_".length())));
        await().until(() -> createConsumer(stream, "reader").has("created"));
        // Just after the start, the route of the account may still be missing, although that of the API is up.
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> request(stream, "text").path("seq").asLong() >= 30);
        for (int count = 0; count < 10; count++) {
            await().pollDelay(Duration.ZERO).until(() -> acknowledgeNext(stream));
        }
    }

    /** Creates a stream on the subject of its name, with further members of its configuration in JSON. */
    void createStream(String name, String settings) {
        await().until(() -> tryToCreateStream(name, settings).has("created"));
    }

    JsonNode tryToCreateStream(String name, String settings) {
        return api(
                "STREAM.CREATE." + name, "{\"name\":\"%s\",\"subjects\":[\"%s\"],%s}".formatted(name, name, settings));
    }

    JsonNode createConsumer(String stream, String name) {
        return api("CONSUMER.CREATE." + stream + "." + name, """
                {"stream_name":"%s","config":{"durable_name":"%s","ack_policy":"explicit"}}""".formatted(stream, name));
    }

    boolean acknowledgeNext(String stream) {
        String inbox = client.connection().createInbox();
        var replies = client.connection().subscribe(inbox);
        try {
            client.connection()
                    .publish(
                            "$JS.API.CONSUMER.MSG.NEXT." + stream + ".reader",
                            inbox,
                            bytes("{\"batch\":1,\"no_wait\":true}"));
            Message message = replies.nextMessage(TIMEOUT);
            return message != null
                    && message.isJetStream()
                    && client.connection().request(message.getReplyTo(), bytes("+ACK"), TIMEOUT) != null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            replies.unsubscribe();
        }
    }

    JsonNode api(String operation, String body) {
        return request("$JS.API." + operation, body);
    }

    /** Returns a missing node if there is no reply. */
    JsonNode request(String subject, String body) {
        try {
            Message reply = client.connection().request(subject, bytes(body), TIMEOUT);
            return JsonText.parseOrMissing(
                    reply == null || reply.getData() == null
                            ? ""
                            : new String(reply.getData(), StandardCharsets.UTF_8));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return JsonText.parseOrMissing("");
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Asserts that a client can read the last message of each stream, and that each consumer has its position. */
    void assertIntact() {
        for (String stream : STREAMS) {
            await().untilAsserted(() -> {
                assertThat(api("STREAM.INFO." + stream, "")
                                .at("/state/messages")
                                .asLong())
                        .as(stream)
                        .isEqualTo(30);
                assertThat(api("STREAM.MSG.GET." + stream, "{\"seq\":30}").has("message"))
                        .as(stream)
                        .isTrue();
                assertThat(api("CONSUMER.INFO." + stream + ".reader", "")
                                .at("/ack_floor/stream_seq")
                                .asLong())
                        .as(stream)
                        .isEqualTo(10);
            });
        }
    }

    /** Edits and compiles the topology, and keeps the former one as {@link #PREVIOUS}. */
    void change(Map<String, String> replacements) throws IOException {
        Files.writeString(file(PREVIOUS), Files.readString(file(TOPOLOGY)));
        for (Map.Entry<String, String> replacement : replacements.entrySet()) {
            edit(replacement.getKey(), replacement.getValue());
        }
        compile();
    }

    void revert() throws IOException {
        Files.writeString(file(TOPOLOGY), Files.readString(file(PREVIOUS)));
        compile();
    }

    void compile() {
        CommandRun compiled = runInProcess(List.of(
                "compile", file(TOPOLOGY).toString(), "--out", file("out").toString()));
        assertThat(compiled.code()).as("%s", compiled).isZero();
    }

    /** Returns the processes of a server; none if it is down. */
    List<ProcessHandle> processesOf(String server) {
        return TestProcesses.findUnder(home.resolve("out/C/servers/" + server + ".conf"));
    }

    /** Returns the servers that no longer have the process that they had. */
    List<String> findRestarted(Map<String, List<ProcessHandle>> earlier) {
        var restarted = new ArrayList<>(SERVERS);
        restarted.removeIf(server -> processesOf(server).equals(earlier.get(server)));
        return restarted;
    }

    Map<String, List<ProcessHandle>> processes() {
        return SERVERS.stream().collect(Collectors.toMap(server -> server, this::processesOf));
    }

    @Override
    public void close() {
        client.close();
        servers.close();
        TestProcesses.killAllUnder(home);
    }
}
