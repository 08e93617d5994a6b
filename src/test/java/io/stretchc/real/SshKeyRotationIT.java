package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Hosts with systemd get a new encryption key from one plan. */
@Timeout(value = 25, unit = TimeUnit.MINUTES)
final class SshKeyRotationIT extends OnSystemdHosts {
    private static final List<String> HOSTS = List.of("h1", "h2", "h3", "h4");

    @Test
    @Tag("long")
    void onePlanChangesTheKey() throws Exception {
        SystemdHosts hosts = bootHosts(HOSTS.size());
        SshOperator operator = createOperator(hosts, 2, "2.15.4");
        operator.edit("\ndefaults:\n", "\ndefaults:\n  extra: { jetstream: { key: { env: OLD_KEY } } }\n");
        operator.environment.put("OLD_KEY", "link-Secret-1");
        operator.planAndApply();
        try (var writer = new OrdersWriter(operator, HOSTS, hosts::onOperatorMachine)) {
            writer.awaitWrites();

            operator.environment.put("NEW_KEY", "link-Secret-2");
            operator.environment.remove("OLD_KEY");
            operator.edit("OLD_KEY", "NEW_KEY");
            assertThat(operator.planAndApply().irreversible()).isNotEmpty();

            writer.awaitWrites();
            writer.assertNoAcknowledgedMessageIsLost();
            operator.assertNoChanges();
            operator.assertFilesHaveNoSecrets();
        }
    }
}
