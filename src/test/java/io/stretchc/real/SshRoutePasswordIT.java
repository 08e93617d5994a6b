package io.stretchc.real;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Hosts with systemd get a new route password and a replaced stream from one plan. */
@Timeout(value = 25, unit = TimeUnit.MINUTES)
final class SshRoutePasswordIT extends OnSystemdHosts {
    private static final List<String> HOSTS = List.of("h1", "h2", "h3", "h4");

    @Test
    @Tag("long")
    void onePlanChangesTheRoutePasswordAndReplacesAStream() throws Exception {
        SystemdHosts hosts = bootHosts(HOSTS.size());
        SshOperator operator = createOperator(hosts, 2, "2.15.4");
        operator.edit("  cluster: { cert_file", "  # cluster: { cert_file");
        operator.edit("  domain: hub\n", "  domain: hub\n  " + RotationWithReplacement.ROUTES + "\n");
        operator.environment.put(RotationWithReplacement.VARIABLE, RotationWithReplacement.OLD_PASSWORD);
        operator.edit("  - name: ORDERS\n", "  - name: ORDERS\n    deny_delete: true\n");
        operator.planAndApply();
        try (var writer = new OrdersWriter(operator, HOSTS, hosts::onOperatorMachine)) {
            writer.awaitWrites();

            operator.environment.put(RotationWithReplacement.VARIABLE, RotationWithReplacement.NEW_PASSWORD);
            operator.edit("deny_delete: true", "deny_delete: false");
            new RotationWithReplacement(operator, writer, "STRETCH", HOSTS).apply();
        }
    }
}
