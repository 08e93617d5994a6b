package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.release.Technique;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The life of a cluster on six hosts with systemd, sshd and TLS, operated only with {@code plan} and {@code apply}. A
 * client writes throughout. Its stream has two replicas in paris, the site that is lost, and one in madrid.
 */
@Timeout(value = 25, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init") // the test method sets the fields before the steps that use them
final class SshLifecycleIT extends OnSystemdHosts {
    private static final List<String> PARIS = List.of("h1", "h2", "h3");
    private static final List<String> MADRID = List.of("h4", "h5", "h6");
    private static final List<String> ALL = SystemdHosts.concat(PARIS, MADRID);
    private static final String ACKNOWLEDGED = "acknowledged.txt";

    private SystemdHosts hosts;
    private SshOperator operator;
    private final List<Process> clients = new ArrayList<>();

    /** The messages that only the lost site may have held. */
    private final Set<String> atRisk = new HashSet<>();

    @AfterEach
    void stopClients() {
        clients.forEach(Process::destroyForcibly);
    }

    @Test
    void clusterSurvivesChangesAndOutagesWithStandIns() throws Exception {
        runLifecycle("2.12.8", "2.12.15", Technique.STAND_INS);
    }

    @Test
    @Tag("long")
    void clusterSurvivesChangesAndOutagesWithArbiters() throws Exception {
        runLifecycle("2.9.25", "2.10.27", Technique.ARBITER);
    }

    @Test
    @Tag("long")
    void clusterSurvivesChangesAndOutagesWithARescue() throws Exception {
        runLifecycle("2.15.1", "2.15.4", Technique.RESCUE, "--rebuild", "paris", "--same-names");
    }

    private void runLifecycle(String firstVersion, String version, Technique technique, String... restoreOptions)
            throws Exception {
        hosts = bootHosts(ALL.size());
        operator = createOperator(hosts, PARIS.size(), firstVersion);
        assertThat(operator.planAndApply().scenario().isFirstDeployment()).isTrue();
        clients.add(operator.start(OrdersClient.class, SystemdHosts.concat(List.of("write"), ALL), ACKNOWLEDGED));
        awaitWrites();

        changeALimit();
        addAServer();
        rollBackAConfigurationThatCannotStart();
        upgrade(firstVersion, version);
        failOver(technique);
        bootLostSiteBehindAPartition();
        restoreOnOldDisks(restoreOptions);
        restartAfterAPowerFailure();

        assertNoAcknowledgedMessageIsLost();
        operator.assertFilesHaveNoSecrets();
    }

    private void changeALimit() throws IOException {
        String process = hosts.pidOf("h1", "nats-paris_1");
        operator.edit("  advertise: true\n", "  advertise: true\n  limits: { max_connections: 5000 }\n");
        operator.planAndApply();

        assertThat(hosts.pidOf("h1", "nats-paris_1"))
                .as("the limit is reloaded")
                .isEqualTo(process);
        operator.assertNoChanges();
    }

    private void addAServer() throws IOException {
        operator.edit("      - name: paris_3\n", """
                      - name: paris_9
                        host: h1
                        ports: { client: 4230, cluster: 6230, monitor: 8230 }
                      - name: paris_3
                """);
        operator.planAndApply();

        assertThat(hosts.pidOf("h1", "nats-paris_9")).isNotEqualTo("0");
        assertThat(hosts.run("h5", "cat /opt/stretchc/STRETCH/servers/madrid_2/current/config/nats.conf"))
                .contains("h1:6230");
    }

    /** The host has no such address, which `nats-server -t` cannot know. */
    private void rollBackAConfigurationThatCannotStart() throws IOException {
        String broken = "        host: h6\n        monitor_listen: 192.0.2.1\n";
        operator.edit("        host: h6\n", broken);
        operator.plan();
        CommandRun apply = operator.tryApply();

        assertExit(ExitCode.STOPPED, apply);
        assertThat(apply.err()).as("the server's log").contains("192.0.2.1:8222");
        assertThat(hosts.pidOf("h6", "nats-madrid_3")).isNotEqualTo("0");
        assertThat(hosts.run("h6", "cat /opt/stretchc/STRETCH/servers/madrid_3/current/config/nats.conf"))
                .doesNotContain("192.0.2.1");
        operator.edit(broken, "        host: h6\n");
    }

    private void upgrade(String from, String to) throws IOException {
        Binaries.of(to);
        operator.edit('"' + from + '"', '"' + to + '"');
        operator.planAndApply("--upgrade-to", to);

        assertThat(hosts.run("h4", "/proc/" + hosts.pidOf("h4", "nats-madrid_1") + "/exe --version"))
                .endsWith(to);
        assertVerified();
    }

    private void failOver(Technique technique) throws IOException {
        List<String> heldBySurvivor = readAcknowledged();
        await().pollInSameThread()
                .until(() -> lastSequenceOn("madrid_1") >= sequenceOf(heldBySurvivor.get(heldBySurvivor.size() - 1)));
        hosts.cutPower(PARIS);

        assertThat(operator.plan("--lost", "paris").strategy().technique()).isEqualTo(technique);
        atRisk.addAll(readAcknowledged());
        heldBySurvivor.forEach(atRisk::remove);
        operator.apply("--attest-lost", "paris", "--reason", "the test cut the power");

        assertThat(hosts.run("h4", "ls /var/lib/nats/madrid_1/copy.*/jetstream/APP/streams"))
                .isEqualTo("ORDERS");
        awaitWrites();
    }

    private void bootLostSiteBehindAPartition() throws IOException {
        hosts.partition(MADRID, PARIS);
        hosts.boot(PARIS);
        Process parisClient =
                operator.start(OrdersClient.class, SystemdHosts.concat(List.of("write"), PARIS), "paris.txt");
        clients.add(parisClient);
        for (int number = 1; number <= PARIS.size(); number++) {
            String host = "h" + number;
            String unit = "nats-paris_" + number;
            await().until(() ->
                    hosts.run(host, "journalctl -b -u " + unit + "-boot").contains("stays stopped"));
            assertThat(hosts.pidOf(host, unit)).isEqualTo("0");
        }

        assertThat(operator.planAndApply().scenario()).isEqualTo(new Scenario.UpdateHosts());
        assertThat(hosts.run("h1", "systemctl is-enabled nats-paris_1 nats-paris_9 || true")
                        .lines())
                .containsExactly("masked", "masked");
        assertThat(parisClient.isAlive()).isTrue();
        assertThat(operator.file("paris.txt"))
                .as("what the fenced site has acknowledged")
                .isEmptyFile();
        parisClient.destroyForcibly();
        hosts.heal(MADRID, PARIS);
    }

    /** The commands that the plan prints must recover the stream from an old store. */
    private void restoreOnOldDisks(String... options) throws IOException {
        Plan restore = operator.planAndApply(options);

        String advice = restore.warnings().get(restore.warnings().size() - 1);
        List<String> commands = Pattern.compile("`((?:mkdir|stretchc) [^`]*)`")
                .matcher(advice)
                .results()
                .map(match -> match.group(1))
                .toList();
        assertThat(commands).hasSize(2);
        assertThat(operator.runProgram(List.of("sh", "-c", commands.get(0))).code())
                .isZero();
        CommandRun salvage =
                operator.run(commands.get(1).substring("stretchc ".length()).split(" ", -1));
        assertThat(salvage.code()).as("%s", salvage).isZero();
        awaitWrites();
    }

    private void restartAfterAPowerFailure() throws IOException {
        hosts.cutPower(ALL);
        hosts.boot(ALL);

        Scenario scenario = operator.planAndApply().scenario();
        assertThat(scenario)
                .isInstanceOfSatisfying(
                        Scenario.Start.class,
                        start -> assertThat(start.locations()).hasSize(7));
        assertThat(scenario.isFirstDeployment()).isFalse();
        awaitWrites();
    }

    private void assertVerified() {
        await().pollInSameThread().untilAsserted(() -> {
            CommandRun verify = operator.run("verify", SshOperator.TOPOLOGY, "--format", "json");
            assertThat(verify.json().get("findings"))
                    .as("%s", verify)
                    .filteredOn(finding -> finding.get("code").asText().equals("IV408"))
                    .extracting(finding -> finding.get("verdict").asText())
                    .containsExactly("holds", "holds");
        });
    }

    private void assertNoAcknowledgedMessageIsLost() throws IOException {
        List<String> expected = readAcknowledged().stream()
                .filter(line -> !atRisk.contains(line))
                .toList();
        CommandRun stored =
                operator.runProgram(SshOperator.java(OrdersClient.class, SystemdHosts.concat(List.of("read"), ALL)));

        assertThat(stored.code()).as("%s", stored).isZero();
        assertThat(stored.out().lines()).containsAll(expected);
    }

    private void awaitWrites() throws IOException {
        int before = readAcknowledged().size();
        await().until(() -> readAcknowledged().size() > before + 2);
    }

    private List<String> readAcknowledged() throws IOException {
        return Files.readAllLines(operator.file(ACKNOWLEDGED)).stream()
                .filter(line -> line.matches("\\d+ \\d+-\\d+"))
                .toList();
    }

    private static long sequenceOf(String line) {
        return Long.parseLong(line.substring(0, line.indexOf(' ')));
    }

    private long lastSequenceOn(String server) throws IOException {
        return operator.run("observe", SshOperator.TOPOLOGY).snapshot().stream("APP", "ORDERS")
                .orElseThrow()
                .now()
                .replicas()
                .stream()
                .filter(replica -> replica.server().text().equals(server))
                .mapToLong(StreamState.Replica::lastSequence)
                .max()
                .orElse(0);
    }
}
