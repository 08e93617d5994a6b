package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.nats.client.Message;
import io.nats.client.Options;
import io.nats.client.Subscription;
import io.nats.client.impl.Headers;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.plan.Plan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * Servers that run compiled files under {@code lifecycle: process}, whose stores a test damages while its clients write.
 * stretchc runs as a process of its own, so that the servers which it restarts get their environment.
 */
final class FaultyCluster implements AutoCloseable {

    private static final String PASSWORD = "faulty-password";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final String RAFT_DETAILS = "{\"accounts\":true,\"streams\":true,\"consumer\":true,\"raft\":true}";
    private static final char ASSIGN_CONSUMER_OPERATION = 1;

    private static final String TOPOLOGY = """
            format: 1
            cluster: { name: FAULTY, server_version: "%s" }
            defaults: { host: 127.0.0.1, listen: 127.0.0.1, store_dir: "data/{server}", %s }
            lifecycle: { kind: process }
            sites: [{ name: a, servers: [%s] }]
            placements: [{ name: left, tags: [left] }, { name: right, tags: [right] }]
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PW } }] }
              - { name: APP, users: [{ user: app, password: { env: APP_PW } }], %s }
            """;

    /**
     * What differs between the clusters of tests.
     *
     * @param serverKeys further keys of every server, as the members of a YAML mapping
     * @param accountKeys the same for the account {@code APP}
     */
    record Shape(String version, int size, int firstPort, String serverKeys, String accountKeys) {
        Shape(String version, int size, int firstPort) {
            this(version, size, firstPort, "", "");
        }
    }

    private final Shape shape;
    private final Path home;
    private String topology;
    private final RealCluster servers;
    private final TestClient client;
    private final SystemView system;
    private final Map<String, String> environment = new HashMap<>(Map.of("SYS_PW", PASSWORD, "APP_PW", PASSWORD));
    private final Map<String, String> serverEnvironment = new HashMap<>(environment);
    private final ScheduledExecutorService applications = Executors.newScheduledThreadPool(8);
    private final List<Future<?>> work = new ArrayList<>();
    private int planCount;

    FaultyCluster(Shape shape, Path home) throws IOException {
        this.shape = shape;
        this.home = home;
        topology = writeTopology(shape.accountKeys());
        Path compiled = CompiledTopologies.compileText("t.yaml", topology, home).resolve("FAULTY");
        serverEnvironment.putAll(RealServer.environmentWithoutStartRace(shape.version()));
        servers = RealCluster.boot(Binaries.of(shape.version()), compiled, home, serverEnvironment);
        try {
            system = SystemView.connect(clientOptions("sys"));
            servers.awaitMetaGroup(system, servers.names());
            client = TestClient.connect(clientOptions("app"));
        } catch (RuntimeException | AssertionError e) {
            servers.close();
            throw e;
        }
    }

    private String writeTopology(String accountKeys) {
        return TOPOLOGY.formatted(
                shape.version(),
                shape.serverKeys(),
                IntStream.rangeClosed(1, shape.size())
                        .mapToObj(this::declareServer)
                        .collect(Collectors.joining(", ")),
                accountKeys);
    }

    /** The first three servers are {@code left}, and the last three {@code right}. */
    private String declareServer(int number) {
        var tags = new ArrayList<String>();
        if (number <= 3) {
            tags.add("left");
        }
        if (number > shape.size() - 3) {
            tags.add("right");
        }
        return "{ name: n%s, tags: %s, ports: { client: %s, cluster: %s } }"
                .formatted(number, tags, shape.firstPort() + number, shape.firstPort() + 10 + number);
    }

    private Options clientOptions(String user) {
        return RealCluster.clientOptions(IntStream.rangeClosed(1, shape.size())
                        .mapToObj(number -> "nats://127.0.0.1:" + (shape.firstPort() + number))
                        .toArray(String[]::new))
                .userInfo(user, PASSWORD)
                .build();
    }

    void declare(String streams) throws IOException {
        Files.writeString(home.resolve("t.yaml"), topology + "streams: [" + streams + "]\n");
    }

    /** Replaces the further keys of the account {@code APP}, and compiles the topology without streams. */
    void declareAccountKeys(String keys) throws IOException {
        topology = writeTopology(keys);
        CompiledTopologies.compileText("t.yaml", topology, home);
    }

    void withholdAccountCredentials() {
        environment.remove("APP_PW");
    }

    // Commands

    CommandRun stretchc(String... arguments) throws IOException, InterruptedException {
        List<String> command = StretchcProcess.command(List.of(arguments));
        Path out = Files.createTempFile(home, arguments[0], ".out");
        Path err = Files.createTempFile(home, arguments[0], ".err");
        var builder = new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().putAll(commandEnvironment());
        Process process = builder.start();
        process.getOutputStream().close();
        return new CommandRun(process.waitFor(), Files.readString(out), Files.readString(err));
    }

    private Map<String, String> commandEnvironment() {
        var variables = new HashMap<>(environment);
        variables.putAll(RealServer.environmentWithoutStartRace(shape.version()));
        variables.put("STRETCHC_STATE", home.resolve("state").toString());
        variables.put("STRETCHC_NATS_SERVER", Binaries.of(shape.version()).toString());
        return variables;
    }

    /** Runs a command that takes the topology, and starts no server. */
    CommandRun query(String command, String... options) {
        return CommandRun.run(
                commandEnvironment(),
                Stream.concat(Stream.of(command, home.resolve("t.yaml").toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    /** Runs {@code plan}, whose result is then the {@link #lastPlan}. */
    CommandRun plan(String... options) {
        planCount++;
        return query(
                "plan",
                Stream.concat(Stream.of(options), Stream.of("-o", lastPlanFile().toString()))
                        .toArray(String[]::new));
    }

    Plan lastPlan() throws IOException {
        return PlanFiles.read(lastPlanFile());
    }

    /** Returns the plans of all stages of the last plan. */
    List<Plan> lastPlans() throws IOException {
        return PlanFiles.readStages(lastPlanFile());
    }

    Path lastPlanFile() {
        return home.resolve("plan" + planCount + ".yaml");
    }

    CommandRun applyLastPlan(String... options) throws IOException, InterruptedException {
        return stretchc(Stream.concat(
                        Stream.of("apply", lastPlanFile().toString(), "--approve", PlanFiles.readId(lastPlanFile())),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    /** Runs the shell runbook of the last plan with the {@code nats} CLI, and confirms each of its questions. */
    CommandRun runLastPlanAsRunbook(Path natsCli) throws IOException, InterruptedException {
        Path contexts = Files.createDirectories(home.resolve("nats/context"));
        for (String account : List.of("SYS", "APP")) {
            Files.writeString(contexts.resolve(account + ".json"), """
                    {"url": "nats://127.0.0.1:%s", "user": "%s", "password": "%s"}""".formatted(
                            shape.firstPort() + 1, account.toLowerCase(Locale.ROOT), PASSWORD));
        }
        CommandRun shown =
                CommandRun.run(commandEnvironment(), "show", lastPlanFile().toString(), "--format", "shell");
        Path script = Files.writeString(home.resolve("runbook" + planCount + ".sh"), shown.out());
        Path output = Files.createTempFile(home, "runbook", ".out");
        var builder = new ProcessBuilder("sh", script.toString())
                .directory(home.toFile())
                .redirectInput(Files.writeString(home.resolve("answers"), "done\n".repeat(100))
                        .toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("NATS_"));
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        builder.environment().put("PATH", natsCli.toAbsolutePath().getParent() + ":" + System.getenv("PATH"));
        return new CommandRun(builder.start().waitFor(), Files.readString(output), "");
    }

    /** Runs shell commands one after the other, with the {@code nats} CLI connected to the account {@code APP}. */
    CommandRun runAsOwner(Path natsCli, List<String> commands) throws IOException, InterruptedException {
        Path output = Files.createTempFile(home, "owner", ".out");
        var builder = new ProcessBuilder("sh", "-c", String.join("\n", commands))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("NATS_"));
        builder.environment().put("NATS_URL", "nats://app:%s@127.0.0.1:%s".formatted(PASSWORD, shape.firstPort() + 1));
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        builder.environment().put("PATH", natsCli.toAbsolutePath().getParent() + ":" + System.getenv("PATH"));
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            await().until(() -> !process.isAlive());
            return new CommandRun(process.exitValue(), Files.readString(output), "");
        } finally {
            process.destroy();
        }
    }

    // Faults

    /**
     * Declares lifecycle commands that restart each server once, on a disk with its store and 1 MB of free space. That disk
     * is in a mount namespace of the server's own.
     */
    void declareRestartsOnFullDisks() throws IOException {
        for (String server : servers.names()) {
            Files.writeString(
                    home.resolve(server + ".pid"),
                    String.valueOf(processOf(server).pid()));
        }
        Path stop = Files.writeString(home.resolve("stop.sh"), """
                pid=$(cat "$1.pid") && kill "$pid" || exit 1
                while kill -0 "$pid" 2>/dev/null; do sleep 0.1; done
                """);
        Path start = Files.writeString(home.resolve("start.sh"), """
                STORE="data/$1" setsid unshare -rm sh -ec '
                  cp -a "$STORE" "$STORE.copy"
                  mount -t tmpfs -o "size=$(($(du -sk "$STORE" | cut -f 1) + 1024))k" none "$STORE"
                  cp -a "$STORE.copy/." "$STORE"
                  exec "$@"' sh "%s" -c "$PWD/out/FAULTY/servers/$1.conf" >> "$1.log" 2>&1 < /dev/null &
                """.formatted(Binaries.of(shape.version())));
        declareLifecycleScripts(stop, start);
    }

    /**
     * Declares lifecycle commands whose stop is left to the test: it creates the file {@code NAME.stopping}, and waits until
     * the test has deleted it. The restarted server appends to {@code NAME.log}.
     */
    void declareStopsByTest() throws IOException {
        Path stop = Files.writeString(home.resolve("stop.sh"), """
                touch "$1.stopping"
                while [ -e "$1.stopping" ]; do sleep 0.1; done
                """);
        Path start = Files.writeString(home.resolve("start.sh"), """
                setsid "%s" -c "$PWD/out/FAULTY/servers/$1.conf" >> "$1.log" 2>&1 < /dev/null &
                """.formatted(Binaries.of(shape.version())));
        declareLifecycleScripts(stop, start);
    }

    private void declareLifecycleScripts(Path stop, Path start) throws IOException {
        String lifecycle = """
                { kind: command, deploy: [test, -f, "{config}"],
                  stop: [sh, "%s", "{server}"], start: [sh, "%s", "{server}"] }""".formatted(stop, start);
        Files.writeString(home.resolve("t.yaml"), topology.replace("{ kind: process }", lifecycle));
    }

    /** Deletes one block of messages from a replica while its server is down, and waits until the server is back. */
    void deleteBlock(String server, String stream, int block) throws IOException {
        long count = replicaState(server, stream).path("messages").asLong();
        stop(server);
        Path messages = storeOf(server).resolve("jetstream/APP/streams/" + stream + "/msgs");
        Files.delete(messages.resolve(block + ".blk"));
        Files.deleteIfExists(messages.resolve("index.db")); // 2.10.27 would report the counts of this index
        start(server);
        awaitCurrent(stream);
        assertThat(replicaState(server, stream).path("messages").asLong()).isLessThan(count);
    }

    /** What a test does while a server is down. */
    @FunctionalInterface
    interface Downtime {
        void pass() throws IOException;
    }

    /** Stops a server with SIGTERM, and starts it again. The others may be those that stretchc has started. */
    void restartAfter(String server, Downtime downtime) throws IOException {
        stop(server);
        downtime.pass();
        servers.start("servers/" + server + ".conf");
        await().until(() -> askServer(server, "HEALTHZ", "{\"js-meta-only\":true}")
                .path("status")
                .asText()
                .equals("ok"));
    }

    private void stop(String server) {
        ProcessHandle process = processOf(server);
        process.destroy();
        process.onExit().join();
    }

    Path storeOf(String server) {
        return home.resolve("data").resolve(server);
    }

    void start(String server) throws IOException {
        start(List.of(server));
    }

    /** Starts servers, and waits until all that run have joined the meta group. */
    void start(List<String> stopped) throws IOException {
        for (String server : stopped) {
            servers.start("servers/" + server + ".conf");
        }
        servers.awaitMetaGroup(system, servers.names());
    }

    /** Restarts a server with its compiled file and the given version, without any check of stretchc. */
    void restartByHand(String server, String version) throws IOException {
        servers.upgrade(server, Binaries.of(version));
        servers.awaitMetaGroup(system, servers.names());
    }

    void kill(String server) {
        servers.kill(server);
    }

    /**
     * Gives a consumer of the account {@code APP} other peers, with the proposal that its leader sends at the end of a
     * move. An outdated one has the same effect. If the consumer had one replica, the first peer stands for election at
     * once.
     */
    void proposeConsumerPeers(String stream, String consumer, List<String> peers) {
        prepareConsumerProposal(stream, consumer, peers).run();
    }

    /** Returns the sending of such a proposal, which also works after the consumer was deleted. */
    Runnable prepareConsumerProposal(String stream, String consumer, List<String> peers) {
        JsonNode info = api("CONSUMER.INFO." + stream + "." + consumer, "");
        String group =
                askServer(info.at("/cluster/leader").asText(), "JSZ", RAFT_DETAILS)
                        .findValues("consumer_raft_groups")
                        .stream()
                        .flatMap(JsonNode::valueStream)
                        .filter(entry -> entry.path("name").asText().equals(consumer))
                        .map(entry -> entry.path("raft_group").asText())
                        .findFirst()
                        .orElseThrow();
        String peerIds = peers.stream()
                .map(peer -> '"' + new ServerName(peer).peerId() + '"')
                .collect(Collectors.joining(","));
        String assignment = """
                {"client": {"acc": "APP"}, "created": %s, "stream": "%s", "name": "%s", "consumer": %s,
                 "group": {"name": "%s", "peers": [%s], "preferred": "%s", "store": "file", "cluster": "FAULTY"}}""".formatted(
                        info.path("created"),
                        stream,
                        consumer,
                        info.path("config"),
                        group,
                        peerIds,
                        new ServerName(peers.get(0)).peerId());
        return () -> system.requestAll("$NRG.P._meta_", ASSIGN_CONSUMER_OPERATION + assignment);
    }

    /** Runs a command while these servers run for only a tenth of the time. */
    CommandRun runWithSlowServers(List<String> names, Callable<CommandRun> command) throws Exception {
        String pids = names.stream()
                .map(server -> String.valueOf(processOf(server).pid()))
                .collect(Collectors.joining(" "));
        Process pauses = new ProcessBuilder("sh", "-c", """
                trap 'kill -CONT %1$s; exit' TERM
                while kill -STOP %1$s; do sleep 0.36; kill -CONT %1$s; sleep 0.04; done""".formatted(pids)).start();
        try {
            return command.call();
        } finally {
            pauses.destroy();
            pauses.waitFor();
        }
    }

    void moveMetaLeaderTo(String server) {
        system.moveMetaLeaderTo(server);
    }

    /** Sets the largest file that a server can write, as {@code prlimit} takes it. */
    void limitFileSize(String server, String bytes) throws IOException, InterruptedException {
        var prlimit = new ProcessBuilder(
                "prlimit", "--pid", String.valueOf(processOf(server).pid()), "--fsize=" + bytes + ":unlimited");
        assertThat(prlimit.start().waitFor()).isZero();
    }

    ProcessHandle processOf(String server) {
        return TestProcesses.findUnder(home.resolve("out/FAULTY/servers/" + server + ".conf"))
                .get(0);
    }

    // Clients

    /** Connects a further client of the account {@code APP}. */
    TestClient connect() {
        return TestClient.connect(clientOptions("app"));
    }

    /** Connects a client of the account {@code APP} that starts on this server. */
    TestClient connectTo(String server) {
        int port = shape.firstPort() + Integer.parseInt(server.substring(1));
        return TestClient.connect(RealCluster.clientOptions("nats://127.0.0.1:" + port)
                .userInfo("app", PASSWORD)
                .build());
    }

    /** Creates a stream from the members of a YAML mapping. */
    void createStream(String name, String settings) {
        await().untilAsserted(() -> api("STREAM.CREATE." + name, "name: %s, %s".formatted(name, settings)));
        awaitCurrent(name);
    }

    void createConsumer(String stream, String name, String settings) {
        api(
                "CONSUMER.CREATE." + stream + "." + name,
                "stream_name: %s, config: { durable_name: %s, ack_policy: explicit, %s }"
                        .formatted(stream, name, settings));
    }

    /** Publishes a message, and returns whether it was acknowledged. */
    boolean publish(String subject, int bytes) {
        return send(subject, "x".repeat(bytes))
                .map(FaultyCluster::parse)
                .filter(ack -> ack.path("seq").asLong() > 0)
                .isPresent();
    }

    /** Publishes a message that a stream must store. */
    void store(String subject, int bytes) {
        Message response = client.connection()
                .requestWithTimeout(subject, "x".repeat(bytes).getBytes(StandardCharsets.UTF_8), TIMEOUT)
                .join();
        JsonNode ack = parse(response);
        assertThat(ack.path("seq").asLong()).as("%s", ack).isPositive();
    }

    /** Publishes a message with a header, and returns the response; a missing node if none arrives. */
    JsonNode publishWithHeader(String subject, String name, String value) {
        return client.connection()
                .requestWithTimeout(subject, new Headers().add(name, value), new byte[1], TIMEOUT)
                .thenApply(FaultyCluster::parse)
                .exceptionally(timeout -> MissingNode.getInstance())
                .join();
    }

    /** Receives the next message of a consumer; empty if none arrives. */
    Optional<Message> next(String stream, String consumer) {
        String inbox = client.connection().createInbox();
        Subscription replies = client.connection().subscribe(inbox);
        try {
            client.connection()
                    .publish(
                            "$JS.API.CONSUMER.MSG.NEXT." + stream + "." + consumer,
                            inbox,
                            "{\"batch\":1,\"no_wait\":true}".getBytes(StandardCharsets.UTF_8));
            return Optional.ofNullable(replies.nextMessage(TIMEOUT)).filter(Message::isJetStream);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            replies.unsubscribe();
        }
    }

    Message awaitNext(String stream, String consumer) {
        return await().pollDelay(Duration.ZERO)
                .until(() -> next(stream, consumer), Optional::isPresent)
                .orElseThrow();
    }

    void acknowledge(Message message) {
        assertThat(send(message.getReplyTo(), "+ACK")).isPresent();
    }

    /** Repeats the work of an application until the cluster is closed. It goes on after a failure, as applications do. */
    void keepDoing(Duration pause, Runnable task) {
        Runnable attempt = () -> {
            try {
                task.run();
            } catch (RuntimeException | AssertionError e) {
                // Requests fail during elections.
            }
        };
        work.add(applications.scheduleWithFixedDelay(attempt, 0, pause.toMillis(), TimeUnit.MILLISECONDS));
    }

    JsonNode groupOf(String stream) {
        return api("STREAM.INFO." + stream, "").path("cluster");
    }

    /** Returns the leader and the followers of a stream, sorted. */
    List<String> peersOf(String stream) {
        return peersIn(groupOf(stream));
    }

    List<String> peersOf(String stream, String consumer) {
        return peersIn(api("CONSUMER.INFO." + stream + "." + consumer, "").path("cluster"));
    }

    private static List<String> peersIn(JsonNode group) {
        return Stream.concat(
                        Stream.of(group.path("leader").asText()),
                        group.path("replicas")
                                .valueStream()
                                .map(peer -> peer.path("name").asText()))
                .sorted()
                .toList();
    }

    void awaitCurrent(String stream) {
        await().untilAsserted(() -> {
            JsonNode group = groupOf(stream);
            assertThat(group.path("leader").asText()).isNotEmpty();
            assertThat(group.path("replicas").valueStream())
                    .allMatch(peer -> peer.path("current").asBoolean());
        });
    }

    void makeLeader(String stream, String server) {
        await().pollDelay(Duration.ZERO).untilAsserted(() -> {
            awaitCurrent(stream);
            String leader = groupOf(stream).path("leader").asText();
            if (!leader.equals(server)) {
                api("STREAM.LEADER.STEPDOWN." + stream, "");
            }
            assertThat(leader).isEqualTo(server);
        });
    }

    /** Returns the sequences up to the given one that clients cannot read from some peer, when that one leads. */
    SortedSet<Long> findUnreadable(String stream, long lastSequence) {
        var unreadable = new TreeSet<Long>();
        for (String peer : peersOf(stream)) {
            makeLeader(stream, peer);
            for (long sequence = 1; sequence <= lastSequence; sequence++) {
                String request = "{\"seq\":" + sequence + "}";
                Message reply = await().pollDelay(Duration.ZERO)
                        .until(() -> send("$JS.API.STREAM.MSG.GET." + stream, request), Optional::isPresent)
                        .orElseThrow();
                if (!parse(reply).has("message")) {
                    unreadable.add(sequence);
                }
            }
        }
        return unreadable;
    }

    /** Returns the state that a server reports for its own replica; a missing node if it has none. */
    JsonNode replicaState(String server, String stream) {
        return askServer(server, "JSZ", "{\"accounts\":true,\"streams\":true}").findValues("stream_detail").stream()
                .flatMap(JsonNode::valueStream)
                .filter(detail -> detail.path("name").asText().equals(stream))
                .map(detail -> detail.path("state"))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    JsonNode askServer(String server, String endpoint, String options) {
        return system.requestAll("$SYS.REQ.SERVER.PING." + endpoint, options).stream()
                .filter(reply -> reply.at("/server/name").asText().equals(server))
                .map(reply -> reply.path("data"))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** Sends the members of a YAML mapping to the JetStream API, and returns its successful response. */
    JsonNode api(String operation, String members) {
        Object body = new Yaml().load("{" + members + "}");
        String json = members.isEmpty() ? "" : JsonText.toLine(new ObjectMapper().<JsonNode>valueToTree(body));
        JsonNode response = send("$JS.API." + operation, json)
                .map(FaultyCluster::parse)
                .orElseThrow(() -> new AssertionError("no response to " + operation));
        assertThat(response.has("error")).as("%s: %s", operation, response).isFalse();
        return response;
    }

    private Optional<Message> send(String subject, String body) {
        return Optional.ofNullable(client.connection()
                .requestWithTimeout(subject, body.getBytes(StandardCharsets.UTF_8), TIMEOUT)
                .exceptionally(timeout -> null)
                .join());
    }

    private static JsonNode parse(Message message) {
        return JsonText.parseOrMissing(new String(message.getData(), StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        work.forEach(task -> task.cancel(/* mayInterruptIfRunning= */ true));
        applications.shutdown();
        client.close();
        system.close();
        servers.close();
        TestProcesses.killAllUnder(home);
    }
}
