package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command of the shipped boot unit, and {@code status}, while the larger of two sites is lost and returns. */
@Tag("failover")
final class FencingIT {
    private static final Path UNIT = Path.of("src/docs/examples/nats-boot@.service");
    private static final Map<String, String> ENVIRONMENT = Map.of("FENCING_PASSWORD", "a-secret");
    private static final List<String> US = List.of("us_1", "us_2", "us_3");
    private static final String SURVIVOR_URL = "nats://127.0.0.1:19501";

    /** The command that the advice for a split-brain names. */
    private static final String SALVAGE = "stretchc salvage";

    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: FENCE, server_version: "2.12.15", unique_tag: "unique:" }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "%s/{server}" }
            sites:
              - name: us
                dc: us
                servers:
                  - { name: us_1, ports: { client: 19511, cluster: 19531 } }
                  - { name: us_2, ports: { client: 19512, cluster: 19532 } }
                  - { name: us_3, ports: { client: 19513, cluster: 19533 } }
              - name: eu
                dc: eu
                servers:
                  - { name: eu_1, ports: { client: 19501, cluster: 19521 } }
                  - { name: eu_2, ports: { client: 19502, cluster: 19522 } }
                stand_ins:
                  - { for: us_1, ports: { client: 19503, cluster: 19523 } }
                  - { for: us_2, ports: { client: 19504, cluster: 19524 } }
                  - { for: us_3, ports: { client: 19505, cluster: 19525 } }
            accounts:
              - name: SYS
                system: true
                users: [{ user: admin, password: { env: FENCING_PASSWORD }, context: { name: admin } }]
              - name: APP
            """;

    @TempDir
    private Path home = Path.of("");

    @Test
    @Tag("long")
    void aLostSiteStaysStoppedAndIsReportedIfSomeoneStartsIt() throws Exception {
        Path compiled = compile(TOPOLOGY);
        try (var cluster = RealCluster.boot(Binaries.of("2.12.15"), compiled, home, ENVIRONMENT);
                var view = SystemView.connect(RealCluster.clientOptions(SURVIVOR_URL)
                        .userInfo("admin", "a-secret")
                        .build())) {
            cluster.awaitMetaGroup(view, List.of("eu_1", "eu_2", "us_1", "us_2", "us_3"));

            cluster.kill("us_1");
            await().untilAsserted(() -> assertBoot(0, "`us_1`", "servers/us_1.conf"));

            cluster.kill("us_2");
            cluster.kill("us_3");
            await().untilAsserted(() -> assertBoot(3, "`us_1`", "servers/us_1.conf"));

            cluster.start("stand-ins/us_2.conf");
            await().untilAsserted(() -> assertBoot(noRetryExitCode(), "`us_2`", "servers/us_1.conf"));

            cluster.start("stand-ins/us_1.conf");
            cluster.start("stand-ins/us_3.conf");
            cluster.awaitLeaderAmong(view, List.of("eu_1", "eu_2"));
            assertThat(assertBoot(noRetryExitCode(), "`us_1`", "servers/us_1.conf"))
                    .as("its own stand-in is the reason")
                    .doesNotContain("`us_2`", "`us_3`", "`eu_1`", "`eu_2`");

            await().untilAsserted(() ->
                    assertThat(run("plan", "-o", home + "/restore.yaml").code()).isZero());
            try (var lost =
                    RealCluster.boot(Binaries.of("2.12.15"), writePartitionedConfigs(compiled), home, ENVIRONMENT)) {
                assertThat(lost.names()).isEqualTo(US);
                assertSplitBrain();
            }

            cluster.kill("eu_2");
            cluster.kill("us_2");
            await().untilAsserted(() -> assertBoot(0, "`eu_2`", "servers/eu_2.conf"));
            await().untilAsserted(() -> assertBoot(0, "`us_2`", "stand-ins/us_2.conf"));
        }
        assertBoot(6, "`eu_1`", "servers/eu_1.conf");
    }

    @Test
    void aServerWithoutAStoreStartsOnlyIfTheTopologyOptsOut() throws IOException {
        compile(TOPOLOGY);
        assertBoot(noRetryExitCode(), home + "/us_1", "servers/us_1.conf");

        compile(TOPOLOGY.replace("name: FENCE,", "name: FENCE, fencing: false,"));
        assertBoot(0, "`fencing: false`", "servers/us_1.conf");
    }

    private void assertSplitBrain() {
        await().untilAsserted(() -> {
            JsonNode status =
                    SystemView.parseJson(run("status", "--format", "json").out());
            assertThat(status.path("state").asText()).isEqualTo("split");
            assertThat(Reports.texts(status.path("next"), "kind")).containsExactly("check_again");
            assertThat(status.path("split_brain").path("sides")).hasSize(2).allSatisfy(side -> {
                assertThat(side.path("meta_leader").isTextual()).isTrue();
                assertThat(side.path("servers")).hasSize(side.path("lost").asBoolean() ? 3 : 5);
            });
        });
        CommandRun status = run("status", "--exit-code", "--server", SURVIVOR_URL);
        assertThat(status.code()).isEqualTo(3);
        assertThat(status.unwrappedOut()).contains("`us_1`", "`127.0.0.1`", SALVAGE);
        assertThat(run("status", "--format", "openmetrics").out())
                .contains("stretchc_cluster_state{cluster=\"FENCE\",state=\"split\"} 1");

        CommandRun plan = run("plan", "--server", SURVIVOR_URL);
        assertThat(plan.code()).isEqualTo(4);
        assertThat(plan.err()).contains("`us_1`", SALVAGE);

        CommandRun apply =
                CommandRun.run(ENVIRONMENT, "apply", home + "/restore.yaml", "--dry-run", "--server", SURVIVOR_URL);
        assertThat(apply.code()).isEqualTo(4);
        assertThat(apply.err()).contains("`us_1`", SALVAGE);
    }

    /**
     * Writes configurations in which the servers of {@code us} have routes only to each other. Their client ports stay
     * the same.
     */
    private Path writePartitionedConfigs(Path compiled) throws IOException {
        Path apart = home.resolve("partitioned");
        Files.createDirectories(apart.resolve("servers"));
        Files.copy(compiled.resolve("accounts.conf"), apart.resolve("accounts.conf"));
        for (String server : US) {
            String file = "servers/" + server + ".conf";
            String config = Files.readString(compiled.resolve(file));
            Files.writeString(
                    apart.resolve(file), config.replace(":1953", ":1955").replace(":1952", ":1954"));
        }
        return apart;
    }

    /**
     * Runs the unit's command, with the files of this test in place of those in {@code /etc/nats}.
     *
     * @param named a value that the answer must name
     * @return the answer
     */
    private String assertBoot(int code, String named, String config) throws IOException {
        String[] arguments = Stream.of(readUnitSetting("ExecStart").split(" "))
                .dropWhile(word -> !word.equals("stretchc"))
                .skip(1)
                .map(word -> word.replace("/etc/nats/servers/%i.conf", home + "/out/FENCE/" + config))
                .map(word -> word.replace("/etc/nats", home.toString()))
                .toArray(String[]::new);
        CommandRun check = CommandRun.run(ENVIRONMENT, arguments);
        assertThat(check.out()).as(check.toString()).contains(named);
        assertThat(check.code()).as(check.toString()).isEqualTo(code);
        return check.out();
    }

    /** The exit code after which the unit stops retrying. */
    private static int noRetryExitCode() throws IOException {
        return Integer.parseInt(readUnitSetting("RestartPreventExitStatus"));
    }

    private static String readUnitSetting(String key) throws IOException {
        return Files.readAllLines(UNIT).stream()
                .filter(line -> line.startsWith(key + "="))
                .map(line -> line.substring(key.length() + 1))
                .findFirst()
                .orElseThrow();
    }

    private Path compile(String topology) throws IOException {
        return CompiledTopologies.compileText("topology.yaml", topology.formatted(home), home)
                .resolve("FENCE");
    }

    private CommandRun run(String command, String... options) {
        Stream<String> words = Stream.of(command, home.resolve("topology.yaml").toString());
        return CommandRun.run(
                ENVIRONMENT, Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    }
}
