package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.status.ProblemKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two labs that gateways join into one supercluster. Each is observed separately while one is lost and returns. */
@Tag("long")
@Tag("super-clusters")
final class ConnectedLabsIT {
    private static final int FIRST_PORT = 28_200;

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void killServers() {
        TestProcesses.killAllUnder(home);
    }

    @Test
    void aLostGatewayClusterIsLeftAloneAndRejoins() throws IOException {
        String version = "2.15.4";
        String one = writeTopology("ONE", FIRST_PORT, "TWO", FIRST_PORT + 20, version);
        String two = writeTopology("TWO", FIRST_PORT + 20, "ONE", FIRST_PORT, version);
        runOk("lab", "up", one, "--no-wait"); // The first election needs votes from both clusters.
        runOk("lab", "up", two);
        runOk("lab", "up", one);

        for (String lab : List.of("ONE", "TWO")) {
            awaitHealthy(lab.equals("ONE") ? one : two, lab);
        }

        runOk("lab", "kill", "TWO", "--lab", "TWO");
        await().untilAsserted(() -> {
            JsonNode meta = status(one, "ONE").path("meta");
            assertThat(meta.path("live").asInt()).isEqualTo(3);
            assertThat(meta.path("size").asInt()).isEqualTo(6);
            var metrics = new StatusMetrics(stretchc("status", one, "--lab", "ONE", "--format", "openmetrics"));
            assertThat(metrics.count(ProblemKind.LINK_LOST)).isPositive();
            assertThat(stretchc("status", one, "--lab", "ONE").unwrappedOut())
                    .contains("`TWO`", "stretchc plan --lost ")
                    .doesNotContain("nats stream rm");
        });
        assertThat(stretchc("plan", one, "--lab", "ONE").code()).isEqualTo(4);

        runOk("lab", "start", "TWO", "--lab", "TWO");
        awaitHealthy(one, "ONE");
        awaitHealthy(two, "TWO");
    }

    /** Waits until the lab is healthy, has nothing to plan, and reports only its own stream. */
    private void awaitHealthy(String topology, String lab) {
        await().untilAsserted(() -> {
            JsonNode status = status(topology, lab);
            assertThat(status.path("cluster").asText()).isEqualTo(lab);
            assertThat(status.path("state").asText()).as("%s", status).isEqualTo("healthy");
            assertThat(Reports.reachableServers(status)).hasSize(3);
            assertThat(status.path("streams").asInt()).isEqualTo(1);
        });
        await().untilAsserted(() ->
                assertThat(stretchc("verify", topology, "--lab", lab).code()).isZero());
        Reports.assertNothingPlanned(stretchc("plan", topology, "--lab", lab));
    }

    private JsonNode status(String topology, String lab) {
        return stretchc("status", topology, "--lab", lab, "--format", "json").json();
    }

    private void runOk(String... arguments) {
        CommandRun run = stretchc(arguments);
        assertThat(run.code()).as(run.err()).isZero();
    }

    private CommandRun stretchc(String... arguments) {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.put("STRETCHC_STATE", home.toString());
        return CommandRun.run(environment, arguments);
    }

    private String writeTopology(String name, int firstPort, String other, int otherFirstPort, String version)
            throws IOException {
        var text = new StringBuilder("""
                format: 1
                cluster: { name: %s, domain: hub, server_version: %s }
                defaults: { host: 127.0.0.1 }
                gateway: { clusters: [{ name: %s, hosts: ["127.0.0.1:%d"] }] }
                accounts: [{ name: SYS, system: true }, { name: APP }]
                streams: [{ name: %s, account: APP, subjects: ["%s"], replicas: 3 }]
                sites:
                """.formatted(name, version, other, otherFirstPort + 3, name, name));
        for (int i = 1; i <= 3; i++) {
            int port = firstPort + 4 * i;
            text.append("""
                      - name: %1$s%2$d
                        servers: [{ name: %1$s_%2$d, ports: { client: %3$d, cluster: %4$d, gateway: %5$d } }]
                    """.formatted(name.toLowerCase(Locale.ROOT), i, port, port + 1, port - 1));
        }
        return Files.writeString(home.resolve(name + ".yaml"), text).toString();
    }
}
