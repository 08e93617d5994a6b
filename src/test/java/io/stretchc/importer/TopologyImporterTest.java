package io.stretchc.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.Resources;
import io.stretchc.change.diff.ConfComparison;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.golden.GoldenFile;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopologyImporterTest {
    private static final ServerVersion VERSION = ServerVersion.parse("2.12.15").orElseThrow();

    private static Stream<Path> topologies() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("topologies"))) {
            return files.filter(f -> f.toString().endsWith(".yaml")).sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("topologies")
    void publishedTopologySurvivesCompileAndImport(Path file) throws Exception {
        String topology = Files.readString(file);
        if (Topologies.resolve(topology).isMirrored()) {
            assertEachSiteRoundTrips(topology);
        } else {
            assertRoundTrip(topology);
        }
    }

    /** A configuration does not name its site, so each mirrored site becomes a topology with one cluster. */
    private static void assertEachSiteRoundTrips(String topology) throws ConfException {
        Map<String, List<ServerConf>> clusters = servers(Topologies.compile(topology));
        assertThat(clusters).hasSize(2);
        ServerVersion version = Objects.requireNonNull(
                Topologies.resolve(topology).source().cluster().version());
        for (List<ServerConf> servers : clusters.values()) {
            String text =
                    TopologyImporter.importCluster(servers, version, List.of()).text();

            assertThat(Topologies.check(text)).as(text).noneMatch(d -> d.severity() == Severity.ERROR);
            assertCompilesTo(servers, text, version);
        }
    }

    /** Each setting is randomly declared for a server, for its site or for the whole cluster. */
    @ParameterizedTest
    @MethodSource("seeds")
    void randomTopologySurvivesCompileAndImport(int seed) throws Exception {
        var random = new Random(seed);
        boolean gateway = random.nextBoolean();
        boolean leaf = !gateway && random.nextBoolean();
        var text = new StringBuilder("format: 1\ncluster: { name: C, server_version: 2.12.15, unique_value: "
                + List.of("none", "server_name").get(random.nextInt(2)) + " }\n");
        text.append("defaults: { ports: { monitor: 8222 }, ")
                .append(randomSettings(random).substring(2))
                .append("\nsites:\n");
        for (int site = 0; site < 2 + random.nextInt(2); site++) {
            text.append("  - name: s%d\n    dc: s%<d\n    defaults: ".formatted(site))
                    .append(randomSettings(random))
                    .append("\n    servers:\n");
            for (int i = 0; i < 1 + random.nextInt(3); i++) {
                text.append("      - { name: s%d_n%d, host: 10.0.%d.%d, ".formatted(site, i, site, i))
                        .append(gateway ? "ports: { gateway: 7222 }, " : "")
                        .append(leaf ? "ports: { leaf: 7422 }, " : "")
                        .append(random.nextBoolean() ? "listen: 10.0.%d.%d, ".formatted(site, i) : "")
                        .append(randomSettings(random).substring(2))
                        .append('\n');
            }
        }
        text.append(gateway ? "gateway: { clusters: [{ name: D, hosts: [\"10.1.0.1:7222\"] }] }\n" : "");
        for (String line : TLS.lines().toList()) {
            boolean wanted = line.startsWith("  cluster") || line.startsWith("tls") || random.nextBoolean();
            text.append(
                    wanted && (gateway || !line.contains("gateway")) && (leaf || !line.contains("leaf"))
                            ? line + "\n"
                            : "");
        }
        text.append(ACCOUNTS);
        USERS.lines()
                .filter(u -> random.nextBoolean())
                .forEach(u -> text.append(u).append('\n'));

        assertRoundTrip(text.toString());
    }

    /**
     * nats-server configures the global account outside {@code accounts}: with a list of users, one user, or a token.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ name: SYS, system: true, users: [{ user: s, password: { env: S } }] }, { name: $G }",
                "{ name: SYS, system: true, users: [{ user: s, password: { env: S } }] }, { name: $G, users: [{ user: a, "
                        + "password: { env: A } }], mappings: [{ subject: a, to: b }], extra: { timeout: 5 } }",
                "{ name: $G, users: [{ user: a, password: { env: A } }] }",
                "{ name: $G, users: [{ password: { env: TOKEN } }] }"
            })
    void globalAccountSurvivesCompileAndImport(String accounts) throws Exception {
        String topology = """
                format: 1
                cluster: { name: C, server_version: 2.12.15 }
                sites: [{ name: main, servers: [{ name: a, host: 10.0.0.1 }, { name: b, host: 10.0.0.2 }] }]
                accounts: [%s]
                """.formatted(accounts);

        assertRoundTrip(topology);
    }

    @Test
    void streamsAreImportedWithTheirPlacements() throws Exception {
        String topology = """
                format: 1
                cluster: { name: C, server_version: 2.12.15 }
                defaults: { tags: ["ha:1"] }
                sites: [{ name: main, servers: [{ name: a, host: 10.0.0.1 }, { name: b, host: 10.0.0.2 }] }]
                accounts: [{ name: APP, users: [{ user: a, password: { env: A } }] }]
                placements: [{ name: ha, tags: ["ha:1"] }]
                streams:
                  - { name: A, account: APP, subjects: ["a.>"], replicas: 2, placement: ha, max_age: 30d, max_bytes: 1GB,
                      duplicate_window: 10m, compression: s2, allow_direct: true, metadata: { team: shop } }
                  - { name: B, account: APP, subjects: [b], retention: workqueue, discard: new, max_msgs: 10, storage: memory }
                  - { name: M, account: APP, mirror: { name: A, filter_subject: a.b, domain: hub } }
                  - { name: S, account: APP, sources: [{ name: A, start_seq: 3 }], republish: { src: ">", dest: "y.>" } }
                  - { name: T, account: APP, sources: [{ name: A, subject_transforms: [{ src: a.eu, dest: eu }, { src: a.us }],
                      external: { api: JS.shop, deliver: to.shop } }] }
                  - { kv: SETTINGS, account: APP, history: 5, ttl: 2m }
                """;
        List<StreamConf> streams = streamRequests(topology).values().stream()
                .map(json -> new StreamConf("APP", JsonText.parseOrMissing(json), List.of(), null))
                .toList();

        String text = TopologyImporter.importCluster(
                        servers(Topologies.compile(topology))
                                .values()
                                .iterator()
                                .next(),
                        VERSION,
                        streams)
                .text();

        assertThat(streamRequests(text)).as(text).isEqualTo(streamRequests(topology));
    }

    @Test
    void preferredSiteIsGuessedIfAllLeadersAreInOneSite() throws Exception {
        List<ServerConf> servers = new ArrayList<>();
        for (String name : List.of("us_1", "us_2", "eu_1")) {
            servers.addAll(servers("server_name: " + name + ", cluster { name: C, listen: 6222 }"));
        }

        String text = TopologyImporter.importCluster(
                        servers,
                        VERSION,
                        List.of(
                                streamWithLeader("A", "ha:1", "us_1"),
                                streamWithLeader("B", "ha:1", "us_2"),
                                streamWithLeader("C", "ha:2", "us_1"),
                                streamWithLeader("D", "ha:2", "eu_1"),
                                streamWithLeader("E", "ha:3", null)))
                .text();

        assertCommentsMatchGolden("preferred-site", text);
        assertThat(text.replaceAll("(?m)^ *#.*\n", "")).contains("""
                placements:
                  - name: ha-1
                    tags: ["ha:1"]
                    preferred_site: us
                  - { name: ha-2, tags: ["ha:2"] }
                  - { name: ha-3, tags: ["ha:3"] }
                """);
    }

    private static StreamConf streamWithLeader(String name, String tag, @Nullable String leader) {
        String json = "{\"name\":\"" + name + "\",\"placement\":{\"tags\":[\"" + tag + "\"]}}";
        return new StreamConf("$G", JsonText.parseOrMissing(json), List.of(), leader);
    }

    /** Returns the JetStream request for each stream of a topology. */
    private static Map<String, String> streamRequests(String topology) {
        var source = Topologies.resolve(topology).source();
        return source.streams().stream()
                .collect(Collectors.toMap(s -> s.name().text(), s -> StreamRequest.of(s, source.placementTags(s))));
    }

    @Test
    void hubsAndMqttSurviveCompileAndImport() throws Exception {
        String topology = """
                format: 1
                cluster: { name: C, server_version: 2.12.15 }
                defaults: { ports: { mqtt: 1883 }, extra: { mqtt: { ack_wait: 10s } } }
                sites: [{ name: main, servers: [{ name: a, host: 10.0.0.1 }, { name: b, host: 10.0.0.2 }] }]
                accounts: [{ name: APP, users: [{ user: a, password: { env: A } }] }]
                hubs: [{ account: APP, urls: ["tls://connect.ngs.global:7422"], creds_file: /etc/nats/ngs.creds }]
                """;

        assertRoundTrip(topology);

        assertThat(TopologyImporter.importCluster(
                                servers(Topologies.compile(topology))
                                        .values()
                                        .iterator()
                                        .next(),
                                VERSION,
                                List.of())
                        .text())
                .contains("hubs:\n  - { account: APP, urls: [\"tls://connect.ngs.global:7422\"], creds_file:")
                .contains("ports: { client: 4222, cluster: 6222, mqtt: 1883 }");
    }

    @Test
    void userOutsideAccountsIsImportedIntoTheGlobalAccount() throws Exception {
        List<ServerConf> servers = servers("authorization { user: a, password: $A }");

        assertThat(TopologyImporter.importCluster(servers, VERSION, List.of()).text())
                .contains(
                        "name: \"$G\"\n    users:\n      - { user: a, password: { env: A }, context: { name: nats-g } }");
    }

    /** The inputs are shapes of configurations that public deployments use. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "port: 4222\ncluster { name: C, listen: \"127.0.0.1:6222\" }",
                "host: \"::\"\ncluster { name: C, listen: \"[::]:6222\" }",
                "jetstream: enabled\ncluster { name: C, port: 6222 }",
                "store_dir: /data\njetstream { max_mem: 1G }\ncluster { name: C, port: 6222 }",
                "cluster { port: 6222 }\ngateway { name: C, port: 7222, gateways: [ { name: C, url: nats://n1:7222 }, "
                        + "{ name: D, url: nats://d1:7222 }, { name: D, url: nats://d2:7222 } ] }",
                "cluster { name: C, port: 6222 }\ngateway { name: C, port: 7222, authorization { user: g, password: p, timeout: 0.75 }, "
                        + "gateways: [ { name: D, urls: [ nats://g:p@d1:7222 ] } ] }",
                "cluster { name: C, port: 6222 }\nleafnodes { port: 7422, reconnect: 5, authorization { users: [ { user: l, password: p, "
                        + "account: A } ] } }\naccounts { A { users: [ { user: a, password: p } ] } }",
                "cluster { name: C, port: 6222 }\nleafnodes { remotes: [ { url: \"nats://u:a@b@hub:7422\" } ] }",
                "cluster { port: 6222 }\ngateway { name: C, port: 7222, tls { cert_file: a, key_file: b }, gateways: [ "
                        + "{ name: D, urls: [ tls://d1:7222 ], tls { cert_file: a, key_file: b } } ] }",
                "cluster { port: 6222 }\ngateway { name: C, port: 7222, tls { cert_file: a, key_file: b }, gateways: [ "
                        + "{ name: D, urls: [ tls://d1:7222 ], tls { cert_file: c, key_file: d, min_version: \"1.3\" } } ] }",
                "cluster { name: C, port: 6222 }\noperator: eyJhbGciOiJlZDI1NTE5In0.eyJzdWIiOiJPIn0.AA\nsystem_account: AB\n"
                        + "resolver { type: full, dir: \"./jwt\", limit: 1000, timeout: \"2s\" }\nresolver_preload { AB: eyJh.eyJ.AA }",
                "cluster { name: C, port: 6222 }\noperator: op.jwt\nresolver: URL(http://10.0.0.9:9090/jwt/v1/accounts/)",
                "cluster { name: C, port: 6222 }\naccounts { A { users: [ { user: a, password: p } ] } }\n"
                        + "leafnodes { remotes: [ { url: \"nats://a:p@h1:7422\", account: A }, { url: \"nats://a:p@h2:7422\", account: A } ] }",
                "cluster { name: C, port: 6222 }\naccounts { A { users: [ { user: a, password: p } ] } }\n"
                        + "leafnodes { remotes: [ { urls: [ nats-leaf://h:7422 ], account: A, "
                        + "nkey: SUAMLK2ZNL35WSMW37E7UD4VZ7ELPKW7DHC3BWBSD2GCZ7IUQQXZIORRBU } ] }",
                "cluster { name: C, port: 6222 }\naccounts { A { users: [ { user: a, password: p } ] } }\n"
                        + "leafnodes { remotes: [ { urls: [ tls://h:7422 ], account: A, include \"../seed.conf\" } ] }",
                "client_advertise: \"n.example:4222\"\ncluster { name: C, port: 6222 }\nleafnodes { port: 7422 }",
                "HUB-URLS = [ nats-leaf://u:p@h1:7422, nats-leaf://u:p@h2:7422 ]\ncluster { name: C, port: 6222 }\n"
                        + "leafnodes { remotes: [ { urls: $HUB-URLS } ] }",
                "cluster { name: C, port: 6222 }\ntls { cert_file: a, key_file: b, min_version: \"1.3\", curve_preferences: [ X25519 ], handshake_first: 300ms }",
                "cluster { name: C, port: 6222 }\naccounts { A { users: [ { user: a } ] } }",
                "cluster { name: C, port: 6222 }\nauthorization { reader = { publish: a }\n users: [ { user: a, password: p, "
                        + "permissions: $reader } ] }",
                "cluster { name: C, port: 6222 }\naccounts { all = { publish: a }\n A { users: [ { user: a, password: p, "
                        + "permissions: $all } ] } }",
                "cluster { name: C, port: 6222 }\naccounts { A { users: [ { user: a, password: p } ] } }\n"
                        + "authorization { auth_callout { issuer: $ISSUER, auth_users: [ a ], account: A } }",
                "cluster { name: C, port: 6222 }\naccounts { A { jetstream { max_streams: -1, max_file: 1GB } } }",
                "cluster { name: C, port: 6222 }\noperator: op.jwt\nresolver: MEMORY\n"
                        + "leafnodes { no_advertise: true, remotes: [ { url: nats-leaf://h:7422, account: AB, credentials: a.creds } ] }"
            })
    void settingsOfPublicDeploymentsAreReproduced(String settings) throws Exception {
        String routes = "cluster { routes: [ tls://n1:6222, tls://n2:6222 ], ";
        String text = settings.replace("cluster { ", routes);
        List<ServerConf> servers = servers("server_name: n1\n" + text, "server_name: n2\n" + text);

        assertReproduced(servers);
    }

    /** A container may publish another port than the one on which it listens. */
    @Test
    void routePortPublishedByAContainerIsReproduced() throws Exception {
        List<ServerConf> servers = servers(
                "server_name: n1\ncluster { name: C, port: 6222, routes: [ nats://10.0.0.2:16222, nats://10.0.0.3:16222 ] }",
                "server_name: n2\ncluster { name: C, port: 6222, routes: [ nats://10.0.0.1:16222, nats://10.0.0.3:16222 ] }",
                "server_name: n3\ncluster { name: C, port: 6222, routes: [ nats://10.0.0.1:16222, nats://10.0.0.2:16222 ] }");

        assertReproduced(servers);
        assertCommentsMatchGolden(
                "other-route-port",
                TopologyImporter.importCluster(servers, VERSION, List.of()).text());
    }

    /** With a gateway, JetStream needs a route port. A server without JetStream does not. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "cluster { port: 6222 }",
                "cluster { port: 6222, routes: [ nats://n1:6222 ] }\njetstream { store_dir: /data }"
            })
    void singleServerWithAGatewayKeepsItsPorts(String settings) throws Exception {
        assertReproduced(servers("server_name: n1\n"
                + "gateway { name: C, port: 7222, gateways: [ { name: D, url: nats://d1:7222 } ] }\n"
                + settings));
    }

    @Test
    void singleServerWithoutJetStreamKeepsItsRoutePort() throws Exception {
        assertReproduced(servers("server_name: n1\ncluster { name: C, listen: \"10.0.0.1:6248\", pool_size: 5 }"));
    }

    /** Unique tags only matter where servers share the replicas of a stream. */
    @Test
    void singleServerNeedsNoUniqueTag() throws Exception {
        assertReproduced(servers("server_name: n1\njetstream { store_dir: /data, unique_tag: \"rack:\" }"));
    }

    /** Asserts that the imported topology compiles to the same configurations. */
    private static void assertReproduced(List<ServerConf> servers) {
        String topology =
                TopologyImporter.importCluster(servers, VERSION, List.of()).text();

        assertThat(Topologies.check(topology)).as(topology).noneMatch(d -> d.severity() == Severity.ERROR);
        var comparison =
                new ConfComparison(new ConfigCompiler(Topologies.templates()), Resources.reloads(), variable -> null);
        assertThat(comparison.servers(servers, Topologies.resolve(topology)))
                .as(topology)
                .hasSize(servers.size())
                .allSatisfy(s -> assertThat(s.settings()).isEmpty());
    }

    /** nats-server 2.9 and 2.10 read a string here as one second, or refuse to start. */
    @Test
    void leafNodeTimeoutsStayNumbersOfSeconds() throws Exception {
        List<ServerConf> servers = servers(
                "leafnodes { port: 7422, reconnect: 5, authorization { user: l, password: p, timeout: 0.75 } }");

        assertThat(TopologyImporter.importCluster(servers, VERSION, List.of()).text())
                .contains("timeout: 0.75")
                .contains("reconnect: 5");
    }

    @Test
    void serversThatShareAFileAreFoundByTheirRoutes() throws Exception {
        List<ServerConf> servers = servers("""
                server_name: $POD_NAME
                jetstream { store_dir: /data }
                cluster { name: C, port: 6222, routes: [ nats://n-0.n-headless:6222, nats://n-1.n-headless:6222 ] }
                """).get(0).expandToServers();

        String text =
                TopologyImporter.importCluster(servers, VERSION, List.of()).text();

        assertCommentsMatchGolden("servers-from-routes", text);
        assertThat(text).contains("{ name: n-0, host: n-0.n-headless }", "{ name: n-1, host: n-1.n-headless }");
    }

    @Test
    void namingAnUnnamedClusterNeedsOnlyARestart() throws Exception {
        String routes = "cluster { port: 6222, routes: [ nats://n1:6222, nats://n2:6222 ] }";
        List<ServerConf> servers = servers("server_name: n1\n" + routes, "server_name: n2\n" + routes);
        var comparison =
                new ConfComparison(new ConfigCompiler(Topologies.templates()), Resources.reloads(), variable -> null);

        String topology =
                TopologyImporter.importCluster(servers, VERSION, List.of()).text();

        assertThat(comparison.servers(servers, Topologies.resolve(topology)))
                .extracting(ServerChange::effect)
                .containsOnly(ServerChange.Effect.RESTART);
    }

    @Test
    void portFromAnUnknownVariableIsOmitted() throws Exception {
        String topology = TopologyImporter.importCluster(
                        servers("port: $PORT\nhttp_port: $MONITOR"), VERSION, List.of())
                .text();

        assertThat(Topologies.check(topology)).as(topology).noneMatch(d -> d.severity() == Severity.ERROR);
    }

    @Test
    void ipv6ListenAddressBecomesTheHost() throws Exception {
        List<ServerConf> servers = servers(
                "server_name: n1\ncluster { name: C, listen: \"[fd00::1]:6222\", routes: [ \"nats://[fd00::2]:6222\" ] }",
                "server_name: n2\ncluster { name: C, listen: \"[fd00::2]:6222\", routes: [ \"nats://[fd00::1]:6222\" ] }");

        assertThat(TopologyImporter.importCluster(servers, VERSION, List.of()).text())
                .contains("{ name: n1, host: \"fd00::1\"", "{ name: n2, host: \"fd00::2\"");
        assertReproduced(servers);
    }

    /** On platforms such as Fly, the only route is a name that leads to all servers. */
    @Test
    void dnsNameSharedByAllServersIsNotUsedAsAHost() throws Exception {
        String text =
                "server_name: n%d\ncluster { name: C, listen: \"[fd00::%<d]:6222\", routes: [ nats://c.internal:6222 ] }";
        List<ServerConf> servers = servers(text.formatted(1), text.formatted(2));

        String topology =
                TopologyImporter.importCluster(servers, VERSION, List.of()).text();

        assertThat(topology).contains("host: \"fd00::1\"", "host: \"fd00::2\"");
        assertThat(Topologies.check(topology)).as(topology).noneMatch(d -> d.severity() == Severity.ERROR);
    }

    private static IntStream seeds() {
        return IntStream.range(0, 60);
    }

    private static final String TLS = """
            tls:
              client: { cert_file: "tls/{server}.crt", key_file: "tls/{server}.key", ca_file: ca.crt, verify: true }
              cluster: { cert_file: c.crt, key_file: c.key, ca_file: ca.crt, timeout: 5s }
              leaf: { cert_file: l.crt, key_file: l.key, handshake_first: true }
              gateway: { cert_file: g.crt, key_file: g.key, ca_file: ca.crt }
            """;

    private static final String ACCOUNTS = """
            accounts:
              - name: SYS
                system: true
                users:
                  - { user: sys, password: { env: SYS_PASSWORD } }
              - name: OPS
                jetstream: { enabled: false }
                imports: [{ service: "api.>", account: APP, to: "app.>" }, { stream: "events.>", account: APP }]
                extra: { exports: [{ service: "ops.>", response_type: stream }] }
                users:
                  - { user: ops, password: { file: ops.conf } }
              - name: APP
                jetstream: { max_memory: 1GB, max_file: 3000000, max_streams: 7 }
                default_permissions: { publish: { deny: ["private.>"] } }
                exports: [{ service: "api.>", accounts: [OPS] }, { stream: "events.>" }]
                mappings: [{ subject: "a.*", to: "b.{{wildcard(1)}}" }, { subject: a, to: b, weight: 20, cluster: X },
                  { subject: a, to: c, site: s1 }, { subject: only, to: here, site: s1 }]
                extra: { limits: { max_connections: 10 }, jetstream: { max_ack_pending: 100 } }
                users:
                  - { user: app, password: { env: APP_PASSWORD } }
            """;

    private static final String USERS = """
                  - { user: b, password: { bcrypt: "$2a$04$YKk85I5oo/jsVK6ieacyEumh39Afq0Cs5wx6J3YFkg0WHb52kUUVW" } }
                  - { user: "c: {d}", password: { env: C }, permissions: { subscribe: { allow: ["a.*"] }, allow_responses: true } }
                  - { user: e, password: { env: E }, extra: { permissions: { allow_responses: { max: 5, expires: 1m } } } }
                  - { user: f, password: { env: F }, extra: { allowed_connection_types: [MQTT] } }
                  - { nkey: UABB22DG2FQRLOXXWOKZVDYBFODAHSED727MM6LSAU7K4WWYWDRX25K6 }
            """;

    private static String randomSettings(Random random) {
        List<String> all = List.of(
                "tags: [\"ha:%d\"]",
                "store_dir: \"/data/{server}/%d\"",
                "sync_interval: %ds",
                "limits: { max_payload: %d00KB }",
                "extra: { max_control_line: %d00, cluster: { pool_size: %<d } }",
                "http_base_path: /nats%d",
                "monitor_listen: 127.0.0.%d",
                "advertise: true");
        return all.stream()
                .filter(s -> random.nextInt(3) == 0)
                .map(s -> s.formatted(4 + random.nextInt(3)))
                .collect(Collectors.joining(", ", "{ ", " }"));
    }

    private static void assertRoundTrip(String topology) throws ConfException {
        Map<String, List<ServerConf>> clusters = servers(Topologies.compile(topology));
        assertThat(clusters).isNotEmpty();
        for (List<ServerConf> servers : clusters.values()) {
            String text =
                    TopologyImporter.importCluster(servers, VERSION, List.of()).text();

            assertThat(Topologies.check(text)).as(topology + text).noneMatch(d -> d.severity() == Severity.ERROR);
            Map<String, Object> content = resolvedSettings(text);
            resolvedSettings(topology)
                    .forEach((name, value) -> assertThat(content.get(name))
                            .as(name + " of " + topology + text)
                            .isEqualTo(value));
            assertCompilesTo(servers, text, VERSION);
        }
    }

    private static void assertCompilesTo(List<ServerConf> servers, String text, ServerVersion version)
            throws ConfException {
        List<ServerConf> recompiled =
                servers(Topologies.compile(text)).values().iterator().next();
        for (ServerConf server : servers) {
            ConfBlock other = recompiled.stream()
                    .filter(s -> s.name().equals(server.name()))
                    .findFirst()
                    .orElseThrow()
                    .settings();
            assertThat(SettingChanges.between(server.settings(), other))
                    .as(text)
                    .isEmpty();
        }
        assertThat(TopologyImporter.importCluster(recompiled, version, List.of())
                        .text())
                .isEqualTo(text);
    }

    /** Returns the resolved settings of the cluster and its servers, independently of where they are declared. */
    private static Map<String, Object> resolvedSettings(String text) {
        ClusterModel cluster = Topologies.resolve(text).backbone();
        var content = new TreeMap<String, Object>();
        content.put("cluster", new TreeSet<>(cluster.clusterNames()) + " " + cluster.domain());
        content.put("unique tag", cluster.uniqueTag().prefix());
        content.put("tls", cluster.tls().toString().replace("timeout=5,", "timeout=5s,"));
        content.put("gateway", String.valueOf(cluster.gateway()));
        content.put("leaf account", String.valueOf(cluster.leafAccount()));
        for (ServerModel s : cluster.servers()) {
            content.put(
                    "server " + s.name(),
                    List.of(
                            s.cluster(),
                            String.valueOf(s.site()),
                            s.routeAddress(),
                            s.listen(),
                            s.advertise(),
                            s.ports(),
                            s.storeDir(),
                            String.valueOf(s.monitoring()),
                            s.limits().toString().replace("Bytes[count=1048576]", "null"), // the default
                            s.votes(),
                            String.valueOf(s.syncInterval()),
                            new TreeSet<>(s.tags())));
        }
        return content;
    }

    /**
     * Returns the servers of each cluster. Leaf clusters are left out, since they belong to the backbone's topology.
     */
    private static Map<String, List<ServerConf>> servers(SortedMap<String, String> files) throws ConfException {
        var clusters = new TreeMap<String, List<ServerConf>>();
        var reader = new ConfReader(path -> files.get(Path.of(path).normalize().toString()), variable -> null);
        for (Map.Entry<String, String> file : files.entrySet()) {
            if (file.getKey().contains("/servers/") && !file.getKey().contains("/leafs/")) {
                ConfBlock conf = reader.read(file.getKey(), file.getValue());
                clusters.computeIfAbsent(file.getKey().replaceFirst("/servers/.*", ""), k -> new ArrayList<>())
                        .add(ServerConf.of(file.getKey(), conf));
            }
        }
        return clusters;
    }

    private static List<ServerConf> servers(String... texts) throws ConfException {
        var servers = new ArrayList<ServerConf>();
        for (int i = 0; i < texts.length; i++) {
            String file = "n" + (i + 1) + ".conf";
            servers.add(ServerConf.of(file, ConfReader.standalone().read(file, texts[i])));
        }
        return servers;
    }

    @Test
    void importedTopologyContainsNoSecret() throws Exception {
        String text = """
                server_name: n1
                cluster { name: C, port: 6222, authorization { user: r, password: hidden1, token: hidden2 }
                  routes: [ "nats://r:hidden3@n2:6222" ] }
                jetstream { store_dir: /data, encryption_key: hidden4 }
                leafnodes { remotes: [ { url: "nats://u:hidden5@hub:7422" }, { urls: [ "tls://hidden7@hub:7422", "tls://hub" ] },
                  { url: "tls://hub:7422", credentials: /etc/hub.creds } ] }
                authorization { token: hidden8 }
                mqtt { port: 1883, authorization { user: m, password: hidden9 } }
                websocket { port: 80, no_tls: true, token: hidden10 }
                accounts { APP { users: [ { user: a, password: hidden6 }, { user: b, password: $B_PASS } ] } }
                """;

        TopologyImporter.Imported imported =
                TopologyImporter.importCluster(servers(text, text.replace("name: n1", "name: n2")), VERSION, List.of());

        assertThat(imported.text()).doesNotContain("hidden").contains("/etc/hub.creds");
        assertThat(imported.secrets())
                .containsOnlyKeys(
                        "A_PASSWORD",
                        "AUTHORIZATION_TOKEN",
                        "B_PASS",
                        "HUB_URL",
                        "HUB_URL_2",
                        "JETSTREAM_ENCRYPTION_KEY",
                        "MQTT_PASSWORD",
                        "ROUTE_PASSWORD",
                        "ROUTE_TOKEN")
                .hasEntrySatisfying("A_PASSWORD", s -> assertThat(s.location()).isEqualTo("n1.conf:10"));
    }

    @Test
    void guessedSitesAndHostsAreNamedInTheHeader() throws Exception {
        String[] texts = IntStream.of(1, 2, 3, 4)
                .mapToObj(i -> "server_name: " + (i < 3 ? "paris-" : "madrid-") + i
                        + "\ncluster { name: C, port: 6222, routes: [ nats://h1:6222, nats://h2:6222, nats://h3:6222,"
                        + " nats://h4:6222 ] }\n")
                .toArray(String[]::new);

        String text = TopologyImporter.importCluster(servers(texts), VERSION, List.of())
                .text();

        assertCommentsMatchGolden("guessed-sites-and-hosts", text);
        assertThat(text).contains("name: paris\n", "name: madrid\n", "host: h4");
    }

    @Test
    void serverMetadataWithAKeyNamedTagsIsReproduced() throws Exception {
        String common =
                "server_metadata { tags: blue }\ncluster { name: C, port: 6222, routes: [ nats://n1:6222, nats://n2:6222 ] }";

        assertReproduced(servers("server_name: n1\n" + common, "server_name: n2\n" + common));
    }

    /** Compares the comment lines of an imported topology, which explain its guesses, with a golden file. */
    private static void assertCommentsMatchGolden(String name, String topology) {
        String comments = topology.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("#"))
                .collect(Collectors.joining("\n", "", "\n"));
        new GoldenFile(Path.of("src/test/golden/compiler/import-comments", name + ".txt")).assertMatches(comments);
    }
}
