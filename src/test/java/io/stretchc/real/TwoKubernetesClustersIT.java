package io.stretchc.real;

import static io.stretchc.real.KubernetesOperator.namespaceOf;
import static io.stretchc.real.OnSystemdHosts.assertExit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.application.session.ExitCode;
import io.stretchc.platform.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each site is a Kubernetes cluster of its own. They share no DNS and no pod network: each pod has a Service with an
 * external address, as in the manual.
 */
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init") // the test sets the fields before the steps that use them
@Tag("root")
@Tag("heavy")
final class TwoKubernetesClustersIT {
    private static final String VERSION = "2.12.15";
    private static final List<String> SITES = KubernetesOperator.SITES;
    private static final List<Integer> ORDINALS = List.of(0, 1, 2);
    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: { name: %1$s-external }
            spec:
              externalIPs: [%2$s]
              publishNotReadyAddresses: true
              selector: { statefulset.kubernetes.io/pod-name: %1$s }
              ports: [{ name: nats, port: 4222 }, { name: cluster, port: 6222 }, { name: losses, port: 6229 }]
            """;

    @TempDir
    private Path home = Path.of("");

    private final String network = "stretchc-wan-" + ProcessHandle.current().pid();
    private final List<KubernetesCluster> clusters = new ArrayList<>();
    private final List<String> addresses = new ArrayList<>();
    private Operator operator;
    private OrdersWriter writer;

    @Test
    void aWholeClusterIsLostReturnsAndIsRebuilt() throws Exception {
        createClusters();
        installReleases();
        assertThat(operator.planAndApply().scenario().isFirstDeployment()).isTrue();
        writer = new OrdersWriter(operator, addresses, operator::onOperatorMachine);
        writer.awaitWrites();

        operator.edit("max_connections: 10000", "max_connections: 5000");
        operator.planAndApply("--restart");
        operator.assertNoChanges();

        KubernetesCluster east = clusters.get(0);
        List<String> heldBySurvivor = writer.awaitReplicationTo("west-0");
        east.cutPower();
        writer.allowLossExceptOf(heldBySurvivor);
        operator.plan("--lost", "east");
        assertThat(operator.apply("--attest-lost", "east", "--reason", "the test cut its power")
                        .err())
                .contains("has not fenced the lost servers `east-0`");
        writer.awaitWrites();

        east.start();
        awaitWaitingPods(east, "another site does not answer");
        east.connect(network);
        awaitWaitingPods(east, "This server was declared lost");

        operator.planAndApply();
        for (int ordinal : ORDINALS) {
            operator.edit("{ name: east-" + ordinal + ",", "{ name: east-" + ordinal + ", generation: 1,");
        }
        assertExit(ExitCode.OK, operator.run("verify", Operator.TOPOLOGY));
        writer.awaitWrites();
        writer.awaitReplicationTo("east-0.1");
        writer.assertNoAcknowledgedMessageIsLost();
    }

    private void createClusters() throws IOException {
        for (String site : SITES) {
            KubernetesCluster cluster = KubernetesCluster.create(home.resolve(site), clusters.size() + 1);
            clusters.add(cluster);
            cluster.addImage(VERSION);
            cluster.connect(network);
            cluster.createSite(namespaceOf(site));
        }
        operator = new Operator(home.resolve("operator")) {
            @Override
            List<String> onOperatorMachine(List<String> command) {
                return clusters.get(1).wrap(network, command);
            }
        };
        var kubeconfigs = new StringJoiner(":");
        for (int index = 0; index < SITES.size(); index++) {
            String name = "\"" + SITES.get(index) + "\"";
            String text = Files.readString(clusters.get(index).kubeconfig())
                    .replace("127.0.0.1", "10.84.0." + (index + 1))
                    .replace("\"admin\"", name)
                    .replace("\"local\"", name);
            kubeconfigs.add(
                    Files.writeString(home.resolve("kubeconfig-" + index), text).toString());
        }
        operator.environment.put("KUBECONFIG", kubeconfigs.toString());
    }

    private void installReleases() throws IOException, InterruptedException {
        Files.copy(Path.of("src/docs/examples/kubernetes.yaml"), operator.file(Operator.TOPOLOGY));
        var names = new StringJoiner(",");
        for (int index = 0; index < SITES.size(); index++) {
            String site = SITES.get(index);
            for (int ordinal : ORDINALS) {
                String server = site + "-" + ordinal;
                String standIn = SITES.get(1 - index) + "-" + ordinal;
                String address = expose(index, server, 10 + ordinal);
                String standInAddress = expose(index, standIn + "-stand-in-0", 20 + ordinal);
                operator.edit("{ name: " + server + ",", "{ name: " + server + ", host: " + address + ",");
                operator.edit("{ for: " + standIn + " }", "{ for: " + standIn + ", host: " + standInAddress + " }");
                addresses.add(address);
                names.add("IP:" + address).add("IP:" + standInAddress);
            }
        }
        Certificates authority = Certificates.createAuthority(home.resolve("authority"));
        authority.issue("tls", names.toString(), 90);
        assertExit(ExitCode.OK, operator.run("compile", Operator.TOPOLOGY, "--format", "helm"));
        for (int index = 0; index < SITES.size(); index++) {
            String site = SITES.get(index);
            clusters.get(index).setCertificate(namespaceOf(site), authority);
            clusters.get(index)
                    .installRelease(site, namespaceOf(site), operator.file("out/PROD/helm/" + site + ".yaml"));
        }
    }

    /** Creates the Service of a pod, and returns its address. */
    private String expose(int cluster, String pod, int number) {
        String address = "10.90.%d.%d".formatted(cluster + 1, number);
        clusters.get(cluster).apply(namespaceOf(SITES.get(cluster)), SERVICE.formatted(pod, address));
        return address;
    }

    private static void awaitWaitingPods(KubernetesCluster east, String reason) {
        for (int ordinal : ORDINALS) {
            String pod = "east-" + ordinal;
            // Until the node has restarted the container, it has no log, or the one from before.
            String readLog = "kubectl --namespace=nats-east logs " + pod + " --container=nats --tail=1; true";
            await().untilAsserted(() ->
                    assertThat(east.run(List.of("sh", "-c", readLog), "")).contains(reason));
            assertThat(east.runInPod(namespaceOf("east"), pod, "cat /proc/[0-9]*/comm"))
                    .doesNotContain("nats-server");
        }
    }

    @AfterEach
    void saveLogsAndDestroyClusters() throws IOException {
        if (writer != null) {
            writer.close();
        }
        var logs = new StringBuilder();
        for (KubernetesCluster cluster : clusters) {
            try (cluster) {
                logs.append(cluster.readServerLogs());
            }
        }
        var unused = ProcessRunner.run(Duration.ofMinutes(1), "ip", "netns", "delete", network);
        Files.writeString(Files.createDirectories(Operator.TRANSCRIPTS).resolve(home.getFileName() + ".log"), logs);
    }
}
