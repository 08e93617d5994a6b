package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.application.session.ExitCode;
import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A destructive or staged change is refused, and the way out that the refusal names keeps messages and positions. */
@EnabledOnOs(OS.LINUX)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class RefusedChangesIT {
    private static final String VERSION = "2.15.4";
    private static final int CLIENT_PORT = 26000 + 100 * Integer.getInteger("fork.number", 0);
    private static final int ROUTE_PORT = CLIENT_PORT + 20;
    private static final int NEW_ROUTE_PORT = CLIENT_PORT + 40;
    private static final List<String> STREAMS = List.of("R1", "R3");
    private static final int MESSAGES = 5;
    private static final String PREVIOUS = "old.yaml";
    private static final String OLD_KEY = "key: { env: OLD_KEY }";
    private static final String ACCOUNT =
            "  - { name: %s, users: [{ user: %s, password: { env: NATS_APP_PASSWORD } }] }\n";

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void stopServers() {
        TestProcesses.killAllUnder(home);
    }

    @Test
    @Tag("long")
    @Tag("effects")
    void theEncryptionKeyIsRotatedByReplacingTheServers() throws IOException {
        Operator operator = deploy(topology(servers(OLD_KEY), "APP"));

        assertRefused(
                operator,
                topology(servers("key: { env: NEW_KEY }, prev_key: { env: OLD_KEY }"), "APP"),
                "Replace the servers");
        String rotated = topology(servers(OLD_KEY), "APP");
        for (int n = 1; n <= 3; n++) {
            rotated = rotated.replace(server(n, OLD_KEY), server(n + 3, "key: { env: NEW_KEY }"));
            change(operator, rotated);
        }

        assertThat(TestProcesses.findUnder(home)).hasSize(3);
        assertDataIsKept(4, "app");
    }

    @Test
    @Tag("slow")
    void allRouteAddressesChangeInTwoPlans() throws IOException {
        String old = topology(servers(""), "APP");
        String allButOne = withNewRoutePort(withNewRoutePort(old, 1), 2);
        Operator operator = deploy(old);

        assertRefused(operator, withNewRoutePort(allButOne, 3), "keep the old address of one server");
        assertRefused(operator, topology(replacements(), "APP"), "move the servers one at a time");
        change(operator, allButOne);
        change(operator, withNewRoutePort(allButOne, 3));

        assertDataIsKept(1, "app");
        operator.assertNoChanges();
    }

    @Test
    @Tag("long")
    @Tag("effects")
    void routeCredentialsChangeInTwoPlans() throws IOException {
        String open = topology(servers(""), "APP");
        String closed = open.replace(
                "name: C,", "name: C, routes: { authorization: { user: route, password: { env: OLD_KEY } } },");
        Operator operator = deploy(closed);

        assertRefused(operator, closed.replace("OLD_KEY", "NEW_KEY"), "first remove `authorization`");
        change(operator, open);
        change(operator, closed.replace("OLD_KEY", "NEW_KEY"));

        assertDataIsKept(1, "app");
    }

    @Test
    @Tag("long")
    @Tag("effects")
    void theStreamsOfTheGlobalAccountMoveToANewOne() throws Exception {
        assumeTrue(NatsCli.find().isPresent(), "no nats CLI on PATH, and STRETCHC_NATS_CLI names none");
        String global = topology(servers(""), "$G");
        String both = global + ACCOUNT.formatted("SHOP", "shop");
        Operator operator = deploy(global);

        assertRefused(operator, both, "nats stream restore");
        for (String stream : STREAMS) {
            nats("app", "backup", stream, stream);
            nats("app", "rm", "--force", stream);
        }
        change(operator, both);
        for (String stream : STREAMS) {
            nats("shop", "restore", stream);
        }
        operator.planAndApply("--restart");

        assertDataIsKept(1, "shop");
    }

    private void nats(String user, String... arguments) throws IOException, InterruptedException {
        String url = "nats://%s:%s@127.0.0.1:%s".formatted(user, Operator.APP_PASSWORD, CLIENT_PORT + 1);
        new NatsCli(NatsCli.find().orElseThrow(), home)
                .run(Lists.concat(List.of("--server", url, "stream"), List.of(arguments))
                        .toArray(String[]::new));
    }

    private static String topology(String servers, String account) {
        return """
                format: 1
                cluster: { name: C, server_version: %s }
                lifecycle: { kind: process }
                defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "./stores/{server}", limits: { max_file_store: 1GB } }
                sites: [{ name: main, servers: [%s] }]
                accounts:
                  - { name: SYS, system: true, users: [{ user: admin, password: { env: NATS_ADMIN_PASSWORD } }] }
                """.formatted(VERSION, servers) + ACCOUNT.formatted(account, "app");
    }

    private static String servers(String jetstream) {
        return IntStream.rangeClosed(1, 3).mapToObj(n -> server(n, jetstream)).collect(Collectors.joining(", "));
    }

    private static String replacements() {
        return IntStream.rangeClosed(4, 6).mapToObj(n -> server(n, "")).collect(Collectors.joining(", "));
    }

    private static String server(int n, String jetstream) {
        return "{ name: n%s, ports: { client: %s, cluster: %s }, extra: { jetstream: { %s } } }"
                .formatted(n, CLIENT_PORT + n, ROUTE_PORT + n, jetstream);
    }

    private static String withNewRoutePort(String topology, int server) {
        return topology.replace("cluster: " + (ROUTE_PORT + server), "cluster: " + (NEW_ROUTE_PORT + server));
    }

    /** Starts a cluster whose streams have messages, of which a consumer has acknowledged the first. */
    private Operator deploy(String topology) throws IOException {
        var operator = new LocalOperator(home.resolve("operator"));
        write(operator, topology);
        operator.planAndApply();
        try (ProbeClient client = connect(1, "app")) {
            for (String stream : STREAMS) {
                String config = "{\"name\":\"%s\",\"num_replicas\":%s}".formatted(stream, stream.substring(1));
                assertCreated(client.request("$JS.API.STREAM.CREATE." + stream, config));
                assertCreated(
                        client.request("$JS.API.CONSUMER.DURABLE.CREATE." + stream + ".reader", """
                        {"stream_name":"%s","config":{"durable_name":"reader","ack_policy":"explicit"}}""".formatted(stream)));
                for (int i = 0; i < MESSAGES; i++) {
                    client.request(stream, "{}");
                }
                acknowledgeNext(client, stream);
            }
        }
        assertDataIsKept(1, "app");
        return operator;
    }

    private static void assertCreated(JsonNode reply) {
        assertThat(reply.has("created")).as("%s", reply).isTrue();
    }

    private static void acknowledgeNext(ProbeClient client, String stream) throws IOException {
        client.subscribe("next");
        client.publish("$JS.API.CONSUMER.MSG.NEXT." + stream + ".reader", "next", "1");
        List<ProbeClient.Delivery> delivered = ProbeClient.poll()
                .until(
                        () -> {
                            client.flush();
                            return client.take("next");
                        },
                        messages -> !messages.isEmpty());
        client.publish(delivered.get(0).reply(), "acknowledged", "+ACK");
        client.flush();
    }

    private static void assertDataIsKept(int server, String user) throws IOException {
        try (ProbeClient client = connect(server, user)) {
            for (String stream : STREAMS) {
                await().pollInSameThread().untilAsserted(() -> {
                    JsonNode consumer = client.request("$JS.API.CONSUMER.INFO." + stream + ".reader", "");
                    assertThat(consumer.at("/ack_floor/stream_seq").asInt())
                            .as("%s", consumer)
                            .isEqualTo(1);
                    assertThat(consumer.path("num_pending").asInt()).isEqualTo(MESSAGES - 1);
                });
                JsonNode first = client.request("$JS.API.STREAM.MSG.GET." + stream, "{\"seq\":1}");
                assertThat(first.at("/message/subject").asText()).isEqualTo(stream);
            }
        }
    }

    private static ProbeClient connect(int server, String user) throws IOException {
        var client = new ProbeClient(
                CLIENT_PORT + server,
                new ProbeClient.Login(
                        ProbeClient.credentials(user, Operator.APP_PASSWORD), null, /* isHandshakeFirst= */ false));
        assertThat(client.ensureConnected()).isTrue();
        return client;
    }

    private static void assertRefused(Operator operator, String topology, String wayOut) throws IOException {
        Files.writeString(operator.file("refused.yaml"), topology);
        CommandRun run = operator.run("plan", "refused.yaml", "--from", Operator.TOPOLOGY);

        assertThat(run.code()).as("%s", run).isEqualTo(ExitCode.REFUSED.number());
        assertThat(run.err().replaceAll("\\s+", " ")).contains(wayOut);
    }

    private static void change(Operator operator, String topology) throws IOException {
        Files.copy(operator.file(Operator.TOPOLOGY), operator.file(PREVIOUS), StandardCopyOption.REPLACE_EXISTING);
        write(operator, topology);
        operator.planAndApply("--from", PREVIOUS);
    }

    private static void write(Operator operator, String topology) throws IOException {
        Files.writeString(operator.file(Operator.TOPOLOGY), topology);
        CommandRun run = operator.run("compile", Operator.TOPOLOGY);
        assertThat(run.code()).as("%s", run).isZero();
    }

    private static final class LocalOperator extends Operator {
        LocalOperator(Path home) throws IOException {
            super(home);
            environment.put("OLD_KEY", "link-Secret-old-0123456789-0123456789");
            environment.put("NEW_KEY", "link-Secret-new-9876543210-9876543210");
        }

        @Override
        List<String> onOperatorMachine(List<String> command) {
            return command;
        }
    }
}
