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
 * A cluster that runs from files of its own: routes log in, streams are in the global account, a mapping changes their subjects,
 * and a callout that nobody answers decides on all users but two.
 */
@Tag("long")
final class ImportedClusterIT {
    private static final List<String> SERVERS = List.of("ap_1", "eu_1", "eu_2", "us_1", "us_2");
    private static final int CLIENTS = 20500;
    private static final int ROUTES = 20520;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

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

    /** Nothing that was acknowledged is lost while the servers go over to the compiled files, nor with a site after that. */
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.3"})
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void itGoesOverToTheCompiledFilesAndLosesASite(String version, @TempDir Path home) throws Exception {
        Map<String, String> environment = environment(home);
        Path own = own(home);
        Path topology = home.resolve("topology.yaml");
        Path secrets = home.resolve("secrets");
        good(environment, "import", own, "--server-version", version, "-o", topology, "--secrets", secrets);
        Path out = home.resolve("out");
        good(environment, "compile", topology, "--out", out);
        Files.move(secrets, out.resolve("OLD/secrets"));

        var load = Executors.newSingleThreadScheduledExecutor();
        try (var cluster = RealCluster.boot(Binaries.of(version), own, home, environment);
                var view = SystemView.connect(login("admin"));
                var client = Client.connect(login("app"))) {
            cluster.awaitMetaGroup(view, SERVERS);
            Streams.place(client, "orders", null);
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
            good(environment, "observe", topology, "-o", home.resolve("seen.json"));
            good(environment, "status", topology);
            assertThat(told(environment)).isEqualTo(sites(Files.readString(topology)));
            assertThat(verified(environment, topology)).contains("holds   IV108");
            Path changed = home.resolve("changed.yaml");
            Files.writeString(
                    changed,
                    Files.readString(topology)
                            .replace("\ndefaults:\n", "\ndefaults:\n  limits: { max_payload: 2MB }\n"));
            assertThat(verified(environment, changed)).contains("broken  IV108", "`max_payload`");
            assertThat(without(environment, "drift", changed)).contains("max_payload");
            assertThat(without(environment, "diff", home.resolve("seen.json"), changed))
                    .contains("max_payload");

            String lost = holders(client).containsAll(List.of("us_1", "us_2")) ? "eu" : "us";
            List.of(lost + "_1", lost + "_2").forEach(cluster::kill);
            Path plan = home.resolve("plan.yaml");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> good(environment, "plan", "recover", "--lost", lost, topology, "-o", plan));
            String id = Files.readString(plan).replaceAll("(?s).*\nid: \"sha256:(\\w+)\".*", "$1");
            good(environment, "apply", plan, "--approve", id, "--attest-lost", lost, "--reason", "a test");
            awaitMembers(view, SERVERS.stream().filter(s -> !s.startsWith(lost)).toList());
            awaitReplicas(cluster, client);
            int before = acked.size();
            await().atMost(PATIENCE).until(() -> acked.size() > before);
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

    /** The sites that {@code import} finds without any file, from what the servers report. */
    private static String told(Map<String, String> environment) {
        Stretchc ran = Stretchc.run(
                environment,
                "import",
                "--server=nats://127.0.0.1:" + CLIENTS,
                "--user=admin",
                "--password=admin-secret");
        assertThat(ran.code()).as(ran.toString()).isEqualTo(3);
        assertThat(ran.out()).contains("{ name: orders, account: \"$G\", replicas: 3, subjects: [");
        assertThat(ran.err())
                .contains(
                        "users with their permissions", "login of routes", "mean the same as what the servers report");
        return sites(ran.out());
    }

    private static String verified(Map<String, String> environment, Path topology) {
        return without(environment, "verify", topology);
    }

    /** What a command says where the passwords of clients are not known. */
    private static String without(Map<String, String> environment, Object... words) {
        var own = new TreeMap<>(environment);
        own.remove("APP_PASSWORD");
        return Stretchc.run(own, Stream.of(words).map(Object::toString).toArray(String[]::new))
                .out();
    }

    private static String sites(String topology) {
        return topology.replaceAll("(?s).*\nsites:\n|\n[a-z].*", "");
    }

    private static void publish(Client client, int number, Set<String> acked) {
        try {
            client.connection().jetStream().publish("old." + number, new byte[0]);
            acked.add("orders." + number);
        } catch (IOException | JetStreamApiException | IllegalStateException e) {
            // not acknowledged: an election, or a server that is gone
        }
    }

    private static void awaitMembers(SystemView view, List<String> members) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            List<JsonNode> leaders = view.metaLeaders();
            assertThat(leaders).hasSize(1);
            assertThat(SystemView.members(leaders.get(0))).containsExactlyInAnyOrderElementsOf(members);
        });
    }

    /**
     * Waits until the stream has a leader and two followers that have everything. On 2.10.27 a server that starts on a
     * busy machine can be in the meta group and stay silent in the group of a stream, until it is started again.
     */
    private static void awaitReplicas(RealCluster cluster, Client client) throws IOException, JetStreamApiException {
        try {
            awaitReplicas(client, Duration.ofSeconds(40));
        } catch (ConditionTimeoutException e) {
            group(client).getReplicas().stream()
                    .filter(r -> !r.isCurrent())
                    .map(Replica::getName)
                    .forEach(cluster::restart);
            awaitReplicas(client, PATIENCE);
        }
    }

    private static void awaitReplicas(Client client, Duration patience) {
        await().atMost(patience).ignoreExceptions().untilAsserted(() -> {
            assertThat(group(client).getLeader()).isNotEmpty();
            assertThat(group(client).getReplicas()).hasSize(2).allMatch(Replica::isCurrent);
        });
    }

    private static ClusterInfo group(Client client) throws IOException, JetStreamApiException {
        return Objects.requireNonNull(client.connection()
                .jetStreamManagement()
                .getStreamInfo("orders")
                .getClusterInfo());
    }

    /** The servers that have a copy of the stream. A majority of them survives the loss of a site that has one at most. */
    private static Set<String> holders(Client client) throws IOException, JetStreamApiException {
        ClusterInfo group = group(client);
        var holders = new TreeSet<String>();
        holders.add(group.getLeader());
        group.getReplicas().forEach(r -> holders.add(r.getName()));
        return holders;
    }

    private static Path own(Path home) throws IOException {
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
                            name, CLIENTS + i, name.substring(0, 2), name, ROUTES + i, routes("nats-route")));
        }
        return home.resolve("own");
    }

    private static String routes(String scheme) {
        return IntStream.range(ROUTES, ROUTES + SERVERS.size())
                .mapToObj(port -> scheme + "://route:hidden@127.0.0.1:" + port)
                .collect(Collectors.joining(", "));
    }

    /** The variables that the servers have. */
    private static Map<String, String> environment(Path home) {
        var environment = new TreeMap<>(System.getenv());
        environment.put("ADMIN_PASSWORD", "admin-secret");
        environment.put("APP_PASSWORD", "app-secret");
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        return environment;
    }

    private static Options login(String user) {
        String[] urls = IntStream.range(CLIENTS, CLIENTS + SERVERS.size())
                .mapToObj(port -> "nats://127.0.0.1:" + port)
                .toArray(String[]::new);
        return RealCluster.client(urls).userInfo(user, user + "-secret").build();
    }

    private static void good(Map<String, String> environment, Object... words) {
        Stretchc ran =
                Stretchc.run(environment, Stream.of(words).map(Object::toString).toArray(String[]::new));
        assertThat(ran.code()).as(ran.toString()).isZero();
    }
}
