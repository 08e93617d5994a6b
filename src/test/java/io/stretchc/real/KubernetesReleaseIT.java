package io.stretchc.real;

import static io.stretchc.real.KubernetesOperator.SITES;
import static io.stretchc.real.KubernetesOperator.namespaceOf;
import static io.stretchc.real.OnSystemdHosts.assertExit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stretchc.application.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Releases as teams have them: with values of their own, in one namespace, or with very many accounts. */
@Tag("long")
final class KubernetesReleaseIT extends OnKubernetes {
    private static final String NAMESPACE = namespaceOf("east");
    private static final String BOX_IMAGE = "nats-box:test";
    private static final String OWN_VALUES = """
            podTemplate:
              patch: [{ op: add, path: /spec/volumes/-, value: { name: own, secret: { secretName: own } } }]
            container:
              patch: [{ op: add, path: /volumeMounts/-, value: { name: own, mountPath: { $tplYaml: /etc/own } } }]
              merge: { envFrom: [{ secretRef: { name: own } }] }
            natsBox:
              container: { image: { fullImageName: "%s" }, env: { XDG_CONFIG_HOME: /tmp/config } }
            config: { jetstream: { fileStore: { pvc: { size: %s } } } }
            """;

    @Test
    void twoReleasesOfOneNamespaceKeepTheirOwnValuesAndShareABudget() throws Exception {
        assumeTrue(KubernetesCluster.OFFICIAL_CHART.isPresent(), "the minimal chart has no budget and no nats-box");
        boot("2.12.15");
        operator.edit("context: west, namespace: nats-west", "context: east, namespace: nats-east");
        operator.issueRouteCertificate(List.of("*.west-headless.nats-east.svc", "*.nats-east.svc"));
        cluster.addBoxImage(BOX_IMAGE);
        cluster.kubectl("--namespace=" + NAMESPACE, "create", "secret", "generic", "own", "--from-literal=OWN=value");
        installReleases("2Gi");
        operator.planAndApply();

        assertThat(cluster.runInPod(NAMESPACE, "west-0", "echo $OWN $(cat /etc/own/OWN)"))
                .isEqualTo("value value");
        assertThat(cluster.run(List.of("helm", "test", "east", "--namespace=" + NAMESPACE), ""))
                .contains("Succeeded");
        assertThat(settingOf("east", "east-0", "jetstream.config.max_storage")).isEqualTo("2147483648");
        assertExit(ExitCode.OK, operator.run("verify", Operator.TOPOLOGY));
        assertExit(ExitCode.OK, operator.run("drift", Operator.TOPOLOGY));

        growTheClaims();
        evictOnePodOfEachSite();
    }

    private void installReleases(String claimSize) throws IOException {
        Path own = Files.writeString(operator.file("pods.yaml"), OWN_VALUES.formatted(BOX_IMAGE, claimSize));
        assertExit(ExitCode.OK, operator.run("compile", Operator.TOPOLOGY, "--format", "helm"));
        for (String site : SITES) {
            cluster.installRelease(
                    site,
                    NAMESPACE,
                    own,
                    "--values=" + operator.file("out/PROD/helm/" + site + ".yaml"),
                    "--set=natsBox.enabled=true");
        }
    }

    private void growTheClaims() throws IOException {
        cluster.kubectl("--namespace=" + NAMESPACE, "delete", "statefulsets", "--all", "--cascade=orphan");
        installReleases("3Gi");

        operator.planAndApply("--target", "east-0");

        assertThat(settingOf("east", "east-0", "jetstream.config.max_storage")).isEqualTo("3221225472");
    }

    private void evictOnePodOfEachSite() {
        await().until(() -> cluster.kubectl(
                        "--namespace=" + NAMESPACE, "get", "pdb", "--output=jsonpath={..disruptionsAllowed}")
                .equals("1"));

        assertThat(evict("east-0")).contains("Success");
        assertThat(evict("west-0")).contains("disruption budget");
    }

    private String evict(String pod) {
        String path = "/api/v1/namespaces/" + NAMESPACE + "/pods/" + pod + "/eviction";
        return cluster.run(
                List.of("sh", "-c", "kubectl create --raw " + path + " --filename - 2>&1; true"),
                "{ \"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": { \"name\": \"" + pod
                        + "\" } }");
    }

    @Test
    void twoThousandAccountsAreChangedAndFailOver() throws Exception {
        boot("2.12.15");
        String account = """
                  - name: TENANT_%1$d
                    users:
                      - user: tenant-%1$d
                        password: { env: NATS_APP_PASSWORD }
                        permissions: { publish: { allow: ["tenant.%1$d.>", "events.%1$d.>"] }, subscribe: { allow: ["_INBOX.>"] } }
                """;
        operator.edit(
                "\naccounts:\n",
                IntStream.range(0, 2000)
                        .mapToObj(account::formatted)
                        .collect(Collectors.joining("", "\naccounts:\n", "")));
        deploy();

        List<String> pods = podIds();
        operator.edit("events.7.>", "events.seven.>");
        operator.planAndApply();
        assertThat(podIds()).as("the accounts are reloaded").isEqualTo(pods);
        operator.assertNoChanges();

        List<String> heldBySurvivor = writer.awaitReplicationTo("west-0");
        cluster.crash("east", NAMESPACE);
        writer.allowLossExceptOf(heldBySurvivor);
        operator.plan("--lost", "east");
        operator.apply("--attest-lost", "east", "--reason", "the test killed its servers");
        writer.awaitWrites();
        writer.assertNoAcknowledgedMessageIsLost();
    }

    @Test
    void passwordsAreRotatedWithTheirPreviousValues() throws Exception {
        boot("2.12.15");
        operator.environment.put(OrdersClient.NEXT_PASSWORD, Operator.NEW_APP_PASSWORD);
        deploy();
        SITES.forEach(site ->
                cluster.setPasswords(namespaceOf(site), Operator.NEW_ADMIN_PASSWORD, Operator.NEW_APP_PASSWORD));
        operator.useNewPasswords();
        assertThat(operator.tryPlan("--restart").err()).contains("NATS_ADMIN_PASSWORD_PREVIOUS");

        operator.environment.put("NATS_ADMIN_PASSWORD_PREVIOUS", Operator.ADMIN_PASSWORD);
        operator.environment.put("NATS_APP_PASSWORD_PREVIOUS", Operator.APP_PASSWORD);
        List<CompletableFuture<String>> logs = followLogsOfServers();
        operator.planAndApply("--restart");

        assertThat(logs)
                .map(CompletableFuture::join)
                .allSatisfy(log ->
                        assertThat(log).contains("Entering lame duck mode").doesNotContain("Closing existing clients"))
                .as("a server with clients")
                .anyMatch(log -> log.contains("Trapped \"interrupt\" signal"));
        operator.environment.keySet().removeIf(name -> name.endsWith("_PREVIOUS"));
        assertExit(ExitCode.OK, operator.run("verify", Operator.TOPOLOGY));
        writer.awaitWrites();
        writer.assertNoAcknowledgedMessageIsLost();
    }

    /** Each log is complete once the container of its server has ended. */
    private List<CompletableFuture<String>> followLogsOfServers() {
        var logs = new ArrayList<CompletableFuture<String>>();
        for (String site : SITES) {
            String namespace = "--namespace=" + namespaceOf(site);
            cluster.kubectl(namespace, "get", "pods", "--selector=app.kubernetes.io/component=nats", "--output=name")
                    .lines()
                    .forEach(pod -> logs.add(CompletableFuture.supplyAsync(
                            () -> cluster.kubectl(namespace, "logs", "--follow", "--container=nats", pod),
                            task -> new Thread(task).start())));
        }
        return logs;
    }
}
