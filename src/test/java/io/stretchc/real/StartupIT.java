package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.NKey;
import io.stretchc.Topologies;
import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Severity;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A topology is valid exactly if its server starts. The server is really started, because {@code nats-server -t} skips
 * most checks before 2.15, and fails on warnings.
 */
@Tag("long")
@Tag("settings")
final class StartupIT {
    private static final Path PROBES = Path.of("src/test/resources/io/stretchc/real/startup-probes.txt");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(\\w+)}");

    /** Below the ephemeral range, so that the kernel gives these ports to no other socket between two starts. */
    private static final int FIRST_PORT = 16_400;

    private static final List<String> PORTS = List.of(
            "CLIENT_PORT",
            "ROUTE_PORT",
            "MONITOR_PORT",
            "LEAF_PORT",
            "GATEWAY_PORT",
            "WS_PORT",
            "MQTT_PORT",
            "SPARE_PORT");

    /** Only {@code s1} is started. Its route leads to a socket of the test. */
    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: C, server_version: ${VERSION}, ${cluster} }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "store/{server}", ${defaults} }
            sites:
              - name: a
                servers:
                  - name: s1
                    ports: { client: ${CLIENT_PORT}, cluster: ${ROUTE_PORT}, monitor: ${MONITOR_PORT}, leaf: ${LEAF_PORT},
                             gateway: ${GATEWAY_PORT}, websocket: ${WS_PORT}, mqtt: ${MQTT_PORT} }
                  - name: s2
                    ports: { client: 1, cluster: ${PEER_PORT}, monitor: 3, leaf: 4, gateway: 5, websocket: 6, mqtt: 7 }
            gateway: { ${gateway} }
            accounts: [
              { name: SYS, system: true, users: [{ user: sys, password: { env: SECRET } }] },
              { name: A, users: [{ user: app, password: { env: SECRET } }] },
              { name: B },
              { name: N, jetstream: { enabled: false } },
              { name: E, exports: [{ stream: "s.>" }, { stream: private, accounts: [B] }, { service: "r.*" }, { service: q }] },
              ${accounts} ]
            ${root}
            """;

    /** Text for one place of the topology. */
    private record Probe(String place, String text) {}

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void topologyIsValidExactlyIfItsServerStarts(String version, @TempDir Path home) throws Exception {
        assertThat(findDisagreements(version, home)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.9.25", "2.11.17", "2.12.15", "2.14.11"})
    void otherVersionsAgreeToo(String version, @TempDir Path home) throws Exception {
        assertThat(findDisagreements(version, home)).isEmpty();
    }

    private static List<String> findDisagreements(String version, Path home) throws Exception {
        var disagreements = new ArrayList<String>();
        var compiler = new ConfigCompiler(Topologies.templates());
        try (ServerSocket peer = listen()) {
            Map<String, String> values = placeholderValues(version, home, peer.getLocalPort());
            for (Probe probe : readProbes()) {
                String text = expand(expand(TOPOLOGY, Map.of(probe.place(), probe.text())), values);
                CheckedTopology checked = CheckedTopology.of(Topologies::schema, "topology.yaml", text, null);
                Optional<Diagnostic> error = checked.diagnostics().stream()
                        .filter(diagnostic ->
                                diagnostic.severity() == Severity.ERROR || diagnostic.code() == Code.AC112)
                        .findFirst();
                ResolvedTopology topology = Objects.requireNonNull(checked.topology(), probe.text());
                Optional<String> refusal = start(
                        version,
                        write(compiler, topology, home),
                        home,
                        topology.backbone().servers().get(0).ports().cluster());
                if (error.isPresent() != refusal.isPresent()) {
                    disagreements.add(probe.text() + " -> "
                            + refusal.orElseGet(() ->
                                    "starts despite " + error.orElseThrow().code()));
                }
            }
        }
        return disagreements;
    }

    private static List<Probe> readProbes() throws IOException {
        var probes = new ArrayList<Probe>();
        String[] heading = {};
        for (String line : Files.readAllLines(PROBES)) {
            if (line.startsWith("= ")) {
                heading = line.split(" ", 3);
            } else if (!line.isBlank() && !line.startsWith("#")) {
                probes.add(new Probe(heading[1], heading[2].replace("%s", line)));
            }
        }
        assertThat(probes).hasSizeGreaterThan(300);
        return probes;
    }

    private static Map<String, String> placeholderValues(String version, Path home, int peerPort)
            throws IOException, InterruptedException {
        Certificates.createAuthority(home).issue("server");
        var values = new HashMap<>(Map.of(
                "VERSION", version,
                "PEER_PORT", String.valueOf(peerPort),
                "SPARE", "127.0.0.1:" + peerPort,
                "CA", "../ca.crt",
                "CERT", "../server.crt",
                "KEY", "../server.key",
                "ACCOUNT_KEY", "ABKZV2WQQJSNK6K5HEEXDDG5AWV5JFLS5BH6KVMQ53ZRVCFAR7P73DDB",
                "MISTYPED_KEY", "ABKZV2WQQJSNK6K5HEEXDDG5AWV5JFLS5BH6KVMQ53ZRVCFAR7P73DDC",
                "USER_KEY", "UCRFKE6H4D3OVKAKGM364GAIDOPC5UE6ACXYKMOI665SKQTWIAT6PH6X",
                "CURVE_KEY", "XBFWRKZYI77NU7LMMLA7XS7OX6RV5K3TKHWV46HU3WW6UXPWJOABLEUV"));
        List.of("cluster", "defaults", "gateway", "accounts", "root").forEach(place -> values.put(place, ""));
        for (int i = 0; i < PORTS.size(); i++) {
            values.put(PORTS.get(i), String.valueOf(FIRST_PORT + i));
        }
        return values;
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static String expand(String text, Map<String, String> values) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(values.getOrDefault(match.group(1), match.group())));
    }

    /** Writes the files of the first server, and returns the path of its configuration. */
    private static Path write(ConfigCompiler compiler, ResolvedTopology topology, Path home) throws IOException {
        ConfigFile server = compiler.servers(
                        topology.backbone(), s -> s.name().text().equals("s1"))
                .get(0);
        for (ConfigFile file : List.of(server, compiler.accounts(topology.backbone()))) {
            Files.createDirectories(home.resolve(file.path()).getParent());
            Files.writeString(home.resolve(file.path()), file.text());
        }
        return home.resolve(server.path());
    }

    /** Starts a server and stops it again. Returns its last words if it did not become ready. */
    private static Optional<String> start(String version, Path configuration, Path home, int routePort)
            throws Exception {
        var builder = new ProcessBuilder(Binaries.of(version).toString(), "-c", configuration.toString())
                .directory(Files.createTempDirectory(home, "run").toFile())
                .redirectErrorStream(true);
        builder.environment().put("SECRET", "secret");
        builder.environment().put("SEED", new String(NKey.createUser(null).getSeed()));
        Process server = builder.start();
        CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES).execute(server::destroyForcibly);
        try (BufferedReader log = server.inputReader(UTF_8)) {
            String last = "";
            for (String line = log.readLine(); line != null; line = log.readLine()) {
                if (line.endsWith("Server is ready") && opensRoutePort(server, routePort)) {
                    return Optional.empty();
                }
                last = line.isBlank() ? last : line;
            }
            return Optional.of(last);
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    /** A server logs that it is ready before it starts to listen for routes, which can still fail. */
    private static boolean opensRoutePort(Process server, int port) {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .until(() -> !server.isAlive() || greets(port));
        return server.isAlive();
    }

    private static boolean greets(int port) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.getInputStream().read() >= 0;
        } catch (IOException e) {
            return false;
        }
    }
}
