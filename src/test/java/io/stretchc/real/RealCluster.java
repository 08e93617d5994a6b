package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Options;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Servers started from a directory of compiled files, such as {@code out/STRETCH}. */
final class RealCluster implements AutoCloseable {
    private static final Duration FORMATION_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration FINAL_TIMEOUT = Duration.ofMinutes(3);

    private final Path binary;
    private final Path compiled;
    private final Path home;
    private final Map<String, String> environment;
    private final Map<String, RealServer> running = new LinkedHashMap<>();
    private boolean hasFormed;

    private RealCluster(Path binary, Path compiled, Path home, Map<String, String> environment) {
        this.binary = binary;
        this.compiled = compiled;
        this.home = home;
        this.environment = environment;
    }

    /** Boots every file in {@code servers/}, with {@code home} as the working directory. */
    static RealCluster boot(Path binary, Path compiled, Path home, Map<String, String> environment) throws IOException {
        var cluster = new RealCluster(binary, compiled, home, environment);
        try (Stream<Path> files = Files.list(compiled.resolve("servers"))) {
            for (Path file : files.sorted().toList()) {
                cluster.start("servers/" + file.getFileName());
            }
        }
        return cluster;
    }

    static RealCluster boot(Path binary, Path compiled, Path home) throws IOException {
        return boot(binary, compiled, home, Map.of());
    }

    /** Starts one more server from a file below the compiled directory. */
    void start(String file) throws IOException {
        RealServer server = RealServer.start(binary, compiled, file, home, environment);
        running.put(server.name(), server);
    }

    void kill(String name) {
        Objects.requireNonNull(running.remove(name), name).kill();
    }

    void shutDown(String name) {
        Objects.requireNonNull(running.remove(name), name).shutDown();
    }

    /** Makes every server read its files again. */
    void reload() throws IOException, InterruptedException {
        for (String name : names()) {
            reload(name);
        }
    }

    void reload(String name) throws IOException, InterruptedException {
        long pid = Objects.requireNonNull(running.get(name), name).pid();
        Process kill = new ProcessBuilder("kill", "-HUP", Long.toString(pid)).start();
        assertThat(kill.waitFor()).as("reload of %s", name).isZero();
    }

    /** Restarts a server with another binary, keeping its store. */
    void upgrade(String name, Path newBinary) throws IOException {
        kill(name);
        running.put(name, RealServer.start(newBinary, compiled, "servers/" + name + ".conf", home, environment));
    }

    String log(String name) throws IOException {
        return Objects.requireNonNull(running.get(name), name).log();
    }

    List<String> names() {
        return List.copyOf(running.keySet());
    }

    /**
     * Waits until one server claims to lead the meta group and reports these peers, all current and online.
     *
     * <p>Where {@link ServerFact#START_CAN_BLOCK_RAFT_MESSAGES}, only a restart helps, as it does for an operator. Servers
     * that a majority has left out are then restarted once. If so many are affected that no leader is elected, all are,
     * but only while the group has never formed: later, a missing leader is a result that the test must see.
     *
     * @return the leader's JSZ reply
     */
    JsonNode awaitMetaGroup(SystemView view, List<String> members) {
        Optional<JsonNode> leader = tryAwaitMetaGroup(view, members);
        boolean mayNeedRestart = leader.isEmpty() && canStartWithoutRaftMessages(view);
        if (mayNeedRestart && !hasFormed && view.metaLeaders().isEmpty()) {
            names().forEach(this::restartWithoutStartRace);
            leader = tryAwaitMetaGroup(view, members);
        }
        if (mayNeedRestart && leader.isEmpty()) {
            restartServersLeftOut(view, members);
        }
        JsonNode reply = leader.orElseGet(() -> awaitPeers(view, members, FINAL_TIMEOUT));
        if (!hasFormed) {
            awaitRoutePools(view);
        }
        hasFormed = true;
        return reply;
    }

    /**
     * The meta group and the JetStream API need only the route of the system account. Messages of other accounts take a
     * route of the pool, which can open a second later.
     */
    private static void awaitRoutePools(SystemView view) {
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(view.readRoutePoolSizes())
                        .as("numbers of routes between two servers")
                        .hasSizeLessThan(2));
    }

    private static boolean canStartWithoutRaftMessages(SystemView view) {
        return view.requestAll("$SYS.REQ.SERVER.PING.VARZ", "{}").stream()
                .flatMap(reply -> ServerVersion.parse(reply.at("/server/ver").asText()).stream())
                .anyMatch(ServerFact.START_CAN_BLOCK_RAFT_MESSAGES::isTrueFor);
    }

    private Optional<JsonNode> tryAwaitMetaGroup(SystemView view, List<String> members) {
        try {
            return Optional.of(awaitPeers(view, members, FORMATION_TIMEOUT));
        } catch (ConditionTimeoutException e) {
            return Optional.empty();
        }
    }

    private void restartServersLeftOut(SystemView view, List<String> members) {
        List<JsonNode> leaders = view.metaLeaders();
        if (leaders.isEmpty()) {
            return;
        }
        List<String> current = SystemView.currentPeers(leaders.get(0));
        List<String> leftOut = members.stream()
                .filter(name -> running.containsKey(name) && !current.contains(name))
                .toList();
        if (2 * leftOut.size() < members.size()) {
            leftOut.forEach(this::restartWithoutStartRace);
        }
    }

    private JsonNode awaitPeers(SystemView view, List<String> members, Duration timeout) {
        var found = new ArrayList<JsonNode>();
        Awaitility.await().atMost(timeout).pollInterval(Duration.ofMillis(250)).untilAsserted(() -> {
            for (RealServer server : running.values()) {
                assertThat(server.isAlive())
                        .as(() -> "%s runs; its log:%n%s".formatted(server.name(), logTail(server)))
                        .isTrue();
            }
            List<JsonNode> leaders = view.metaLeaders();
            assertThat(leaders).as("servers that name themselves leader").hasSize(1);
            assertThat(SystemView.currentPeers(leaders.get(0)))
                    .as("current members, as the leader sees them")
                    .containsExactlyInAnyOrderElementsOf(members);
            found.clear();
            found.add(leaders.get(0));
        });
        return found.get(0);
    }

    /** Waits until exactly one server claims to lead the meta group and is among the candidates. Returns its name. */
    String awaitLeaderAmong(SystemView view, List<String> candidates) {
        return Awaitility.await()
                .pollInterval(Duration.ofMillis(250))
                .until(
                        () -> view.metaLeaders().stream()
                                .map(l -> l.path("server").path("name").asText())
                                .toList(),
                        l -> l.size() == 1 && candidates.contains(l.get(0)))
                .get(0);
    }

    /** Waits until a message to this subject is acknowledged by its stream. */
    void awaitPublish(TestClient client, String subject) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> !client.connection()
                        .jetStream()
                        .publish(subject, new byte[0])
                        .hasError());
    }

    /** Kills a server and starts it again with its store. An ordinary start could meet the same race again. */
    void restartWithoutStartRace(String name) {
        RealServer server = Objects.requireNonNull(running.remove(name), name);
        server.kill();
        var variables = new HashMap<>(environment);
        variables.putAll(RealServer.WITHOUT_START_RACE);
        try {
            running.put(name, RealServer.start(binary, compiled, server.file(), home, variables));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Waits until the servers report these tags. A system subscription reaches each server at a different time, so a
     * busy one may miss the first request.
     */
    static void awaitTags(SystemView view, Map<String, List<String>> expected) {
        Awaitility.await().untilAsserted(() -> assertThat(readTags(view)).isEqualTo(expected));
    }

    /** Returns the tags of each server that responds. */
    private static Map<String, List<String>> readTags(SystemView view) {
        var tags = new TreeMap<String, List<String>>();
        for (JsonNode reply : view.requestAll("$SYS.REQ.SERVER.PING.VARZ", "{}")) {
            var list = new ArrayList<String>();
            reply.path("data").path("tags").forEach(t -> list.add(t.asText()));
            tags.put(reply.path("server").path("name").asText(), Fingerprints.otherTags(list));
        }
        return tags;
    }

    private static String logTail(RealServer server) {
        try {
            String log = server.log();
            return log.substring(Math.max(0, log.length() - 2000));
        } catch (IOException e) {
            return "(unreadable)";
        }
    }

    /** Returns the options of a client that reconnects forever. */
    static Options.Builder clientOptions(String... urls) {
        return new Options.Builder()
                .servers(urls)
                .connectionTimeout(Duration.ofSeconds(5))
                .maxReconnects(-1)
                .reconnectWait(Duration.ofMillis(200));
    }

    @Override
    public void close() {
        running.values().forEach(RealServer::close);
    }
}
