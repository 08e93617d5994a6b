package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Recovers a cluster that is not a lab. The topology's {@code lifecycle} starts and stops servers, and copies stores.
 */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
@Tag("failover")
final class DriversIT {
    private static final List<String> SERVERS = List.of("emea_1", "emea_2", "emea_3", "us_1", "us_2", "us_3");
    private static final String START_SCRIPT = """
        #!/bin/sh
        nohup '%s' -c "$1" >"$1.log" 2>&1 &
        echo $! >"$1.pid"
        """;
    private static final String STOP_SCRIPT = """
        #!/bin/sh
        kill "$(cat "$1.pid")"
        """;

    /** On 2.10.27 the plan starts an arbiter, and stops it again. */
    @Test
    void theProcessDriverRecoversFromASiteLoss(@TempDir Path home) throws Exception {
        SortedSet<String> standbys =
                recover(home, "2.10.27", "  kind: process\n", List.of("emea_1", "emea_2", "emea_3"));

        assertThat(standbys).isEmpty();
        assertThat(home.resolve("plan.yaml.stores"))
                .isDirectoryContaining(run -> Files.isDirectory(run.resolve("emea_1/jetstream")));
    }

    /** On 2.12.15 the plan starts stand-ins, which keep running. */
    @Test
    void theCommandDriverRecoversFromASiteLoss(@TempDir Path home) throws Exception {
        Path start = writeScript(home.resolve("start it"), START_SCRIPT.formatted(Binaries.of("2.12.15")));
        Path stop = writeScript(home.resolve("stop"), STOP_SCRIPT);
        SortedSet<String> standbys = recover(
                home,
                "2.12.15",
                "  kind: command\n  start: [\"" + start + "\", \"{config}\"]\n  stop: [\"" + stop
                        + "\", \"{config}\"]\n  copy: [cp, -a, \"{store}\", \"" + home + "/copy-of-{server}\"]\n"
                        + "  set_aside: [test, \"!\", -e, \"{store}\"]\n",
                SERVERS);

        assertThat(standbys).containsExactly("stand-ins/us_1.conf", "stand-ins/us_2.conf", "stand-ins/us_3.conf");
        assertThat(home.resolve("copy-of-emea_1/jetstream")).isDirectory();
    }

    /** Without {@code reload}, a ban could not be lifted, so the plan would wait for a Raft snapshot that never comes. */
    @Test
    void theCommandDriverBansStandInsFromAYoungGroup(@TempDir Path home) throws Exception {
        Path start = writeScript(home.resolve("start"), START_SCRIPT.formatted(Binaries.of("2.12.15")));
        Path stop = writeScript(home.resolve("stop"), STOP_SCRIPT);
        Path topology = writeTopology(home, "2.12.15", """
  kind: command
  start: ["%s", "{config}"]
  stop: ["%s", "{config}"]
  reload: [test, -f, "{config}"]
  copy: [cp, -a, "{store}", "%s/copy-of-{server}"]
  set_aside: [test, "!", -e, "{store}"]
""".formatted(start, stop, home));
        Files.writeString(
                topology,
                Files.readString(topology)
                        .replace("\ndefaults:\n", "\ndefaults:\n  extra: { jetstream: { meta_compact: 100000 } }\n"));

        assertThat(recover(home, "2.12.15", topology, SERVERS)).hasSize(3);
        assertThat(home.resolve("failover.yaml.journal.jsonl")).content().contains("lift-ban-us_1");
    }

    /** Recovers from the loss of {@code us}, and returns the configuration files of the standbys that still run. */
    private static SortedSet<String> recover(Path home, String version, String lifecycle, List<String> members)
            throws Exception {
        return recover(home, version, writeTopology(home, version, lifecycle), members);
    }

    private static SortedSet<String> recover(Path home, String version, Path topology, List<String> members)
            throws Exception {
        Path out = home.resolve("out");
        var environment = new TreeMap<>(System.getenv());
        environment.put("STRETCH_LAB_PASSWORD", "stretch");
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        runOk(environment, "compile", topology.toString(), "--out", out.toString());
        var admin = RealCluster.clientOptions("nats://127.0.0.1:18120", "nats://127.0.0.1:18121")
                .userInfo("admin", "stretch")
                .build();
        var user = RealCluster.clientOptions("nats://127.0.0.1:18120", "nats://127.0.0.1:18121")
                .userInfo("acc1", "stretch")
                .build();
        try (var cluster = RealCluster.boot(Binaries.of(version), out.resolve("STRETCH"), home);
                var view = SystemView.connect(admin);
                var client = TestClient.connect(user)) {
            cluster.awaitMetaGroup(view, SERVERS);
            TestStreams.createReplicated(client, "foo", "ha:1");
            cluster.awaitPublish(client, "foo.a");
            SERVERS.stream().filter(s -> s.startsWith("us")).forEach(cluster::kill);
            String plan = home.resolve("failover.yaml").toString();
            await().untilAsserted(() ->
                    runOk(environment, "plan", "recover", "--lost", "us", topology.toString(), "-o", plan));
            String id = PlanFiles.readId(Path.of(plan));
            CommandRun applied = CommandRun.run(
                    environment,
                    "apply",
                    plan,
                    "--approve",
                    id,
                    "--attest-lost",
                    "us",
                    "--reason",
                    "a test",
                    "--out",
                    out.toString());
            assertThat(applied.code()).as(applied.toString()).isZero();
            assertThat(applied.err()).containsOnlyOnce("accepts writes again");
            cluster.awaitMetaGroup(view, members);
            cluster.awaitPublish(client, "foo.b");
            assertThat(client.connection()
                            .jetStreamManagement()
                            .getStreamInfo("foo")
                            .getStreamState()
                            .getMsgCount())
                    .isEqualTo(2);
            // The survivors still have routes to the lost site, which is rebuilt under new names.
            Path failback = home.resolve("failback.yaml");
            runOk(environment, "plan", topology.toString(), "-o", failback.toString());
            assertThat(Files.readString(failback)).contains("scenario:\n  kind: restore\n");
            return findRunningStandbys(home);
        } finally {
            TestProcesses.killAllUnder(home);
        }
    }

    /** Writes {@code stretch.yaml} with ports and stores of its own. */
    private static Path writeTopology(Path home, String version, String lifecycle) throws IOException {
        String text = Files.readString(Path.of("topologies/stretch.yaml"))
                .replaceAll("\\b42(\\d\\d)\\b", "181$1")
                .replaceAll("\\b82(\\d\\d)\\b", "182$1")
                .replace("store_dir: ./{server}", "store_dir: \"" + home + "/stores/{server}\"")
                .replace("server_version: 2.10.27", "server_version: " + version);
        return Files.writeString(home.resolve("stretch.yaml"), text + "\nlifecycle:\n" + lifecycle);
    }

    private static void runOk(Map<String, String> environment, String... arguments) {
        CommandRun result = CommandRun.run(environment, arguments);
        assertThat(result.code())
                .as(String.join(" ", arguments) + "\n" + result)
                .isZero();
    }

    private static Path writeScript(Path file, String text) throws IOException {
        Files.writeString(file, text, StandardCharsets.UTF_8);
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file;
    }

    private static SortedSet<String> findRunningStandbys(Path home) {
        var found = new TreeSet<String>();
        TestProcesses.findUnder(home).stream()
                .flatMap(p -> Stream.of(p.info().arguments().orElse(new String[0])))
                .filter(a -> a.endsWith(".conf") && !a.contains("/servers/"))
                .map(a -> a.replaceAll("^.*/STRETCH/", ""))
                .forEach(found::add);
        return found;
    }
}
