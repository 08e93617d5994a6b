package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nats.client.Message;
import io.nats.client.Options;
import io.stretchc.driver.process.Processes;
import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Loses a whole cluster of a super-cluster whose servers run from compiled files, and lets it return. */
@ExtendWith(FixedPorts.class)
@Tag("super-clusters")
final class LostClusterIT {
    private static final int FIRST_PORT = 28_440;
    private static final String PASSWORD = "stretch";
    private static final String PASSWORD_HASH = "$2a$04$YKk85I5oo/jsVK6ieacyEumh39Afq0Cs5wx6J3YFkg0WHb52kUUVW";
    private static final Pattern PLAN_ID = Pattern.compile("--approve (\\w+)");
    private static final List<String> SERVERS = List.of("e1", "e2", "e3", "w1", "w2", "w3", "xe", "xw", "xs");

    private static final String ORDERS =
            "{ name: ORDERS, account: APP, subjects: [orders], replicas: 3, placement: east }";
    private static final String MIRROR =
            "{ name: ORDERS_DR, account: APP, mirror: { name: ORDERS }, replicas: 3, placement: west }";
    private static final String PROMOTED =
            "{ name: ORDERS_DR, account: APP, subjects: [orders], replicas: 3, placement: west }";
    private static final String RENAMED =
            "{ name: ORDERS, renamed_from: ORDERS_DR, account: APP, subjects: [orders], replicas: 3, placement: east }";
    private static final String KEPT = "{ name: KEPT, account: APP, subjects: [kept], replicas: 3, placement: east }";
    private static final String SHARED =
            "{ name: SHARED, account: APP, subjects: [shared], replicas: 3, placement: global }";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home = Path.of("");

    @AfterEach
    void stopServers() {
        Processes.killBelow(home);
    }

    /** The return waits until the rescue has expired, which takes five minutes. */
    @Test
    @Tag("long")
    void oneOfTwoClustersIsLostAndReturnsAfterARescue() throws Exception {
        String sites = site("east", "e1", "e2", "e3") + site("west", "w1", "w2", "w3");
        declare("2.15.4", sites, ORDERS, MIRROR, KEPT);
        try (RealCluster servers = boot("2.15.4")) {
            writeFirstMessages();
            Stream.of("e1", "e2", "e3").forEach(servers::kill);

            assertThat(planAndApply("--lost", "east")).contains("META.RESCUE", "APP/KEPT", "APP/ORDERS");
            promoteMirror(() -> declare("2.15.4", sites, PROMOTED, KEPT));
            planAndApply();

            assertStreamsAreBack();
            assertThat(stretchc("verify", topologyFile()).code()).isZero();
        }
    }

    @Test
    @Tag("long")
    void aSiteIsLostWithItsClusterAndAServerOfAStretchedOne() throws Exception {
        String sites =
                site("east", "e1", "e2", "e3", "xe") + site("west", "w1", "w2", "w3", "xw") + site("south", "xs");
        declare("2.12.15", sites, ORDERS, MIRROR, KEPT, SHARED);
        try (RealCluster servers = boot("2.12.15")) {
            writeFirstMessages();
            assertAcknowledged("shared", "SHARED", 1);
            Stream.of("e1", "e2", "e3", "xe").forEach(servers::kill);

            assertThat(planAndApply("--lost", "east")).contains("APP/KEPT", "APP/ORDERS");
            assertAcknowledged("shared", "SHARED", 2);
            promoteMirror(() -> declare("2.12.15", sites, PROMOTED, KEPT, SHARED));
            planAndApply();
            assertStreamsAreBack();
            // The server of the stretched cluster was removed, and so must start empty.
            Files.move(home.resolve("data/xe"), home.resolve("xe.old"));
            planAndApply();

            assertAcknowledged("shared", "SHARED", 3);
            assertThat(request("$JS.API.STREAM.INFO.SHARED", "").at("/cluster/replicas"))
                    .hasSize(2);
        }
    }

    @Test
    @Tag("long")
    void theReplacementOfAStreamGetsItsNameWhenTheClusterHasReturned() throws Exception {
        String sites =
                site("east", "e1", "e2", "e3") + site("west", "w1", "w2", "w3", "xw") + site("south", "xe", "xs");
        String kept = KEPT.replace("east", "west");
        declare("2.14.11", sites, ORDERS, MIRROR, kept);
        try (RealCluster servers = boot("2.14.11")) {
            writeFirstMessages();
            Stream.of("e1", "e2", "e3").forEach(servers::kill);
            await().untilAsserted(
                            () -> assertThat(plan("--lost", "east").code()).isZero());
            promoteMirror(() -> declare("2.14.11", sites, PROMOTED, kept));
            assertThat(stretchc("status", topologyFile()).unwrappedOut()).contains("FAILED OVER");
            planAndApply();

            declare("2.14.11", sites, RENAMED, kept);
            planAndApply();

            assertAcknowledged("orders", "ORDERS", 3);
            assertThat(countMessages("ORDERS_PARKED"))
                    .as("the messages of the parked stream")
                    .isOne();
            assertThat(plan("--detailed-exitcode").code()).isZero();
        }
    }

    private void writeFirstMessages() throws InterruptedException {
        await().untilAsserted(() -> assertThat(plan().code()).isZero());
        planAndApply();
        // A setting that the topology does not declare, and that no update may take away.
        ObjectNode config =
                (ObjectNode) request("$JS.API.STREAM.INFO.ORDERS", "").path("config");
        assertThat(request(
                                "$JS.API.STREAM.UPDATE.ORDERS",
                                config.put("deny_purge", true).toString())
                        .has("error"))
                .isFalse();
        assertAcknowledged("orders", "ORDERS", 1);
        assertAcknowledged("kept", "KEPT", 1);
        await().untilAsserted(() -> assertThat(countMessages("ORDERS_DR")).isEqualTo(1));
    }

    private void promoteMirror(Executable editTopology) throws InterruptedException {
        assertDoesNotThrow(editTopology);
        assertThat(planAndApply("--lost", "east")).contains("park");
        assertAcknowledged("orders", "ORDERS_DR", 2);
        assertThat(plan("--lost", "east", "--detailed-exitcode").code()).isZero();
    }

    private void assertStreamsAreBack() throws InterruptedException {
        assertAcknowledged("kept", "KEPT", 2);
        assertAcknowledged("orders", "ORDERS_DR", 3);
        JsonNode origin = request("$JS.API.STREAM.INFO.ORDERS", "");
        assertThat(origin.at("/state/messages").asInt()).isEqualTo(1);
        assertThat(origin.at("/config/deny_purge").asBoolean()).isTrue();
        assertThat(stretchc("status", topologyFile()).unwrappedOut()).contains("`APP/ORDERS` is parked");
    }

    /** Servers whose names begin with x are in the stretched cluster. */
    private static String site(String name, String... servers) {
        List<String> entries = Stream.of(servers)
                .map(server -> "{ name: %s, cluster: %s, ports: { client: %d, cluster: %d, gateway: %d } }"
                        .formatted(
                                server,
                                server.startsWith("x") ? "GLOBAL" : name.toUpperCase(Locale.ROOT),
                                port(server),
                                port(server) + 20,
                                port(server) + 40))
                .toList();
        return "  - { name: %s, replacements: 1, servers: %s }\n".formatted(name, entries);
    }

    private static int port(String server) {
        return FIRST_PORT + SERVERS.indexOf(server);
    }

    private void declare(String version, String sites, String... streams) throws IOException {
        String global = sites.contains("GLOBAL") ? ", { name: global, cluster: GLOBAL }" : "";
        Files.writeString(
                Path.of(topologyFile()),
                """
                format: 1
                cluster: { name: WORLD, server_version: %1$s }
                defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "%2$s/{server}" }
                lifecycle: { kind: process }
                placements: [{ name: east, cluster: EAST }, { name: west, cluster: WEST }%3$s]
                accounts:
                  - name: SYS
                    system: true
                    users: [{ user: sys, password: { bcrypt: "%4$s" }, context: { name: sys, password_env: PW } }]
                  - name: APP
                    users: [{ user: app, password: { bcrypt: "%4$s" }, context: { name: APP, password_env: PW } }]
                streams: %5$s
                sites:
                """.formatted(version, home.resolve("data"), global, PASSWORD_HASH, List.of(streams)) + sites);
        CommandRun compiled =
                stretchc("compile", topologyFile(), "--out", home.resolve("out").toString());
        assertThat(compiled.code()).as("%s", compiled).isZero();
    }

    private RealCluster boot(String version) throws IOException {
        return RealCluster.boot(
                Binaries.of(version), home.resolve("out/WORLD"), home, RealServer.environmentWithoutStartRace(version));
    }

    private CommandRun plan(String... options) {
        return stretchc(Lists.concat(List.of("plan", topologyFile(), "-o", planFile()), List.of(options))
                .toArray(String[]::new));
    }

    /** Returns the text of the plan. */
    private String planAndApply(String... options) {
        CommandRun plan = plan(options);
        assertThat(plan.code()).as("%s", plan).isZero();
        var arguments = new ArrayList<>(
                List.of("apply", planFile(), "--out", home.resolve("out").toString()));
        Matcher id = PLAN_ID.matcher(plan.unwrappedOut());
        arguments.addAll(id.find() ? List.of("--approve", id.group(1)) : List.of("--yes"));
        if (options.length > 0) {
            arguments.addAll(List.of("--attest-lost", "east", "--reason", "test"));
        }
        CommandRun applied = stretchc(arguments.toArray(String[]::new));
        assertThat(applied.code()).as("%s", applied).isZero();
        return plan.unwrappedOut();
    }

    private CommandRun stretchc(String... arguments) {
        var environment = new TreeMap<>(System.getenv());
        environment.put("PW", PASSWORD);
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        CommandRun run = CommandRun.run(environment, arguments);
        assertDoesNotThrow(() -> Files.writeString(
                home.resolve("commands.log"),
                "$ " + String.join(" ", arguments) + "\n" + run + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND));
        return run;
    }

    private void assertAcknowledged(String subject, String stream, int sequence) throws InterruptedException {
        JsonNode ack = request(subject, "message");
        assertThat(ack.path("stream").asText() + " " + ack.path("seq")).isEqualTo(stream + " " + sequence);
    }

    private int countMessages(String stream) throws InterruptedException {
        return request("$JS.API.STREAM.INFO." + stream, "")
                .at("/state/messages")
                .asInt(-1);
    }

    /** Returns the response that a client in the west gets, or an empty object if there is none. */
    private JsonNode request(String subject, String body) throws InterruptedException {
        Options options = RealCluster.clientOptions("nats://127.0.0.1:" + port("w1"))
                .userInfo("app", PASSWORD)
                .build();
        try (var client = TestClient.connect(options)) {
            Message reply =
                    client.connection().request(subject, body.getBytes(StandardCharsets.UTF_8), Duration.ofSeconds(5));
            return SystemView.parseJson(reply == null ? "{}" : new String(reply.getData(), StandardCharsets.UTF_8));
        }
    }

    private String topologyFile() {
        return home.resolve("world.yaml").toString();
    }

    private String planFile() {
        return home.resolve("plan.yaml").toString();
    }
}
