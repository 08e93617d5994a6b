package io.stretchc.real;

import static io.stretchc.real.KubernetesOperator.namespaceOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.real.KubernetesCluster.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test of the Kubernetes driver a new Kubernetes, and removes it afterwards. */
@Timeout(value = 25, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init") // a test boots the cluster before it uses these fields
@Tag("root")
@Tag("kubernetes")
abstract class OnKubernetes {
    @TempDir
    private Path home = Path.of("");

    KubernetesCluster cluster;
    KubernetesOperator operator;
    OrdersWriter writer;

    void boot(String version) throws IOException, InterruptedException {
        cluster = KubernetesCluster.create(home.resolve("kubernetes"));
        operator = new KubernetesOperator(cluster, home.resolve("operator"), version);
    }

    /** Installs both releases, starts their servers, and starts a client that keeps writing. */
    void deploy() throws IOException {
        operator.syncReleases(KubernetesOperator.SITES);
        assertThat(operator.planAndApply().scenario().isFirstDeployment()).isTrue();
        startWriter();
    }

    void startWriter() throws IOException {
        writer = new OrdersWriter(operator, KubernetesOperator.HOSTS, command -> cluster.wrap(Network.INSIDE, command));
        writer.awaitWrites();
    }

    /** Returns the ids of all pods, which change with each restart. */
    List<String> podIds() {
        return cluster.kubectl(
                        "get", "pods", "--all-namespaces", "--no-headers", "--output=custom-columns=ID:metadata.uid")
                .lines()
                .toList();
    }

    boolean runsServer(String site, String pod) {
        return cluster.runInPod(namespaceOf(site), pod, "cat /proc/1/comm").equals("nats-server");
    }

    /** Returns a field of a server's {@code /varz}. */
    String settingOf(String site, String pod, String name) {
        String url = "http://" + KubernetesOperator.hostOf(pod, site) + ":8222/varz";
        return cluster.run(
                List.of("sh", "-c", "curl --silent --noproxy '*' " + url + " | jq --raw-output ." + name), "");
    }

    @AfterEach
    void saveLogsAndDestroyCluster() throws IOException {
        if (writer != null) {
            writer.close();
        }
        if (cluster != null) {
            try (KubernetesCluster destroyed = cluster) {
                Files.writeString(
                        Files.createDirectories(Operator.TRANSCRIPTS).resolve(home.getFileName() + ".log"),
                        destroyed.kubectl("get", "pods", "--all-namespaces") + "\n" + destroyed.readServerLogs());
            }
        }
    }
}
