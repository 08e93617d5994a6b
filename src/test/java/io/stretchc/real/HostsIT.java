package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/**
 * The examples of the documentation, as they are there, on hosts that are directories with an address of their own: ssh, scp
 * and systemctl are small scripts that do there what the real ones do, and the servers are real. Reserves share the hosts of
 * servers.
 */
@EnabledOnOs(OS.LINUX) // which has all of 127.0.0.0/8
final class HostsIT {
    private static final String OLD = "2.12.8";
    private static final String NEW = "2.12.15";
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

    @TempDir
    private Path home = Path.of("");

    private final Map<String, String> environment = new TreeMap<>(System.getenv());

    /**
     * Every plan ends without anything done by hand, also one that brings an account and its first stream, and no server
     * stops because of a reserve on its host.
     */
    @Test
    @Timeout(600)
    @Tag("long")
    void upgradeChangeAndRecovery() throws Exception {
        for (String host : List.of("127.0.1.1", "127.0.1.2", "127.0.2.1", "127.0.2.2", "127.0.2.3")) {
            host(host);
        }
        try {
            Path topology = topology(TOPOLOGY.formatted(OLD));
            for (String server : List.of("eu_1 127.0.1.1", "eu_2 127.0.1.2", "us_1 127.0.2.1", "us_2 127.0.2.2")) {
                String name = server.substring(0, 4);
                onHosts("nats-host", "start", server.substring(5), name, out() + "/HOSTS/servers/" + name + ".conf");
            }
            await().atMost(Duration.ofSeconds(90)).until(() -> plan("create", topology, "converge") == 0);
            apply("create");

            assertThat(plan("upgrade", topology, "upgrade", "--to", NEW)).isZero();
            apply("upgrade");

            Path old = Files.copy(topology, home.resolve("old.yaml"));
            topology(TOPOLOGY.formatted(NEW)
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
            String before = process("127.0.1.1", "eu_1");
            assertThat(Stretchc.run(environment, "plan", "converge", topology.toString())
                            .err())
                    .contains("The topology does not say how to reach `us_2`", "`--from OLD`");
            assertThat(plan("change", topology, "converge", "--from", old.toString()))
                    .isZero();
            apply("change");
            assertThat(out().resolve("HOSTS/servers/us_2.conf")).doesNotExist();

            onHosts("ssh", "127.0.2.2", "sudo systemctl start nats-server@us_2"); // by mistake
            await().atMost(Duration.ofSeconds(60))
                    .until(() ->
                            plan("purge", topology, "purge", "--from", old.toString(), "--detailed-exitcode") == 3);
            apply("purge");
            assertThat(process("127.0.2.2", "us_2")).isEmpty();

            for (String host : List.of("127.0.2.1", "127.0.2.3")) {
                Files.createFile(home.resolve("hosts/" + host + "/off"));
                processes("hosts/" + host + "/").forEach(ProcessHandle::destroyForcibly);
            }
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> plan("recover", topology, "recover", "--lost", "us") == 0);
            apply("recover", "--attest-lost", "us", "--reason", "a test");
            assertThat(process("127.0.1.1", "eu_1")).isEqualTo(before);
            assertThat(process("127.0.1.1", "us_1")).isNotEmpty();

            Files.delete(home.resolve("hosts/127.0.2.1/off"));
            onHosts("ssh", "127.0.2.1", "sudo systemctl start nats-server@us_1");
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(Stretchc.run(environment, "status", topology.toString())
                                    .out()
                                    .replaceAll("\\s+", " "))
                            .contains("Stop the one that started last", "`us_1` on the host `127.0.2.1`"));
        } finally {
            processes("").forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** The playbook starts a reserve beside a server, and stops only the reserve. */
    @Test
    @Timeout(120)
    void ansible() throws Exception {
        host("127.0.1.1");
        try {
            topology(TOPOLOGY.formatted(OLD));
            play("start", "eu_1", "servers/eu_1.conf");
            play("start", "us_1", "stand-ins/us_1.conf");
            String process = process("127.0.1.1", "eu_1");
            play("deploy", "eu_1", "servers/eu_1.conf");
            play("reload", "eu_1", "servers/eu_1.conf");
            play("revert", "eu_1", "");
            play("stop", "us_1", "");

            assertThat(process).isNotEmpty().isEqualTo(process("127.0.1.1", "eu_1"));
            assertThat(process("127.0.1.1", "us_1")).isEmpty();

            play("install", "eu_1", "");
            play("copy", "eu_1", "");

            Path root = home.resolve("hosts/127.0.1.1");
            assertThat(root.resolve("usr/local/bin/nats-server")).hasSameBinaryContentAs(Binaries.of(NEW));
            assertThat(root.resolve("var/lib/nats/eu_1.night/jetstream")).isDirectory();
        } finally {
            processes("").forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Carries out a command for Ansible from the documentation. */
    private void play(String action, String server, String file) throws IOException, InterruptedException {
        String command = Files.readString(Path.of("src/docs/hosts.md"))
                .replaceAll("(?s).*  " + action + ": \\[ansible-playbook, ([^\n]*)\\]\n.*", "$1")
                .replace("{host}", "127.0.1.1")
                .replace("{server}", server)
                .replace("{config}", out() + "/HOSTS/" + file)
                .replace("{version}", NEW)
                .replace("{store}", "./var/lib/nats/" + server)
                .replace("{run}", "night")
                .replace("\"", "");
        List<String> words = new ArrayList<>(List.of(command.split(", ", -1)));
        Path playbook = home.resolve("releases").resolve(words.get(0)); // beside the files that it copies
        Files.copy(Path.of("src/docs/examples").resolve(words.get(0)), playbook, StandardCopyOption.REPLACE_EXISTING);
        words.set(0, playbook.toString());
        for (List<String> does : AnsiblePlaybook.commands(words)) {
            onHosts(does.toArray(new String[0]));
        }
    }

    /** A stop that was given up, as when a probe failed, leaves an answer that must not count for the next one. */
    @Test
    @Timeout(120)
    void kubernetesAsksBeforeEachStop() throws Exception {
        Path answer = Files.createDirectory(home.resolve("answer"));
        Files.createFile(answer.resolve("yes"));
        Path asked = home.resolve("asked");
        Path stopped = home.resolve("stopped");
        Path tools = Files.createDirectory(home.resolve("tools"));
        script(tools.resolve("stretchc"), "touch '" + asked + "'; [ -e '" + home + "/fine' ]");
        script(tools.resolve("nats-server"), "echo \"$*\" > '" + stopped + "'");
        Map<String, Object> patch = new Yaml().load(Files.readString(Path.of("src/docs/examples/statefulset.yaml")));
        List<?> containers = (List<?>) in(patch, "spec", "template", "spec", "containers");
        String hook = last(in(containers.get(0), "lifecycle", "preStop", "exec", "command"));
        String beside = last(in(containers.get(1), "command"));

        Process stop = shell(hook, answer, tools);
        Process asks = shell(beside, answer, tools);
        try {
            await().atMost(Duration.ofSeconds(30)).until(() -> Files.exists(asked));
            assertThat(stopped).doesNotExist();
            Files.createFile(home.resolve("fine"));

            assertThat(stop.waitFor()).isZero();
            assertThat(asks.waitFor()).isZero();
            assertThat(stopped).hasContent("--signal ldm=/var/run/nats/nats.pid");
            assertThat(answer).isEmptyDirectory();
        } finally {
            stop.destroyForcibly();
            asks.destroyForcibly();
        }
    }

    private static Object in(Object tree, String... keys) {
        Object at = tree;
        for (String key : keys) {
            at = Objects.requireNonNull(((Map<?, ?>) at).get(key), key);
        }
        return at;
    }

    private static String last(Object list) {
        List<?> words = (List<?>) list;
        return String.valueOf(words.get(words.size() - 1));
    }

    private static Process shell(String script, Path answer, Path tools) throws IOException {
        var builder = new ProcessBuilder("sh", "-c", script.replace("/answer", answer.toString())).inheritIO();
        builder.environment().merge("PATH", tools + ":", (path, first) -> first + path);
        builder.environment().put("HOSTNAME", "us_1");
        return builder.start();
    }

    private static void script(Path file, String text) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private Path out() {
        return home.resolve("out");
    }

    private void host(String address) throws IOException {
        Path root = home.resolve("hosts").resolve(address);
        for (String directory : List.of("etc/nats/servers", "usr/local/bin", "tmp", "var/lib/nats")) {
            Files.createDirectories(root.resolve(directory));
        }
        Files.copy(Binaries.of(OLD), root.resolve("usr/local/bin/nats-server"));
        Files.writeString(root.resolve("etc/nats/environment"), "NATS_PASSWORD=a-secret\n");
    }

    /** Writes a topology whose servers are driven by the example, and compiles it. */
    private Path topology(String text) throws IOException {
        environment.put("NATS_PASSWORD", "a-secret");
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        Path servers = Files.createDirectories(home.resolve("releases"));
        if (!Files.exists(servers.resolve("nats-server-" + NEW))) {
            Files.copy(Binaries.of(NEW), servers.resolve("nats-server-" + NEW));
        }
        Path examples = Path.of("src/docs/examples").toAbsolutePath();
        Path onHosts = home.resolve("on-hosts");
        script(
                onHosts,
                "export HOSTS='" + home.resolve("hosts") + "' EXAMPLES='" + examples + "' NATS_SERVERS='" + servers
                        + "'\nexport PATH='" + examples + ":"
                        + Path.of("src/test/resources/io/stretchc/hosts").toAbsolutePath()
                        + ":" + home.resolve("tools") + "':$PATH\nexec \"$@\"");
        String declared = Files.readString(Path.of("src/docs/hosts.md"))
                .replaceAll("(?s).*?```yaml\n(lifecycle:.*?)```.*", "$1")
                .replace("[nats-host,", "[\"" + onHosts + "\", nats-host,");
        Path topology = Files.writeString(home.resolve("hosts.yaml"), text + declared);
        Stretchc compiled = Stretchc.run(environment, "compile", topology.toString(), "--out", out().toString());
        assertThat(compiled.code()).as(compiled.toString()).isZero();
        return topology;
    }

    private int plan(String name, Path topology, String kind, String... options) {
        return Stretchc.run(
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

    private void apply(String name, String... options) throws IOException {
        Path plan = home.resolve(name);
        String id = Files.readString(plan).replaceAll("(?s).*\nid: \"sha256:(\\w+)\".*", "$1");
        Stretchc applied = Stretchc.run(
                environment,
                Stream.concat(
                                Stream.of("apply", plan.toString(), "--approve", id, "--out", out().toString()),
                                Stream.of(options))
                        .toArray(String[]::new));
        assertThat(applied.code()).as(applied.toString()).isZero();
        assertThat(applied.err()).doesNotContain("by hand");
    }

    private void onHosts(String... words) throws IOException, InterruptedException {
        assertThat(ran(words)).as(String.join(" ", words)).isZero();
    }

    private int ran(String... words) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Stream.concat(Stream.of(home.resolve("on-hosts").toString()), Stream.of(words))
                                .toList())
                .inheritIO()
                .start();
        return process.waitFor();
    }

    /** The id of the process of a server on a host; empty if it does not run there. */
    private String process(String host, String server) {
        return processes("hosts/" + host + "/")
                .filter(p -> Stream.of(p.info().arguments().orElse(new String[0]))
                        .anyMatch(a -> a.endsWith("/" + server + ".conf")))
                .map(p -> String.valueOf(p.pid()))
                .findFirst()
                .orElse("");
    }

    private Stream<ProcessHandle> processes(String below) {
        return ProcessHandle.allProcesses()
                .filter(p -> Stream.of(p.info().arguments().orElse(new String[0]))
                        .anyMatch(a -> a.startsWith(home.resolve(below).toString())));
    }
}
