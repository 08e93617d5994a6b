package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Subscription;
import io.stretchc.cli.Main;
import io.stretchc.recovery.codec.StagedPlanCodec;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.stages.StagedPlan;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One plan takes servers through the intermediate configurations that a change of their routes needs. */
final class IntermediateStagesIT {
    private static final int FIRST_PORT = 30_640;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String OLD_LOGIN = "authorization: { user: old, password: { env: OLD_ROUTE } }";
    private static final String NEW_LOGIN = "authorization: { user: new, password: { env: NEW_ROUTE } }";
    private static final String SEEDS = "mode: seeds, seeds_per_site: 1, ";
    private static final String TLS =
            "tls: { cluster: { cert_file: a/s.crt, key_file: a/s.key, ca_file: a/ca.crt } }\n";

    @Test
    @Tag("slow")
    void routesGetNewCredentialsAlthoughApplyIsKilled(@TempDir Path home) throws Exception {
        try (var cluster = start(home, "2.15.4", OLD_LOGIN)) {
            cluster.change(Map.of(OLD_LOGIN, NEW_LOGIN));
            assertThat(plan(cluster).stages()).hasSize(2);
            cluster.environment.remove("OLD_ROUTE");

            Map<String, List<ProcessHandle>> before = cluster.processes();
            cluster.environment.remove("NEW_ROUTE");
            assertThat(cluster.tryApply().err()).contains("NEW_ROUTE");
            assertThat(cluster.findRestarted(before)).isEmpty();
            cluster.environment.put("NEW_ROUTE", "link-Secret-2");

            Process apply = cluster.start(Main.class, cluster.applyArguments(), "killed.log");
            await().until(() -> !cluster.findRestarted(before).isEmpty());
            apply.destroyForcibly().waitFor();
            routePort(cluster, 3).assertRequires("C", "old", "link-Secret-1", "link-Secret-2");
            cluster.compile();
            applyWhileClientsWrite(cluster);
            for (int number = 1; number <= EditedCluster.SERVERS.size(); number++) {
                routePort(cluster, number).assertRequires("C", "new", "link-Secret-2", "link-Secret-1");
            }
            cluster.assertFilesHaveNoSecrets();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    @Tag("long")
    void seedRoutesGetNewCredentialsAddressesAndTlsAtOnce(String version, @TempDir Path home) throws Exception {
        try (var cluster = start(home, version, SEEDS + OLD_LOGIN)) {
            Certificates.createAuthority(cluster.file("a")).issue("s");
            var edits = new HashMap<>(newPorts());
            edits.putAll(Map.of(OLD_LOGIN, NEW_LOGIN, "accounts:", TLS + "accounts:"));
            cluster.change(edits);

            assertThat(plan(cluster).plans())
                    .map(Plan::title)
                    .hasSize(4)
                    .last()
                    .asString()
                    .containsIgnoringCase("reload");
            applyWhileClientsWrite(cluster);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.15.4"})
    @Tag("long")
    void routesMoveAndGetAndLoseTlsTogetherWithRestarts(String version, @TempDir Path home) throws Exception {
        try (var cluster = start(home, version, "mode: full_mesh")) {
            Certificates.createAuthority(cluster.file("a")).issue("s");
            var edits = new HashMap<>(newPorts());
            edits.put("accounts:", TLS + "accounts:");
            cluster.change(edits);
            assertThat(plan(cluster).stages()).hasSize(2);
            applyWhileClientsWrite(cluster);

            cluster.change(Map.of(TLS, "", "mode: full_mesh", OLD_LOGIN));
            assertThat(cluster.tryPlan().err()).contains("--from OLD");
            assertThat(plan(cluster, "--from", EditedCluster.PREVIOUS).stages()).hasSize(2);
            applyWhileClientsWrite(cluster);
        }
    }

    @Test
    @Tag("long")
    void seedRoutesLoseAndGetTheirCredentials(@TempDir Path home) throws Exception {
        try (var cluster = start(home, "2.12.15", SEEDS + OLD_LOGIN)) {
            cluster.change(Map.of(", " + OLD_LOGIN, ""));
            assertThat(plan(cluster).stages()).hasSize(3);
            applyWhileClientsWrite(cluster);

            cluster.change(Map.of("seeds_per_site: 1", "seeds_per_site: 1, " + NEW_LOGIN));
            assertThat(plan(cluster).stages()).hasSize(2);
            applyWhileClientsWrite(cluster);
            routePort(cluster, 3).assertRequires("C", "new", "link-Secret-2", "link-Secret-1");
        }
    }

    @Test
    @Tag("long")
    void aNewPlanContinuesAfterAStageWithANewPasswordInTheSameVariable(@TempDir Path home) throws Exception {
        try (var cluster = start(home, "2.15.4", OLD_LOGIN)) {
            cluster.environment.put("OLD_ROUTE", "link-Secret-3");
            StagedPlan plan = plan(cluster);
            String firstRestart = plan.plans().get(0).steps().stream()
                    .filter(step -> step.action().restartedServer() != null)
                    .findFirst()
                    .orElseThrow()
                    .id()
                    .text();
            cluster.tryApply("--pause-after", firstRestart);
            cluster.assertIntact();
            routePort(cluster, 1).assertRequires("C", "old", "link-Secret-3", "link-Secret-1");
            try (var files = Files.newDirectoryStream(cluster.file(""), Operator.PLAN + "*")) {
                for (Path file : files) {
                    Files.delete(file);
                }
            }

            cluster.compile();
            assertThat(plan(cluster).stages()).hasSize(2);
            applyWhileClientsWrite(cluster);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.15.4"})
    @Tag("long")
    void aNewAccountGetsItsImportsAndExportsWithoutARestart(String version, @TempDir Path home) throws Exception {
        try (var cluster = start(home, version, "mode: full_mesh");
                TestClient subscriber = cluster.connect("app", Operator.APP_PASSWORD)) {
            Subscription news = subscriber.connection().subscribe("news");
            Map<String, List<ProcessHandle>> before = cluster.processes();
            cluster.change(Map.of("  - { name: APP,", """
                      - name: NEW
                        users: [{ user: new, password: { env: NATS_APP_PASSWORD } }]
                        exports: [{ stream: news }]
                        imports: [{ service: LIVE, account: APP }]
                      - { name: APP, exports: [{ service: LIVE }], imports: [{ stream: news, account: NEW }],\
                    """));

            assertThat(plan(cluster, "--from", EditedCluster.PREVIOUS).stages()).hasSize(2);
            applyWhileClientsWrite(cluster);

            assertThat(cluster.findRestarted(before)).isEmpty();
            for (int number = 1; number <= EditedCluster.SERVERS.size(); number++) {
                try (var client =
                        TestClient.connect(RealCluster.clientOptions("nats://127.0.0.1:" + (FIRST_PORT + number))
                                .userInfo("new", Operator.APP_PASSWORD)
                                .build())) {
                    client.connection().publish("news", new byte[0]);
                    assertThat(client.connection()
                                    .request("LIVE", new byte[0], TIMEOUT)
                                    .getData())
                            .asString()
                            .contains("seq");
                    assertThat(news.nextMessage(TIMEOUT)).isNotNull();
                }
            }
        }
    }

    private static EditedCluster start(Path home, String version, String routes) throws IOException {
        var cluster = new EditedCluster(
                home,
                version,
                FIRST_PORT,
                text -> text.replace("name: C,", "name: C, routes: { " + routes + " },"),
                Map.of("OLD_ROUTE", "link-Secret-1", "OLD_ROUTE_ROUTES", oldUrls(routes.startsWith(SEEDS) ? 1 : 3)));
        cluster.environment.putAll(Map.of("OLD_ROUTE", "link-Secret-1", "NEW_ROUTE", "link-Secret-2"));
        cluster.createStream("LIVE", "\"num_replicas\":3");
        return cluster;
    }

    private static RoutePort routePort(EditedCluster cluster, int number) {
        return new RoutePort(cluster, "127.0.0.1", FIRST_PORT + 10 + number);
    }

    private static String oldUrls(int servers) {
        return IntStream.rangeClosed(1, servers)
                .mapToObj(number -> "\"nats://old:link-Secret-1@127.0.0.1:" + (FIRST_PORT + 10 + number) + "\"")
                .collect(Collectors.joining(", ", "[", "]"));
    }

    private static Map<String, String> newPorts() {
        var ports = new HashMap<String, String>();
        for (int number = 1; number <= EditedCluster.SERVERS.size(); number++) {
            ports.put("cluster: " + (FIRST_PORT + 10 + number), "cluster: " + (FIRST_PORT + 20 + number));
        }
        return ports;
    }

    private static StagedPlan plan(EditedCluster cluster, String... options) throws IOException {
        CommandRun run = cluster.tryPlan(options);
        assertThat(run.code()).as("%s", run).isZero();
        try (InputStream in = Files.newInputStream(cluster.file(Operator.PLAN))) {
            return StagedPlanCodec.read(in, 1 << 24).plan();
        }
    }

    /** Afterwards, every acknowledged message is there, the compiled files are the declared ones, and no plan follows. */
    private static void applyWhileClientsWrite(EditedCluster cluster) throws Exception {
        String compiled = Files.readString(cluster.file("out/C/servers/n1.conf"));
        var isDone = new AtomicBoolean();
        CompletableFuture<Long> lastSequence = CompletableFuture.supplyAsync(() -> {
            var last = new AtomicLong();
            await().forever().until(() -> {
                last.accumulateAndGet(
                        cluster.request("LIVE", "text").path("seq").asLong(), Math::max);
                return isDone.get();
            });
            return last.get();
        });
        try {
            cluster.apply();
        } finally {
            isDone.set(true);
        }
        long last = lastSequence.get();
        assertThat(last).isPositive();
        assertThat(cluster.api("STREAM.MSG.GET.LIVE", "{\"seq\":" + last + "}").has("message"))
                .isTrue();
        cluster.assertIntact();
        assertThat(cluster.file("out/C/servers/n1.conf")).hasContent(compiled);
        cluster.assertNoChanges();
    }
}
