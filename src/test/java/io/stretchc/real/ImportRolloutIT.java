package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.recovery.plan.Plan;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rolls out imports with {@code plan} and {@code apply}, and checks that streams of other accounts get the messages. */
@ExtendWith(FixedPorts.class)
@Tag("slow")
final class ImportRolloutIT {
    private static final int PORT = 21261;

    private static final String IMPORTS = """
            { service: "$JS.API.CONSUMER.>", account: APP, to: "app.CONSUMER.>" }, { stream: "feed.>", account: APP }, \
            { service: "$JS.FC.>", account: APP }, { stream: scans, account: APP }""";

    private final Path home;
    private final Map<String, String> environment = new TreeMap<>(System.getenv());
    private int published;

    ImportRolloutIT(@TempDir Path home) {
        this.home = home;
    }

    @AfterEach
    void stopRestartedServers() {
        TestProcesses.killAllUnder(home);
    }

    @Test
    void onlyANewAccountNeedsASecondStageForItsServiceImports() throws IOException {
        importsWorkAfterEachChange("2.12.15", 2);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"2.10.27, 2", "2.15.3, 2", "2.15.4, 1"})
    void importsWorkAfterEachChange(String version, int stagesForNewAccount) throws IOException {
        environment.put("PROBE_PASSWORD", ProbeClient.PASSWORD);
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        environment.put("PATH", Binaries.of(version).getParent() + File.pathSeparator + System.getenv("PATH"));
        String original = topology(version) + account("OLD", "");
        Files.writeString(home.resolve("original.yaml"), original);
        Path out = CompiledTopologies.compileText("target.yaml", original, home);
        try (RealCluster cluster = RealCluster.boot(Binaries.of(version), out.resolve("C"), home, environment);
                SystemView view = SystemView.connect(RealCluster.clientOptions("nats://127.0.0.1:" + PORT)
                        .userInfo("sys", ProbeClient.PASSWORD)
                        .build())) {
            cluster.awaitMetaGroup(view, cluster.names());
            createStream("APP", "SCANS", "\"subjects\":[\"scans\"]");
            createStream("OLD", "CAPTURED", "\"subjects\":[\"scans\"],\"no_ack\":true");

            String importing = topology(version) + account("OLD", IMPORTS);
            assertThat(reload(importing, "--from", home.resolve("original.yaml").toString()))
                    .hasSize(1);
            createMirror("OLD");
            assertMessagesReach("OLD");

            String unrelated = importing + account("UNRELATED", "");
            assertThat(reload(unrelated)).hasSize(1);
            assertMessagesReach("OLD");

            assertThat(reload(unrelated + account("NEW", IMPORTS))).hasSize(stagesForNewAccount);
            createMirror("NEW");
            assertMessagesReach("NEW");
        }
    }

    /** Applies a change that must restart no server, and returns the plans of its stages. */
    private List<Plan> reload(String topology, String... options) throws IOException {
        Path out = CompiledTopologies.compileText("target.yaml", topology, home);
        Path plan = home.resolve("plan-" + published + ".yaml");
        var arguments =
                new ArrayList<>(List.of("plan", home.resolve("target.yaml").toString(), "-o", plan.toString()));
        arguments.addAll(List.of(options));
        run(arguments.toArray(String[]::new));
        run("apply", plan.toString(), "--yes", "--out", out.toString());
        List<Plan> stages = PlanFiles.readStages(plan);
        assertThat(stages).flatMap(Plan::steps).allMatch(step -> step.action().restartedServer() == null);
        return stages;
    }

    private void run(String... arguments) {
        CommandRun run = CommandRun.run(environment, arguments);
        assertThat(run.code()).as("%s%s", run.out(), run.err()).isZero();
    }

    private void assertMessagesReach(String account) throws IOException {
        published = request("APP", "scans", "message").path("seq").asInt();
        assertThat(published).isPositive();
        await().untilAsserted(() -> {
            assertThat(countMessages(account, "COPY")).as("mirrored").isEqualTo(published);
            assertThat(countMessages("OLD", "CAPTURED")).as("captured").isEqualTo(published);
        });
    }

    private static int countMessages(String account, String stream) throws IOException {
        return request(account, "$JS.API.STREAM.INFO." + stream, "")
                .at("/state/messages")
                .asInt();
    }

    private static void createMirror(String account) throws IOException {
        createStream(
                account, "COPY", "\"mirror\":{\"name\":\"SCANS\",\"external\":{\"api\":\"app\",\"deliver\":\"feed\"}}");
    }

    private static void createStream(String account, String name, String settings) throws IOException {
        JsonNode reply = request(
                account,
                "$JS.API.STREAM.CREATE." + name,
                "{\"name\":\"%s\",\"num_replicas\":3,%s}".formatted(name, settings));
        assertThat(reply.has("created")).as("%s", reply).isTrue();
    }

    private static JsonNode request(String account, String subject, String payload) throws IOException {
        try (var client = new ProbeClient(PORT, account)) {
            assertThat(client.ensureConnected()).isTrue();
            return client.request(subject, payload);
        }
    }

    private static String account(String name, String imports) {
        return "  - { name: %s, users: [{ user: %s, %s }], imports: [%s] }\n"
                .formatted(name, name, credentials(name), imports);
    }

    private String topology(String version) {
        String servers = IntStream.range(0, 3)
                .mapToObj(
                        i -> "{ name: n%s, ports: { client: %s, cluster: %s } }".formatted(i, PORT + i, PORT + 10 + i))
                .collect(Collectors.joining(", "));
        return """
                format: 1
                cluster: { name: C, server_version: %s }
                defaults: { listen: 127.0.0.1, store_dir: "%s/{server}", extra: { pid_file: "%s/{server}.pid" } }
                lifecycle: { kind: process }
                sites: [{ name: main, servers: [%s] }]
                accounts:
                  - name: APP
                    users: [{ user: APP, %s }]
                    exports: [{ service: "$JS.API.CONSUMER.>" }, { stream: "feed.>" }, { service: "$JS.FC.>" }, { stream: scans }]
                  - { name: SYS, system: true, users: [{ user: sys, %s }] }
                """.formatted(version, home, home, servers, credentials("APP"), credentials("SYS"));
    }

    /** A hash, because a server that {@code apply} restarts has only the environment of this JVM. */
    private static String credentials(String account) {
        return """
            password: { bcrypt: "$2a$04$YKk85I5oo/jsVK6ieacyEumh39Afq0Cs5wx6J3YFkg0WHb52kUUVW" }, \
            context: { name: of-%s, password_env: PROBE_PASSWORD }""".formatted(account);
    }
}
