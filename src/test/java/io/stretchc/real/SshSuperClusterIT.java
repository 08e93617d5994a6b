package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.application.session.ExitCode;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A super-cluster on hosts with systemd, with TLS and passwords on its routes and gateways. */
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init") // each test deploys first
@Tag("super-clusters")
final class SshSuperClusterIT extends OnSystemdHosts {
    private static final List<String> EAST = List.of("h1", "h2");
    private static final List<String> SURVIVORS = List.of("h3", "h4", "h5");

    private static final String SETTINGS = """
            format: 1
            cluster:
              name: WORLD
              server_version: "2.12.8"
              routes: { authorization: { user: route, password: { env: ROUTE } } }
            gateway: { authorization: { user: gateway, password: { env: GW } } }
            lifecycle: { kind: ssh, user: deploy }
            accept: [{ code: NW103, reason: every host has the names in its hosts file }]
            defaults:
              store_dir: /var/lib/nats/{server}
              ports: { client: 4222, cluster: 6222, gateway: 7222 }
              advertise: true
              sync_interval: always
              limits: { max_connections: 1000 }
            tls:
              client: { cert_file: /etc/nats/server.crt, key_file: /etc/nats/server.key }
              cluster: { cert_file: /etc/nats/server.crt, key_file: /etc/nats/server.key, ca_file: /etc/nats/ca.crt }
              gateway: { cert_file: /etc/nats/gateway.crt, key_file: /etc/nats/gateway.key, ca_file: /etc/nats/ca.crt }
            accounts:
              - name: SYS
                system: true
                users:
                  - { user: admin, password: { env: NATS_ADMIN_PASSWORD }, context: { name: admin, tls_ca: secrets/ca.crt } }
              - name: APP
                users:
                  - { user: app, password: { env: NATS_APP_PASSWORD }, context: { name: app, tls_ca: secrets/ca.crt } }
            sites:
              - name: east
                cluster: EAST
                servers:
                  - { name: e1, host: h1 }
                  - { name: e2, host: h2 }
                  - { name: e3, host: h2, ports: { client: 4232, cluster: 6232, gateway: 7232 } }
            """;

    private static final String WEST_AND_SOUTH = """
              - name: west
                cluster: WEST
                servers:
                  - { name: w1, host: h3 }
                  - { name: w2, host: h4 }
                  - { name: w3, host: h4, ports: { client: 4232, cluster: 6232, gateway: 7232 } }
              - { name: south, cluster: SOUTH, servers: [{ name: s1, host: h5 }] }
            placements:
              - { name: east, cluster: EAST }
              - { name: west, cluster: WEST }
            """;

    private static final String ORDERS = """
              - { name: ORDERS, account: APP, subjects: ["orders.>"], replicas: 3, placement: east }
            """;

    private static final String STREAMS = """
            streams:
              - { name: COPY, account: APP, mirror: { name: ORDERS }, replicas: 3, placement: west }
            """ + ORDERS.replace("east", "west");

    private SystemdHosts hosts;
    private SshOperator operator;

    @Test
    void aRegionIsLostAndReturnsWithItsMessages() throws Exception {
        prepare(5, SETTINGS + WEST_AND_SOUTH + STREAMS);
        deployAfterAWrongGatewayCertificate();

        try (var writer = new OrdersWriter(operator, SystemdHosts.concat(EAST, SURVIVORS), hosts::onOperatorMachine)) {
            writer.awaitWrites();
            operator.edit("max_connections: 1000", "max_connections: 2000");
            operator.planAndApply();
            operator.edit("2.12.8", "2.12.15");
            assertThat(operator.planAndApply().scenario()).isInstanceOf(Scenario.Upgrade.class);
            operator.edit(ORDERS.replace("east", "west"), ORDERS);
            operator.planAndApply();
            writer.awaitReplicationTo("e1");
            writer.assertNoAcknowledgedMessageIsLost();

            loseEastAndPromoteTheMirror();
            writer.awaitWrites();
            restartSurvivors();
            writer.awaitWrites();
            bootEastBehindAPartition();
            hosts.heal(SURVIVORS, EAST);
            refuseAReturnWithoutAStore();

            Plan rejoin = operator.planAndApply();
            assertThat(rejoin.scenario()).isInstanceOf(Scenario.Return.class);
            assertThat(operator.planAndApply().scenario())
                    .isInstanceOfSatisfying(
                            Scenario.Converge.class,
                            missed -> assertThat(missed.reconfigured())
                                    .map(ServerName::text)
                                    .containsExactlyInAnyOrder("e1", "e2", "e3"));
            writer.awaitWrites();
            writer.assertAcknowledgedMessagesAreIn(List.of("ORDERS", "COPY"));
        }
        assertExit(ExitCode.OK, operator.run("verify", Operator.TOPOLOGY));
        operator.assertNoChanges();
        assertThat(hosts.run("h1", "ls /var/lib/nats/e1")).doesNotContain("set-aside");
        operator.assertFilesHaveNoSecrets();
    }

    /** The second cluster shares its hosts with the first. */
    @Test
    void aManagedClusterJoinsASuperClusterWithoutARestartAndOutlastsAnother() throws Exception {
        prepare(2, SETTINGS.replace("name: WORLD", "name: EAST").replace("    cluster: EAST\n", ""));
        operator.environment.put(
                "ROUTE_ROUTES",
                "[nats://route:P@h2:6232,nats://route:P@h2:6222,nats://route:P@h1:6222]".replace("P", "link-Secret1"));
        operator.planAndApply();
        String process = hosts.pidOf("h1", "nats-e1");

        String guest = """
                  - name: guest
                    cluster: GUEST
                    defaults: { ports: { client: 4242, cluster: 6242, gateway: 7242 } }
                    servers: [{ name: g1, host: h1 }, { name: g2, host: h2 }]
                """;
        Files.writeString(operator.file(Operator.TOPOLOGY), SETTINGS);
        assertThat(operator.planAndApply().scenario()).isInstanceOf(Scenario.UpdateHosts.class);
        assertThat(hosts.pidOf("h1", "nats-e1")).isEqualTo(process);

        Files.writeString(operator.file(Operator.TOPOLOGY), SETTINGS + guest);
        operator.planAndApply();
        assertThat(hosts.run("h1", "ls -d /opt/stretchc/*/servers/?1").lines())
                .containsExactly("/opt/stretchc/EAST/servers/e1", "/opt/stretchc/GUEST/servers/g1");
        assertThat(hosts.run("h1", "grep ^ROUTE_ROUTES /opt/stretchc/EAST/servers/e1/current/environment"))
                .contains(operator.environment.get("ROUTE_ROUTES"));
        operator.assertNoChanges();

        operator.edit(guest, "");
        operator.planAndApply();
        assertThat(hosts.pidOf("h1", "nats-g1")).isEqualTo("0");
        assertThat(operator.observe().meta().size()).isEqualTo(3);
        operator.assertNoChanges();
    }

    private void prepare(int hostCount, String topology) throws IOException, InterruptedException {
        Binaries.of("2.12.8");
        Binaries.of("2.12.15");
        hosts = bootHosts(hostCount);
        operator = createOperator(hosts, topology);
        operator.environment.put("ROUTE", "link-Secret1");
        operator.environment.put("GW", "link-Secret/2");
        for (int number = 1; number <= hostCount; number++) {
            String host = "h" + number;
            operator.issueCertificate(host, host, 90);
            operator.issueCertificate("gateway", host, host, 90);
        }
    }

    private void deployAfterAWrongGatewayCertificate() throws IOException, InterruptedException {
        operator.issueCertificate("gateway", "h5", "other", 90);
        operator.plan();
        CommandRun refused = operator.tryApply();
        assertExit(ExitCode.REFUSED, refused);
        assertThat(refused.err()).contains("h5", "gateway.crt", "subjectAltName");
        operator.issueCertificate("gateway", "h5", "h5", 90);
        operator.apply();
    }

    private void loseEastAndPromoteTheMirror() throws IOException {
        hosts.cutPower(EAST);
        operator.edit(ORDERS, "");
        operator.edit("mirror: { name: ORDERS }", "subjects: [\"orders.>\"]");
        assertThat(fencedBy(operator.plan("--lost", "east"))).containsExactly("e1", "e2", "e3");
        operator.apply("--attest-lost", "east", "--reason", "the test cut the power");
        assertThat(operator.plan("--lost", "east").steps()).isEmpty();

        operator.edit("max_connections: 2000", "max_connections: 3000");
        assertThat(operator.planAndApply().scenario()).isInstanceOf(Scenario.Converge.class);
    }

    /** A host of a site that runs needs no plan. A site that was down as a whole does. */
    private void restartSurvivors() throws IOException {
        hosts.cutPower(List.of("h3", "h5"));
        hosts.boot(List.of("h3", "h5"));
        await().until(() -> !hosts.pidOf("h3", "nats-w1").equals("0"));
        awaitStaysStopped("h5", "s1");
        operator.planAndApply();
        assertThat(hosts.pidOf("h5", "nats-s1")).isNotEqualTo("0");
    }

    private void bootEastBehindAPartition() throws IOException {
        hosts.partition(SURVIVORS, EAST);
        hosts.boot(EAST);
        awaitStaysStopped("h1", "e1");
        awaitStaysStopped("h2", "e2");

        hosts.run("h1", "mkdir -p /run/stretchc/EAST; touch /run/stretchc/EAST/e1; systemctl start nats-e1");
        assertThat(fencedBy(operator.planAndApply())).containsExactly("e1", "e2", "e3");
        assertThat(hosts.pidOf("h1", "nats-e1")).isEqualTo("0");
        operator.assertNoChanges();
    }

    private void refuseAReturnWithoutAStore() {
        hosts.run("h1", "mv /var/lib/nats/e1 /var/lib/nats/unmounted");
        CommandRun refused = operator.tryPlan();
        assertExit(ExitCode.REFUSED, refused);
        assertThat(refused.err()).contains("`e1` has no data");
        hosts.run("h1", "mv /var/lib/nats/unmounted /var/lib/nats/e1");
    }

    private void awaitStaysStopped(String host, String server) {
        await().until(() ->
                hosts.run(host, "journalctl -b -u nats-" + server + "-boot").contains("stays stopped"));
        assertThat(hosts.pidOf(host, "nats-" + server)).isEqualTo("0");
    }

    private static List<String> fencedBy(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> step.action().fencedServers().stream())
                .map(server -> server.server().text())
                .toList();
    }
}
