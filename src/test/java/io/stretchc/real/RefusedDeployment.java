package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.application.session.ExitCode;
import io.stretchc.real.ProbeClient.Delivery;
import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Servers with streams and consumers, for tests that follow the way out of a refusal. Server {@code n} has the same ports
 * in every topology, and the last character of a stream's name is the number of its replicas.
 */
final class RefusedDeployment extends Operator {
    static final String ACCOUNT = "  - { name: %s, users: [{ user: %s, password: { env: NATS_APP_PASSWORD } }] }\n";
    static final List<String> STREAMS = List.of("R1", "R3");

    private static final String VERSION = "2.15.4";
    private static final int CLIENT_PORT = 26000 + 100 * Integer.getInteger("fork.number", 0);
    private static final int MESSAGES = 5;
    private static final String PREVIOUS = "old.yaml";

    private final List<String> streams;

    /** Starts a cluster whose streams have messages, of which a consumer has acknowledged the first. */
    static RefusedDeployment start(Path home, String topology) throws IOException {
        var deployment = new RefusedDeployment(home.resolve("operator"), STREAMS);
        deployment.deploy(topology);
        deployment.fill(1);
        return deployment;
    }

    RefusedDeployment(Path home, List<String> streams) throws IOException {
        super(home);
        this.streams = streams;
        environment.put("OLD_KEY", "link-Secret-old-0123456789-0123456789");
        environment.put("NEW_KEY", "link-Secret-new-9876543210-9876543210");
    }

    @Override
    List<String> onOperatorMachine(List<String> command) {
        return command;
    }

    /** Returns a topology of one site. Another account can be appended to it. */
    static String topology(String servers, String account) {
        return topologyOfSites("{ name: main, servers: [%s] }".formatted(servers), account);
    }

    static String topologyOfSites(String sites, String account) {
        return """
                format: 1
                cluster: { name: C, server_version: %s }
                lifecycle: { kind: process }
                defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "./stores/{server}", limits: { max_file_store: 1GB } }
                sites: [%s]
                accounts:
                  - { name: SYS, system: true, users: [{ user: admin, password: { env: NATS_ADMIN_PASSWORD } }] }
                """.formatted(VERSION, sites) + ACCOUNT.formatted(account, "app");
    }

    /** Returns the end of a topology that declares the replicated stream. */
    static String declaredStream(String account) {
        return "streams: [{ name: R3, account: %s, subjects: [R3], replicas: 3 }]\n".formatted(account);
    }

    static String servers(int... numbers) {
        return Arrays.stream(numbers).mapToObj(RefusedDeployment::server).collect(Collectors.joining(", "));
    }

    static String server(int n) {
        return "{ name: n%s, ports: { client: %s, cluster: %s } }".formatted(n, CLIENT_PORT + n, routePort(n));
    }

    /** Returns the site of a cluster in a super-cluster. */
    static String region(String cluster, int... numbers) {
        return withPorts(
                "{ name: in%s, cluster: %s, servers: [%s] }".formatted(cluster, cluster, servers(numbers)),
                "gateway",
                numbers);
    }

    /** Gives some servers of a topology a gateway port or a leaf port. */
    static String withPorts(String topology, String kind, int... numbers) {
        String edited = topology;
        for (int n : numbers) {
            String route = "cluster: " + routePort(n);
            edited = edited.replace(route, "%s, %s: %s".formatted(route, kind, linkPort(n)));
        }
        return edited;
    }

    static int routePort(int server) {
        return CLIENT_PORT + 20 + server;
    }

    static int linkPort(int server) {
        return CLIENT_PORT + 60 + server;
    }

    void assertRefused(String topology, String wayOut) throws IOException {
        Files.writeString(file("refused.yaml"), topology);
        CommandRun run = run("plan", "refused.yaml", "--from", TOPOLOGY);

        assertThat(run.code()).as("%s", run).isEqualTo(ExitCode.REFUSED.number());
        assertThat(run.err().replaceAll("\\s+", " ")).contains(wayOut);
    }

    void assertDiffAdvises(String topology, String wayOut) throws IOException {
        Files.writeString(file("refused.yaml"), topology);

        assertThat(runInProcess(List.of("diff", path(TOPOLOGY), path("refused.yaml")))
                        .out()
                        .replaceAll("\\s+", " "))
                .contains(wayOut);
    }

    void deploy(String topology) throws IOException {
        compile(topology);
        planAndApply();
    }

    /** Plans and applies a topology of mirrored clusters, whose plans have stages. */
    void deployMirrored(String topology) throws IOException {
        compile(topology);
        for (List<String> command : List.of(List.of("plan", TOPOLOGY, "-o", PLAN), List.of("apply", PLAN, "--yes"))) {
            CommandRun run = run(command.toArray(String[]::new));
            assertThat(run.code()).as("%s", run).isZero();
        }
    }

    void change(String topology) throws IOException {
        Files.copy(file(TOPOLOGY), file(PREVIOUS), StandardCopyOption.REPLACE_EXISTING);
        compile(topology);
        planAndApply("--from", PREVIOUS);
    }

    /** Makes a change with one plan, which has this many stages. */
    void changeInStages(String topology, int stages) throws IOException {
        Files.copy(file(TOPOLOGY), file(PREVIOUS), StandardCopyOption.REPLACE_EXISTING);
        compile(topology);
        CommandRun plan = tryPlan("--from", PREVIOUS);
        assertThat(plan.code()).as("%s", plan).isZero();
        assertThat(PlanFiles.readStages(file(PLAN))).hasSize(stages);
        apply();
    }

    /** Ends a procedure that had manual steps: the cluster must then match a topology. */
    void converge(String topology) throws IOException {
        compile(topology);
        if (!plan().steps().isEmpty()) {
            apply();
            assertNoChanges();
        }
    }

    void compile(String topology) throws IOException {
        Files.writeString(file(TOPOLOGY), topology);
        succeed(List.of("compile", path(TOPOLOGY), "--out", path("out")));
    }

    void backUp(String... options) {
        succeed(Lists.concat(List.of("backup", path(TOPOLOGY), "--out", path("backups")), List.of(options)));
    }

    void restore(Path backups, String... options) {
        succeed(Lists.concat(
                List.of("restore-stream", backups.toString(), "--topology", path(TOPOLOGY)), List.of(options)));
    }

    private String path(String name) {
        return file(name).toString();
    }

    private void succeed(List<String> arguments) {
        CommandRun run = runInProcess(arguments);
        assertThat(run.code()).as("%s", run).isZero();
    }

    /** Runs a subcommand of {@code nats stream} through the first server. */
    void nats(String user, String... arguments) throws IOException, InterruptedException {
        String url = "nats://%s:%s@127.0.0.1:%s".formatted(user, APP_PASSWORD, CLIENT_PORT + 1);
        new NatsCli(NatsCli.find().orElseThrow(), file(""))
                .run(Lists.concat(List.of("--server", url, "stream"), List.of(arguments))
                        .toArray(String[]::new));
    }

    void stopAll() {
        stopUnder(file("out"));
    }

    void stop(int server) {
        stopUnder(file("out/C/servers/n" + server + ".conf"));
    }

    private static void stopUnder(Path configurations) {
        List<ProcessHandle> servers = TestProcesses.findUnder(configurations);
        assertThat(servers).isNotEmpty();
        servers.forEach(ProcessHandle::destroy);
        await().until(() -> TestProcesses.findUnder(configurations).isEmpty());
    }

    /** Starts servers with their compiled configurations, and waits until they have a meta leader and their streams. */
    void startByHand(String cluster, int... servers) throws IOException {
        for (int server : servers) {
            String configuration = "%s/servers/n%s.conf".formatted(cluster, server);
            RealServer.start(Binaries.of(VERSION), file("out"), configuration, file(""), environment);
        }
        for (int server : servers) {
            await().pollInSameThread().ignoreExceptions().untilAsserted(() -> {
                try (ProbeClient client = connect(server, "admin", ADMIN_PASSWORD)) {
                    String filter = "{\"server_name\":\"n%s\"}".formatted(server);
                    JsonNode health = client.request("$SYS.REQ.SERVER.PING.HEALTHZ", filter);
                    assertThat(health.at("/data/status").asText())
                            .as("%s", health)
                            .isEqualTo("ok");
                }
            });
        }
    }

    void moveStoresAway() throws IOException {
        Files.move(file("stores"), Files.createTempDirectory(file(""), "old").resolve("stores"));
    }

    /** Creates the streams that the topology does not declare, and fills all. */
    void fill(int server) throws IOException {
        try (ProbeClient client = connect(server, "app", APP_PASSWORD)) {
            for (String stream : streams) {
                if (!client.request("$JS.API.STREAM.INFO." + stream, "").has("created")) {
                    assertCreated(client.request("$JS.API.STREAM.CREATE." + stream, """
                            {"name":"%s","num_replicas":%s}""".formatted(
                                    stream, stream.charAt(stream.length() - 1))));
                }
                assertCreated(
                        client.request("$JS.API.CONSUMER.DURABLE.CREATE." + stream + ".reader", """
                        {"stream_name":"%s","config":{"durable_name":"reader","ack_policy":"explicit"}}""".formatted(stream)));
                for (int sequence = 1; sequence <= MESSAGES; sequence++) {
                    client.request(stream, stream + sequence);
                }
                client.publish(takeNext(client, stream).reply(), "acknowledged", "+ACK");
                awaitPosition(client, stream);
            }
        }
    }

    JsonNode request(String subject, String payload) throws IOException {
        try (ProbeClient client = connect(1, "app", APP_PASSWORD)) {
            JsonNode reply = client.request(subject, payload);
            assertThat(reply.has("error")).as("%s", reply).isFalse();
            return reply;
        }
    }

    private static void assertCreated(JsonNode reply) {
        assertThat(reply.has("created")).as("%s", reply).isTrue();
    }

    private static Delivery takeNext(ProbeClient client, String stream) throws IOException {
        client.subscribe("next");
        client.publish("$JS.API.CONSUMER.MSG.NEXT." + stream + ".reader", "next", "1");
        return ProbeClient.poll()
                .until(
                        () -> {
                            client.flush();
                            return client.take("next");
                        },
                        messages -> !messages.isEmpty())
                .get(0);
    }

    /** Checks that every message can be read, and that publishers and consumers continue where they were. */
    void assertClientsContinue(int server, String user) throws IOException {
        try (ProbeClient client = connect(server, user, APP_PASSWORD)) {
            for (String stream : streams) {
                awaitPosition(client, stream);
                for (int sequence = 1; sequence <= MESSAGES; sequence++) {
                    JsonNode stored = client.request("$JS.API.STREAM.MSG.GET." + stream, "{\"seq\":" + sequence + "}");
                    byte[] data = Base64.getDecoder()
                            .decode(stored.at("/message/data").asText());
                    assertThat(new String(data, UTF_8)).as("%s", stored).isEqualTo(stream + sequence);
                }
                assertThat(client.request(stream, "new").path("seq").asInt()).isEqualTo(MESSAGES + 1);
                assertThat(takeNext(client, stream).payload()).isEqualTo(stream + 2);
            }
        }
    }

    private static void awaitPosition(ProbeClient client, String stream) {
        await().pollInSameThread().untilAsserted(() -> {
            JsonNode consumer = client.request("$JS.API.CONSUMER.INFO." + stream + ".reader", "");
            assertThat(consumer.at("/ack_floor/stream_seq").asInt())
                    .as("%s", consumer)
                    .isEqualTo(1);
            assertThat(consumer.path("num_pending").asInt()).isEqualTo(MESSAGES - 1);
        });
    }

    private static ProbeClient connect(int server, String user, String password) throws IOException {
        var client = new ProbeClient(
                CLIENT_PORT + server,
                new ProbeClient.Login(ProbeClient.credentials(user, password), null, /* isHandshakeFirst= */ false));
        assertThat(client.ensureConnected()).isTrue();
        return client;
    }
}
