package io.stretchc.real;

import static io.stretchc.real.KubernetesOperator.hostOf;
import static io.stretchc.real.KubernetesOperator.namespaceOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.real.KubernetesCluster.Network;
import io.stretchc.recovery.plan.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The manual's example of a super-cluster on Kubernetes, with TLS and passwords on routes and gateways. The client connects
 * only to west, which never has its stream, so every message crosses a gateway.
 */
@Tag("long")
@Tag("super-clusters")
final class KubernetesSuperClusterIT extends OnKubernetes {
    private static final List<String> SITES = List.of("east", "west", "south");
    private static final List<String> ALL_SITES = List.of("east", "west", "south", "north");
    private static final String FIRST_VERSION = "2.15.3";
    private static final String VERSION = "2.15.4";
    private static final List<Integer> ORDINALS = List.of(0, 1, 2);
    private static final String LOAD_BALANCER = "south-gateway.nats-south.svc:7222";

    /** As in the manual, except for its type. */
    private static final String GATEWAY_SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: { name: south-gateway }
            spec:
              publishNotReadyAddresses: true
              selector: %s
              ports: [{ name: gateway, port: 7222 }, { name: losses, port: 6229 }]
            """;

    @Test
    void threeClustersAreDeployedAndChangedLostReplacedAndUpgraded() throws Exception {
        prepareExample();
        putSouthBehindLoadBalancer();
        deployExample();
        changeLimitAndNameWithoutRestart();
        loseEastAndLetItReturn();
        retireEast();
        addNorth();
        upgrade();

        writer.awaitWrites();
        writer.assertNoAcknowledgedMessageIsLost();
        CommandRun verify = operator.run("verify", Operator.TOPOLOGY);
        assertThat(verify.code()).as("%s", verify).isZero();
        operator.assertNoChanges();
        operator.assertFilesHaveNoSecrets();
    }

    private void prepareExample() throws IOException, InterruptedException {
        boot(FIRST_VERSION);
        operator.createSite("south");
        operator.createSite("north");
        Files.writeString(
                operator.file(Operator.TOPOLOGY),
                Files.readString(Path.of("src/docs/examples/kubernetes-super-cluster.yaml")));
        operator.edit(VERSION, FIRST_VERSION);
        operator.environment.put("ROUTE_PASSWORD", "route/link-Secret@1");
        operator.environment.put("GATEWAY_PASSWORD", "gateway-link-Secret");
        List<String> variables = Stream.of(
                        "NATS_ADMIN_PASSWORD", "NATS_APP_PASSWORD", "ROUTE_PASSWORD", "GATEWAY_PASSWORD")
                .map(name -> "--from-literal=" + name + "=" + operator.environment.get(name))
                .toList();
        var authority = new Certificates(operator.file("route-authority"));
        authority.issue(
                "tls",
                ALL_SITES.stream()
                        .map(site -> "DNS:" + hostOf("*", site) + ",DNS:*." + namespaceOf(site) + ".svc")
                        .collect(Collectors.joining(",")),
                90);
        for (String site : ALL_SITES) {
            cluster.saveSecret(namespaceOf(site), site + "-variables", variables);
            cluster.setCertificate(namespaceOf(site), site + "-files", authority);
        }
    }

    private void putSouthBehindLoadBalancer() throws IOException {
        String selector = KubernetesCluster.OFFICIAL_CHART.isPresent()
                ? "{ app.kubernetes.io/instance: south, app.kubernetes.io/component: nats }"
                : "{ release: south }";
        cluster.apply(namespaceOf("south"), GATEWAY_SERVICE.formatted(selector));
        operator.edit(
                "\ngateway:\n", "\ngateway:\n  clusters: [{ name: SOUTH, hosts: [\"" + LOAD_BALANCER + "\"] }]\n");
        operator.edit(
                "    cluster: SOUTH\n",
                "    cluster: SOUTH\n    defaults: { extra: { gateway: { advertise: \"" + LOAD_BALANCER + "\" } } }\n");
    }

    private void deployExample() throws IOException {
        operator.syncReleases(SITES, "out/WORLD/helm/SITE.yaml");
        SITES.forEach(site -> cluster.awaitRunningPods(namespaceOf(site), ORDINALS.size()));
        assertThat(operator.planAndApply().scenario().isFirstDeployment()).isTrue();
        List<String> west = ORDINALS.stream()
                .map(ordinal -> hostOf("west-" + ordinal, "west"))
                .toList();
        writer = new OrdersWriter(operator, west, command -> cluster.wrap(Network.INSIDE, command));
        writer.awaitWrites();
        assertThat(serversOfOrders()).containsExactlyInAnyOrder("east-0", "east-1", "east-2");
        assertThat(SITES)
                .allSatisfy(site -> assertThat(settingOf(site, site + "-1", "cluster.name"))
                        .isEqualTo(site.toUpperCase(Locale.ROOT)));
        assertThat(settingOf("west", "west-0", "gateway.gateways[].urls[]"))
                .contains(LOAD_BALANCER)
                .doesNotContain("south-0");
    }

    /** A merge of topologies also gives running releases a new {@code cluster.name}. */
    private void changeLimitAndNameWithoutRestart() throws IOException {
        List<String> pods = podIds();
        operator.edit("max_connections: 10000", "max_connections: 5000");
        operator.edit("name: WORLD", "name: GLOBE");
        operator.syncReleases(SITES, "out/GLOBE/helm/SITE.yaml");
        operator.planAndApply();

        assertThat(podIds()).isEqualTo(pods);
        assertThat(SITES)
                .allMatch(
                        site -> settingOf(site, site + "-2", "max_connections").equals("5000"));
        writer.awaitWrites();
        writer.assertNoAcknowledgedMessageIsLost();
    }

    /** East has the only replicas of the stream, and no plan can reach its API until it returns. */
    private void loseEastAndLetItReturn() throws IOException {
        cluster.crash("east", namespaceOf("east"));
        operator.cutOffApi("east");
        operator.plan("--lost", "east");
        operator.apply("--attest-lost", "east", "--reason", "the test killed its servers");

        operator.syncReleases(List.of("east"), "out/GLOBE/helm/SITE.yaml");
        awaitEastRefusingToStart();
        operator.reconnectApi("east");
        cluster.isolate(namespaceOf("east"));
        assertThat(operator.plan().steps())
                .as("behind a partition")
                .noneMatch(step -> step.action().startedServer() != null);
        cluster.endIsolation();

        assertThat(operator.planAndApply().scenario()).isInstanceOf(Scenario.Return.class);
        writer.awaitWrites();
    }

    private void awaitEastRefusingToStart() {
        cluster.awaitRunningPods(namespaceOf("east"), ORDINALS.size());
        for (int ordinal : ORDINALS) {
            String pod = "east-" + ordinal;
            await().untilAsserted(() -> assertThat(cluster.kubectl("--namespace=" + namespaceOf("east"), "logs", pod))
                    .contains("This server was declared lost"));
            assertThat(runsServer("east", pod)).isFalse();
        }
    }

    private void retireEast() throws IOException {
        operator.edit("{ name: home, cluster: EAST }", "{ name: home, cluster: SOUTH }");
        operator.edit("""
                  - name: east
                    cluster: EAST
                    servers: [{ name: east-0 }, { name: east-1 }, { name: east-2 }]
                """, "");
        operator.edit("    east: { context: east, namespace: nats-east }\n", "");
        operator.planAndApply();

        assertThat(ORDINALS).noneMatch(ordinal -> runsServer("east", "east-" + ordinal));
        assertThat(serversOfOrders()).containsExactlyInAnyOrder("south-0", "south-1", "south-2");
    }

    private void addNorth() throws IOException {
        operator.edit("  - name: west\n", """
                  - name: north
                    cluster: NORTH
                    servers: [{ name: north-0 }]
                  - name: west
                """);
        operator.edit(
                "    west: { context", "    north: { context: north, namespace: nats-north }\n    west: { context");
        operator.syncReleases(List.of("north"), "out/GLOBE/helm/SITE.yaml");
        cluster.awaitRunningPods(namespaceOf("north"), 1);
        operator.planAndApply();

        assertThat(settingOf("north", "north-0", "cluster.name")).isEqualTo("NORTH");
        assertThat(settingOf("north", "north-0", "jetstream.meta.cluster_size")).isEqualTo("7");
        writer.awaitWrites();
    }

    private void upgrade() throws IOException {
        cluster.addImage(VERSION);
        operator.edit(FIRST_VERSION, VERSION);
        operator.syncReleases(List.of("north", "west", "south"), "out/GLOBE/helm/SITE.yaml");
        operator.planAndApply();

        assertThat(operator.observe().servers())
                .hasSize(7)
                .allMatch(server -> server.version().toString().equals(VERSION));
    }

    private List<String> serversOfOrders() throws IOException {
        return operator.observe().stream("APP", "ORDERS").orElseThrow().live().replicas().stream()
                .map(replica -> replica.server().text())
                .toList();
    }
}
