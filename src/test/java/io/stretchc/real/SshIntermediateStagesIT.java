package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The SSH driver installs the intermediate configurations for route addresses, route TLS and imports. */
@Timeout(value = 25, unit = TimeUnit.MINUTES)
final class SshIntermediateStagesIT extends OnSystemdHosts {
    private static final List<String> HOSTS = List.of("h1", "h2", "h3", "h4");

    @Test
    @Tag("long")
    void routesMoveAndGetTlsAndAnAccountGetsImports() throws Exception {
        SystemdHosts hosts = bootHosts(HOSTS.size());
        SshOperator operator = createOperator(hosts, 2, "2.12.15");
        operator.edit("  cluster: { cert_file", "  # cluster: { cert_file");
        operator.edit("  domain: hub\n", "  domain: hub\n  " + RotationWithReplacement.ROUTES + "\n");
        operator.environment.put(RotationWithReplacement.VARIABLE, RotationWithReplacement.OLD_PASSWORD);
        operator.planAndApply();
        try (var writer = new OrdersWriter(operator, HOSTS, hosts::onOperatorMachine)) {
            writer.awaitWrites();

            operator.edit("  # cluster: { cert_file", "  cluster: { cert_file");
            operator.edit("cluster: 6222", "cluster: 6333");
            applyStages(operator, "with routes to all addresses and without route TLS");

            String process = hosts.pidOf("h1", "nats-paris_1");
            operator.edit("  - name: APP\n", """
                      - { name: NEWS, exports: [{ stream: news }], users: [{ user: news, password: { env: NATS_APP_PASSWORD } }] }
                      - name: APP
                        imports: [{ stream: news, account: NEWS }]
                    """);
            applyStages(operator, "without imports to or from new accounts");
            assertThat(hosts.pidOf("h1", "nats-paris_1")).isEqualTo(process);

            writer.awaitWrites();
            writer.assertNoAcknowledgedMessageIsLost();
        }
    }

    private static void applyStages(SshOperator operator, String firstStage) throws IOException {
        CommandRun plan = operator.tryPlan();
        assertThat(plan.out()).as("%s", plan).containsIgnoringWhitespaces(firstStage);
        operator.apply();
        operator.assertNoChanges();
    }
}
