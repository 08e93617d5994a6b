package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys for certificates, connection limits and route authorization have their effect on real servers. */
@Tag("long")
@Tag("settings")
final class ServerSettingsIT {
    private static final int FIRST_CLIENT_PORT = 21460;
    private static final int FIRST_ROUTE_PORT = 21470;
    private static final int FIRST_MONITOR_PORT = 21480;
    private static final List<Integer> THREE_SERVERS = List.of(0, 1, 2);
    private static final String AUTHORIZATION =
            "authorization: { user: route, password: { env: ROUTE_PASSWORD }, timeout: 5 }";

    @TempDir
    private Path home = Path.of("");

    private final Map<Integer, RealServer> servers = new HashMap<>();

    @AfterEach
    void stopServers() {
        servers.values().forEach(RealServer::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void serverPresentsTheCertificateOfTheRequestedName(String version) throws Exception {
        Certificates authority = Certificates.createAuthority(home.resolve("tls"));
        authority.issue("first", "DNS:first.example", 2);
        authority.issue("second", "DNS:second.example", 2);
        String tls = """
                tls:
                  client:
                    handshake_first: true
                    certs:
                      - { cert_file: tls/first.crt, key_file: tls/first.key }
                      - { cert_file: tls/second.crt, key_file: tls/second.key }
                """;
        start(0, version, compile(version, 1, "", "", tls), "");

        assertThat(presentedSubject(authority, "second.example")).isEqualTo("CN=second");
        assertThat(presentedSubject(authority, "other.example")).isEqualTo("CN=first");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.12.4", "2.12.5"})
    void negativeConnectionLimitRejectsClientsFromItsVersionOn(String version) throws Exception {
        start(0, version, compile(version, 1, "", ", limits: { max_connections: -1 }", ""), "");

        try (var socket = new Socket(InetAddress.getLoopbackAddress(), FIRST_CLIENT_PORT);
                var lines =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
            assertThat(lines.readLine()).startsWith("INFO");
            socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.UTF_8));
            boolean rejects = ServerFact.NO_CONNECTIONS_BELOW_ONE.isTrueFor(
                    ServerVersion.parse(version).orElseThrow());
            assertThat(lines.readLine()).startsWith(rejects ? "-ERR 'maximum connections" : "PONG");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void routeAuthorizationCanBeAddedAndRemovedOneServerAtATime(String version) throws Exception {
        Path open = compile(version, THREE_SERVERS.size(), "", "", "");
        Path closed = compile(version, THREE_SERVERS.size(), AUTHORIZATION, "", "");
        for (int server : THREE_SERVERS) {
            start(server, version, open, "");
        }
        awaitFullMesh();

        for (int server : THREE_SERVERS) {
            start(server, version, closed, "first");
            awaitFullMesh();
        }
        for (int server : THREE_SERVERS) {
            start(server, version, open, "");
            awaitFullMesh();
        }
    }

    @Test
    void firstServerThatRequiresCredentialsIsPartitionedWithSeedRoutes() throws Exception {
        String seeds = "mode: seeds, seeds_per_site: 1";
        Path open = compile("2.15.4", THREE_SERVERS.size(), seeds, "", "");
        for (int server : THREE_SERVERS) {
            start(server, "2.15.4", open, "");
        }
        awaitFullMesh();

        RealServer seed = start(
                0, "2.15.4", compile("2.15.4", THREE_SERVERS.size(), seeds + ", " + AUTHORIZATION, "", ""), "first");

        await().until(() -> seed.log().contains("Authentication Failure"));
        assertThat(peersOf(0)).isEmpty();
    }

    @Test
    void serverWithAnotherRoutePasswordCannotJoin() throws Exception {
        Path closed = compile("2.15.4", THREE_SERVERS.size(), AUTHORIZATION, "", "");
        start(0, "2.15.4", closed, "first");
        start(1, "2.15.4", closed, "first");
        RealServer stranger = start(2, "2.15.4", closed, "second");

        await().until(() -> peersOf(0).contains("s1") && stranger.log().contains("Authorization Violation"));
        assertThat(peersOf(2)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void onlyTheCertificateOfTheRouteUserCanJoin(String version) throws Exception {
        Certificates authority = Certificates.createAuthority(home.resolve("tls"));
        authority.issue("peer");
        authority.issue("stranger");
        String user = "authorization: { user: CN=peer }";
        String tls =
                "tls: { cluster: { cert_file: tls/peer.crt, key_file: tls/peer.key, ca_file: tls/ca.crt, verify_and_map: true } }";
        Path peers = compile(version, 2, user, "", tls);
        RealServer first = start(0, version, peers, "");
        RealServer second = start(1, version, peers, "");

        RealServer stranger = start(
                2, version, compile(version, THREE_SERVERS.size(), user, "", tls.replace("peer", "stranger")), "");

        await().until(() -> peersOf(0).contains("s1") && stranger.log().contains("Authorization Violation"));
        assertThat(peersOf(0)).containsExactly("s1");
        assertThat(first.log() + second.log()).doesNotContain("Authorization Violation");
    }

    private Path compile(String version, int count, String routes, String defaults, String rest) throws IOException {
        String list = IntStream.range(0, count)
                .mapToObj(i -> "{ name: s%s, ports: { client: %s, cluster: %s, monitor: %s } }"
                        .formatted(i, FIRST_CLIENT_PORT + i, FIRST_ROUTE_PORT + i, FIRST_MONITOR_PORT + i))
                .collect(Collectors.joining(", "));
        String text = """
                format: 1
                cluster: { name: C, server_version: %s, routes: { %s } }
                defaults: { listen: 127.0.0.1, jetstream: false%s }
                sites: [{ name: a, servers: [%s] }]
                %s""".formatted(version, routes, defaults, list, rest);
        return CompiledTopologies.compileText("t.yaml", text, Files.createTempDirectory(home, "out"))
                .resolve("C");
    }

    /** Starts or restarts a server, with the routes that the comment in its configuration asks for. */
    private RealServer start(int index, String version, Path compiled, String password) throws IOException {
        Optional.ofNullable(servers.remove(index)).ifPresent(RealServer::close);
        String file = "servers/s" + index + ".conf";
        Matcher form =
                Pattern.compile("# ROUTE_PASSWORD_ROUTES='(.*)'").matcher(Files.readString(compiled.resolve(file)));
        Map<String, String> environment = form.find()
                ? Map.of(
                        "ROUTE_PASSWORD",
                        password,
                        "ROUTE_PASSWORD_ROUTES",
                        form.group(1).replace("USER:PASSWORD", "route:" + password))
                : Map.of();
        RealServer server = RealServer.start(Binaries.of(version), compiled, file, home, environment);
        servers.put(index, server);
        await().ignoreExceptions()
                .until(() -> monitor(index, "healthz").path("status").asText().equals("ok"));
        return server;
    }

    private static void awaitFullMesh() {
        for (int server : THREE_SERVERS) {
            await().untilAsserted(() ->
                    assertThat(peersOf(server)).as("peers of s%s", server).hasSize(THREE_SERVERS.size() - 1));
        }
    }

    private static Set<String> peersOf(int server) throws IOException {
        return monitor(server, "routez")
                .path("routes")
                .valueStream()
                .map(route -> route.path("remote_name").asText())
                .collect(Collectors.toSet());
    }

    private static JsonNode monitor(int server, String page) throws IOException {
        try (InputStream in = URI.create("http://127.0.0.1:" + (FIRST_MONITOR_PORT + server) + "/" + page)
                .toURL()
                .openStream()) {
            return new ObjectMapper().readTree(in);
        }
    }

    private static String presentedSubject(Certificates authority, String name) throws Exception {
        try (var socket = (SSLSocket) authority
                .trustingContext()
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), FIRST_CLIENT_PORT)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(name)));
            socket.setSSLParameters(parameters);
            return socket.getSession().getPeerPrincipal().getName();
        }
    }
}
