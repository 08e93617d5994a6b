package io.stretchc.real;

import static io.stretchc.real.KubernetesOperator.namespaceOf;
import static io.stretchc.real.OnSystemdHosts.assertExit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.application.session.ExitCode;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.real.KubernetesCluster.Network;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.release.Technique;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The life of a cluster on Kubernetes, operated only with {@code plan} and {@code apply}. A client writes throughout.
 * Its stream has two replicas in east, the site that is lost, and one in west.
 */
final class KubernetesLifecycleIT extends OnKubernetes {
    private static final List<String> EAST_PODS = List.of("east-0", "east-1", "east-2");

    /** A leader election takes up to nine seconds, and the client notices it after a request has timed out. */
    private static final Duration LONGEST_ELECTION = Duration.ofSeconds(12);

    @Test
    void clusterSurvivesChangesAndASiteLossWithStandIns() throws Exception {
        boot("2.12.15");
        operator.postponeMetaSnapshots();
        deploy();
        HarmfulChange.assertUndone(operator, "ORDERS", () -> {});
        // The restarts have written Raft snapshots, so only a later creation is young.
        operator.edit("{ name: ORDERS,", "{ name: ORDERS, consumers: [{ name: young }],");
        operator.planAndApply();
        loseEast();
        assertThat(failOver(Technique.STAND_INS).err()).contains("so that it may campaign");
        restartAllSurvivors();
        changeWhileFailedOver();
        syncEastAndExpectItFenced();
        restore("east-0.1");
        assertOldStoreIsKept();
        assertWestNeedsAnAnswerFromEastAgain();
    }

    @Test
    @Tag("long")
    void aSecondFailoverNeedsNoEditOfTheTopology() throws Exception {
        boot("2.12.15");
        deploy();
        reloadAndRestart();
        loseEast();
        failOver(Technique.STAND_INS);
        restartAllSurvivors();
        syncEastAndExpectItFenced();
        operator.planAndApply();
        writer.awaitWrites();

        loseEast();
        operator.plan("--lost", "east");
        operator.apply("--attest-lost", "east", "--reason", "the test killed its servers");

        writer.awaitWrites();
        writer.assertNoAcknowledgedMessageIsLost();
    }

    @Test
    @Tag("long")
    void clusterSurvivesThemWithTlsAndAnArbiter() throws Exception {
        boot("2.10.27");
        operator.useArbitersInsteadOfStandIns();
        operator.enableTls(List.of());
        deploy();
        reloadAndRestart();
        loseEast();
        operator.plan("--lost", "east");
        CommandRun refused = operator.tryApply("--attest-lost", "east", "--reason", "test");
        assertThat(refused.code()).as("%s", refused).isEqualTo(ExitCode.REFUSED.number());
        assertThat(refused.err()).contains("west-vote-arbiter.nats-west.svc");
        operator.enableTls(List.of("west-vote-arbiter.nats-west.svc", "east-vote-arbiter.nats-east.svc"));
        failOver(Technique.ARBITER);
        syncEastAndExpectItFenced();
        restore("east-0.1");
        assertOldStoreIsKept();
    }

    @Test
    @Tag("long")
    void clusterSurvivesThemWithTheShippedRoleThroughPortForwardsAndWithoutTheLostApi() throws Exception {
        boot("2.15.4");
        operator.useShippedRole();
        operator.network = Network.OUTSIDE;
        deploy();
        reloadAndRestart();
        loseEast();
        operator.cutOffApi("east");
        assertThat(failOver(Technique.RESCUE).err()).contains("not fenced yet");
        operator.reconnectApi("east");
        operator.syncReleases(List.of("east"));
        awaitEastWaitingBecause("This server was declared lost");
        restore("east-0", "--rebuild", "east", "--same-names");
    }

    /** The writer also knows the addresses of the east pods, and reaches them throughout. */
    @Test
    @Tag("long")
    void aLostSiteThatReturnsUnfencedBehindAPartitionAcknowledgesNothing() throws Exception {
        boot("2.12.15");
        deploy();
        loseEast();
        operator.cutOffApi("east");
        assertThat(failOver(Technique.STAND_INS).err()).contains("has not fenced the lost servers `east-0`");

        cluster.isolate(namespaceOf("west"));
        operator.syncReleases(List.of("east"));
        awaitEastWaitingBecause("another site does not answer");
        writer.awaitWrites();
        cluster.endIsolation();
        awaitEastWaitingBecause("This server was declared lost");

        operator.reconnectApi("east");
        restore("east-0.1");
        assertOldStoreIsKept();
    }

    /** Each survivor accepts routes from only one process of a name, and which one changes. */
    @Test
    @Tag("long")
    void withoutFencingStatusNamesEveryServerThatReturnsBesideItsStandIn() throws Exception {
        boot("2.12.15");
        operator.edit("name: PROD,", "name: PROD, fencing: false,");
        deploy();
        loseEast();
        operator.cutOffApi("east");
        failOver(Technique.STAND_INS);
        operator.reconnectApi("east");
        operator.syncReleases(List.of("east"));
        cluster.awaitRunningPods(namespaceOf("east"), EAST_PODS.size());
        await().until(() -> EAST_PODS.stream().allMatch(pod -> runsServer("east", pod)));
        cluster.deletePod(namespaceOf("west"), "east-0-stand-in-0");
        cluster.awaitRunningPods(namespaceOf("west"), 6);
        await().until(() -> runsServer("west", "east-0-stand-in-0"));

        assertThat(operator.run("status", Operator.TOPOLOGY).out().replaceAll("\\s+", " "))
                .contains("duplicate server name (east-0, east-1, east-2)", "stretchc plan prod.yaml");
        operator.planAndApply();
        assertThat(EAST_PODS).noneMatch(pod -> runsServer("east", pod));
    }

    private void awaitEastWaitingBecause(String reason) {
        cluster.awaitRunningPods(namespaceOf("east"), EAST_PODS.size());
        for (String pod : EAST_PODS) {
            await().untilAsserted(() -> assertThat(cluster.kubectl("--namespace=" + namespaceOf("east"), "logs", pod))
                    .contains(reason));
        }
        assertThat(EAST_PODS).noneMatch(pod -> runsServer("east", pod));
    }

    @Test
    @Tag("long")
    void podsRestartWithoutAnOperatorUnlessTheirSiteIsIsolated() throws Exception {
        boot("2.12.15");
        deploy();

        cluster.deleteAllPods();
        writer.awaitWrites();
        awaitAllReplicas();

        cluster.isolate(namespaceOf("west"));
        cluster.deletePod(namespaceOf("east"), "east-2");
        cluster.awaitRunningPods(namespaceOf("east"), EAST_PODS.size());
        await().until(() -> runsServer("east", "east-2"));
        cluster.endIsolation();
        awaitAllReplicas();

        cluster.blockPort(PodLayout.LOSS_RECORD_PORT);
        cluster.crash("east", namespaceOf("east"));
        operator.syncReleases(List.of("east"));
        awaitEastWaitingBecause("another site does not answer");
        assertThat(operator.planAndApply().scenario()).isInstanceOf(Scenario.Return.class);
        writer.awaitWrites();
    }

    private void awaitAllReplicas() {
        await().pollInSameThread()
                .untilAsserted(() -> assertThat(
                                operator.run("verify", Operator.TOPOLOGY).out())
                        .containsPattern("PASS +IV106")
                        .containsPattern("PASS +IV203"));
    }

    @Test
    @Tag("long")
    void clusterFailsOverToNewServers() throws Exception {
        boot("2.11.17");
        operator.useArbitersInsteadOfStandIns();
        operator.edit("{ name: west-vote }", "{ name: vote-a }, { name: vote-b }, { name: vote-c }");
        deploy();
        loseEast();
        failOver(Technique.NEW_SERVERS, "--technique", "new-servers");
        syncEastAndExpectItFenced();
        restore("east-0.1");
    }

    private void reloadAndRestart() throws IOException {
        int earlierPauses = writer.readPauses().size();
        List<String> pods = podIds();
        operator.edit("max_connections: 10000", "max_connections: 5000");
        operator.planAndApply();
        assertThat(settingOf("west", "west-2", "max_connections")).isEqualTo("5000");
        assertThat(podIds()).as("the limit is reloaded").isEqualTo(pods);

        Process watch = operator.startWrapped(
                cluster.wrap(
                        Network.INSIDE,
                        List.of(
                                "env",
                                "KUBECONFIG=" + cluster.kubeconfig(),
                                "kubectl",
                                "get",
                                "pods",
                                "--all-namespaces",
                                "--watch",
                                "--no-headers")),
                "pods.txt");
        try {
            operator.planAndApply("--restart");
        } finally {
            watch.destroy();
        }
        assertThat(podIds()).hasSize(6).doesNotContainAnyElementsOf(pods);
        assertPodsStoppedOneAtATime(Files.readAllLines(operator.file("pods.txt")));
        writer.awaitWrites();
        assertThat(writer.readPauses().stream().skip(earlierPauses))
                .allMatch(pause -> pause.compareTo(LONGEST_ELECTION) < 0);
        operator.assertNoChanges();
    }

    /** Each line has the columns NAMESPACE, NAME, READY and STATUS. */
    private static void assertPodsStoppedOneAtATime(List<String> changes) {
        var down = new HashSet<String>();
        var restarted = new HashSet<String>();
        for (String change : changes) {
            String[] columns = change.split(" +", -1);
            if (columns[3].equals("Running")) {
                down.remove(columns[1]);
            } else {
                down.add(columns[1]);
            }
            assertThat(down).as("%s", changes).hasSizeLessThan(2);
            restarted.addAll(down);
        }
        assertThat(restarted).hasSize(6);
    }

    private void loseEast() throws IOException {
        List<String> heldBySurvivor = writer.awaitReplicationTo("west-0");
        cluster.crash("east", namespaceOf("east"));
        writer.allowLossExceptOf(heldBySurvivor);
    }

    @CanIgnoreReturnValue
    private CommandRun failOver(Technique technique, String... options) throws IOException {
        String[] arguments =
                Stream.concat(Stream.of("--lost", "east"), Stream.of(options)).toArray(String[]::new);
        assertThat(operator.plan(arguments).strategy().technique()).isEqualTo(technique);
        CommandRun apply = operator.apply("--attest-lost", "east", "--reason", "the test killed its servers");
        assertThat(cluster.runInPod(namespaceOf("west"), "west-0", "ls /data/copy.*/jetstream/APP/streams"))
                .isEqualTo("ORDERS");
        writer.awaitWrites();
        return apply;
    }

    /** East has no pods, so it cannot answer. A pod is ready only when its server runs. */
    private void restartAllSurvivors() throws IOException {
        String west = "--namespace=" + namespaceOf("west");
        List<String> pods = podIds();
        cluster.crashAndRecreatePods(namespaceOf("west"));
        await().untilAsserted(() -> assertThat(podIds()).hasSameSizeAs(pods).doesNotContainAnyElementsOf(pods));
        cluster.kubectl(west, "wait", "pods", "--all", "--for=condition=Ready", "--timeout=120s");
        assertThat(EAST_PODS).allMatch(pod -> runsServer("west", pod + "-stand-in-0"));
        writer.awaitWrites();
        // A stand-in that is killed just after its replicas have moved can rejoin their groups (2.12.15).
        // IV105 reports those stale peers until the next `apply` removes them.
        await().pollInSameThread().untilAsserted(() -> {
            var report =
                    new VerifyReport(operator.run("verify", Operator.TOPOLOGY, "--allow-failover", "--format", "json"));
            assertThat(report.unexpected()).as("%s", report).isSubsetOf("IV105");
        });
    }

    private void assertWestNeedsAnAnswerFromEastAgain() {
        assertThat(cluster.runInPod(namespaceOf("west"), "west-0", "cat /etc/stretchc/" + PodLayout.LOSS_RECORD)
                        .lines())
                .filteredOn(line -> line.contains("@east "))
                .extracting(line -> line.substring(line.indexOf(' ')))
                .as("the epochs of its loss and of its return")
                .hasSize(2)
                .satisfies(epochs -> assertThat(Set.copyOf(epochs)).hasSize(1));
    }

    /** The change must reach the stand-ins, too. Otherwise the next plan would not be empty. */
    private void changeWhileFailedOver() throws IOException {
        operator.edit("max_connections: 10000", "max_connections: 4000");
        operator.plan("--lost", "east");
        operator.apply("--attest-lost", "east", "--reason", "the test killed its servers");
        assertThat(settingOf("west", "west-2", "max_connections")).isEqualTo("4000");
        assertThat(operator.plan("--lost", "east").steps()).isEmpty();

        List<String> pods = podIds();
        operator.plan("--lost", "east", "--restart", "--target", "east-2");
        operator.apply("--attest-lost", "east", "--reason", "the test killed its servers");
        assertThat(podIds())
                .as("the stand-in has a new pod")
                .hasSameSizeAs(pods)
                .isNotEqualTo(pods);
        assertExit(ExitCode.OK, operator.run("verify", Operator.TOPOLOGY, "--allow-failover"));
        writer.awaitWrites();
    }

    /** Helm brings the pods back with their old volumes. */
    private void syncEastAndExpectItFenced() {
        operator.syncReleases(List.of("east"));
        cluster.awaitRunningPods(namespaceOf("east"), EAST_PODS.size());
        assertThat(EAST_PODS).noneMatch(pod -> runsServer("east", pod));
    }

    private void restore(String expectedName, String... options) throws IOException {
        operator.planAndApply(options);
        assertThat(settingOf("east", "east-0", "server_name")).isEqualTo(expectedName);
        assertThat(podIds()).as("no standby server is left").hasSize(6);
        if (!EAST_PODS.contains(expectedName)) {
            await().pollInSameThread()
                    .untilAsserted(() -> assertExit(ExitCode.OK, operator.run("verify", Operator.TOPOLOGY)));
            operator.assertNoChanges();
            for (String pod : EAST_PODS) {
                operator.edit("{ name: " + pod + ",", "{ name: " + pod + ", generation: 1,");
            }
        }
        await().pollInSameThread()
                .untilAsserted(() -> assertExit(ExitCode.OK, operator.run("verify", Operator.TOPOLOGY)));
        writer.awaitWrites();
        writer.awaitReplicationTo(expectedName);
        writer.assertNoAcknowledgedMessageIsLost();
        operator.assertFilesHaveNoSecrets();
    }

    private void assertOldStoreIsKept() throws IOException {
        assertThat(cluster.runInPod(namespaceOf("east"), "east-0", "ls /data/set-aside.*/jetstream/APP/streams"))
                .isEqualTo("ORDERS");
        KeptStores.assertPlanDeletesWhatStatusLists(operator, "west-0");
        assertThat(cluster.runInPod(namespaceOf("west"), "west-0", "ls /data"))
                .contains("jetstream")
                .doesNotContain("copy.");
    }
}
