package io.stretchc.real;

import static io.stretchc.real.ProbedConfigurations.FAR;
import static io.stretchc.real.ProbedConfigurations.NEAR;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.release.ChangeEffects.Effect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Servers with streams, consumers and a client each, which take new configurations one at a time. */
final class ProbedCluster implements AutoCloseable {
    private static final Pattern READY = Pattern.compile("Server is ready");
    private static final Pattern RELOADED =
            Pattern.compile("Reloaded server configuration|Failed to reload server configuration.*");

    /** What a change did, and what clients noticed of it. */
    record Outcome(Effect effect, String symptom) {
        static final Outcome SAFE = new Outcome(Effect.SAFE, "");
    }

    private final String version;
    private final Path home;
    private final SSLContext tls;
    private final Map<Integer, RealServer> servers = new TreeMap<>();
    private final SortedMap<Integer, ConfBlock> running = new TreeMap<>();
    private final ProbedApplication application = new ProbedApplication(running);

    ProbedCluster(String version, Path home, SSLContext tls) {
        this.version = version;
        this.home = home;
        this.tls = tls;
    }

    /** Starts the servers, or only the first if they are standalone, and fills their streams. */
    void start(SortedMap<Integer, ConfBlock> configurations) throws IOException {
        boolean isClustered = Objects.requireNonNull(configurations.get(1)).containsKey("cluster");
        try {
            startAll(isClustered ? configurations : configurations.headMap(2));
            for (int server : running.keySet()) {
                application.create("SINGLE" + server, server, 1);
            }
            if (isClustered) {
                application.create("REPLICATED", NEAR.get(0), NEAR.size());
            }
            if (running.containsKey(FAR.get(0))) {
                application.create("FAR", FAR.get(0), FAR.size());
            }
            application.verify();
        } catch (ProbedApplication.Failure e) {
            throw new AssertionError("before any change in " + home + ": " + e.getMessage(), e);
        }
    }

    /** Creates a stream without a placement, which must be able to get more replicas after the next change. */
    void createStreamToScale() {
        application.createStreamToScale();
    }

    /**
     * Reloads each server, and then restarts each one. If that disrupts the cluster without a loss of data, all servers
     * restart together, which shows whether the new configurations work at all.
     */
    Outcome change(SortedMap<Integer, ConfBlock> reloaded, SortedMap<Integer, ConfBlock> restarted)
            throws IOException, InterruptedException {
        try {
            for (Map.Entry<Integer, ConfBlock> server : reloaded.entrySet()) {
                if (running.containsKey(server.getKey()) && !server.getValue().equals(running.get(server.getKey()))) {
                    reload(server.getKey(), server.getValue());
                    application.verify();
                }
            }
            for (Map.Entry<Integer, ConfBlock> server : restarted.entrySet()) {
                startAll(Map.of(server.getKey(), server.getValue()));
                application.verify();
            }
            application.scale();
            return Outcome.SAFE;
        } catch (ProbedApplication.Failure failure) {
            return failure.isLoss()
                    ? new Outcome(Effect.DESTRUCTIVE, failure.symptom())
                    : restartTogether(restarted, failure);
        }
    }

    private Outcome restartTogether(SortedMap<Integer, ConfBlock> configurations, ProbedApplication.Failure disruption)
            throws IOException {
        try {
            startAll(configurations);
            application.verify();
            application.scale();
            return new Outcome(Effect.STAGED, disruption.symptom());
        } catch (ProbedApplication.Failure failure) {
            return new Outcome(Effect.DESTRUCTIVE, failure.symptom());
        }
    }

    private void startAll(Map<Integer, ConfBlock> configurations) throws IOException {
        configurations.keySet().stream()
                .map(servers::remove)
                .filter(Objects::nonNull)
                .forEach(RealServer::shutDown);
        var starts = new TreeMap<Integer, Integer>();
        for (Map.Entry<Integer, ConfBlock> server : configurations.entrySet()) {
            Path directory = write(server.getKey(), server.getValue());
            starts.put(server.getKey(), findInLogs(server.getKey(), READY).size());
            var environment = new TreeMap<>(RealServer.environmentWithoutStartRace(version));
            environment.put("TMPDIR", directory.toString()); // The default store directory is below it.
            servers.put(
                    server.getKey(),
                    RealServer.start(Binaries.of(version), directory, "server.conf", directory, environment));
        }
        for (Map.Entry<Integer, Integer> start : starts.entrySet()) {
            awaitLog(start.getKey(), READY, start.getValue());
            application.connect(start.getKey(), newClient(start.getKey()));
        }
    }

    private void reload(int server, ConfBlock configuration) throws IOException, InterruptedException {
        Pattern success = Pattern.compile("Reloaded server configuration");
        int answers = findInLogs(server, RELOADED).size();
        int successes = findInLogs(server, success).size();
        write(server, configuration);
        String pid = Long.toString(Objects.requireNonNull(servers.get(server)).pid());
        new ProcessBuilder("kill", "-HUP", pid).start().waitFor();
        awaitLog(server, RELOADED, answers);
        if (findInLogs(server, success).size() == successes) {
            throw new AssertionError("the table promises a reload: " + findInLogs(server, RELOADED));
        }
        application.reconnectIfClosed(server, newClient(server));
    }

    private void awaitLog(int server, Pattern pattern, int earlier) {
        RealServer process = Objects.requireNonNull(servers.get(server));
        ProbeClient.poll()
                .pollInterval(ProbedApplication.POLL_INTERVAL)
                .until(() -> !process.isAlive() || findInLogs(server, pattern).size() > earlier);
        if (!process.isAlive()) {
            throw ProbedApplication.Failure.loss("the server exits");
        }
    }

    /** Searches all logs of a server, since {@code log_file} is one of the changed settings. */
    private List<String> findInLogs(int server, Pattern pattern) throws IOException {
        var text = new StringBuilder();
        try (Stream<Path> files = Files.list(home.resolve("n" + server))) {
            for (Path log : files.filter(f -> f.toString().endsWith(".log")).toList()) {
                text.append(Files.readString(log, ISO_8859_1));
            }
        }
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }

    private Path write(int server, ConfBlock configuration) throws IOException {
        Path directory = Files.createDirectories(home.resolve("n" + server));
        write(directory.resolve("server.conf"), configuration);
        running.put(server, configuration);
        return directory;
    }

    /** Writes a configuration as JSON, which nats-server reads too. */
    static void write(Path file, ConfBlock configuration) throws IOException {
        Files.writeString(
                file, new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(configuration) + "\n");
    }

    /** Returns a client that knows the address, the credentials and the TLS that a server now requires. */
    private ProbeClient newClient(int server) {
        ConfBlock written = Objects.requireNonNull(running.get(server));
        ConfBlock configuration = ConfNormalizer.normalize(written);
        String listen = Objects.requireNonNull(configuration.text("listen"));
        var login = new ProbeClient.Login(
                credentialsFor(written),
                configuration.containsKey("tls") ? tls : null,
                configuration.block("tls").containsKey("handshake_first"));
        return new ProbeClient(Integer.parseInt(listen.substring(listen.lastIndexOf(':') + 1)), login);
    }

    private static String credentialsFor(ConfBlock configuration) {
        ConfBlock authorization = configuration.block("authorization");
        if (authorization.containsKey("token")) {
            return "\"auth_token\":\"%s\"".formatted(authorization.get("token"));
        }
        if (authorization.isEmpty()
                && configuration.block("accounts").values().stream().allMatch(Map.of()::equals)) {
            return "\"name\":\"anonymous\"";
        }
        return ProbeClient.credentials(
                Objects.requireNonNullElse(authorization.text("user"), "CN=app"),
                Objects.requireNonNullElse(authorization.text("password"), ProbeClient.PASSWORD));
    }

    @Override
    public void close() throws IOException {
        servers.values().forEach(RealServer::close);
        application.close();
    }
}
