package io.stretchc.real;

import static io.stretchc.real.KubernetesOperator.SITES;
import static io.stretchc.real.KubernetesOperator.namespaceOf;
import static io.stretchc.real.OnSystemdHosts.assertExit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.Main;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.ShellWord;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The plans and refusals of the Kubernetes driver that {@link KubernetesLifecycleIT} does not cover. */
@Tag("long")
final class KubernetesOperationsIT extends OnKubernetes {
    @Test
    void clusterIsChangedUpgradedAndDrained() throws Exception {
        boot("2.12.8");
        deploy();

        refuseAStreamChangeThatNackWouldUndo();
        refuseARestartOfAReleaseThatRollsByItself();
        rollBackAConfigurationThatCannotStart();
        addAServer();
        upgrade("2.12.8", "2.12.15");
        drainAndReturn();

        writer.awaitWrites();
        writer.assertNoAcknowledgedMessageIsLost();
        operator.assertFilesHaveNoSecrets();
    }

    @Test
    void siteThatIsDownForAWhileRejoinsWithItsData() throws Exception {
        boot("2.10.27");
        operator.useArbitersInsteadOfStandIns();
        deploy();
        List<String> heldBySurvivor = writer.awaitReplicationTo("west-0");
        cluster.crash("east", namespaceOf("east"));
        writer.allowLossExceptOf(heldBySurvivor);

        operator.plan("--unavailable", "east");
        operator.apply("--attest-lost", "east", "--reason", "the test killed its servers");
        assertThat(podIds()).as("west and its arbiter").hasSize(4);
        operator.syncReleases(List.of("east"));
        cluster.awaitRunningPods(namespaceOf("east"), 3);
        operator.planAndApply();

        assertThat(podIds()).as("the arbiter is gone").hasSize(6);
        writer.awaitWrites();
        writer.assertNoAcknowledgedMessageIsLost();
    }

    /** 2.10 reports no digest, and may have loaded the edit. */
    @Test
    void anEditOfTheSecretThatWasUndoneNeedsAReload() throws Exception {
        boot("2.10.27");
        operator.useArbitersInsteadOfStandIns();
        deploy();
        operator.assertNoChanges();

        patchSecretOfWest("""
                [{"op":"copy","from":"/data/west-2.conf","path":"/data/saved"},
                 {"op":"copy","from":"/data/west-1.conf","path":"/data/west-2.conf"}]""");
        patchSecretOfWest("""
                [{"op":"move","from":"/data/saved","path":"/data/west-2.conf"}]""");

        CommandRun drift = operator.run("drift", Operator.TOPOLOGY);
        assertExit(ExitCode.DIFFERENT, drift);
        assertThat(drift.out()).contains("west-2", "modified since");
        operator.planAndApply();
        operator.assertNoChanges();
    }

    private void patchSecretOfWest(String patch) {
        cluster.kubectl(
                "--namespace=" + namespaceOf("west"),
                "patch",
                "secret",
                "prod-west-servers",
                "--type=json",
                "--patch=" + patch);
    }

    private void refuseAStreamChangeThatNackWouldUndo() throws IOException {
        var nack = new DeclaredNack(cluster);
        operator.edit("replicas: 3, placement: ha1", "replicas: 3, placement: ha1, max_age: 24h");
        operator.plan();

        nack.pauseAsRefusalSays(operator);
        operator.apply();
        nack.remove();
    }

    private void refuseARestartOfAReleaseThatRollsByItself() throws IOException {
        setUpdateStrategy("{ \"type\": \"RollingUpdate\" }");
        operator.plan("--restart", "--target", "west-1");

        CommandRun refused = operator.tryApply();

        assertExit(ExitCode.REFUSED, refused);
        assertThat(refused.err()).contains("OnDelete");
        operator.syncReleases(List.of("west"));
    }

    private void setUpdateStrategy(String strategy) {
        cluster.kubectl(
                "--namespace=" + namespaceOf("west"),
                "patch",
                "statefulset",
                "west",
                "--patch={ \"spec\": { \"updateStrategy\": " + strategy + " } }");
    }

    /** The pod has no such address, which `nats-server -t` cannot know. */
    private void rollBackAConfigurationThatCannotStart() throws IOException {
        String broken = "{ name: west-2, listen: 192.0.2.1,";
        operator.edit("{ name: west-2,", broken);
        operator.plan();

        CommandRun apply = operator.tryApply();

        assertExit(ExitCode.STOPPED, apply);
        assertThat(apply.err()).as("the server's log").contains("192.0.2.1:");
        assertThat(settingOf("west", "west-2", "server_name")).isEqualTo("west-2");
        operator.edit(broken, "{ name: west-2,");
    }

    private void addAServer() throws IOException {
        operator.edit("      - { name: west-0,", "      - { name: west-3 }\n      - { name: west-0,");
        operator.syncReleases(List.of("west"));
        cluster.awaitRunningPods(namespaceOf("west"), 4);
        operator.planAndApply();
        assertThat(settingOf("west", "west-3", "jetstream.meta.cluster_size")).isEqualTo("7");
    }

    private void upgrade(String from, String to) throws IOException {
        cluster.addImage(to);
        operator.edit(from, to);
        operator.plan("--upgrade-to", to);
        CommandRun refused = operator.tryApply();
        assertExit(ExitCode.REFUSED, refused);
        assertThat(refused.err()).contains("container.image.tag=" + to + "-alpine");

        List<String> pods = podIds();
        operator.syncReleases(SITES);
        assertThat(podIds()).as("Helm restarts nothing").isEqualTo(pods);
        operator.planAndApply("--upgrade-to", to);

        assertThat(settingOf("east", "east-0", "version")).isEqualTo(to);
        operator.assertNoChanges();
    }

    private void drainAndReturn() throws IOException {
        operator.planAndApply("--drain", "west-0");
        assertThat(settingOf("west", "west-0", "tags")).contains("!jetstream");
        assertExit(ExitCode.OK, operator.run("ok-to-stop", "west-0", Operator.TOPOLOGY));
        operator.planAndApply();
        assertThat(settingOf("west", "west-0", "tags")).doesNotContain("!jetstream");
    }

    @Test
    void runningReleaseIsAdoptedWithOneRestartAndThenOperatedFromAJob() throws Exception {
        assumeTrue(
                KubernetesCluster.OFFICIAL_CHART.isPresent(), "only the official chart has a configuration of its own");
        boot("2.12.15");
        String namespace = namespaceOf("east");
        Path ownValues = Files.writeString(operator.file("values.yaml"), """
                container:
                  image: { tag: 2.12.15-alpine }
                  merge: { envFrom: [{ secretRef: { name: prod-variables } }] }
                reloader: { enabled: false }
                config:
                  cluster: { enabled: true, merge: { name: PROD } }
                  jetstream: { enabled: true }
                  merge:
                    system_account: SYS
                    accounts:
                      SYS: { users: [{ user: admin, password: << $NATS_ADMIN_PASSWORD >> }] }
                      APP: { jetstream: enabled, users: [{ user: app, password: << $NATS_APP_PASSWORD >> }] }
                """);
        cluster.installRelease("east", namespace, ownValues, "--set=fullnameOverride=east", "--wait");
        Files.writeString(operator.file(Operator.TOPOLOGY), """
                format: 1
                cluster: { name: PROD, server_version: "2.12.15" }
                sites: [{ name: east, servers: [{ name: east-0 }, { name: east-1 }, { name: east-2 }] }]
                accounts:
                  - { name: SYS, system: true, users: [{ user: admin, password: { env: NATS_ADMIN_PASSWORD } }] }
                  - { name: APP, users: [{ user: app, password: { env: NATS_APP_PASSWORD } }] }
                streams: [{ name: ORDERS, account: APP, subjects: ["orders.>"], replicas: 3 }]
                lifecycle: { kind: kubernetes, sites: { east: { namespace: nats-east } } }
                """);
        List<String> pods = podIds();

        assertExit(ExitCode.OK, operator.run("compile", Operator.TOPOLOGY, "--format", "helm"));
        cluster.installRelease("east", namespace, ownValues, "--values=" + operator.file("out/PROD/helm/east.yaml"));
        assertThat(podIds()).as("Helm restarts nothing").isEqualTo(pods);
        Plan adoption = operator.planAndApply();

        assertThat(adoption.steps().stream()
                        .flatMap(step -> Stream.ofNullable(step.action().restartedServer())))
                .hasSize(3)
                .doesNotHaveDuplicates();
        operator.assertNoChanges();
        startWriter();
        restartFromAJob(namespace);
        writer.assertNoAcknowledgedMessageIsLost();
    }

    /** The Job has only its service account. It takes Java, kubectl and this build from the node. */
    private void restartFromAJob(String namespace) throws IOException {
        operator.useShippedRole();
        String uid = uidOf(namespace, "east-1");
        String stretchc =
                ShellWord.joinQuoted(Operator.java(Main.class, List.of()).toArray(String[]::new));
        Files.writeString(operator.file("job.sh"), """
                set -e
                cd %s
                %2$s plan prod.yaml --restart --target east-1 -o job.yaml
                %2$s apply job.yaml --yes
                """.formatted(operator.file(""), stretchc));
        cluster.apply(namespace, describeJob(operator.file("job.sh")));
        await().until(() -> !cluster.kubectl(
                        "--namespace=" + namespace, "get", "job/stretchc", "--output=jsonpath={.status.conditions}")
                .isEmpty());

        assertThat(cluster.kubectl("--namespace=" + namespace, "logs", "job/stretchc"))
                .contains("Apply complete");
        assertThat(uidOf(namespace, "east-1")).isNotEqualTo(uid);
    }

    private String describeJob(Path script) {
        String kubectl = cluster.run(List.of("sh", "-c", "realpath $(command -v kubectl)"), "");
        List<String> paths = Stream.concat(
                        Stream.of(
                                "/lib",
                                "/lib64",
                                "/etc/java-17-openjdk",
                                System.getProperty("java.home"),
                                operator.file("").toString()),
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)))
                .filter(path -> Files.exists(Path.of(path)))
                .distinct()
                .toList();
        var mounts = new StringJoiner(", ").add("{ name: kubectl, mountPath: /usr/bin/kubectl, readOnly: true }");
        var volumes = new StringJoiner(", ").add("{ name: kubectl, hostPath: { path: '%s' } }".formatted(kubectl));
        for (int i = 0; i < paths.size(); i++) {
            mounts.add("{ name: path-%d, mountPath: '%s' }".formatted(i, paths.get(i)));
            volumes.add("{ name: path-%d, hostPath: { path: '%s' } }".formatted(i, paths.get(i)));
        }
        return """
                apiVersion: batch/v1
                kind: Job
                metadata: { name: stretchc }
                spec:
                  backoffLimit: 0
                  template:
                    spec:
                      restartPolicy: Never
                      serviceAccountName: stretchc
                      containers:
                        - name: stretchc
                          image: nats:2.12.15-alpine
                          command: [sh, '%s']
                          envFrom: [{ secretRef: { name: prod-variables } }]
                          volumeMounts: [%s]
                      volumes: [%s]
                """.formatted(script, mounts, volumes);
    }

    private String uidOf(String namespace, String pod) {
        return cluster.kubectl("--namespace=" + namespace, "get", "pod", pod, "--output=jsonpath={.metadata.uid}");
    }
}
