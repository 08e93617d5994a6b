package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.api.StreamConfiguration;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.report.ClusterState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Observes a healthy cluster over slow and breaking links. What does not arrive must count as unknown, never as
 * missing.
 */
@Tag("long")
@Tag("heavy")
final class SlowLinkIT {
    private static final Map<String, String> SECRETS = Map.of("SLOW_PASSWORD", "secret");
    private static final int SERVER_PORT = 16370;
    private static final int LINK_PORT = 16379;

    @TempDir
    private Path home = Path.of("");

    private Path out = Path.of("");
    private @Nullable RealCluster cluster;

    /** The servers advertise the link's address, so that no connection bypasses it. */
    @BeforeEach
    void compile() throws Exception {
        out = CompiledTopologies.compileText("slow.yaml", """
                format: 1
                cluster: { name: SLOW, server_version: 2.12.15 }
                defaults:
                  listen: 127.0.0.1
                  host: 127.0.0.1
                  store_dir: "./{server}"
                  sync_interval: 2m
                  extra: { client_advertise: "127.0.0.1:16379" }
                sites:
                  - name: one
                    servers:
                      - { name: s_1, ports: { client: 16370, cluster: 16373 } }
                      - { name: s_2, ports: { client: 16371, cluster: 16374 } }
                      - { name: s_3, ports: { client: 16372, cluster: 16375 } }
                accounts:
                  - name: SYS
                    system: true
                    users: [{ user: sys, password: { env: SLOW_PASSWORD }, context: { name: slow-sys } }]
                  - name: APP
                    users: [{ user: app, password: { env: SLOW_PASSWORD }, context: { name: slow } }]
                accept:
                  - { code: NW201, reason: "Loopback." }
                """, home);
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private void boot(int streams, int padding) throws Exception {
        RealCluster booted = RealCluster.boot(Binaries.of("2.12.15"), out.resolve("SLOW"), home, SECRETS);
        cluster = booted;
        try (var view = SystemView.connect(RealCluster.clientOptions("nats://127.0.0.1:" + SERVER_PORT)
                        .userInfo("sys", "secret")
                        .ignoreDiscoveredServers()
                        .build());
                var user = TestClient.connect(RealCluster.clientOptions("nats://127.0.0.1:" + SERVER_PORT)
                        .userInfo("app", "secret")
                        .ignoreDiscoveredServers()
                        .build())) {
            booted.awaitMetaGroup(view, List.of("s_1", "s_2", "s_3"));
            var random = new Random(1);
            for (int i = 0; i < streams; i++) {
                var pad = new byte[padding];
                random.nextBytes(pad); // Random bytes cannot be compressed.
                user.connection()
                        .jetStreamManagement()
                        .addStream(StreamConfiguration.builder()
                                .name("S" + i)
                                .subjects("s." + i)
                                .replicas(3)
                                .metadata(Map.of("pad", Base64.getEncoder().encodeToString(pad)))
                                .build());
            }
        }
    }

    private CommandRun status(String format) {
        return CommandRun.run(
                SECRETS,
                "status",
                home.resolve("slow.yaml").toString(),
                "--server",
                "nats://127.0.0.1:" + LINK_PORT,
                "--format",
                format);
    }

    /** The responses, 3 MB in all, take longer than the client library waits for a pong. */
    @Test
    void statusWaitsForLargeResponsesOverASlowLink() throws Exception {
        boot(20, 50_000);
        try (var link = ThrottledLink.slow(LINK_PORT, SERVER_PORT, 3)) {
            await().atMost(Duration.ofSeconds(90)).untilAsserted(() -> {
                var metrics = new StatusMetrics(status("openmetrics"));
                assertThat(metrics.hasState(ClusterState.HEALTHY))
                        .as("%s", metrics)
                        .isTrue();
                assertThat(metrics.run().out()).contains("stretchc_streams{cluster=\"SLOW\"} 20");
            });
            assertThat(link.connections()).isPositive();
        }
    }

    /** Connections break like this with a low {@code max_pending}, or on an overloaded link. */
    @Test
    void aConnectionThatKeepsBreakingReportsNothingAsMissing() throws Exception {
        boot(10, 50_000);
        try (var link = ThrottledLink.breaking(LINK_PORT, SERVER_PORT, 200_000)) {
            var metrics = new StatusMetrics(status("openmetrics"));
            assertThat(metrics.hasState(ClusterState.UNCLEAR)).as("%s", metrics).isTrue();
            assertThat(metrics.count(ProblemKind.NO_REACHABLE_REPLICA)).isZero();
            assertThat(metrics.count(ProblemKind.SERVER_UNREACHABLE)).isZero();
            CommandRun status = status("text");
            assertThat(status.unwrappedOut())
                    .as(status.err())
                    .contains("`s_1`", "`s_2`", "`s_3`", "`max_pending`")
                    .doesNotContain("nats stream rm", "stretchc plan");
            for (String plan : List.of("converge", "home")) {
                CommandRun refused = CommandRun.run(
                        SECRETS,
                        "plan",
                        plan,
                        home.resolve("slow.yaml").toString(),
                        "--server",
                        "nats://127.0.0.1:" + LINK_PORT);
                assertThat(refused.code()).as(refused.toString()).isEqualTo(4);
            }
            assertThat(link.connections()).isGreaterThan(3);
        }
    }
}
