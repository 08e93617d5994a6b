package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.real.KubernetesCluster.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shipped CronJob on a real Kubernetes, while a client writes. Only its image and its schedule are changed. */
@Tag("long")
final class BackupCronJobIT extends OnKubernetes {
    private static final String NAMESPACE = "backups";
    private static final String NODE = "10.82.0.1";
    private static final String PUSHGATEWAY = "http://" + NODE + ":9091/metrics";

    @Test
    void theCronJobUploadsABackupAndFeedsTheAlert(@TempDir Path work) throws Exception {
        boot("2.12.15");
        deploy();
        cluster.addImage("stretchc:test", BackupTools.install(work.resolve("root"), BackupTools.Restic.CONDA_FORGE));
        UnaryOperator<List<String>> node = command -> cluster.wrap(Network.INSIDE, command);
        Process pushgateway =
                operator.startWrapped(node.apply(BackupTools.command("pushgateway", NODE, "9091")), "pushgateway.log");
        try (var store = ObjectStore.start(work.resolve("s3"), NODE, node)) {
            Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);

            install(store);
            await().until(() -> kubectl("get", "jobs", "--output=jsonpath={..conditions[*].type}")
                    .matches(".*(Complete|Failed).*"));

            String log = kubectl("logs", "--selector=app.kubernetes.io/name=stretchc-backup", "--tail=-1");
            assertThat(kubectl("get", "pods", "--output=jsonpath={..status.phase}"))
                    .as(log)
                    .contains("Succeeded")
                    .doesNotContain("Failed");
            assertThat(log).doesNotContain("-Secret");
            String metrics = store.run("curl --silent --fail --noproxy '*' " + PUSHGATEWAY + " | grep stretchc_");
            assertThat(BackupTools.savedUntil(metrics, "ORDERS")).isAfterOrEqualTo(start);
            CommandRun check = operator.run("restore-stream", store.download().toString(), "--check");
            assertThat(check.code()).as("%s", check).isZero();
            assertThat(check.out()).contains("ORDERS");
        } finally {
            pushgateway.destroyForcibly().waitFor();
        }
    }

    private void install(ObjectStore store) throws IOException {
        cluster.kubectl("create", "namespace", NAMESPACE);
        kubectl("create", "configmap", "stretchc-topology", "--from-file=" + operator.file(Operator.TOPOLOGY));
        kubectl(
                "create",
                "configmap",
                "stretchc-backup",
                "--from-file=" + BackupTools.EXAMPLES.resolve("stretchc-backup.sh"));
        createSecret(
                "stretchc-environment",
                Map.of("NATS_ADMIN_PASSWORD", Operator.ADMIN_PASSWORD, "NATS_APP_PASSWORD", Operator.APP_PASSWORD));
        Map<String, String> variables = store.variables();
        variables.put("PUSHGATEWAY_URL", PUSHGATEWAY + "/job/stretchc-backup/instance/prod");
        createSecret("stretchc-backup", variables);
        cluster.apply(
                NAMESPACE,
                Files.readString(BackupTools.EXAMPLES.resolve("stretchc-backup.yaml"))
                        .replace("registry.example.net/stretchc:latest", "stretchc:test"));
        cluster.grantVolume(NAMESPACE, "stretchc-backup", 65534);
        kubectl("patch", "cronjob", "stretchc-backup", "--patch={\"spec\": {\"schedule\": \"* * * * *\"}}");
    }

    private void createSecret(String name, Map<String, String> variables) {
        cluster.saveSecret(
                NAMESPACE,
                name,
                variables.entrySet().stream()
                        .map(entry -> "--from-literal=" + entry)
                        .toList());
    }

    @CanIgnoreReturnValue
    private String kubectl(String... arguments) {
        return cluster.run(SystemdHosts.concat(List.of("kubectl", "--namespace=" + NAMESPACE), List.of(arguments)), "");
    }
}
