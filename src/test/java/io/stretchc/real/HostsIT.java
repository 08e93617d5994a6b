package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@code command} driver with real servers. Each host is a directory with a loopback address
 * of its own; ssh, scp and systemctl are scripts that imitate the real tools there. Standbys share the hosts of regular
 * servers.
 */
@EnabledOnOs(OS.LINUX) // Only Linux routes all of 127.0.0.0/8.
final class HostsIT {
    private static final String OLD_VERSION = "2.12.8";
    private static final String NEW_VERSION = "2.12.15";
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: HOSTS, domain: hub, server_version: "%s", unique_tag: "unique:" }
            defaults:
              store_dir: ./var/lib/nats/{server}
              ports: { client: 18422, cluster: 18622, monitor: 18822 }
            sites:
              - name: eu
                dc: "1"
                servers:
                  - { name: eu_1, host: 127.0.1.1, listen: 127.0.1.1, tags: ["ha:1"] }
                  - { name: eu_2, host: 127.0.1.2, listen: 127.0.1.2, tags: ["ha:1"] }
                stand_ins:
                  - { for: us_1, host: 127.0.1.1, listen: 127.0.1.1, ports: { client: 18432, cluster: 18632, monitor: 18832 } }
                  - { for: us_2, host: 127.0.1.2, listen: 127.0.1.2, ports: { client: 18432, cluster: 18632, monitor: 18832 } }
              - name: us
                dc: "2"
                servers:
                  - { name: us_1, host: 127.0.2.1, listen: 127.0.2.1, tags: ["ha:1"] }
                  - { name: us_2, host: 127.0.2.2, listen: 127.0.2.2, tags: ["ha:1"] }
            placements:
              - { name: ha1, tags: ["ha:1"] }
            accounts:
              - name: SYS
                system: true
                users: [{ user: admin, password: { env: NATS_PASSWORD }, context: { name: admin } }]
              - name: APP
                users: [{ user: app, password: { env: NATS_PASSWORD }, context: { name: app } }]
            streams:
              - { name: ORDERS, account: APP, subjects: ["orders.>"], replicas: 3, placement: ha1 }
            """;

    private static final String LIFECYCLE = """
            lifecycle:
              kind: command
              start: [nats-host, start, "{host}", "{server}", "{config}"]
              stop: [nats-host, stop, "{host}", "{server}"]
              reload: [nats-host, reload, "{host}", "{server}", "{config}"]
              deploy: [nats-host, deploy, "{host}", "{server}", "{config}"]
              install: [nats-host, install, "{host}", "{server}", "{version}"]
              copy: [nats-host, copy, "{host}", "{server}", "{store}", "{run}"]
              set_aside: [nats-host, set-aside, "{host}", "{server}", "{store}", "{run}"]
              revert: [nats-host, revert, "{host}", "{server}"]
            """;

    @TempDir
    private Path home = Path.of("");

    private final Map<String, String> environment = new TreeMap<>(System.getenv());

    /**
     * No plan needs a manual step, including one that adds an account with its first stream. No server stops because of
     * a standby on its host.
     */
    @Test
    @Timeout(600)
    @Tag("long")
    void theHostScriptUpgradesChangesAndRecoversACluster() throws Exception {
        for (String host : List.of("127.0.1.1", "127.0.1.2", "127.0.2.1", "127.0.2.2", "127.0.2.3")) {
            createHost(host);
        }
        try {
            Path topology = writeTopology(TOPOLOGY.formatted(OLD_VERSION));
            for (String server : List.of("eu_1 127.0.1.1", "eu_2 127.0.1.2", "us_1 127.0.2.1", "us_2 127.0.2.2")) {
                String name = server.substring(0, 4);
                runOnHosts("nats-host", "start", server.substring(5), name, out() + "/HOSTS/servers/" + name + ".conf");
            }
            await().atMost(Duration.ofSeconds(90)).until(() -> plan("create", topology, "converge") == 0);
            apply("create");

            assertThat(plan("upgrade", topology, "upgrade", "--to", NEW_VERSION))
                    .isZero();
            apply("upgrade");

            Path old = Files.copy(topology, home.resolve("old.yaml"));
            writeTopology(TOPOLOGY.formatted(NEW_VERSION)
                    .replace("for: us_2", "for: us_3")
                    .replace(
                            "name: us_2, host: 127.0.2.2, listen: 127.0.2.2",
                            "name: us_3, host: 127.0.2.3, listen: 127.0.2.3")
                    .replace("streams:\n", """
                              - name: LATER
                                users: [{ user: later, password: { env: NATS_PASSWORD }, context: { name: later } }]
                            streams:
                              - { name: FIRST, account: LATER, subjects: [first], replicas: 3, placement: ha1 }
                            """));
            String before = findPid("127.0.1.1", "eu_1");
            assertThat(CommandRun.run(environment, "plan", "converge", topology.toString())
                            .err())
                    .contains("`us_2`", "`--from OLD`");
            assertThat(plan("change", topology, "converge", "--from", old.toString()))
                    .isZero();
            apply("change");
            assertThat(out().resolve("HOSTS/servers/us_2.conf")).doesNotExist();

            runOnHosts("ssh", "127.0.2.2", "sudo systemctl start nats-server@us_2"); // An operator's mistake.
            await().atMost(Duration.ofSeconds(60))
                    .until(() ->
                            plan("purge", topology, "purge", "--from", old.toString(), "--detailed-exitcode") == 3);
            apply("purge");
            assertThat(findPid("127.0.2.2", "us_2")).isEmpty();

            for (String host : List.of("127.0.2.1", "127.0.2.3")) {
                Files.createFile(home.resolve("hosts/" + host + "/off"));
                findProcesses("hosts/" + host + "/").forEach(ProcessHandle::destroyForcibly);
            }
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> plan("recover", topology, "recover", "--lost", "us") == 0);
            apply("recover", "--attest-lost", "us", "--reason", "a test");
            assertThat(findPid("127.0.1.1", "eu_1")).isEqualTo(before);
            assertThat(findPid("127.0.1.1", "us_1")).isNotEmpty();

            Files.delete(home.resolve("hosts/127.0.2.1/off"));
            runOnHosts("ssh", "127.0.2.1", "sudo systemctl start nats-server@us_1");
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(CommandRun.run(environment, "status", topology.toString())
                                    .out())
                            .as("the host of the duplicate server")
                            .contains("`us_1`", "`127.0.2.1`"));
        } finally {
            findProcesses("").forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static void writeScript(Path file, String text) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private Path out() {
        return home.resolve("out");
    }

    private void createHost(String address) throws IOException {
        Path root = home.resolve("hosts").resolve(address);
        for (String directory : List.of("etc/nats/servers", "usr/local/bin", "tmp", "var/lib/nats")) {
            Files.createDirectories(root.resolve(directory));
        }
        Files.copy(Binaries.of(OLD_VERSION), root.resolve("usr/local/bin/nats-server"));
        Files.writeString(root.resolve("etc/nats/environment"), "NATS_PASSWORD=a-secret\n");
    }

    /** Writes and compiles a topology with the {@code lifecycle} commands. */
    private Path writeTopology(String text) throws IOException {
        environment.put("NATS_PASSWORD", "a-secret");
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        Path servers = Files.createDirectories(home.resolve("releases"));
        if (!Files.exists(servers.resolve("nats-server-" + NEW_VERSION))) {
            Files.copy(Binaries.of(NEW_VERSION), servers.resolve("nats-server-" + NEW_VERSION));
        }
        Path examples = Path.of("src/docs/examples").toAbsolutePath();
        Path onHosts = home.resolve("on-hosts");
        writeScript(
                onHosts,
                "export HOSTS='" + home.resolve("hosts") + "' EXAMPLES='" + examples + "' NATS_SERVERS='" + servers
                        + "'\nexport PATH='" + examples + ":"
                        + Path.of("src/test/resources/io/stretchc/hosts").toAbsolutePath()
                        + ":" + home.resolve("tools") + "':$PATH\nexec \"$@\"");
        String declared = LIFECYCLE.replace("[nats-host,", "[\"" + onHosts + "\", nats-host,");
        Path topology = Files.writeString(home.resolve("hosts.yaml"), text + declared);
        CommandRun compiled = CommandRun.run(environment, "compile", topology.toString(), "--out", out().toString());
        assertThat(compiled.code()).as(compiled.toString()).isZero();
        return topology;
    }

    private int plan(String name, Path topology, String kind, String... options) {
        return CommandRun.run(
                        environment,
                        Stream.concat(
                                        Stream.of(
                                                "plan",
                                                kind,
                                                topology.toString(),
                                                "-o",
                                                home.resolve(name).toString()),
                                        Stream.of(options))
                                .toArray(String[]::new))
                .code();
    }

    /** Applies a plan. Nobody performs manual steps, so one of them would time out. */
    private void apply(String name, String... options) throws IOException {
        Path plan = home.resolve(name);
        String id = PlanFiles.readId(plan);
        CommandRun applied = CommandRun.run(
                environment,
                Stream.concat(
                                Stream.of("apply", plan.toString(), "--approve", id, "--out", out().toString()),
                                Stream.of(options))
                        .toArray(String[]::new));
        assertThat(applied.code()).as(applied.toString()).isZero();
    }

    private void runOnHosts(String... words) throws IOException, InterruptedException {
        assertThat(exitCodeOnHosts(words)).as(String.join(" ", words)).isZero();
    }

    private int exitCodeOnHosts(String... words) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Stream.concat(Stream.of(home.resolve("on-hosts").toString()), Stream.of(words))
                                .toList())
                .inheritIO()
                .start();
        return process.waitFor();
    }

    /** Returns the pid of a server on a host, or an empty string if it does not run there. */
    private String findPid(String host, String server) {
        return findProcesses("hosts/" + host + "/")
                .filter(p -> Stream.of(p.info().arguments().orElse(new String[0]))
                        .anyMatch(a -> a.endsWith("/" + server + ".conf")))
                .map(p -> String.valueOf(p.pid()))
                .findFirst()
                .orElse("");
    }

    private Stream<ProcessHandle> findProcesses(String below) {
        return ProcessHandle.allProcesses()
                .filter(p -> Stream.of(p.info().arguments().orElse(new String[0]))
                        .anyMatch(a -> a.startsWith(home.resolve(below).toString())));
    }
}
