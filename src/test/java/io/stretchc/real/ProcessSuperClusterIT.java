package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.ExitCode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The process and command drivers operate a super-cluster whose operator has set only the passwords. */
@EnabledOnOs(OS.LINUX)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("long")
final class ProcessSuperClusterIT {
    private static final String VERSION = "2.12.15";

    private static final String WEST = """
              - name: west
                cluster: WEST
                servers:
                  - { name: w1, ports: { client: 22304, cluster: 22314, gateway: 22324 } }
                  - { name: w2, ports: { client: 22305, cluster: 22315, gateway: 22325 } }
            """;

    private static final String SOUTH = """
              - name: south
                cluster: SOUTH
                servers: [{ name: s1, ports: { client: 22306, cluster: 22316, gateway: 22326 } }]
            """;

    private static final String TOPOLOGY = """
            format: 1
            cluster:
              name: WORLD
              server_version: "%s"
              routes: { authorization: { user: route, password: { env: ROUTE } } }
            gateway: { authorization: { user: gateway, password: { env: GW } } }
            lifecycle: { kind: process }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "./stores/{server}" }
            accounts:
              - { name: SYS, system: true, users: [{ user: admin, password: { env: NATS_ADMIN_PASSWORD } }] }
              - { name: APP, users: [{ user: app, password: { env: NATS_APP_PASSWORD } }] }
            streams: [{ name: ORDERS, account: APP, subjects: ["orders.>"], replicas: 3 }]
            sites:
              - name: east
                cluster: EAST
                servers:
                  - { name: e1, ports: { client: 22301, cluster: 22311, gateway: 22321 } }
                  - { name: e2, ports: { client: 22302, cluster: 22312, gateway: 22322 } }
                  - { name: e3, ports: { client: 22303, cluster: 22313, gateway: 22323 } }
            """.formatted(VERSION) + WEST;

    /** Takes the action, the name of a server and its configuration. It finds a process by that file. */
    private static final String SCRIPT = """
            #!/bin/sh
            case $1 in
            start) nohup '%s' -c "$PWD/$3" >>"$2.log" 2>&1 & ;;
            stop)
                for process in $(grep -lszxF "$PWD/$3" /proc/[0-9]*/cmdline | cut -d / -f 3); do
                    kill "$process" 2>/dev/null || continue
                    while grep -qs . "/proc/$process/cmdline"; do sleep 0.1; done
                done
                ;;
            esac
            """;

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void stopServers() {
        TestProcesses.killAllUnder(home);
    }

    @Test
    void clustersAreDeployedAddedAndRetired() throws IOException {
        var operator = new LocalOperator(home.resolve("operator"));
        Files.writeString(operator.file(Operator.TOPOLOGY), TOPOLOGY);
        compile(operator);
        assertThat(operator.planAndApply().scenario().isFirstDeployment()).isTrue();

        change(operator, WEST, WEST + SOUTH);
        assertThat(clustersOfVoters(operator)).containsExactly("EAST", "EAST", "EAST", "SOUTH", "WEST", "WEST");

        useCommands(operator);
        change(operator, WEST, "");
        assertThat(clustersOfVoters(operator)).containsExactly("EAST", "EAST", "EAST", "SOUTH");
        assertThat(TestProcesses.findUnder(home)).hasSize(4);
        assertThat(operator.file("e1.log")).content().contains("Server is ready");
        operator.assertNoChanges();
    }

    @Test
    @Tag("long")
    void allClustersGetNewRouteCredentialsAddressesAndAnEncryptionKeyInOnePlan() throws IOException {
        var operator = new LocalOperator(home.resolve("operator"));
        operator.environment.remove("ROUTE_ROUTES");
        operator.environment.putAll(
                Map.of("NEXT", "link-Secret-3", "KEY_1", "link-Secret-4", "KEY_2", "link-Secret-5"));
        String before = TOPOLOGY.replace(
                        "22325 } }",
                        "22325 } }\n      - { name: w3, ports: { client: 22307, cluster: 22317, gateway: 22327 } }")
                .replace("defaults: {", "defaults: { extra: { jetstream: { key: { env: KEY_1 } } },");
        Files.writeString(operator.file(Operator.TOPOLOGY), before);
        Files.writeString(operator.file("previous.yaml"), before);
        compile(operator);
        operator.planAndApply();

        Files.writeString(
                operator.file(Operator.TOPOLOGY),
                before.replace("env: ROUTE", "env: NEXT")
                        .replace("cluster: 2231", "cluster: 2233")
                        .replace("KEY_1", "KEY_2"));
        compile(operator);
        CommandRun planned = operator.tryPlan("--from", "previous.yaml");
        assertThat(planned.code()).as("%s", planned).isZero();
        operator.apply();

        assertThat(clustersOfVoters(operator)).containsExactly("EAST", "EAST", "EAST", "WEST", "WEST", "WEST");
        operator.assertNoChanges();
        operator.assertFilesHaveNoSecrets();
    }

    @Test
    void commandsDeployOnlyAClusterThatIsDeclaredNew() throws IOException {
        var operator = new LocalOperator(home.resolve("operator"));
        Files.writeString(operator.file(Operator.TOPOLOGY), TOPOLOGY);
        assertThat(operator.tryPlan("--first-deployment").code())
                .as("with the process driver")
                .isEqualTo(ExitCode.USAGE.number());
        useCommands(operator);
        compile(operator);
        assertThat(operator.tryPlan().code()).isEqualTo(ExitCode.UNREACHABLE.number());

        operator.plan("--first-deployment");
        Files.copy(operator.file(Operator.PLAN), operator.file("copy.yaml"));
        operator.apply();

        assertThat(clustersOfVoters(operator)).containsExactly("EAST", "EAST", "EAST", "WEST", "WEST");
        assertThat(operator.observe().stream("APP", "ORDERS")).isPresent();
        operator.assertNoChanges();
        CommandRun secondPlan = operator.tryPlan("--first-deployment");
        assertThat(secondPlan.code()).as("%s", secondPlan).isEqualTo(ExitCode.REFUSED.number());
        CommandRun secondApply = operator.run("apply", "copy.yaml", "--yes");
        assertThat(secondApply.code()).as("%s", secondApply).isEqualTo(ExitCode.REFUSED.number());
        assertThat(secondApply.err()).contains("has a meta leader");
    }

    private static void useCommands(Operator operator) throws IOException {
        Path script = Files.writeString(operator.file("server"), SCRIPT.formatted(Binaries.of(VERSION)));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        operator.edit("{ kind: process }", """

                  kind: command
                  deploy: ["true"]
                  reload: ["true"]
                  start: [./server, start, "{server}", "{config}"]
                  stop: [./server, stop, "{server}", "{config}"]\
                """);
    }

    private static void change(Operator operator, String before, String after) throws IOException {
        Files.copy(operator.file(Operator.TOPOLOGY), operator.file("old.yaml"), StandardCopyOption.REPLACE_EXISTING);
        operator.edit(before, after);
        compile(operator);
        operator.planAndApply("--from", "old.yaml");
    }

    private static void compile(Operator operator) {
        CommandRun run = operator.run("compile", Operator.TOPOLOGY);
        assertThat(run.code()).as("%s", run).isZero();
    }

    private static List<String> clustersOfVoters(Operator operator) throws IOException {
        ClusterSnapshot snapshot = operator.observe();
        assertThat(snapshot.meta().size()).isEqualTo(snapshot.servers().size());
        return snapshot.servers().stream().map(ServerState::cluster).toList();
    }

    /** The routes variable is left from a topology of one cluster. */
    private static final class LocalOperator extends Operator {
        LocalOperator(Path home) throws IOException {
            super(home);
            Binaries.of(VERSION);
            environment.put("ROUTE", "link-Secret/1");
            environment.put("GW", "link-Secret+2");
            environment.put("ROUTE_ROUTES", "[nats://route:link-Secret%2F1@127.0.0.1:22311]");
        }

        @Override
        List<String> onOperatorMachine(List<String> command) {
            return command;
        }
    }
}
