package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.application.session.ExitCode;
import io.stretchc.recovery.plan.Scenario;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A site on hosts with systemd is lost and rebuilt by the runbook alone, without an edit of {@code generation}. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init") // each test deploys the cluster first
@Tag("long")
final class SshFailbackIT extends OnSystemdHosts {
    private static final List<String> PARIS = List.of("h1", "h2");
    private static final String SERVERS = "/opt/stretchc/STRETCH/servers/";

    private SystemdHosts hosts;
    private SshOperator operator;

    @Test
    void aFailbackLeavesTheClusterReadyForTheNextFailover() throws Exception {
        deploy("2.12.15");
        hosts.run("h4", "rm -r " + SERVERS + "paris_2-stand-in");
        operator.environment.put("NATS_APP_PASSWORD", Operator.NEW_APP_PASSWORD);
        operator.edit("user: app", "user: revoked");

        failOverFromAHalfDeadSite();
        assertCredentialsOfSurvivors("h3", "paris_1-stand-in");
        assertCredentialsOfSurvivors("h4", "paris_2-stand-in");

        operator.environment.put("NATS_APP_PASSWORD", Operator.APP_PASSWORD);
        operator.edit("user: revoked", "user: app");
        failBack();
        assertThat(hosts.run("h4", "ls " + SERVERS)).contains("paris_2.1-stand-in");

        failOver();
        assertCredentialsOfSurvivors("h4", "paris_2.1-stand-in");
    }

    private void assertCredentialsOfSurvivors(String host, String standIn) {
        String process = hosts.pidOf(host, "nats-" + standIn);
        assertThat(hosts.run(host, "grep -z ^NATS_APP_PASSWORD= /proc/" + process + "/environ"))
                .contains(Operator.APP_PASSWORD);
        assertThat(hosts.run(host, "cat " + SERVERS + standIn + "/current/accounts.conf"))
                .doesNotContain("revoked");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.4"})
    void generationsAdvanceBeyondTheDeclaredReplacements(String version) throws Exception {
        deploy(version);
        for (int loss = 0; loss < 2; loss++) {
            failOver();
            failBack();
        }
        assertThat(hosts.pidOf("h1", "nats-paris_1.2")).isNotEqualTo("0");
        assertExit(ExitCode.OK, operator.run("status", Operator.TOPOLOGY, "--exit-code"));

        for (String server : List.of("paris_1", "paris_2")) {
            operator.edit("- name: " + server + "\n", "- name: " + server + "\n        generation: 2\n");
        }
        operator.assertNoChanges();
    }

    private void deploy(String version) throws IOException, InterruptedException {
        hosts = bootHosts(2 * PARIS.size());
        operator = createOperator(hosts, PARIS.size(), version);
        operator.planAndApply();
    }

    private void failOverFromAHalfDeadSite() throws IOException {
        hosts.cutPower(List.of("h2"));
        hosts.run("h1", "systemctl kill --signal=TERM nats-paris_1; systemctl stop nats-paris_1");
        hosts.run("h1", "mount --bind -o ro /opt/stretchc /opt/stretchc");

        assertThat(declareParisLost().err()).contains("Their boot checks keep them stopped");
        hosts.cutPower(List.of("h1"));
    }

    private void failOver() throws IOException {
        hosts.cutPower(PARIS);
        declareParisLost();
    }

    @CanIgnoreReturnValue
    private CommandRun declareParisLost() throws IOException {
        operator.plan("--lost", "paris");
        return operator.apply("--attest-lost", "paris", "--reason", "a test");
    }

    private void failBack() throws IOException {
        hosts.boot(PARIS);
        assertThat(operator.planAndApply().scenario()).isInstanceOf(Scenario.Restore.class);
        assertExit(ExitCode.OK, operator.run("verify", Operator.TOPOLOGY));
        operator.assertNoChanges();
    }
}
