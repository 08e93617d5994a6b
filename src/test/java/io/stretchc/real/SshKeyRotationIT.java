package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hosts with systemd get a new encryption key, or a new store directory, from one plan. */
@Timeout(value = 25, unit = TimeUnit.MINUTES)
final class SshKeyRotationIT extends OnSystemdHosts {
    private static final List<String> HOSTS = List.of("h1", "h2", "h3", "h4");

    @ParameterizedTest
    @CsvSource({"OLD_KEY, NEW_KEY", "/var/lib/nats/, /srv/nats/"})
    @Tag("long")
    void onePlanRefillsTheServers(String before, String after) throws Exception {
        SystemdHosts hosts = bootHosts(HOSTS.size());
        SshOperator operator = createOperator(hosts, 2, "2.15.4");
        operator.edit("\ndefaults:\n", "\ndefaults:\n  extra: { jetstream: { key: { env: OLD_KEY } } }\n");
        operator.environment.put("OLD_KEY", "link-Secret-1");
        operator.planAndApply();
        try (var writer = new OrdersWriter(operator, HOSTS, hosts::onOperatorMachine)) {
            writer.awaitWrites();

            operator.environment.put("NEW_KEY", "link-Secret-2");
            operator.environment.remove(before);
            operator.edit(before, after);
            assertThat(operator.planAndApply().irreversible()).isNotEmpty();

            writer.awaitWrites();
            writer.assertNoAcknowledgedMessageIsLost();
            operator.assertNoChanges();
            operator.assertFilesHaveNoSecrets();
        }
    }
}
