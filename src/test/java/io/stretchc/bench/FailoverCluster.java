package io.stretchc.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.stretchc.platform.json.JsonText;
import io.stretchc.real.Binaries;
import io.stretchc.real.TestProcesses;
import io.stretchc.release.Technique;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A fresh cluster of two sites with three servers each, started from compiled files. Every stream has five messages,
 * two replicas in site us and one in site emea. All leaders are in site us, which is the site to be lost.
 */
final class FailoverCluster implements TwoSites {
    private static final int MESSAGES = 5;
    private static final int SETUP_THREADS = 32;
    private static final int ROUTE_PORT_OFFSET = 10;
    private static final Duration FORMATION_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
    private static final List<String> SURVIVORS = List.of("emea_1", "emea_2", "emea_3");
    private static final List<String> LOST = List.of("us_1", "us_2", "us_3");
    private static final int MAX_SERVERS = 9;

    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: BENCH, server_version: %s, unique_tag: "unique:" }
            defaults: { listen: 127.0.0.1, host: 127.0.0.1, store_dir: "./{server}", extra: { %s } }
            lifecycle: { kind: process }
            sites:
              - name: emea
                dc: 2
                servers:
                  - { name: emea_1, tags: ["ha:1"], ports: PORTS }
                  - { name: emea_2, tags: ["ha:2"], ports: PORTS }
                  - { name: emea_3, tags: ["ha:2"], ports: PORTS }
                %s
              - name: us
                dc: 1
                preferred_leader: true
                servers:
                  - { name: us_1, tags: ["ha:1"], ports: PORTS }
                  - { name: us_2, tags: ["ha:1"], ports: PORTS }
                  - { name: us_3, tags: ["ha:2"], ports: PORTS }
            placements:
              - { name: ha1, tags: ["ha:1"], preferred_site: us, fallbacks: [us, emea] }
              - { name: emea, tags: ["dc:2"], preferred_site: emea }
              - { name: us, tags: ["dc:1"], preferred_site: us }
            accounts:
              - name: SYS
                system: true
                users: [{ user: sys, password: { env: BENCH_PASSWORD }, context: { name: bench-sys } }]
              - name: APP
                users: [{ user: app, password: { env: BENCH_PASSWORD }, context: { name: bench } }]
            """;

    private final Path directory;
    private final Path launcher;
    private final int firstPort;
    private final Technique technique;
    private final String version;
    private final List<String> streams;
    private final List<Process> survivors = new ArrayList<>();
    private final List<Process> lostSite = new ArrayList<>();
    private final List<Connection> connections = new ArrayList<>();
    private List<String> metaLeaders = LOST;
    private String extraSettings = "";

    FailoverCluster(Path directory, Path launcher, int firstPort, int streamCount) {
        this(
                directory,
                launcher,
                firstPort,
                streamCount,
                Technique.ARBITER,
                System.getProperty("bench.version", "2.10.27"));
    }

    /** Creates a cluster with the standby servers that a technique needs. */
    FailoverCluster(
            Path directory, Path launcher, int firstPort, int streamCount, Technique technique, String version) {
        this.technique = technique;
        this.version = version;
        this.directory = directory;
        this.launcher = launcher;
        this.firstPort = firstPort;
        this.streams = IntStream.range(0, streamCount).mapToObj(i -> "s" + i).toList();
    }

    @Override
    public List<String> streams() {
        return streams;
    }

    /** Makes the meta leader a server that survives, and that has no replica of a stream. */
    void keepMetaLeader() {
        metaLeaders = SURVIVORS.subList(1, SURVIVORS.size());
    }

    /** Keeps the servers from writing a Raft snapshot of the meta group, so that the last groups stay young. */
    void postponeMetaSnapshots() {
        extraSettings = "jetstream: { meta_compact: 100000 }";
    }

    /** Sends a signal to the server that has the surviving replicas. */
    void signalHolder(String signal) throws IOException, InterruptedException {
        if (run("signal", "sh", "-c", "kill -" + signal + " " + survivors.get(0).pid())
                        .waitFor()
                != 0) {
            throw new IOException("The server did not get the signal " + signal);
        }
    }

    /**
     * Starts the servers, and returns whether they formed a meta group. On 2.10.27, a server that starts together with
     * the others sometimes never joins it.
     */
    boolean start() throws IOException, InterruptedException {
        compile();
        for (String server : SURVIVORS) {
            survivors.add(startServer(server));
        }
        for (String server : LOST) {
            lostSite.add(startServer(server));
        }
        Connection system = connect("sys");
        try {
            soon("the meta leader is in its site").atMost(FORMATION_TIMEOUT).until(() -> moveMetaLeader(system));
            return true;
        } catch (ConditionTimeoutException e) {
            return false;
        }
    }

    /** Creates the streams, and waits until all replicas are current. */
    void createStreams() throws InterruptedException, ExecutionException {
        Connection application = connect("app");
        ExecutorService threads = Executors.newFixedThreadPool(SETUP_THREADS);
        try {
            List<Callable<String>> tasks = streams.stream()
                    .<Callable<String>>map(stream -> () -> prepareStream(application, stream))
                    .toList();
            for (Future<String> task : threads.invokeAll(tasks)) {
                task.get();
            }
        } finally {
            threads.shutdownNow();
        }
        Connection system = connect("sys");
        soon("the meta leader is still in its site").until(() -> moveMetaLeader(system));
    }

    /** Gives every stream some consumers, each with one replica. */
    void createConsumers(int countPerStream) {
        Connection application = connect("app");
        streams.parallelStream().forEach(stream -> {
            for (int number = 0; number < countPerStream; number++) {
                createConsumer(application, stream, "c" + number);
            }
        });
    }

    private static void createConsumer(Connection application, String stream, String name) {
        String creation = """
                {"stream_name":"%s","config":{"durable_name":"%s","ack_policy":"explicit","num_replicas":1}}""".formatted(stream, name);
        soon(name + " of " + stream + " exists")
                .until(() -> request(application, "$JS.API.CONSUMER.CREATE." + stream + "." + name, creation)
                        .has("config"));
    }

    @Override
    @CanIgnoreReturnValue
    public String loseSite() throws InterruptedException {
        lostSite.forEach(Process::destroyForcibly);
        for (Process server : lostSite) {
            server.waitFor();
        }
        return "us";
    }

    @Override
    public Connection connect(String user) {
        return connect(user, clientUrl());
    }

    /** Connects to a survivor that has no replica of a stream. */
    Connection connectToBystander(String user) {
        return connect(user, "nats://127.0.0.1:" + (firstPort + 1));
    }

    private Connection connect(String user, String url) {
        Options options = Options.builder()
                .server(url)
                .userInfo(user, PASSWORD)
                .errorListener(new ErrorListener() {})
                .build();
        Connection connection = soon("a server accepts connections")
                .ignoreException(IOException.class)
                .until(() -> Nats.connect(options), opened -> opened.getStatus() == Connection.Status.CONNECTED);
        connections.add(connection);
        return connection;
    }

    /** The command also has the variables {@code SURVIVOR} (a URL) and {@code STREAMS}. */
    @Override
    public Process run(String name, String... command) throws IOException {
        return new BenchShell(directory, launcher, version)
                .start(name, Map.of("SURVIVOR", clientUrl(), "STREAMS", String.join(" ", streams)), command);
    }

    @Override
    public String clientUrl() {
        return "nats://127.0.0.1:" + firstPort;
    }

    private void compile() throws IOException, InterruptedException {
        String topology = TOPOLOGY.formatted(version, extraSettings, declareStandbys());
        for (int port = firstPort; port < firstPort + MAX_SERVERS; port++) {
            topology = topology.replaceFirst(
                    "PORTS", "{ client: " + port + ", cluster: " + (port + ROUTE_PORT_OFFSET) + " }");
        }
        Files.writeString(directory.resolve("topology.yaml"), topology);
        if (run("compile", launcher.toString(), "compile", "topology.yaml").waitFor() != 0) {
            throw new IOException("The topology does not compile. See " + directory.resolve("compile.log"));
        }
    }

    private String declareStandbys() {
        String arbiter = "{ name: emea_%d, dc: nope, ports: PORTS }";
        return switch (technique) {
            case ARBITER, RESCUE -> "arbiters: [" + arbiter.formatted(4) + "]";
            case NEW_SERVERS ->
                "arbiters: " + Stream.of(4, 5, 6).map(arbiter::formatted).toList();
            case STAND_INS ->
                "stand_ins: "
                        + LOST.stream()
                                .map("{ for: %s, ports: PORTS }"::formatted)
                                .toList();
        };
    }

    private Process startServer(String name) throws IOException {
        Path configuration = directory.resolve("out/BENCH/servers/" + name + ".conf");
        return run(name, Binaries.of(version).toString(), "-c", configuration.toString());
    }

    /** Returns whether a wanted server leads a complete meta group. Asks any other leader to step down. */
    private boolean moveMetaLeader(Connection system) throws InterruptedException {
        Message reply = system.request(
                "$SYS.REQ.SERVER.PING.JSZ", "{\"leader_only\":true}".getBytes(UTF_8), Duration.ofMillis(200));
        JsonNode meta = parse(reply).path("data").path("meta_cluster");
        if (!isCurrent(meta, SURVIVORS.size() + LOST.size())) {
            return false;
        }
        if (metaLeaders.contains(meta.path("leader").asText())) {
            return doSurvivorsCountAllPeers(system);
        }
        request(system, "$JS.API.META.LEADER.STEPDOWN", "");
        return false;
    }

    /** The leader lists a peer before the group has added it. Three survivors that count five peers keep the quorum. */
    private static boolean doSurvivorsCountAllPeers(Connection system) throws InterruptedException {
        for (String server : SURVIVORS) {
            JsonNode reply = request(system, "$SYS.REQ.SERVER.PING.JSZ", "{\"server_name\":\"" + server + "\"}");
            if (reply.at("/data/meta_cluster/cluster_size").asInt() != SURVIVORS.size() + LOST.size()) {
                return false;
            }
        }
        return true;
    }

    private static String prepareStream(Connection application, String stream) {
        String configuration = """
                {"name":"%s","num_replicas":3,"storage":"file","placement":{"tags":["ha:1"]}}""".formatted(stream);
        soon(stream + " exists")
                .until(() -> request(application, "$JS.API.STREAM.CREATE." + stream, configuration)
                        .has("config"));
        soon(stream + " has its messages")
                .pollInterval(Duration.ofMillis(1))
                .until(() -> request(application, stream, "before").path("seq").asInt() >= MESSAGES);
        soon(stream + " has its leader in site us").until(() -> moveStreamLeader(application, stream));
        return stream;
    }

    /** Returns whether a server of site us leads the fully replicated stream. Asks any other leader to step down. */
    private static boolean moveStreamLeader(Connection application, String stream) throws InterruptedException {
        JsonNode group =
                request(application, "$JS.API.STREAM.INFO." + stream, "").path("cluster");
        if (!isCurrent(group, 3)) {
            return false;
        }
        if (LOST.contains(group.path("leader").asText())) {
            return true;
        }
        request(application, "$JS.API.STREAM.LEADER.STEPDOWN." + stream, "");
        return false;
    }

    private static boolean isCurrent(JsonNode group, int members) {
        long currentFollowers = group.path("replicas").findValues("current").stream()
                .filter(JsonNode::asBoolean)
                .count();
        return group.has("leader") && currentFollowers == members - 1;
    }

    static JsonNode request(Connection connection, String subject, String body) throws InterruptedException {
        return parse(connection.request(subject, body.getBytes(UTF_8), REQUEST_TIMEOUT));
    }

    private static JsonNode parse(@Nullable Message reply) {
        return reply == null ? MissingNode.getInstance() : JsonText.parseOrMissing(new String(reply.getData(), UTF_8));
    }

    private static ConditionFactory soon(String description) {
        return await(description)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .atMost(Duration.ofMinutes(1));
    }

    /** Kills all servers, including an arbiter that a script has started. */
    @Override
    public void close() {
        try {
            for (Connection connection : connections) {
                connection.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            TestProcesses.killAllUnder(directory);
            survivors.forEach(server -> server.onExit().join());
            lostSite.forEach(server -> server.onExit().join());
        }
    }
}
