package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.recovery.steps.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Changes and failures on hosts with systemd that {@link SshLifecycleIT} does not have. */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init") // the test method sets the fields before the steps that use them
final class SshOperationsIT extends OnSystemdHosts {
    private static final List<String> PARIS = List.of("h1", "h2", "h3");
    private static final List<String> MADRID = List.of("h4", "h5", "h6");
    private static final String[] ATTEST_PARIS = {"--attest-lost", "paris", "--reason", "a test"};

    /** While a stream has a stale peer (IV105), verify also reports its placement (IV207) as unexpected. */
    private static final List<String> STALE_PEER_FINDINGS = List.of("IV105", "IV207");

    private SystemdHosts hosts;
    private SshOperator operator;

    private void deploy(String version) throws IOException, InterruptedException {
        hosts = bootHosts(PARIS.size() + MADRID.size());
        operator = createOperator(hosts, PARIS.size(), version);
        operator.planAndApply();
    }

    @Test
    void planFollowsTheStateOfTheHosts() throws Exception {
        deploy("2.10.27"); // It reports no digest, so only the hosts show these changes.

        rebootedHostRejoinsByItself();
        stoppedServerIsStarted();
        editedConfigurationIsReplaced();
        editThatWasUndoneWithoutAReloadIsReplaced();
        renewedCertificateIsReloaded();
        rolledBackStepRunsAgainOnResume();
        removedServerIsStoppedOnAHostThatTheTopologyLacks();
    }

    private void rebootedHostRejoinsByItself() {
        hosts.cutPower(List.of("h2"));
        hosts.boot(List.of("h2"));

        await().until(() -> !hosts.pidOf("h2", "nats-paris_2").equals("0"));
        await().pollInSameThread()
                .untilAsserted(() -> assertExit(ExitCode.OK, operator.run("status", Operator.TOPOLOGY)));
    }

    private void stoppedServerIsStarted() throws IOException {
        hosts.run("h5", "kill " + hosts.pidOf("h5", "nats-madrid_2") + "; systemctl stop nats-madrid_2");

        operator.planAndApply();

        assertThat(hosts.pidOf("h5", "nats-madrid_2")).isNotEqualTo("0");
    }

    private void editedConfigurationIsReplaced() throws IOException {
        String accounts = "/opt/stretchc/STRETCH/servers/paris_3/current/accounts.conf";
        hosts.run("h3", "sed -i 's/\"app\"/\"edited\"/' " + accounts + "; systemctl reload nats-paris_3");
        CommandRun drift = operator.run("drift", Operator.TOPOLOGY);
        assertExit(ExitCode.DIFFERENT, drift);
        assertThat(drift.out()).contains("paris_3", "edited").doesNotContain("--config");

        assertThat(operator.planAndApply().scenario())
                .isInstanceOfSatisfying(
                        Scenario.Converge.class,
                        change -> assertThat(change.reconfigured()).containsExactly(new ServerName("paris_3")));
        assertThat(hosts.run("h3", "cat " + accounts)).doesNotContain("edited");
    }

    private void editThatWasUndoneWithoutAReloadIsReplaced() throws IOException {
        String accounts = "/opt/stretchc/STRETCH/servers/paris_3/current/accounts.conf";
        hosts.run("h3", "sed -i 's/\"app\"/\"edited\"/' " + accounts + "; systemctl reload nats-paris_3");
        assertExit(ExitCode.DIFFERENT, operator.run("drift", Operator.TOPOLOGY));
        hosts.run("h3", "sed -i 's/\"edited\"/\"app\"/' " + accounts);

        CommandRun drift = operator.run("drift", Operator.TOPOLOGY);
        assertExit(ExitCode.DIFFERENT, drift);
        assertThat(drift.out()).contains("paris_3", "modified since");
        operator.planAndApply();
        operator.assertNoChanges();
    }

    private void renewedCertificateIsReloaded() throws IOException, InterruptedException {
        operator.issueCertificate("h1", "h1", 30);

        assertThat(operator.planAndApply().scenario())
                .isInstanceOfSatisfying(
                        Scenario.Converge.class,
                        change -> assertThat(change.reload()).containsExactly(new ServerName("paris_1")));
        assertThat(hosts.run("h1", "cat /etc/nats/tls/server.crt"))
                .isEqualTo(
                        Files.readString(operator.file("secrets/h1/server.crt")).strip());
    }

    /** The rollback restarts the server too, which must not count as the result of the step. */
    private void rolledBackStepRunsAgainOnResume() throws IOException {
        operator.edit("        host: h6\n", "        host: h6\n        extra: { pid_file: /srv/pids/nats.pid }\n");
        operator.plan("--restart", "--target", "madrid_3");
        assertExit(ExitCode.STOPPED, operator.tryApply());

        hosts.run("h6", "install -d -o nats /srv/pids");
        operator.apply();

        assertThat(hosts.run("h6", "cat /srv/pids/nats.pid")).isEqualTo(hosts.pidOf("h6", "nats-madrid_3"));
    }

    private void removedServerIsStoppedOnAHostThatTheTopologyLacks() throws IOException {
        operator.edit("      - name: paris_3\n        host: h3\n        tags: [\"ha:2\"]\n", "");
        assertThat(operator.file(Operator.TOPOLOGY)).content().doesNotContain("h3");

        operator.planAndApply();

        assertThat(hosts.pidOf("h3", "nats-paris_3")).isEqualTo("0");
        assertThat(hosts.run("h3", "systemctl is-enabled nats-paris_3-boot || true; ls /var/lib/nats/paris_3")
                        .lines())
                .contains("disabled", "jetstream");
    }

    @Test
    void partitionedSiteIsFencedBeforeTheFailoverAndStaysDownAfterAPowerFailure() throws Exception {
        deploy("2.12.15");
        hosts.partition(MADRID, PARIS);

        await().pollInSameThread()
                .untilAsserted(() -> assertThat(operator.plan("--lost", "paris").steps())
                        .extracting(Step::action)
                        .singleElement()
                        .isInstanceOfSatisfying(
                                FenceServers.class,
                                fence -> assertThat(fence.cause()).isEqualTo(FenceServers.Cause.PARTITIONED)));
        operator.apply();
        assertThat(hosts.pidOf("h1", "nats-paris_1")).isEqualTo("0");
        operator.plan("--lost", "paris");
        operator.apply(ATTEST_PARIS);

        hosts.cutPower(SystemdHosts.concat(PARIS, MADRID));
        hosts.boot(MADRID);
        await("the survivors start by themselves")
                .pollInSameThread()
                .untilAsserted(() -> assertThat(findUnexpectedFindings()).isSubsetOf(STALE_PEER_FINDINGS));
        dropStandInsThatRejoinedStreams();
        assertExit(ExitCode.OK, operator.run("verify", Operator.TOPOLOGY, "--allow-failover"));

        hosts.reinstall(PARIS);
        operator.planAndApply();
        assertThat(hosts.pidOf("h1", "nats-paris_1.1"))
                .as("rebuilt on empty hosts")
                .isNotEqualTo("0");
    }

    /**
     * A stand-in that is killed just after the failover starts its former replica again, until it has applied the move. The
     * stream's leader sometimes adds it meanwhile. The plan that {@code verify} advises must drop it.
     */
    private void dropStandInsThatRejoinedStreams() throws IOException {
        if (findUnexpectedFindings().equals(STALE_PEER_FINDINGS)) {
            operator.planAndApply();
        }
    }

    /** Returns the codes of the checks that do not pass, unless the failover explains that. */
    private List<String> findUnexpectedFindings() {
        CommandRun run = operator.run("verify", Operator.TOPOLOGY, "--format", "json");
        assertExit(ExitCode.DIFFERENT, run);
        return run.json()
                .path("findings")
                .valueStream()
                .filter(finding -> !finding.path("verdict").asText().equals("holds"))
                .filter(finding -> !finding.path("expected").asBoolean())
                .map(finding -> finding.path("code").asText())
                .toList();
    }

    @Test
    void survivorsOfAPowerFailureStartWithoutTheLostSiteOnlyOnAttestation() throws Exception {
        deploy("2.12.15");
        awaitMetaSnapshots();
        hosts.cutPower(SystemdHosts.concat(PARIS, MADRID));
        hosts.boot(MADRID);

        assertThat(operator.run("status", Operator.TOPOLOGY).err()).contains("stretchc plan prod.yaml -o plan.yaml");
        assertExit(ExitCode.UNREACHABLE, operator.tryPlan());
        operator.plan("--lost", "paris");
        assertExit(ExitCode.REFUSED, operator.tryApply());
        operator.apply(ATTEST_PARIS);

        assertThat(operator.plan("--lost", "paris").scenario().recovers()).isTrue();
        operator.apply(ATTEST_PARIS);
    }

    /** Without them, the survivors forget the peers of a new stream, which is the case of {@link PowerFailureIT}. */
    private void awaitMetaSnapshots() {
        await().pollInSameThread().until(() -> {
            ClusterSnapshot snapshot =
                    operator.run("observe", Operator.TOPOLOGY).snapshot();
            List<ServerName> servers =
                    snapshot.servers().stream().map(ServerState::name).toList();
            return new MetaCondition.MetaSnapshotSaved(servers).holds(snapshot);
        });
    }
}
