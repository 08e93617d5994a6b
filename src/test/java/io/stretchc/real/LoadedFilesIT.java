package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.driver.process.Processes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code plan}, {@code drift} and {@code verify} know which files a server has loaded, although no digest can be compared:
 * 2.10 has none, and one password is in a variable that only the servers have.
 */
final class LoadedFilesIT {
    private static final String PASSWORD = "loaded-files";
    private static final String LEAKED = ", { user: leaked, password: { env: PW } }";
    private static final List<String> FILES =
            List.of("accounts.conf", "servers/n1.conf", "servers/n2.conf", "servers/n3.conf");
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: %s }
            defaults: { listen: 127.0.0.1, host: 127.0.0.1, store_dir: "%s/{server}" }
            lifecycle: { kind: process }
            sites:
              - name: main
                servers:
                  - { name: n1, ports: { client: 30851, cluster: 30861 } }
                  - { name: n2, ports: { client: 30852, cluster: 30862 } }
                  - { name: n3, ports: { client: 30853, cluster: 30863 } }
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: PW }, context: { name: sys } }] }
              - { name: APP, users: [{ user: billing, password: { env: BILLING_PW } }%s] }
            """;

    private final Map<String, String> environment = new TreeMap<>(System.getenv());

    @TempDir
    private Path home = Path.of("");

    private Path out = Path.of("");

    @AfterEach
    void stopServers() {
        Processes.killBelow(home);
    }

    @Test
    void changesAreFoundOnAVersionWithoutADigest() throws Exception {
        findsChanges("2.10.27");
    }

    @Test
    @Tag("long")
    void changesAreFoundWithoutAVariable() throws Exception {
        findsChanges("2.15.4");
    }

    private void findsChanges(String version) throws Exception {
        out = CompiledTopologies.compileText("t.yaml", TOPOLOGY.formatted(version, home, LEAKED), home);
        for (String file : FILES) {
            edit(out.resolve("C").resolve(file), Fingerprints.NONE::restrict);
        }
        environment.putAll(Map.of(
                "PW",
                PASSWORD,
                "BILLING_PW",
                PASSWORD,
                "STRETCHC_STATE",
                home.resolve("state").toString()));
        try (RealCluster servers =
                        RealCluster.boot(Binaries.of(version), out.resolve("C"), home, Map.copyOf(environment));
                SystemView view = SystemView.connect(RealCluster.clientOptions("nats://127.0.0.1:30851")
                        .userInfo("sys", PASSWORD)
                        .build())) {
            servers.awaitMetaGroup(view, servers.names());
            environment.remove("BILLING_PW");
            List<String> processes = serverIds();

            // Files without fingerprints take one reload, and nobody has to compile them again.
            assertThat(run("compile", "--check", "--out", out.toString()).code())
                    .isZero();
            assertDiffersUntilApplied();

            assertThat(admits("leaked")).isTrue();
            edit(home.resolve("t.yaml"), text -> text.replace(LEAKED, ""));
            compile();
            assertDiffersUntilApplied();
            assertThat(admits("leaked")).isFalse();
            assertThat(admits("billing")).isTrue();

            // A manual edit keeps the fingerprints.
            edit(out.resolve("C/accounts.conf"), text -> text.replace("user: \"billing\"", "user: \"leaked\""));
            servers.reload();
            await().until(() -> admits("leaked"));
            assertThat(exitCodes()).containsExactly(3, 3, 3);
            compile();
            assertDiffersUntilApplied();
            assertThat(admits("leaked")).isFalse();
            assertThat(serverIds()).as("no server has restarted").isEqualTo(processes);

            environment.put("BILLING_PW", "another-value");
            assertThat(exitCodes()).containsExactly(3, 3, 3);
            assertThat(home.resolve("plan.yaml"))
                    .content()
                    .contains("variable BILLING_PW")
                    .doesNotContain("another-value");
        }
    }

    @Test
    void onlyCurrentCopiesProveAMatchOfAHostThatCannotBeRead() throws Exception {
        compileForManualDriver("");
        // Under another name, the process is as unknown to stretchc as one on another machine.
        Files.move(out.resolve("C/servers/n1.conf"), out.resolve("C/servers/remote.conf"));
        try (RealCluster server = bootOne()) {
            await().untilAsserted(() -> assertThat(exitCodes()).containsExactly(6, 6, 3));
            environment.put("STRETCHC_HOST_FILES", home.resolve("copies").toString());
            copyHost();
            assertThat(exitCodes()).containsExactly(0, 0, 0);

            environment.put("BILLING_PW", "another-value");
            assertThat(exitCodes()).as("another secret").containsExactly(3, 3, 3);
            environment.put("BILLING_PW", PASSWORD);

            Path accounts = out.resolve("C/accounts.conf");
            edit(accounts, text -> text.replace("billing", "leaked"));
            server.reload();
            await().untilAsserted(
                            () -> assertThat(exitCodes()).as("an old copy").containsExactly(6, 6, 3));
            copyHost();
            assertThat(exitCodes()).as("a manual edit").containsExactly(3, 3, 3);

            edit(accounts, text -> text.replace("leaked", "billing"));
            copyHost();
            assertThat(exitCodes()).as("a file that is not loaded").containsExactly(6, 6, 3);
            server.reload();
            await().untilAsserted(() -> {
                copyHost();
                assertThat(exitCodes()).containsExactly(0, 0, 0);
            });
        }
    }

    @Test
    void aReplacedCertificateDiffersUntilItIsLoaded() throws Exception {
        Certificates authority = Certificates.createAuthority(home.resolve("tls"));
        authority.issue("n1", "IP:127.0.0.1", 90);
        compileForManualDriver("tls: { leaf: { cert_file: tls/n1.crt, key_file: tls/n1.key } }\n");
        try (RealCluster server = bootOne()) {
            await().untilAsserted(() -> assertThat(exitCodes()).containsExactly(0, 0, 0));

            authority.issue("n1", "IP:127.0.0.1", 91);

            assertThat(exitCodes()).containsExactly(3, 3, 3);
            assertThat(home.resolve("plan.yaml")).content().contains("file tls/n1.crt", "restart: []");
            server.reload();
            await().untilAsserted(() -> assertThat(exitCodes()).containsExactly(0, 0, 0));
        }
    }

    private void compileForManualDriver(String more) throws IOException {
        String topology = TOPOLOGY.formatted("2.10.27", home, "")
                .replace("kind: process", "kind: manual")
                .replaceAll("(?m)^.*name: n[23],.*\\n", "")
                .replace("cluster: 30861", "leaf: 30861");
        out = CompiledTopologies.compileText("t.yaml", topology + more, home);
        environment.putAll(Map.of("PW", PASSWORD, "BILLING_PW", PASSWORD));
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
    }

    private RealCluster bootOne() throws IOException {
        return RealCluster.boot(Binaries.of("2.10.27"), out.resolve("C"), home, Map.copyOf(environment));
    }

    /** Does what the page of IV108 describes. */
    private void copyHost() throws IOException {
        Path servers = Files.createDirectories(home.resolve("copies/n1/servers"));
        CopyOption[] withTimes = {StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING};
        Files.copy(out.resolve("C/accounts.conf"), servers.resolveSibling("accounts.conf"), withTimes);
        Files.copy(out.resolve("C/servers/remote.conf"), servers.resolve("n1.conf"), withTimes);
        long pid = Processes.findRunningBelow(out).values().iterator().next().pid();
        Files.write(servers.resolveSibling("environ"), Files.readAllBytes(Path.of("/proc/" + pid + "/environ")));
    }

    private void assertDiffersUntilApplied() {
        assertThat(exitCodes()).containsExactly(3, 3, 3);
        apply();
        await().untilAsserted(() -> assertThat(exitCodes()).containsExactly(0, 0, 0));
    }

    private void apply() {
        CommandRun applied = CommandRun.run(
                environment,
                "apply",
                home.resolve("plan.yaml").toString(),
                "--yes",
                "--topology",
                home.resolve("t.yaml").toString(),
                "--out",
                out.toString());
        assertThat(applied.code()).as("%s", applied).isZero();
    }

    private void compile() {
        assertThat(run("compile", "--out", out.toString()).code()).isZero();
    }

    /** Returns those of {@code plan}, {@code drift} and {@code verify}. */
    private List<Integer> exitCodes() {
        return List.of(
                run(
                                "plan",
                                "--detailed-exitcode",
                                "-o",
                                home.resolve("plan.yaml").toString())
                        .code(),
                run("drift").code(),
                run("verify").code());
    }

    private List<String> serverIds() throws IOException {
        return run("observe").snapshot().servers().stream()
                .map(ServerState::live)
                .map(ServerState.Live::id)
                .toList();
    }

    /** Returns whether any server accepts a user. The client library would wait for a timeout after a rejection. */
    private static boolean admits(String user) throws IOException {
        String login = "CONNECT {\"verbose\":true,\"user\":\"%s\",\"pass\":\"%s\"}\r\n".formatted(user, PASSWORD);
        var answers = new ArrayList<String>();
        for (int port = 30851; port <= 30853; port++) {
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                var lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
                assertThat(lines.readLine()).startsWith("INFO ");
                socket.getOutputStream().write(login.getBytes(UTF_8));
                answers.add(lines.readLine());
            }
        }
        assertThat(answers).isSubsetOf("+OK", "-ERR 'Authorization Violation'");
        return answers.contains("+OK");
    }

    private CommandRun run(String command, String... options) {
        return CommandRun.run(
                environment,
                Stream.concat(Stream.of(command, home.resolve("t.yaml").toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static void edit(Path file, UnaryOperator<String> change) throws IOException {
        String before = Files.readString(file);
        assertThat(change.apply(before)).isNotEqualTo(before);
        Files.writeString(file, change.apply(before));
    }
}
