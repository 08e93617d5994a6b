package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.application.session.ExitCode;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The surviving hosts of a failover lose power, before and after the failback. A client writes throughout. */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class SshSurvivorsIT extends OnSystemdHosts {
    private static final List<String> PARIS = List.of("h1", "h2", "h3");
    private static final List<String> MADRID = List.of("h4", "h5", "h6");

    @Test
    void survivorsStartByThemselvesOnlyUntilTheLostSiteReturns() throws Exception {
        List<String> all = SystemdHosts.concat(PARIS, MADRID);
        SystemdHosts hosts = bootHosts(all.size());
        SshOperator operator = createOperator(hosts, PARIS.size(), "2.12.15");
        operator.planAndApply();
        try (var writer = new OrdersWriter(operator, all, hosts::onOperatorMachine)) {
            writer.awaitWrites();
            List<String> heldBySurvivor = writer.awaitReplicationTo("madrid_1");
            hosts.cutPower(PARIS);
            operator.plan("--lost", "paris");
            writer.allowLossExceptOf(heldBySurvivor);
            operator.apply("--attest-lost", "paris", "--reason", "the test cut the power");

            hosts.cutPower(MADRID);
            hosts.boot(MADRID);
            await().pollInSameThread()
                    .untilAsserted(() ->
                            assertExit(ExitCode.OK, operator.run("verify", Operator.TOPOLOGY, "--allow-failover")));
            writer.awaitWrites();

            hosts.boot(PARIS);
            operator.planAndApply();
            writer.awaitWrites();
            writer.assertNoAcknowledgedMessageIsLost();

            heldBySurvivor = writer.awaitReplicationTo("madrid_1");
            hosts.cutPower(PARIS);
            operator.plan("--lost", "paris");
            writer.allowLossExceptOf(heldBySurvivor);
            operator.apply("--attest-lost", "paris", "--reason", "the test cut the power");
            writer.awaitWrites();

            hosts.boot(PARIS);
            operator.planAndApply();
            writer.awaitWrites();
            writer.assertNoAcknowledgedMessageIsLost();
        }

        hosts.cutPower(all);
        hosts.boot(MADRID);
        for (int number = 1; number <= MADRID.size(); number++) {
            String host = MADRID.get(number - 1);
            String unit = "nats-madrid_" + number;
            await().until(() ->
                    hosts.run(host, "journalctl -b -u " + unit + "-boot").contains("stays stopped"));
            assertThat(hosts.pidOf(host, unit)).isEqualTo("0");
        }
    }
}
