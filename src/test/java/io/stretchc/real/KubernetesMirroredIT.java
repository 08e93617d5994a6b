package io.stretchc.real;

import static io.stretchc.real.KubernetesOperator.namespaceOf;
import static io.stretchc.real.MirroredSequence.EAST;
import static io.stretchc.real.MirroredSequence.WEST;
import static io.stretchc.real.OnSystemdHosts.assertExit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.application.session.ExitCode;
import io.stretchc.real.KubernetesCluster.Network;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.stages.StagedPlan.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Mirrored clusters on Kubernetes, from the manual's example, with TLS. */
@Tag("long")
@Tag("mirrored")
final class KubernetesMirroredIT extends OnKubernetes implements MirroredSequence.Environment {
    private static final System.Logger LOG = System.getLogger(KubernetesMirroredIT.class.getName());
    private static final List<Integer> ORDINALS = List.of(0, 1, 2);

    /** A URL has to encode it. Every command and file is checked for the part that stays the same. */
    private static final String LINK_PASSWORD = "link/app-Secret@1";

    /** The operator reaches only the APIs, and loses that of east with its pods. */
    @Test
    void noAcknowledgedMessageIsLostAndNoConsumerSkipsOne() throws Exception {
        install("2.15.4");
        operator.useShippedRole();
        operator.network = Network.OUTSIDE;
        try (var sequence = new MirroredSequence(this)) {
            sequence.deploy();
            sequence.startApplications();
            sequence.switchOverAndBack();
            sequence.failOver();

            cluster.endIsolation();
            operator.syncMirroredReleases(List.of(EAST));
            awaitEastWaitingBecause("This server was declared lost");
            operator.edit("max_age: 24h", "max_age: 48h");
            assertThat(changedSites(sequence.plan(Operation.CHANGE))).containsExactly(WEST);
            operator.edit("max_age: 48h", "max_age: 24h");

            sequence.failBack();
            LOG.log(System.Logger.Level.INFO, "Pauses of writes: " + sequence.readPauses());
        }
        assertNothingHasThePassword();
    }

    /** The operator reaches the pods, and east still runs when it is declared lost. */
    @Test
    void changesTakeTheStandbyFirstAndAFailoverStopsARunningPrimary() throws Exception {
        install("2.14.11");
        try (var sequence = new MirroredSequence(this)) {
            sequence.deploy();

            operator.edit("max_age: 24h", "max_age: 48h");
            sequence.planAndApply(Operation.CHANGE);
            assertThat(readStreamConfigurations(WEST))
                    .contains(String.valueOf(Duration.ofDays(2).toNanos()));
            assertThat(changedSites(sequence.plan(Operation.CHANGE, "--restart")))
                    .containsExactly(WEST, EAST);

            cluster.addImage("2.15.4");
            operator.edit("2.14.11", "2.15.4");
            operator.syncMirroredReleases(KubernetesOperator.SITES);
            assertThat(changedSites(sequence.plan(Operation.CHANGE, "--upgrade-to", "2.15.4")))
                    .containsExactly(WEST, EAST);
            operator.apply();
            assertThat(settingOf(EAST, "east-0", "version")).isEqualTo("2.15.4");
            assertThat(settingOf(WEST, "west-0", "version")).isEqualTo("2.15.4");

            refuseASwitchoverThatNackWouldUndo(sequence);

            cutLink();
            sequence.plan(Operation.FAILOVER, "--lost", EAST);
            operator.apply("--attest-lost", EAST, "--reason", "the test has cut it off");
            cluster.endIsolation();
            awaitEastWaitingBecause("Waiting until stretchc apply");
            sequence.planAndApply(Operation.FAILBACK);

            cluster.deleteAllPods("--grace-period=1");
            cluster.awaitRunningPods(namespaceOf(EAST), ORDINALS.size());
            await().until(() -> runsServer(EAST, "east-0"));
        }
        assertNothingHasThePassword();
    }

    private void refuseASwitchoverThatNackWouldUndo(MirroredSequence sequence) throws IOException {
        var nack = new DeclaredNack(cluster);
        operator.edit("primary: east", "primary: west");
        sequence.plan(Operation.SWITCHOVER);

        nack.pauseAsRefusalSays(operator);

        assertExit(ExitCode.OK, operator.tryApply("--dry-run"));
        nack.remove();
        operator.edit("primary: west", "primary: east");
    }

    private void install(String version) throws IOException, InterruptedException {
        boot(version);
        String example = Files.readString(Path.of("src/docs/examples/kubernetes-mirrored.yaml"));
        Files.writeString(
                operator.file(Operator.TOPOLOGY),
                example.replace("2.15.4", version).replaceFirst("streams:\n.*\n", MirroredSequence.STREAMS));
        operator.enableTls(List.of());
        operator.environment.put("LINK_PASSWORD", LINK_PASSWORD);
        String patch = "{\"stringData\": {\"LINK_PASSWORD\": \"" + LINK_PASSWORD + "\"}}";
        for (String site : KubernetesOperator.SITES) {
            cluster.kubectl(
                    "--namespace=" + namespaceOf(site), "patch", "secret", "prod-variables", "--patch=" + patch);
        }
        operator.syncMirroredReleases(KubernetesOperator.SITES);
        KubernetesOperator.SITES.forEach(site -> cluster.awaitRunningPods(namespaceOf(site), ORDINALS.size()));
    }

    private String readStreamConfigurations(String site) {
        String url = "http://" + KubernetesOperator.hostOf(site + "-0", site) + ":8222/jsz?streams=true&config=true";
        return cluster.run(List.of("curl", "--silent", "--noproxy", "*", url), "");
    }

    private static List<String> changedSites(StagedPlan plan) {
        return plan.stages().stream()
                .filter(stage -> stage.kind() == Stage.Kind.CHANGE_SITE)
                .map(stage -> stage.site().text())
                .toList();
    }

    private void awaitEastWaitingBecause(String reason) {
        cluster.awaitRunningPods(namespaceOf(EAST), ORDINALS.size());
        for (int ordinal : ORDINALS) {
            String pod = "east-" + ordinal;
            await().untilAsserted(() -> assertThat(cluster.kubectl("--namespace=" + namespaceOf(EAST), "logs", pod))
                    .contains(reason));
            assertThat(runsServer(EAST, pod)).isFalse();
        }
    }

    private void assertNothingHasThePassword() throws IOException {
        operator.assertFilesHaveNoSecrets();
        try (Stream<Path> files = Files.walk(operator.file("out"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file)).as("%s", file).doesNotContain("app-Secret");
            }
        }
        assertThat(cluster.readServerLogs()).doesNotContain("app-Secret");
    }

    @Override
    public Operator operator() {
        return operator;
    }

    @Override
    public List<String> clientUrls(String site) {
        return ORDINALS.stream()
                .map(ordinal -> "tls://" + KubernetesOperator.hostOf(site + "-" + ordinal, site) + ":4222")
                .toList();
    }

    @Override
    public List<String> onClientMachine(List<String> command) {
        return cluster.wrap(Network.INSIDE, command);
    }

    @Override
    public void cutLink() {
        cluster.isolate(namespaceOf(WEST));
    }

    @Override
    public void loseEast() {
        cluster.crash(EAST, namespaceOf(EAST));
        operator.cutOffApi(EAST);
    }

    /** Its pods and the link have returned before. */
    @Override
    public void bringBackEast() {
        operator.reconnectApi(EAST);
    }

    @Override
    public boolean fences() {
        return true;
    }
}
