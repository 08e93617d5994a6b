package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.application.session.ExitCode;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.release.Technique;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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

    private SystemdHosts hosts;
    private SshOperator operator;
    private final List<Process> clients = new ArrayList<>();

    private OrdersWriter writer;

    @AfterEach
    void stopClients() {
        clients.forEach(Process::destroyForcibly);
        if (writer != null) {
            writer.close();
        }
    }

    /** {@link SshAdoptionIT} has a reload and an upgrade. */
    @Test
    void clusterSurvivesANewServerAHarmfulChangeAndOutages() throws Exception {
        prepare("2.12.15");
        operator.postponeMetaSnapshots();
        deploy();
        addAServer();
        HarmfulChange.assertUndone(operator, "ORDERS", () -> {});
        assertVerified();
        // The restarts have written Raft snapshots, so only a later creation is young.
        operator.edit("- name: ORDERS\n", "- name: ORDERS\n    consumers: [{ name: young }]\n");
        operator.planAndApply();
        assertThat(failOver(Technique.STAND_INS).steps())
                .anyMatch(step -> step.action().liftsBan());
        surviveTheReturn();
    }

    @Test
    @Tag("long")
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
        runLifecycle("2.15.3", "2.15.4", Technique.RESCUE, "--rebuild", "paris", "--same-names");
    }

    private void runLifecycle(String firstVersion, String version, Technique technique, String... restoreOptions)
            throws Exception {
        prepare(firstVersion);
        deploy();
        changeALimit();
        addAServer();
        rollBackAConfigurationThatCannotStart();
        HarmfulChange.assertUndone(operator, "ORDERS", () -> {});
        upgrade(firstVersion, version);
        failOver(technique);
        surviveTheReturn(restoreOptions);
    }

    private void prepare(String version) throws Exception {
        hosts = bootHosts(ALL.size());
        operator = createOperator(hosts, PARIS.size(), version);
    }

    private void deploy() throws Exception {
        assertThat(operator.planAndApply().scenario().isFirstDeployment()).isTrue();
        writer = new OrdersWriter(operator, ALL, hosts::onOperatorMachine);
        writer.awaitWrites();
    }

    private void surviveTheReturn(String... restoreOptions) throws Exception {
        bootLostSiteBehindAPartition();
        restoreOnOldDisks(restoreOptions);
        restartAfterAPowerFailure();

        writer.assertNoAcknowledgedMessageIsLost();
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

    @CanIgnoreReturnValue
    private Plan failOver(Technique technique) throws IOException {
        List<String> heldBySurvivor = writer.awaitReplicationTo("madrid_1");
        hosts.cutPower(PARIS);

        Plan plan = operator.plan("--lost", "paris");
        assertThat(plan.strategy().technique()).isEqualTo(technique);
        writer.allowLossExceptOf(heldBySurvivor);
        operator.apply("--attest-lost", "paris", "--reason", "the test cut the power");

        assertThat(hosts.run("h4", "ls /var/lib/nats/madrid_1/copy.*/jetstream/APP/streams"))
                .isEqualTo("ORDERS");
        writer.awaitWrites();
        KeptStores.assertPlanDeletesWhatStatusLists(operator, "madrid_1");
        assertThat(hosts.run("h4", "ls /var/lib/nats/madrid_1"))
                .contains("jetstream")
                .doesNotContain("copy.");
        return plan;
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
        writer.awaitWrites();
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
        writer.awaitWrites();
    }

    private void assertVerified() {
        await().pollInSameThread().untilAsserted(() -> {
            CommandRun verify = operator.run("verify", Operator.TOPOLOGY, "--format", "json");
            assertThat(verify.json().get("findings"))
                    .as("%s", verify)
                    .filteredOn(finding -> finding.get("code").asText().equals("IV408"))
                    .extracting(finding -> finding.get("verdict").asText())
                    .containsExactly("holds", "holds");
        });
    }
}
