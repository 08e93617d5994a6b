package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.ExitCode;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.tls.CertificateSummary;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.RebootHost;
import io.stretchc.recovery.steps.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A year of routine work on hosts, one plan for each job, while a client writes. */
@Timeout(value = 25, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init") // the test method sets the fields before the steps that use them
@Tag("long")
final class SshRoutineIT extends OnSystemdHosts {
    private static final String CERTIFICATE = "/etc/nats/tls/server.crt";

    private SystemdHosts hosts;
    private SshOperator operator;
    private OrdersWriter writer;

    @Test
    void withOneHostInEachSite() throws Exception {
        doRoutineWork(List.of("paris", "madrid", "rome"), 1, "2.10.27");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.15.4"})
    void withTwoSitesAlsoAfterAFailover(String version) throws Exception {
        doRoutineWork(List.of("paris", "madrid"), 3, version);

        List<String> heldBySurvivor = writer.awaitReplicationTo("madrid_1");
        hosts.cutPower(List.of("h1", "h2", "h3"));
        writer.allowLossExceptOf(heldBySurvivor);
        String[] attestation = {"--attest-lost", "paris", "--reason", "a test"};
        operator.plan("--lost", "paris");
        operator.apply(attestation);
        List<String> survivors = List.of("h4", "h5", "h6");
        markBoots(survivors);
        operator.plan("--lost", "paris", "--reboot");
        operator.apply(attestation);
        assertRebooted(survivors);
        assertExit(ExitCode.OK, operator.run("verify", Operator.TOPOLOGY, "--allow-failover"));
        writer.awaitWrites();
        writer.assertNoAcknowledgedMessageIsLost();
    }

    private void doRoutineWork(List<String> sites, int serversPerSite, String version) throws Exception {
        List<String> names = IntStream.rangeClosed(1, sites.size() * serversPerSite)
                .mapToObj(number -> "h" + number)
                .toList();
        hosts = bootHosts(names.size());
        operator = createOperator(hosts, sites, serversPerSite, version);
        operator.planAndApply();
        operator.environment.put(OrdersClient.NEXT_PASSWORD, Operator.NEW_APP_PASSWORD);
        writer = new OrdersWriter(operator, names, hosts::onOperatorMachine);
        writer.awaitWrites();

        reboot(names);
        rotatePasswords();
        renewACertificate();
        rollBackACertificate();
        refuseACertificateThatIsNotPresented();
        rebuildAWipedHost();
        rebuildAWipedStore();

        operator.assertNoChanges();
        assertExit(ExitCode.OK, operator.run("verify", Operator.TOPOLOGY));
        writer.awaitWrites();
        writer.assertNoAcknowledgedMessageIsLost();
        operator.assertFilesHaveNoSecrets();
    }

    private void reboot(List<String> names) throws IOException {
        markBoots(names);
        assertThat(operator.planAndApply("--reboot").steps())
                .filteredOn(step -> step.action() instanceof RebootHost)
                .hasSameSizeAs(names);
        assertRebooted(names);
        writer.awaitWrites();
    }

    private void markBoots(List<String> names) {
        names.forEach(host -> hosts.run(host, "touch /run/same-boot"));
    }

    private void assertRebooted(List<String> names) {
        assertThat(names)
                .allSatisfy(host -> assertThat(hosts.run(host, "ls /run")).doesNotContain("same-boot"));
    }

    /** The second run meets servers with either password. */
    private void rotatePasswords() throws IOException {
        operator.useNewPasswords();
        Plan plan = operator.plan();
        assertThat(plan.warnings()).anyMatch(warning -> warning.contains("`admin`, `app` get new passwords"));
        Step firstRestart = plan.steps().stream()
                .filter(step -> step.action().restartedServer() != null)
                .findFirst()
                .orElseThrow();
        assertExit(
                ExitCode.STOPPED,
                operator.tryApply("--pause-after", firstRestart.id().toString()));
        operator.apply();

        assertExit(ExitCode.OK, operator.run("status", Operator.TOPOLOGY));
        writer.awaitWrites();
    }

    private void renewACertificate() throws IOException, InterruptedException {
        String before = fingerprintOnHost();
        operator.issueCertificate("h1", "h1", 30);
        String after = fingerprintOf(Files.readString(operator.file("secrets/h1/server.crt")));
        assertThat(operator.tryPlan().out().replaceAll("\\s+", " "))
                .contains("issuer CN=stretchc test, expires 20", before, after);

        assertThat(operator.apply().err()).contains("presents the new certificate on port 4222, port 6222");
        assertThat(fingerprintOnHost()).isEqualTo(after);
    }

    /** The server cannot write that file, which {@code nats-server -t} does not try. */
    private void rollBackACertificate() throws IOException, InterruptedException {
        String before = fingerprintOnHost();
        String host = "        host: h1\n        tags:";
        String broken = "        host: h1\n        extra: { pid_file: /srv/pids/nats.pid }\n        tags:";
        operator.edit(host, broken);
        operator.issueCertificate("h1", "h1", 40);
        operator.plan("--restart", "--target", "paris_1");
        assertExit(ExitCode.STOPPED, operator.tryApply());
        assertThat(fingerprintOnHost()).isEqualTo(before);

        operator.edit(broken, host);
        operator.plan();
        operator.issueCertificate("h1", "h1", 50);
        assertExit(ExitCode.REFUSED, operator.tryApply());
        operator.planAndApply();
    }

    /** The unit sees a copy of the directory, so its server accepts the reload and keeps its certificate. */
    private void refuseACertificateThatIsNotPresented() throws IOException, InterruptedException {
        hosts.run("h1", """
                cp -a /etc/nats/tls /srv/tls
                mkdir /etc/systemd/system/nats-paris_1.service.d
                printf '[Service]\\nBindReadOnlyPaths=/srv/tls:/etc/nats/tls\\n' >/etc/systemd/system/nats-paris_1.service.d/copy.conf
                systemctl daemon-reload
                """);
        operator.planAndApply("--restart", "--target", "paris_1");
        String before = fingerprintOnHost();
        operator.issueCertificate("h1", "h1", 60);
        operator.plan();

        CommandRun apply = operator.tryApply();

        assertExit(ExitCode.STOPPED, apply);
        assertThat(apply.err()).contains("does not present", before);
        assertThat(fingerprintOnHost()).isEqualTo(before);
        Files.delete(operator.file(Operator.PLAN + ".journal.jsonl"));
    }

    private String fingerprintOnHost() {
        return fingerprintOf(hosts.run("h1", "cat " + CERTIFICATE));
    }

    private static String fingerprintOf(String pem) {
        return CertificateSummary.findAll(pem).get(0).fingerprint();
    }

    private void rebuildAWipedHost() throws IOException {
        hosts.reinstall(List.of("h1"));

        assertThat(operator.planAndApply().scenario())
                .isEqualTo(new Scenario.Restore(new SiteName("paris_1"), /* sameNames= */ true));

        writer.awaitWrites();
        writer.awaitReplicationTo("paris_1");
    }

    private void rebuildAWipedStore() throws IOException {
        hosts.run(
                "h1",
                "kill " + hosts.pidOf("h1", "nats-paris_1")
                        + "; systemctl stop nats-paris_1; rm -r /var/lib/nats/paris_1");
        assertThat(operator.tryPlan().err().replaceAll("\\s+", " ")).contains("--rebuild paris_1 --same-names");

        operator.planAndApply("--rebuild", "paris_1", "--same-names");

        writer.awaitWrites();
        writer.awaitReplicationTo("paris_1");
    }

    @AfterEach
    void stopWriter() {
        if (writer != null) {
            writer.close();
        }
    }
}
