package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.driver.process.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two new clusters list one gateway URL each, at which nothing listens, and so each elects a meta leader. */
@Tag("slow")
final class SplitMetaGroupIT {
    /**
     * Later versions elect no first leader in a part of the meta group. With 2.10, one of two servers that start
     * together sometimes never receives the other's Raft messages.
     */
    private static final String VERSION = "2.11.17";

    private static final String PASSWORD = "stretch";

    /** The servers that {@code apply} starts do not have the variables of the test. */
    private static final String PASSWORD_HASH = "$2a$04$YKk85I5oo/jsVK6ieacyEumh39Afq0Cs5wx6J3YFkg0WHb52kUUVW";

    private static final String ACCEPT = "accept: [{ code: NW103, reason: this test needs the split }]\n";
    private static final String EAST = site("EAST", "e", 30871);
    private static final String WEST = site("WEST", "w", 30873);
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: %s, server_version: %s }
            defaults: { listen: 127.0.0.1, host: 127.0.0.1, store_dir: "%s/{server}" }
            lifecycle: { kind: process }
            sites: [%s]
            gateway: { clusters: [%s] }
            accounts:
              - name: SYS
                system: true
                users: [{ user: sys, password: { bcrypt: "%s" }, context: { name: sys, password_env: PW } }]
              - { name: APP }
            """;

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void stopServers() {
        Processes.killBelow(home);
    }

    @Test
    void oneTopologyIsRefusedAndItsSplitIsReported() throws Exception {
        String topology = topology("C", EAST + ", " + WEST, gatewayTo("EAST") + ", " + gatewayTo("WEST"));
        Files.writeString(home.resolve("t.yaml"), topology);
        assertThat(run("compile", "t.yaml", "--out", out()).code()).isEqualTo(4);
        assertThat(Path.of(out(), "C/servers")).doesNotExist();
        assertThat(run("plan", "t.yaml").code()).isEqualTo(4);

        compile("t.yaml", topology + ACCEPT);
        boot("C");
        awaitOwnLeader(30871);
        awaitOwnLeader(30873);

        assertThat(run("verify", "t.yaml").code()).isEqualTo(3);
        assertThat(run("verify", "t.yaml", "--allow-failover").code()).isEqualTo(3);
        assertThat(run("status", "t.yaml", "--exit-code").code()).isEqualTo(3);
    }

    @Test
    @Tag("long")
    void aFirstDeploymentApartFromTheClusterOfAnotherTopologyFails() throws Exception {
        compile("west.yaml", topology("WEST", WEST, gatewayTo("EAST")) + ACCEPT);
        compile("t.yaml", topology("EAST", EAST, gatewayTo("WEST")) + ACCEPT);
        boot("WEST");
        awaitOwnLeader(30873);
        assertThat(run("plan", "t.yaml", "-o", home.resolve("plan.yaml").toString())
                        .code())
                .isZero();

        CommandRun apply = run(
                "apply",
                "plan.yaml",
                "--yes",
                "--out",
                out(),
                "--topology",
                home.resolve("t.yaml").toString());

        assertThat(apply.code()).as("%s", apply).isEqualTo(3);
        assertThat(apply.toString()).contains("IV404");
        awaitOwnLeader(30871);
        assertThat(run("verify", "t.yaml").code()).isEqualTo(3);
        assertThat(run("status", "t.yaml", "--exit-code").code()).isEqualTo(3);
    }

    private static void awaitOwnLeader(int port) throws InterruptedException {
        try (var view = SystemView.connect(RealCluster.clientOptions("nats://127.0.0.1:" + port)
                .userInfo("sys", PASSWORD)
                .build())) {
            await().untilAsserted(() -> assertThat(view.metaLeaders())
                    .singleElement()
                    .satisfies(leader ->
                            assertThat(SystemView.currentPeers(leader)).hasSize(2)));
        }
    }

    private static String site(String cluster, String prefix, int port) {
        String server = "{ name: %s, ports: { client: %d, cluster: %d, gateway: %d } }";
        return "{ name: %s, cluster: %s, servers: [%s, %s] }"
                .formatted(
                        prefix,
                        cluster,
                        server.formatted(prefix + 1, port, port + 10, port + 20),
                        server.formatted(prefix + 2, port + 1, port + 11, port + 21));
    }

    private static String gatewayTo(String cluster) {
        return "{ name: %1$s, hosts: ['127.0.0.1:%2$d'], urls: ['nats://127.0.0.1:%2$d'] }"
                .formatted(cluster, cluster.equals("EAST") ? 30898 : 30899);
    }

    private String topology(String name, String sites, String gateways) {
        return TOPOLOGY.formatted(name, VERSION, home, sites, gateways, PASSWORD_HASH);
    }

    private void compile(String file, String topology) throws IOException {
        Files.writeString(home.resolve(file), topology);
        CommandRun compiled = run("compile", file, "--out", out());
        assertThat(compiled.code()).as("%s", compiled).isZero();
    }

    private void boot(String name) throws IOException {
        RealCluster.boot(Binaries.of(VERSION), Path.of(out(), name), home);
    }

    private String out() {
        return home.resolve("out").toString();
    }

    private CommandRun run(String command, String file, String... options) {
        var environment = new TreeMap<>(System.getenv());
        environment.putAll(
                Map.of("PW", PASSWORD, "STRETCHC_STATE", home.resolve("state").toString()));
        return CommandRun.run(
                environment,
                Stream.concat(Stream.of(command, home.resolve(file).toString()), Stream.of(options))
                        .toArray(String[]::new));
    }
}
