package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Changes that harm a server stop at the first one, and are undone. The table of changes is empty, so only the
 * comparison of what a server serves stands in their way.
 */
final class HarmfulChangeIT {
    private static final int FIRST_PORT = 29_800;
    private static final String KEY = "jetstream: { key: { env: STORE_KEY } }";
    private static final Map<String, String> KEYS =
            Map.of("STORE_KEY", "first-key-0123456789-0123456789-01", "NEXT_KEY", "second-key-0123456789-0123456789-0");
    private static final Map<String, String> OTHER_STORE = Map.of("data/{server}", "elsewhere/{server}");
    private static final String RESTORED = "was rolled back, and serves again what it did";

    @Test
    void anotherStoreIsUndone(@TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, "2.15.4", FIRST_PORT)) {
            EmptyChangeTable.giveTo(cluster);
            assertUndone(cluster, OTHER_STORE, "has lost messages");
        }
    }

    /** 2.10.27 takes a block of messages that it cannot decrypt for damaged, and empties it. No rollback can undo that. */
    @ParameterizedTest
    @CsvSource({"2.10.27, false", "2.12.15, true", "2.15.4, true"})
    @Tag("long")
    void fiveDestructiveChangesAreUndone(String version, boolean survivesAnotherKey, @TempDir Path home)
            throws IOException {
        int port = FIRST_PORT + 30;
        try (var cluster = new EditedCluster(home, version, port, KEY, KEYS)) {
            cluster.environment.putAll(KEYS);
            EmptyChangeTable.giveTo(cluster);
            assertUndone(cluster, OTHER_STORE, "has lost messages");
            assertUndone(cluster, Map.of("name: APP,", "name: APP, jetstream: { enabled: false },"), "is not loaded");
            assertUndone(cluster, Map.of("name: APP,", "name: SHOP,"), "is not loaded");
            assertUndone(cluster, otherRoutePorts(port), "cut off");
            Map<String, String> anotherKey = Map.of("env: STORE_KEY", "env: NEXT_KEY");
            if (survivesAnotherKey) {
                assertUndone(cluster, anotherKey, "authentication failed");
            } else {
                assertThat(applyHarmful(cluster, anotherKey).err())
                        .contains("has not restored everything", "`APP/ON_n1` has lost messages");
            }
        }
    }

    static Map<String, String> otherRoutePorts(int port) {
        return IntStream.rangeClosed(1, EditedCluster.SERVERS.size())
                .boxed()
                .collect(Collectors.toMap(
                        number -> "cluster: " + (port + 10 + number), number -> "cluster: " + (port + 20 + number)));
    }

    /** The server rewrites the keys of its streams before it fails, which no rollback can undo. */
    @Test
    @Tag("long")
    void aKeyRotationStopsAtTheFirstServerAndReportsWhatStaysMissing(@TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, "2.15.4", FIRST_PORT + 60, KEY, KEYS)) {
            cluster.environment.putAll(KEYS);
            EmptyChangeTable.giveTo(cluster);
            CommandRun apply = applyHarmful(
                    cluster, Map.of("key: { env: STORE_KEY }", "key: { env: NEXT_KEY }, prev_key: { env: STORE_KEY }"));
            assertThat(apply.err()).contains("Can't start JetStream", "has not restored everything");
        }
    }

    @Test
    @Tag("long")
    void lifecycleCommandsUndoAChangeAndCheckAStart(@TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, "2.15.4", FIRST_PORT + 90)) {
            Files.writeString(cluster.file("server.sh"), """
                    set -e
                    case $1 in
                    deploy) [ -d "previous/$2" ] || { mkdir -p previous; cp -a first "previous/$2"; }
                        rm -rf "running/$2"; mkdir -p running; cp -a out/C "running/$2" ;;
                    check) [ -d "data/$2/jetstream" ] ;;
                    revert) rm -rf "running/$2"; cp -a "previous/$2" "running/$2" ;;
                    stop) pid=$(cat "$2.pid"); kill "$pid"
                        while grep -qs '^State:.[^Z]' "/proc/$pid/status"; do sleep 0.1; done ;;
                    start) setsid "$STRETCHC_NATS_SERVER" -c "$PWD/running/$2/servers/$2.conf" >>"$2.log" 2>&1 </dev/null & ;;
                    esac
                    """);
            assertThat(cluster.runProgram(List.of("cp", "-a", "out/C", "first")).code())
                    .isZero();
            cluster.edit(
                    "{ kind: process }",
                    Stream.of("check", "deploy", "revert", "stop", "start")
                            .map(key -> "%s: [sh, server.sh, %s, \"{server}\"]".formatted(key, key))
                            .collect(Collectors.joining(", ", "{ kind: command, ", " }")));
            HarmfulChange.assertUndone(cluster, "ALL", cluster::compile);
            cluster.assertIntact();

            Files.move(cluster.file("data/n3"), cluster.file("data/aside"));
            cluster.plan("--restart");
            CommandRun dryRun = cluster.tryApply("--dry-run");
            assertThat(dryRun.code()).as("%s", dryRun).isEqualTo(ExitCode.REFUSED.number());
            assertThat(dryRun.err()).contains("`n3` may not start");
        }
    }

    @Test
    @Tag("long")
    void aLabUndoesAChange(@TempDir Path home) throws Exception {
        Operator operator = new Operator(home.resolve("operator")) {
            @Override
            List<String> onOperatorMachine(List<String> command) {
                return command;
            }
        };
        operator.environment.put("STRETCHC_NATS_SERVER", Binaries.of("2.15.4").toString());
        Files.writeString(operator.file(Operator.TOPOLOGY), """
                format: 1
                cluster: { name: C, server_version: "2.15.4" }
                sites: [{ name: a, servers: [{ name: n1, host: a.example.net }, { name: n2, host: b.example.net }, { name: n3, host: c.example.net }] }]
                accounts:
                  - { name: SYS, system: true, users: [{ user: sys, password: { env: NATS_ADMIN_PASSWORD } }] }
                  - { name: APP, users: [{ user: app, password: { env: NATS_APP_PASSWORD } }] }
                streams: [{ name: ORDERS, account: APP, subjects: [orders], replicas: 3 }]
                """);
        try {
            CommandRun up = operator.run("lab", "up", Operator.TOPOLOGY, "--ports", String.valueOf(FIRST_PORT + 400));
            assertThat(up.code()).as("%s", up).isZero();
            HarmfulChange.assertUndone(operator, "ORDERS", () -> {});
            assertThat(operator.planAndApply().steps())
                    .as("the lab's files still have the change")
                    .isNotEmpty();
            operator.assertNoChanges();
        } finally {
            operator.run("lab", "down");
        }
    }

    @Test
    @Tag("long")
    void aReloadThatLocksClientsOutIsUndoneWithoutARestart(@TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, "2.15.4", FIRST_PORT + 120)) {
            Map<String, List<ProcessHandle>> before = cluster.processes();
            cluster.change(Map.of("pid_file:", "max_control_line: 64\n    pid_file:"));
            cluster.plan("--from", EditedCluster.PREVIOUS);
            CommandRun apply = cluster.tryApply();
            assertThat(apply.code()).as("%s", apply).isEqualTo(ExitCode.STOPPED.number());
            assertThat(apply.err()).contains("rejects the credentials", RESTORED);
            assertThat(cluster.findRestarted(before)).isEmpty();
            cluster.assertIntact();
        }
    }

    @Test
    @Tag("slow")
    void aRestartThatEmptiesAStreamStopsThePlan(@TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(home, "2.10.27", FIRST_PORT + 150)) {
            for (String server : EditedCluster.SERVERS) {
                Files.delete(cluster.file("data/%s/jetstream/APP/streams/ON_%s/msgs/1.blk".formatted(server, server)));
            }
            Map<String, List<ProcessHandle>> before = cluster.processes();
            cluster.plan("--restart");
            CommandRun apply = cluster.tryApply();
            assertThat(apply.code()).as("%s", apply).isEqualTo(ExitCode.STOPPED.number());
            assertThat(apply.err()).contains("has lost", "nothing to roll back");
            assertThat(cluster.tryApply().code()).as("a second run").isEqualTo(ExitCode.STOPPED.number());
            assertThat(cluster.findRestarted(before)).hasSize(1);
        }
    }

    private static void assertUndone(EditedCluster cluster, Map<String, String> change, String symptom)
            throws IOException {
        assertThat(applyHarmful(cluster, change).err()).contains(symptom, RESTORED);
        cluster.assertIntact();
        cluster.revert();
    }

    private static CommandRun applyHarmful(EditedCluster cluster, Map<String, String> change) throws IOException {
        Map<String, List<ProcessHandle>> before = cluster.processes();
        cluster.change(change);
        Files.deleteIfExists(cluster.file(Operator.PLAN + ".journal.jsonl"));
        cluster.plan("--from", EditedCluster.PREVIOUS);
        CommandRun apply = cluster.tryApply();
        assertThat(apply.code()).as("%s", apply).isEqualTo(ExitCode.STOPPED.number());
        assertThat(cluster.findRestarted(before)).as("%s", apply).hasSize(1);
        return apply;
    }
}
