package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.JetStreamManagement;
import io.stretchc.cluster.snapshot.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Labs of a super-cluster, on loopback and in network namespaces. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class LabOfSuperClusterIT {
    private static final String FIRST_PORT = "24200";

    private static final String NORTH = """
              - name: north
                cluster: NORTH
                region: north
                servers: [{ name: north_1, ports: { client: 4729, cluster: 4749, gateway: 4769 } }]
            """;

    @TempDir
    private Path home = Path.of("");

    private String example = "";
    private String topology = "";

    @BeforeEach
    void copyExample() throws IOException {
        example = Files.readString(Path.of("topologies/super-cluster.yaml"));
        topology = Files.writeString(home.resolve("world.yaml"), example).toString();
    }

    @AfterEach
    void removeLab() {
        LabTeardown.run(home);
    }

    @Test
    @Tag("slow")
    void streamsAreCreatedInTheirClustersAndSurviveTheRestartOfOne() throws IOException {
        run("lab", "up", topology, "--ports", FIRST_PORT);
        assertThat(replicasOf("ORDERS")).containsExactlyInAnyOrder("east_1", "east_2", "east_3");
        assertThat(replicasOf("EVENTS")).containsExactlyInAnyOrder("west_1", "west_2", "west_3");
        Reports.assertNothingPlanned(run("plan", topology));
        assertThat(run("lab", "env", "--in-site", "WEST").out())
                .contains(":24209")
                .doesNotContain(":" + FIRST_PORT);

        String ledger = load();
        assertThat(run("lab", "kill", "EAST").out())
                .contains("east_1", "east_3")
                .doesNotContain("west_1");
        run("lab", "start", "east");

        assertNothingLost(ledger);
    }

    @Test
    @Tag("long")
    void aClusterIsAddedAndRetired() throws IOException {
        run("lab", "up", topology, "--ports", FIRST_PORT);

        change(example.replace("\nplacements:", NORTH + "\nplacements:")
                .replace(
                        "placement: west }\n\naccept",
                        "placement: west }\n  - { name: LOCAL, account: APP, replicas: 1, placement: north }\n\naccept")
                .replace("placements:\n", "placements:\n  - { name: north, cluster: NORTH }\n"));
        assertThat(replicasOf("LOCAL")).containsExactly("north_1");

        change(example.replace(
                "placement: west }\n\naccept",
                "placement: west }\n  - { name: LOCAL, account: APP, replicas: 1, placement: west }\n\naccept"));
        assertThat(replicasOf("LOCAL")).singleElement().asString().startsWith("west_");
        assertThat(run("lab", "status").out()).doesNotContain("north_1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.11.17"})
    @Tag("long")
    void aMovedStreamSurvivesACrashOfItsNewClusterRightAfterThePlan(String version) throws Exception {
        change(startWithStreamToMove(version));
        assertThat(run("observe", topology).snapshot().servers())
                .as("the servers report what they have saved, so the plan assumes nothing")
                .map(server -> Objects.requireNonNull(server.live().meta()))
                .allMatch(view -> view.log() != null || view.isLogSaved());
        assertStreamSurvivesCrashOfWest();
    }

    @Test
    @Tag("long")
    void aResumedRunAwaitsThePersistenceOfAMoveOnServersThatReportNoLog() throws Exception {
        Files.writeString(Path.of(topology), startWithStreamToMove("2.9.25"));
        Path plan = home.resolve("plan.yaml");
        run("plan", topology, "-o", plan.toString());
        String id = PlanFiles.readId(plan);
        var builder = new ProcessBuilder("./stretchc", "apply", plan.toString(), "--approve", id)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("apply.out").toFile());
        builder.environment().put("STRETCHC_STATE", home.toString());
        Process first = builder.start();
        try {
            await().until(() -> Journal.ofPlan(plan).values("begin", "step").contains("await-meta-snapshot"));
        } finally {
            first.destroyForcibly().waitFor();
        }
        assertThat(Journal.ofPlan(plan).values("done", "step")).doesNotContain("await-meta-snapshot");
        assertThat(run("observe", topology).snapshot().servers())
                .map(server -> Objects.requireNonNull(server.live().meta()))
                .allMatch(view -> view.log() == null && !view.isLogSaved());

        run("apply", plan.toString(), "--approve", id);

        assertStreamSurvivesCrashOfWest();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.14.11"})
    @Tag("long")
    void aNewPlanAwaitsThePersistenceOfAnInterruptedMove(String version) throws Exception {
        interruptAfterMove(version);
        assertMoveIsUnconfirmed();

        change(Files.readString(Path.of(topology)));

        assertStreamSurvivesCrashOfWest();
        await().pollInSameThread().untilAsserted(() -> run("verify", topology));
        Reports.assertNothingPlanned(run("plan", topology));
    }

    @Test
    @Tag("long")
    void anInterruptedMoveIsNotTakenForSafe() throws Exception {
        interruptAfterMove("2.12.15");

        assertMoveIsUnconfirmed();
    }

    private void assertMoveIsUnconfirmed() throws IOException {
        assertThat(replicasOf("ORDERS")).containsExactly("west_1");
        run("plan", topology, "-o", home.resolve("next.yaml").toString());
        assertThat(home.resolve("next.yaml")).content().contains("await-meta-snapshot");
        CommandRun verified = stretchc("verify", topology);
        assertThat(verified.code()).isNotZero();
        assertThat(verified.out()).contains("IV207", "persisted");
    }

    private void interruptAfterMove(String version) throws Exception {
        Files.writeString(Path.of(topology), startWithStreamToMove(version));
        Path plan = home.resolve("plan.yaml");
        run("plan", topology, "-o", plan.toString());
        stretchc("apply", plan.toString(), "--approve", PlanFiles.readId(plan), "--pause-after", "await-APP-ORDERS");
    }

    /** Starts one server in each cluster, and returns the topology that moves their stream to the west. */
    private String startWithStreamToMove(String version) throws Exception {
        String small = example.replace("2.12.15", version)
                .replaceAll("(?m)^.*(name: \\w+_[23],|name: ORDERS_DR|name: EVENTS|sync_interval).*\n", "")
                .replace("replicas: 3", "replicas: 1");
        Files.writeString(Path.of(topology), small);
        run("lab", "up", topology, "--ports", FIRST_PORT);
        try (TestClient client = connectToFirstServer()) {
            client.connection().jetStream().publish("orders.new", new byte[1]);
        }
        return small.replace("placement: east }", "placement: west }");
    }

    private void assertStreamSurvivesCrashOfWest() throws Exception {
        run("lab", "kill", "WEST");
        run("lab", "start", "west");

        try (TestClient client = connectToFirstServer()) {
            JetStreamManagement streams = client.connection().jetStreamManagement();
            await().ignoreExceptions()
                    .until(() -> streams.getMessage("ORDERS", 1).getSubject().equals("orders.new"));
        }
        assertThat(replicasOf("ORDERS")).containsExactly("west_1");
    }

    private static TestClient connectToFirstServer() {
        return TestClient.connect(RealCluster.clientOptions("nats://127.0.0.1:" + FIRST_PORT)
                .userInfo("app", "stretch")
                .build());
    }

    @Test
    @Tag("long")
    void distantRegionsWithTlsArePartitionedAndHealed() throws Exception {
        NetworkAssumptions.assumeDistance();
        Path authority = home.resolve("authority").toAbsolutePath();
        // The lab takes the first free one of its networks.
        String addresses = IntStream.range(0, 16)
                .boxed()
                .flatMap(network -> IntStream.rangeClosed(1, 9).mapToObj(host -> "IP:10.213." + network + "." + host))
                .collect(Collectors.joining(","));
        Certificates.createAuthority(authority).issue("server", addresses, 365);
        Files.writeString(Path.of(topology), example + """
                tls:
                  gateway: { cert_file: %1$s/server.crt, key_file: %1$s/server.key, ca_file: %1$s/ca.crt }
                """.formatted(authority));

        run("lab", "up", topology, "--netns", "--delay", "40ms");
        assertThat(home.resolve("lab/WORLD/configuration/WORLD/servers/east_1.conf"))
                .content()
                .contains("cert_file");
        String ledger = load();

        run("lab", "partition", "EAST|west,south");
        await().pollInSameThread()
                .untilAsserted(() -> assertThat(stretchc("status", topology, "--format", "json")
                                .json()
                                .findValuesAsText("cut_off"))
                        .contains("true"));
        run("lab", "heal");
        await().pollInSameThread().untilAsserted(() -> run("verify", topology));

        assertNothingLost(ledger);
    }

    private String load() {
        String ledger = home.resolve("ledger.jsonl").toString();
        run("lab", "load", topology, "--for", "2s", "--rate", "100", "--streams", "r3,kv", "--ledger", ledger);
        return ledger;
    }

    private void assertNothingLost(String ledger) {
        CommandRun audit = run("lab", "audit", topology, "--ledger", ledger, "--format", "json");
        Reports.assertNoMessageLost(audit);
        assertThat(audit.out()).contains("LOAD_R3_EAST", "LOAD_R3_WEST", "LOAD_R3_SOUTH");
    }

    private void change(String text) throws IOException {
        Files.writeString(Path.of(topology), text);
        String plan =
                Files.createTempDirectory(home, "change").resolve("plan.yaml").toString();
        run("plan", topology, "-o", plan);
        run("apply", plan, "--approve", PlanFiles.readId(Path.of(plan)));
        Reports.assertNothingPlanned(run("plan", topology));
    }

    private List<String> replicasOf(String stream) throws IOException {
        return run("observe", topology).snapshot().stream("APP", stream).orElseThrow().members().stream()
                .map(Member::label)
                .toList();
    }

    /** Runs a command that must succeed. */
    @CanIgnoreReturnValue
    private CommandRun run(String... arguments) {
        CommandRun result = stretchc(arguments);
        assertThat(result.code()).as("%s%s", result.err(), result.out()).isZero();
        return result;
    }

    private CommandRun stretchc(String... arguments) {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.put("STRETCHC_STATE", home.toString());
        return CommandRun.run(environment, arguments);
    }
}
