package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.ErrorListener;
import io.nats.client.Message;
import io.nats.client.NKey;
import io.nats.client.Nats;
import io.stretchc.Topologies;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.golden.GoldenFile;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs topologies that use the keys of the topology language on each minor version, and reads the values back from the
 * servers. The result is a page of the manual, which {@code -Dgolden=write} rewrites.
 */
@Tag("long")
final class KeysOnServersIT {
    private static final List<String> VERSIONS =
            List.of("2.9.25", "2.10.27", "2.11.17", "2.12.15", "2.14.10", "2.15.3");

    private static final Map<String, String> MONITORING = Map.of(
            "a_1", "http://127.0.0.2:21203/nats/",
            "b_1", "http://127.0.0.2:21213/nats/",
            "e_1", "http://127.0.0.1:21233/",
            "o_1", "https://127.0.0.1:21223/",
            "p_1", "http://127.0.0.1:21243/",
            "t_1", "http://127.0.0.1:21253/");

    private static final Map<String, String> ENVIRONMENT = Map.ofEntries(
            Map.entry("PASSWORD", "stretch"),
            Map.entry("ROUTE_PASSWORD", "stretch"),
            Map.entry(
                    "ROUTE_PASSWORD_ROUTES",
                    "[nats://route:stretch@127.0.0.1:21202, nats://route:stretch@127.0.0.1:21212]"),
            Map.entry("GATE_PASSWORD", "stretch"),
            Map.entry("GATE_PASSWORD_OTHER", "[nats://gate:stretch@127.0.0.1:21225]"),
            Map.entry(
                    "GATE_PASSWORD_HUB", "[nats://gate:stretch@127.0.0.1:21205, nats://gate:stretch@127.0.0.1:21215]"),
            Map.entry("LEAF_PASSWORD", "stretch"),
            Map.entry("HUB_URLS", "[tls://leaf:stretch@127.0.0.1:21204]"),
            Map.entry("OWN_PASSWORD", "stretch"),
            Map.entry("OWN_PASSWORD_ROUTES", "[nats://route:stretch@127.0.0.1:21222]"));

    private static final String ABSENT = "not reported";

    private static final Pattern VERSIONED_LINE = Pattern.compile("(?m)^.* # (2\\.[0-9.]+)\n");

    /** A topology key, the endpoint that reports its value, and the JSON pointer to the value in the response. */
    private record Probe(String key, String place, String pointer) {}

    @Test
    void serversReportTheValuesThatTheTopologyDeclares(@TempDir Path home) throws Exception {
        List<Probe> probes = Topologies.resource("keys/read.txt")
                .lines()
                .filter(l -> !l.startsWith("#"))
                .map(l -> l.split(" \\| ?", -1))
                .map(l -> new Probe(l[0], l[1], l[2]))
                .toList();
        var values = new LinkedHashMap<Probe, Map<String, List<String>>>();
        for (String version : VERSIONS) {
            try (var running = new RunningClusters(version, Files.createDirectory(home.resolve(version)))) {
                running.start();
                for (Probe probe : probes) {
                    values.computeIfAbsent(probe, p -> new LinkedHashMap<>())
                            .computeIfAbsent(running.readValue(probe), v -> new ArrayList<>())
                            .add(version);
                }
            }
        }

        var page = new StringBuilder("""
                # Keys on running servers

                A test makes this page, so do not edit it. It runs the topologies in `src/test/resources/io/stretchc/keys` on
                nats-server %s, and reads each key back from the servers:

                - `a_1 varz /cluster/name`: the field `name` of `cluster` in the HTTP monitoring page `/varz` of the server `a_1`.
                - `login app@21201 SUBJECT /data/user`: the field in the answer to a request, which the user `app` sends on port 21201.
                  `logged in` means that the login works, but nothing answers the request.
                - `info 21222 /auth_required`: the field in the greeting of the listener on port 21222.

                | key | where to read it | value | releases |
                |---|---|---|---|
                """.formatted(String.join(", ", VERSIONS)));
        values.forEach((probe, versionsByValue) ->
                versionsByValue.forEach((value, versions) -> page.append("| %s | `%s` | `%s` | %s |%n"
                        .formatted(
                                probe.key,
                                (probe.place + " " + probe.pointer).strip(),
                                value,
                                describeVersions(versions)))));
        new GoldenFile(Path.of("src/docs/reference/keys-on-servers.md")).assertMatches(page.toString());
    }

    private static String describeVersions(List<String> versions) {
        int from = VERSIONS.indexOf(versions.get(0));
        if (versions.equals(VERSIONS)) {
            return "all";
        }
        boolean reachesNewest = VERSIONS.subList(from, VERSIONS.size()).equals(versions);
        return reachesNewest ? versions.get(0) + " and later" : String.join(", ", versions);
    }

    /** All test clusters, running one version. */
    private static final class RunningClusters implements AutoCloseable {
        private final String version;
        private final Path home;
        private final Certificates certificates;
        private final boolean supportsTlsFirst;
        private final HttpClient http;
        private final List<RealCluster> clusters = new ArrayList<>();

        RunningClusters(String version, Path home) throws Exception {
            this.version = version;
            this.home = home;
            this.supportsTlsFirst = !version.startsWith("2.9.");
            this.certificates = Certificates.createAuthority(home.resolve("tls"));
            for (String name : List.of("a_1", "b_1", "e_1", "o_1")) {
                certificates.issue(name);
            }
            this.http = HttpClient.newBuilder()
                    .sslContext(certificates.trustingContext())
                    .build();
        }

        /** Compiles the topologies, starts their servers, and waits until they are connected. */
        void start() throws Exception {
            NKey system = NKey.createAccount(null);
            NKey shop = NKey.createAccount(null);
            Path out = home.resolve("out");
            for (String name : List.of("hub", "other", "operated", "token")) {
                String text = VERSIONED_LINE
                        .matcher(Topologies.resource("keys/" + name + ".yaml"))
                        .replaceAll(line -> appliesTo(version, line) ? "$0" : "");
                CompiledTopologies.compileText(
                        name + ".yaml",
                        text.replace("VERSION", version)
                                .replace("PIN_A", certificates.fingerprint("a_1"))
                                .replace("PIN_B", certificates.fingerprint("b_1"))
                                .replace("SYSTEM", Jwt.publicKey(system)),
                        home);
            }
            Files.writeString(out.resolve("OPERATED/operator.conf"), ProductionFixture.operatorConfig(system, shop));
            Jwt.writeCredentials(home.resolve("leaf.creds"), shop);
            assertThat(ConfigurationIT.findRejections(Binaries.of(version), out, home, ENVIRONMENT))
                    .isEmpty();
            for (String cluster : List.of("HUB", "OTHER", "OPERATED", "TOKEN", "HUB/leafs/EDGE")) {
                clusters.add(RealCluster.boot(Binaries.of(version), out.resolve(cluster), home, ENVIRONMENT));
            }
            awaitReported("login token@21251 $JS.API.INFO", "/limits");
            createBuckets(Topologies.resource("keys/token.yaml").replace("VERSION", version));
            awaitReported("p_1 leafz", "/leafs/0");
            awaitReported("a_1 leafz", "/leafs/0");
            awaitReported("a_1 routez", "/routes/0");
            awaitReported("a_1 gatewayz", "/outbound_gateways/OTHER/connection");
            awaitMetaLeaderInHub();
            awaitReported("login app@21201 $JS.API.INFO", "/limits");
        }

        private static boolean appliesTo(String version, MatchResult line) {
            return ServerVersion.parse(version)
                            .orElseThrow()
                            .compareTo(ServerVersion.parse(line.group(1)).orElseThrow())
                    >= 0;
        }

        /**
         * Makes meta leaders step down until one is in the hub. The gateway joins both clusters in one meta group, and
         * only its leader answers {@code $JS.API.INFO}. {@code o_1} does not know the account of the hub's users, and
         * ignores their requests.
         */
        private void awaitMetaLeaderInHub() {
            await("a meta leader in the hub").until(() -> {
                String leader = readValue(new Probe("", "a_1 jsz", "/meta_cluster/leader"));
                if (leader.equals("o_1")) {
                    requestAs("admin@21201", "$JS.API.META.LEADER.STEPDOWN", "");
                }
                return leader.equals("a_1") || leader.equals("b_1");
            });
        }

        private void awaitReported(String place, String pointer) {
            await(place).until(() -> readValue(new Probe("", place, pointer)).startsWith("{"));
        }

        /** Creates the declared buckets, as {@code plan converge} does. */
        private void createBuckets(String topology) throws Exception {
            for (StreamSpec stream : Topologies.resolve(topology).source().streams()) {
                requestAs(
                        "token@21251",
                        "$JS.API.STREAM.CREATE." + stream.name().text(),
                        StreamRequest.of(stream, List.of()));
            }
        }

        /**
         * Reads a value. Repeats a request as a user, because a server that does not know the user can respond first
         * (2.10.27).
         */
        String readValue(Probe probe) throws Exception {
            String value = readValueOnce(probe);
            for (int i = 0; i < 5 && value.equals(ABSENT) && probe.place.startsWith("login"); i++) {
                value = readValueOnce(probe);
            }
            return value;
        }

        private String readValueOnce(Probe probe) throws Exception {
            String[] words = probe.place.split(" ", -1);
            String response = switch (words[0]) {
                case "file" -> Files.exists(home.resolve(words[1])) ? "written" : "missing";
                case "info" -> readGreeting(Integer.parseInt(words[1]));
                case "login" -> requestAs(words[1], words[2], "");
                default -> get(words.length == 1 ? words[0] : MONITORING.get(words[0]) + words[1]);
            };
            if (!response.startsWith("{")) {
                return response;
            }
            JsonNode value = SystemView.parseJson(response).at(probe.pointer);
            if (value.isMissingNode()) {
                return ABSENT;
            }
            return value.isValueNode() ? value.asText() : value.toString();
        }

        private String get(String url) throws IOException, InterruptedException {
            HttpResponse<String> response =
                    http.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
            return response.body().startsWith("{") ? response.body() : "HTTP " + response.statusCode();
        }

        /** Returns the INFO that a listener sends before authentication. */
        private static String readGreeting(int port) throws IOException {
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), port);
                    var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))) {
                return in.readLine().replaceFirst("^INFO ", "");
            }
        }

        private String requestAs(String place, String subject, String request) throws Exception {
            String user = place.substring(0, place.indexOf('@'));
            String port = place.substring(place.indexOf('@') + 1);
            var options = RealCluster.clientOptions("nats://127.0.0.1:" + port)
                    .maxReconnects(0)
                    .ignoreDiscoveredServers()
                    .errorListener(new ErrorListener() {});
            switch (user) {
                case "token" -> options.token("stretch".toCharArray());
                case "map", "old" -> {
                    options.sslContext(certificates.clientContext("a_1", user.equals("old") ? "TLSv1.2" : "TLS"));
                    if (supportsTlsFirst) {
                        options.tlsFirst();
                    }
                }
                default -> {
                    options.sslContext(certificates.clientContext("a_1", "TLSv1.2"));
                    if (!user.isEmpty()) {
                        options.userInfo(user, "stretch");
                    }
                }
            }
            try (var client = new TestClient(Nats.connect(options.build()))) {
                Message response = client.connection().request(subject, request.getBytes(UTF_8), Duration.ofSeconds(2));
                return response == null ? "logged in" : new String(response.getData(), UTF_8);
            } catch (IOException e) {
                return "refused";
            }
        }

        @Override
        public void close() {
            clusters.forEach(RealCluster::close);
        }
    }
}
