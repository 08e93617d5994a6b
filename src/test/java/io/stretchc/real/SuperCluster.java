package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Message;
import io.nats.client.Options;
import io.stretchc.driver.process.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Clusters of three servers on loopback that are connected by gateways, with a topology for each. */
final class SuperCluster implements AutoCloseable {
    private static final int FIRST_PORT = 28_240;
    private static final String PASSWORD = "stretch";

    /** The servers that {@code apply} starts do not have the variables of the test. */
    private static final String PASSWORD_HASH = "$2a$04$YKk85I5oo/jsVK6ieacyEumh39Afq0Cs5wx6J3YFkg0WHb52kUUVW";

    private static final Pattern PLAN_ID = Pattern.compile("--approve (\\w+)");

    private final Path home;
    private final String version;
    private final List<String> clusters;
    private final Map<String, RealCluster> running = new HashMap<>();

    /** Compiles the clusters, without streams. The servers of {@code east} are {@code e1} to {@code e3}. */
    SuperCluster(Path home, String version, String... clusters) throws IOException {
        this.home = home;
        this.version = version;
        this.clusters = List.of(clusters);
        for (String cluster : clusters) {
            // A cluster rejects the gateways that it does not name, so other names partition it.
            writeTopology(cluster, "", "other-");
            compile(cluster, "partitioned");
            declare(cluster, "");
            compile(cluster, "out");
        }
    }

    static List<String> serversOf(String cluster) {
        return IntStream.rangeClosed(1, 3)
                .mapToObj(number -> cluster.substring(0, 1) + number)
                .toList();
    }

    List<String> clustersOtherThan(String cluster) {
        return clusters.stream().filter(other -> !other.equals(cluster)).toList();
    }

    /** The topology declares the gateway address of the first server of the other clusters, and no other. */
    void declare(String cluster, String streams) throws IOException {
        writeTopology(cluster, streams, "");
    }

    private void writeTopology(String cluster, String streams, String gatewayPrefix) throws IOException {
        List<String> servers = serversOf(cluster).stream()
                .map(server -> "{ name: %s, ports: { client: %d, cluster: %d, gateway: %d } }"
                        .formatted(server, port(server), port(server) + 10, port(server) + 20))
                .toList();
        List<String> gateways = clustersOtherThan(cluster).stream()
                .map(other -> "{ name: %s, hosts: [\"127.0.0.1:%d\"] }"
                        .formatted(gatewayPrefix + other, port(serversOf(other).get(0)) + 20))
                .toList();
        String text = """
                format: 1
                cluster: { name: %1$s, server_version: %2$s }
                defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "%3$s/{server}" }
                lifecycle: { kind: process }
                sites: [{ name: %1$s, servers: %4$s }]
                gateway: { reject_unknown_cluster: true, clusters: %5$s }
                accounts:
                  - name: SYS
                    system: true
                    users: [{ user: sys, password: { bcrypt: "%6$s" }, context: { name: sys, password_env: PW } }]
                  - name: APP
                    users: [{ user: app, password: { bcrypt: "%6$s" }, context: { name: APP, password_env: PW } }]
                streams: [%7$s]
                """.formatted(cluster, version, home.resolve("data"), servers, gateways, PASSWORD_HASH, streams);
        Files.writeString(Path.of(topologyFile(cluster)), text);
    }

    private void compile(String cluster, String directory) {
        CommandRun run =
                run("compile", cluster, "--out", home.resolve(directory).toString());
        assertThat(run.code()).as("%s", run).isZero();
    }

    void startAll() throws IOException, InterruptedException {
        for (String cluster : clusters) {
            start(cluster);
        }
        awaitAllPeers();
    }

    RealCluster start(String cluster) throws IOException {
        return boot(cluster, "out");
    }

    RealCluster startPartitioned(String cluster) throws IOException {
        return boot(cluster, "partitioned");
    }

    private RealCluster boot(String cluster, String directory) throws IOException {
        RealCluster servers = RealCluster.boot(
                Binaries.of(version),
                home.resolve(directory).resolve(cluster),
                home,
                RealServer.environmentWithoutStartRace(version));
        running.put(cluster, servers);
        return servers;
    }

    RealCluster servers(String cluster) {
        return Objects.requireNonNull(running.get(cluster));
    }

    /** Kills the servers in the order of their names. */
    void kill(String cluster) {
        RealCluster servers = servers(cluster);
        servers.names().stream().sorted().forEach(servers::kill);
    }

    void renameStores(String cluster) throws IOException {
        for (String server : serversOf(cluster)) {
            Files.move(home.resolve("data").resolve(server), home.resolve("kept-" + server));
        }
    }

    /** Waits until the meta leader reports every server of every cluster as current. */
    void awaitAllPeers() throws InterruptedException {
        List<String> peers = clusters.stream()
                .flatMap(cluster -> serversOf(cluster).stream())
                .toList();
        try (var view = SystemView.connect(clientOptions("w1", "sys"))) {
            await().untilAsserted(() -> assertThat(view.metaLeaders())
                    .singleElement()
                    .satisfies(leader ->
                            assertThat(SystemView.currentPeers(leader)).hasSameElementsAs(peers)));
        }
    }

    /** Returns the size of the meta group, as a server assumes it. */
    int expectedPeers(String server) throws InterruptedException {
        try (var view = SystemView.connect(clientOptions(server, "sys"))) {
            return view.requestAll("$SYS.REQ.SERVER.PING.JSZ", "{}").stream()
                    .mapToInt(
                            reply -> reply.at("/data/meta_cluster/cluster_size").asInt())
                    .min()
                    .orElse(0);
        }
    }

    CommandRun plan(String cluster, String... options) {
        var arguments = new ArrayList<>(List.of("-o", planFile(cluster)));
        arguments.addAll(List.of(options));
        return run("plan", cluster, arguments.toArray(String[]::new));
    }

    CommandRun apply(String cluster, CommandRun plan, String... options) {
        assertThat(plan.code()).as("%s", plan).isZero();
        Matcher id = PLAN_ID.matcher(plan.unwrappedOut());
        var arguments = new ArrayList<>(
                List.of("apply", planFile(cluster), "--out", home.resolve("out").toString()));
        arguments.addAll(id.find() ? List.of("--approve", id.group(1)) : List.of("--yes"));
        arguments.addAll(List.of(options));
        return stretchc(arguments);
    }

    void planAndApply(String cluster, String... planOptions) {
        CommandRun run = apply(cluster, plan(cluster, planOptions));
        assertThat(run.code()).as("%s", run).isZero();
    }

    /** Runs a command with the topology of a cluster. */
    CommandRun run(String command, String cluster, String... options) {
        var arguments = new ArrayList<>(List.of(command, topologyFile(cluster)));
        arguments.addAll(List.of(options));
        return stretchc(arguments);
    }

    private CommandRun stretchc(List<String> arguments) {
        var environment = new TreeMap<>(System.getenv());
        environment.put("PW", PASSWORD);
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        return CommandRun.run(environment, arguments.toArray(String[]::new));
    }

    /** Returns the response to a request in account {@code APP}, or an empty object if there is none. */
    JsonNode request(String server, String subject, String body) throws InterruptedException {
        try (var client = TestClient.connect(clientOptions(server, "app"))) {
            Message reply =
                    client.connection().request(subject, body.getBytes(StandardCharsets.UTF_8), Duration.ofSeconds(5));
            return SystemView.parseJson(reply == null ? "{}" : new String(reply.getData(), StandardCharsets.UTF_8));
        }
    }

    void awaitMessages(String server, String stream, int count) {
        await().untilAsserted(() -> assertThat(request(server, "$JS.API.STREAM.INFO." + stream, "")
                        .at("/state/messages")
                        .asInt(-1))
                .isEqualTo(count));
    }

    private Options clientOptions(String server, String user) {
        return RealCluster.clientOptions(url(server)).userInfo(user, PASSWORD).build();
    }

    String url(String server) {
        return "nats://127.0.0.1:" + port(server);
    }

    private int port(String server) {
        return FIRST_PORT
                + clusters.stream()
                        .flatMap(cluster -> serversOf(cluster).stream())
                        .toList()
                        .indexOf(server);
    }

    private String topologyFile(String cluster) {
        return home.resolve(cluster + ".yaml").toString();
    }

    private String planFile(String cluster) {
        return home.resolve(cluster + "-plan.yaml").toString();
    }

    @Override
    public void close() {
        running.values().forEach(RealCluster::close);
        Processes.killBelow(home);
    }
}
