package io.stretchc.real;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.JetStreamApiException;
import io.nats.client.Options;
import io.nats.client.api.ClusterInfo;
import io.nats.client.api.Replica;
import io.nats.client.api.StreamInfoOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Imports a cluster with hand-written configurations. It has route authorization, streams in the global account, a
 * subject mapping, and an auth callout without a service, which only two users bypass.
 */
@Tag("long")
final class ImportedClusterIT {
    private static final List<String> SERVERS = List.of("ap_1", "eu_1", "eu_2", "us_1", "us_2");
    private static final int FIRST_CLIENT_PORT = 20500;
    private static final int FIRST_ROUTE_PORT = 20520;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final String ACCESS = """
            system_account: SYS
            accounts { SYS { users: [ { user: admin, password: $ADMIN_PASSWORD } ] } }
            authorization {
              users: [ { user: app, password: $APP_PASSWORD } ]
              auth_callout {
                issuer: ABJHLOVMPA4CI6R5KLNGOB4GSLNIY7IOUPAJC4YFNDLQVIOBYQGUWVLA
                auth_users: [ admin, app ]
              }
            }
            mappings { "old.*": "orders.{{wildcard(1)}}" }
            """;

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void noMessageIsLostInTheSwitchToCompiledFilesOrALaterSiteLoss(String version, @TempDir Path home)
            throws Exception {
        Map<String, String> environment = environment(home);
        Path originalConfigs = writeOriginalConfigs(home);
        Path topology = home.resolve("topology.yaml");
        Path secrets = home.resolve("secrets");
        runOk(
                environment,
                "import",
                originalConfigs,
                "--server-version",
                version,
                "-o",
                topology,
                "--secrets",
                secrets);
        Path out = home.resolve("out");
        runOk(environment, "compile", topology, "--out", out);
        Files.move(secrets, out.resolve("OLD/secrets"));

        var load = Executors.newSingleThreadScheduledExecutor();
        try (var cluster = RealCluster.boot(Binaries.of(version), originalConfigs, home, environment);
                var view = SystemView.connect(clientOptions("admin"));
                var client = TestClient.connect(clientOptions("app"))) {
            cluster.awaitMetaGroup(view, SERVERS);
            TestStreams.createReplicated(client, "orders", null);
            var acked = new ConcurrentSkipListSet<String>();
            var count = new AtomicInteger();
            var publishing = load.scheduleWithFixedDelay(
                    () -> publish(client, count.incrementAndGet(), acked), 0, 10, MILLISECONDS);

            for (String server : SERVERS) {
                awaitReplicas(cluster, client);
                cluster.kill(server);
                cluster.start(out.resolve("OLD/servers/" + server + ".conf").toString());
                cluster.awaitMetaGroup(view, SERVERS);
            }
            awaitReplicas(cluster, client);
            runOk(environment, "observe", topology, "-o", home.resolve("seen.json"));
            runOk(environment, "status", topology);
            assertThat(importSitesFromServers(environment)).isEqualTo(sitesBlock(Files.readString(topology)));
            assertThat(verify(environment, topology).holding()).contains("IV108");
            Path changed = home.resolve("changed.yaml");
            Files.writeString(
                    changed,
                    Files.readString(topology)
                            .replace("\ndefaults:\n", "\ndefaults:\n  limits: { max_payload: 2MB }\n"));
            assertThat(verify(environment, changed).evidence("IV108")).contains("`max_payload`");
            assertThat(runWithoutAppPassword(environment, "drift", changed).out())
                    .contains("max_payload");
            assertThat(runWithoutAppPassword(environment, "diff", home.resolve("seen.json"), changed)
                            .out())
                    .contains("max_payload");

            String lost = findReplicaServers(client).containsAll(List.of("us_1", "us_2")) ? "eu" : "us";
            List.of(lost + "_1", lost + "_2").forEach(cluster::kill);
            Path plan = home.resolve("plan.yaml");
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> runOk(environment, "plan", "recover", "--lost", lost, topology, "-o", plan));
            String id = PlanFiles.readId(plan);
            runOk(environment, "apply", plan, "--approve", id, "--attest-lost", lost, "--reason", "a test");
            awaitMembers(view, SERVERS.stream().filter(s -> !s.startsWith(lost)).toList());
            awaitReplicas(cluster, client);
            int before = acked.size();
            await().atMost(TIMEOUT).until(() -> acked.size() > before);
            assertThat(publishing.isDone()).isFalse();
            load.shutdown();
            assertThat(load.awaitTermination(1, TimeUnit.MINUTES)).isTrue();

            var all =
                    client.connection().jetStreamManagement().getStreamInfo("orders", StreamInfoOptions.allSubjects());
            assertThat(all.getStreamState().getSubjectMap().keySet()).containsAll(acked);
        } finally {
            load.shutdownNow();
        }
    }

    /** Returns the sites that {@code import} derives from the running servers alone. */
    private static String importSitesFromServers(Map<String, String> environment) {
        CommandRun result = CommandRun.run(
                environment,
                "import",
                "--server=nats://127.0.0.1:" + FIRST_CLIENT_PORT,
                "--user=admin",
                "--password=admin-secret");
        assertThat(result.code()).as(result.toString()).isEqualTo(3);
        assertThat(result.out()).contains("{ name: orders, account: \"$G\", replicas: 3, subjects: [");
        assertThat(result.err())
                .contains("accounts", "defaults.extra.cluster")
                .as("a difference between the compiled and the running configurations")
                .doesNotContain("fix:");
        return sitesBlock(result.out());
    }

    private static VerifyReport verify(Map<String, String> environment, Path topology) {
        return new VerifyReport(runWithoutAppPassword(environment, "verify", topology, "--format", "json"));
    }

    /** Runs a command without the password of the application user. */
    private static CommandRun runWithoutAppPassword(Map<String, String> environment, Object... arguments) {
        var reduced = new TreeMap<>(environment);
        reduced.remove("APP_PASSWORD");
        return CommandRun.run(
                reduced, Stream.of(arguments).map(Object::toString).toArray(String[]::new));
    }

    private static String sitesBlock(String topology) {
        return topology.replaceAll("(?s).*\nsites:\n|\n[a-z].*", "");
    }

    private static void publish(TestClient client, int number, Set<String> acked) {
        try {
            client.connection().jetStream().publish("old." + number, new byte[0]);
            acked.add("orders." + number);
        } catch (IOException | JetStreamApiException | IllegalStateException e) {
            // Not acknowledged, because of an election or a lost server.
        }
    }

    private static void awaitMembers(SystemView view, List<String> members) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            List<JsonNode> leaders = view.metaLeaders();
            assertThat(leaders).hasSize(1);
            assertThat(SystemView.currentPeers(leaders.get(0))).containsExactlyInAnyOrderElementsOf(members);
        });
    }

    /**
     * Waits until the stream has a leader and two current followers. On 2.10.27, a server that starts on a busy machine
     * can join the meta group but not respond in a stream's group until it is restarted.
     */
    private static void awaitReplicas(RealCluster cluster, TestClient client)
            throws IOException, JetStreamApiException {
        try {
            awaitReplicas(client, Duration.ofSeconds(40));
        } catch (ConditionTimeoutException e) {
            streamGroup(client).getReplicas().stream()
                    .filter(r -> !r.isCurrent())
                    .map(Replica::getName)
                    .forEach(cluster::restartWithoutStartRace);
            awaitReplicas(client, TIMEOUT);
        }
    }

    private static void awaitReplicas(TestClient client, Duration timeout) {
        await().atMost(timeout).ignoreExceptions().untilAsserted(() -> {
            assertThat(streamGroup(client).getLeader()).isNotEmpty();
            assertThat(streamGroup(client).getReplicas()).hasSize(2).allMatch(Replica::isCurrent);
        });
    }

    private static ClusterInfo streamGroup(TestClient client) throws IOException, JetStreamApiException {
        return Objects.requireNonNull(client.connection()
                .jetStreamManagement()
                .getStreamInfo("orders")
                .getClusterInfo());
    }

    /**
     * Returns the servers with a replica of the stream. It keeps its quorum if the lost site has at most one of them.
     */
    private static Set<String> findReplicaServers(TestClient client) throws IOException, JetStreamApiException {
        ClusterInfo group = streamGroup(client);
        var holders = new TreeSet<String>();
        holders.add(group.getLeader());
        group.getReplicas().forEach(r -> holders.add(r.getName()));
        return holders;
    }

    private static Path writeOriginalConfigs(Path home) throws IOException {
        Path servers = Files.createDirectories(home.resolve("own/servers"));
        Files.writeString(home.resolve("own/access.conf"), ACCESS);
        for (int i = 0; i < SERVERS.size(); i++) {
            String name = SERVERS.get(i);
            Files.writeString(servers.resolve(name + ".conf"), """
                    server_name: %s
                    listen: 127.0.0.1:%d
                    server_tags: [ "dc:%s" ]
                    jetstream { store_dir: "stores/%s", sync_interval: always }
                    cluster {
                      name: OLD
                      listen: 127.0.0.1:%d
                      authorization { user: route, password: hidden }
                      routes: [ %s ]
                    }
                    include ../access.conf
                    """.formatted(
                            name,
                            FIRST_CLIENT_PORT + i,
                            name.substring(0, 2),
                            name,
                            FIRST_ROUTE_PORT + i,
                            routes("nats-route")));
        }
        return home.resolve("own");
    }

    private static String routes(String scheme) {
        return IntStream.range(FIRST_ROUTE_PORT, FIRST_ROUTE_PORT + SERVERS.size())
                .mapToObj(port -> scheme + "://route:hidden@127.0.0.1:" + port)
                .collect(Collectors.joining(", "));
    }

    private static Map<String, String> environment(Path home) {
        var environment = new TreeMap<>(System.getenv());
        environment.put("ADMIN_PASSWORD", "admin-secret");
        environment.put("APP_PASSWORD", "app-secret");
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        return environment;
    }

    private static Options clientOptions(String user) {
        String[] urls = IntStream.range(FIRST_CLIENT_PORT, FIRST_CLIENT_PORT + SERVERS.size())
                .mapToObj(port -> "nats://127.0.0.1:" + port)
                .toArray(String[]::new);
        return RealCluster.clientOptions(urls).userInfo(user, user + "-secret").build();
    }

    private static void runOk(Map<String, String> environment, Object... arguments) {
        CommandRun result = CommandRun.run(
                environment, Stream.of(arguments).map(Object::toString).toArray(String[]::new));
        assertThat(result.code()).as(result.toString()).isZero();
    }
}
