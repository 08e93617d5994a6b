package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.Main;
import io.stretchc.recovery.steps.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Takes over a cluster that runs under its own unit, user and paths. */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
final class SshAdoptionIT extends OnSystemdHosts {
    private static final List<String> SERVERS = List.of("paris_1", "paris_2", "madrid_1", "madrid_2");
    private static final String UNIT = "broker";

    @Test
    void runningServersAreAdoptedWithoutARestart() throws Exception {
        SystemdHosts hosts = bootHosts(SERVERS.size());
        SshOperator operator = createOperator(hosts, 2, "2.12.8");
        installByHand(hosts, operator);
        List<String> processes = readProcesses(hosts);
        operator.edit("user: deploy }", "user: deploy, service_user: broker, unit: " + UNIT + " }");

        operator.planAndApply();
        operator.assertNoChanges();
        operator.edit("  advertise: true\n", "  advertise: true\n  limits: { max_connections: 5000 }\n");
        assertExit(ExitCode.DIFFERENT, operator.run("drift", Operator.TOPOLOGY));
        operator.planAndApply();

        assertThat(readProcesses(hosts)).isEqualTo(processes);
        assertExit(ExitCode.OK, operator.run("drift", Operator.TOPOLOGY));
        assertThat(hosts.run("h1", "cat /srv/broker/conf/main.conf.before-stretchc"))
                .contains("paris_1");

        Binaries.of("2.12.15");
        operator.edit("2.12.8", "2.12.15");
        operator.planAndApply("--upgrade-to", "2.12.15");
        assertThat(hosts.run("h1", "journalctl -u " + UNIT))
                .contains("Entering lame duck mode")
                .doesNotContain("Closing existing clients");
        List.of("h1", "h3").forEach(host -> hosts.run(host, "rm ~deploy/.bashrc && sync")); // for the checks below
        hosts.cutPower(List.of("h1", "h3", "h4"));
        hosts.boot(List.of("h1", "h3", "h4"));

        await().until(() -> !hosts.pidOf("h1", UNIT).equals("0"));
        assertThat(hosts.run("h1", "/proc/" + hosts.pidOf("h1", UNIT) + "/exe --version"))
                .endsWith("2.12.15");
        await().until(() ->
                hosts.run("h3", "journalctl -b -u nats-madrid_1-boot").contains("stays stopped"));
        assertThat(hosts.pidOf("h3", UNIT)).as("its entire site was down").isEqualTo("0");

        leaveStretchc(hosts);
    }

    /** Follows the manual on the first host, which then boots without any file of stretchc. */
    private static void leaveStretchc(SystemdHosts hosts) throws IOException {
        String guide = Files.readString(Path.of("src/docs/deployment.md"));
        int start = guide.indexOf("server=/opt/stretchc/SHOP");
        String script = guide.substring(start, guide.indexOf("```", start))
                .replace("SHOP/servers/n1 unit=nats-server", "STRETCH/servers/paris_1 unit=" + UNIT);
        String process = hosts.pidOf("h1", UNIT);

        hosts.run("h1", "set -e\n" + script + "rm -r /opt/stretchc; sync");
        assertThat(hosts.pidOf("h1", UNIT)).isEqualTo(process);

        hosts.cutPower(List.of("h1"));
        hosts.boot(List.of("h1"));
        await().untilAsserted(() ->
                assertThat(hosts.run("h1", "journalctl -b -u " + UNIT)).contains("2.12.15", "Server is ready"));
    }

    @Test
    @Tag("long")
    void theImportGuideWorksOnHandWrittenConfigurations() throws Exception {
        SystemdHosts hosts = bootHosts(HandWrittenCluster.SERVERS);
        SshOperator operator = createOperator(hosts, 1, "2.12.15");
        List<String> names = IntStream.rangeClosed(1, HandWrittenCluster.SERVERS)
                .mapToObj(number -> "h" + number)
                .toList();
        for (int number = 1; number <= HandWrittenCluster.SERVERS; number++) {
            installHandWritten(hosts, number);
        }
        Supplier<List<String>> processes = () ->
                names.stream().map(host -> hosts.pidOf(host, "nats-server")).toList();
        List<String> before = processes.get();
        operator.environment.put("ADMIN_PASSWORD", HandWrittenCluster.ADMIN_PASSWORD);
        String guide = Files.readString(Path.of("src/docs/import.md")).replace("10.0.0.", SystemdHosts.ADDRESS_PREFIX);
        List<Walkthrough.Block> blocks = Walkthrough.parse(guide).blocks();
        assertThat(blocks).hasSize(4);
        Path topology = operator.file("shop/shop.yaml");

        follow(operator, blocks.get(0));
        await().pollInSameThread().untilAsserted(() -> follow(operator, blocks.get(1)));
        Files.writeString(topology, Walkthrough.firstYamlBlock(guide), StandardOpenOption.APPEND);
        follow(operator, blocks.get(2));
        Files.writeString(
                topology,
                Files.readString(topology).replace("\ndefaults:\n", "\ndefaults:\n  limits: { max_payload: 2MB }\n"));
        follow(operator, blocks.get(3));
        assertThat(processes.get()).isEqualTo(before);

        assertExit(
                ExitCode.OK,
                runInShop(operator, "stretchc plan shop.yaml --restart -o plan.yaml; stretchc apply plan.yaml --yes"));
        assertThat(processes.get())
                .doesNotContain("0")
                .zipSatisfy(before, (now, earlier) -> assertThat(now).isNotEqualTo(earlier));
    }

    private static void follow(SshOperator operator, Walkthrough.Block block) {
        CommandRun run = runInShop(operator, block.script());
        assertExit(ExitCode.OK, run);
        block.assertPrinted(run.out() + run.err());
    }

    private static CommandRun runInShop(SshOperator operator, String script) {
        String stretchc =
                ShellWord.joinQuoted(Operator.java(Main.class, List.of()).toArray(String[]::new));
        return operator.runProgram(
                List.of("sh", "-ec", "mkdir -p shop; cd shop; stretchc() { " + stretchc + " \"$@\"; }\n" + script));
    }

    private static void installHandWritten(SystemdHosts hosts, int number) throws IOException {
        String host = "h" + number;
        hosts.copyTo(host, Binaries.of("2.12.15"), "/usr/local/bin/nats-server");
        var script = new StringBuilder("useradd --system nats; install -d -o nats /etc/nats /var/data\n");
        HandWrittenCluster.filesOf(number, SystemdHosts.ADDRESS_PREFIX, 4222, 6222, "/var/data")
                .forEach((name, text) ->
                        script.append("printf %s " + ShellWord.quote(text) + " >/etc/nats/" + name + "\n"));
        hosts.run(host, script + """
                cat >/etc/systemd/system/nats-server.service <<END
                [Service]
                User=nats
                EnvironmentFile=/etc/nats/environment
                ExecStart=/usr/local/bin/nats-server -c /etc/nats/nats.conf
                KillSignal=SIGUSR2
                END
                systemctl start nats-server
                """);
    }

    private static List<String> readProcesses(SystemdHosts hosts) {
        return IntStream.rangeClosed(1, SERVERS.size())
                .mapToObj(number -> hosts.pidOf("h" + number, UNIT))
                .toList();
    }

    /** The unit has another group than its user, and the login script of the operator prints. */
    private static void installByHand(SystemdHosts hosts, SshOperator operator) throws IOException {
        assertExit(ExitCode.OK, operator.run("compile", Operator.TOPOLOGY, "--out", "out"));
        for (int index = 0; index < SERVERS.size(); index++) {
            String host = "h" + (index + 1);
            hosts.copyTo(host, Binaries.of("2.12.8"), "/usr/bin/nats-server");
            hosts.copyTo(
                    host,
                    operator.file("out/STRETCH/servers/" + SERVERS.get(index) + ".conf"),
                    "/srv/broker/conf/main.conf");
            hosts.copyTo(host, operator.file("out/STRETCH/accounts.conf"), "/srv/broker/accounts.conf");
            hosts.copyTo(host, operator.file("secrets/ca.crt"), "/etc/nats/tls/ca.crt");
            hosts.copyTo(host, operator.file("secrets/" + host + "/server.crt"), "/etc/nats/tls/server.crt");
            hosts.copyTo(host, operator.file("secrets/" + host + "/server.key"), "/etc/nats/tls/server.key");
            hosts.run(host, """
                    useradd --system broker
                    groupadd --system certificates
                    usermod --shell /bin/bash deploy
                    sed -i '1i printf "Authorized use only"' ~deploy/.bashrc
                    install -d -o broker /var/lib/nats
                    cat >/etc/systemd/system/broker.service <<END
                    [Service]
                    User=broker
                    Group=certificates
                    WorkingDirectory=/srv/broker
                    Environment=NATS_ADMIN_PASSWORD=%s NATS_APP_PASSWORD=%s
                    ExecStart=/usr/bin/nats-server --config conf/main.conf
                    Restart=always
                    [Install]
                    WantedBy=multi-user.target
                    END
                    systemctl --quiet enable --now broker
                    """.formatted(Operator.ADMIN_PASSWORD, Operator.APP_PASSWORD));
        }
    }
}
