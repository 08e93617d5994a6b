package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.ExitCode;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster on hosts with systemd is changed while stand-ins run, and the hosts of the lost site are off. */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class SshFailedOverIT extends OnSystemdHosts {
    private static final List<String> PARIS = List.of("h1", "h2", "h3");

    @Test
    void certificatesAndRestartsReachTheStandIns() throws Exception {
        SystemdHosts hosts = bootHosts(6);
        SshOperator operator = createOperator(hosts, PARIS.size(), "2.12.15");
        operator.planAndApply();
        hosts.cutPower(PARIS);
        operator.plan("--lost", "paris");
        operator.apply("--attest-lost", "paris", "--reason", "a test");
        assertThat(operator.plan("--lost", "paris").steps()).isEmpty();

        operator.issueCertificate("h6", "h6", 30);
        Plan renewal = operator.planAndApply();

        assertThat(renewal.scenario())
                .isInstanceOfSatisfying(
                        Scenario.Converge.class,
                        change -> assertThat(change.reload())
                                .map(ServerName::text)
                                .containsExactly("madrid_3", "paris_3"));
        assertThat(hosts.run("h6", "cat /etc/nats/tls/server.crt"))
                .isEqualTo(
                        Files.readString(operator.file("secrets/h6/server.crt")).strip());
        operator.assertNoChanges();

        String process = hosts.pidOf("h6", "nats-paris_3-stand-in");
        operator.planAndApply("--restart", "--target", "paris_3");

        assertThat(hosts.pidOf("h6", "nats-paris_3-stand-in")).isNotIn(process, "0");
        assertExit(ExitCode.OK, operator.run("verify", Operator.TOPOLOGY, "--allow-failover"));
    }
}
