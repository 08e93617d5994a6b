package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Message;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.JetStreamShutdown;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A server stops while its replicas apply purges. After its restart, they must not hold the purged messages. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class PurgesDuringRestartIT {
    private static final String VERSION = "2.12.15";
    private static final int CLIENT_PORTS = 21_900;
    private static final int CLUSTER_PORTS = 21_910;
    private static final int SUBJECTS = 100;
    /** Enough that the purges of all subjects take far longer than sending a signal. */
    private static final int MESSAGES_PER_SUBJECT = 150;

    private static final int MAX_RESTARTS = 10;
    private static final List<String> STREAMS =
            IntStream.range(0, 8).mapToObj(number -> "S" + number).toList();

    private static final String CONFIGURATION = """
            server_name: n%1$d
            listen: 127.0.0.1:%2$d
            jetstream { store_dir: "%3$s" }
            cluster { name: C, listen: 127.0.0.1:%4$d, routes: [nats://127.0.0.1:%5$d, nats://127.0.0.1:%6$d] }
            accounts {
              APP { jetstream: enabled, users: [{ user: app, password: app }] }
              SYS { users: [{ user: sys, password: sys }] }
            }
            system_account: SYS
            """;

    private final Path home;
    private final List<LocalServer> servers = new ArrayList<>();

    private interface Stop {
        void stop(LocalServer server) throws LocalServerException;
    }

    PurgesDuringRestartIT(@TempDir Path home) {
        this.home = home;
    }

    @BeforeEach
    void startServers() throws IOException, LocalServerException {
        for (int number = 0; number < 3; number++) {
            LocalServer server = configure(number);
            servers.add(server);
            Processes.startAndWait(server, home, Map.of());
        }
    }

    @AfterEach
    void killServers() {
        TestProcesses.killAllUnder(home);
    }

    @Test
    void theDriversOfLocalProcessesLoseNoPurge() throws Exception {
        restartUntilPurgesWerePending(
                server -> assertThat(Processes.stopCleanly(server)).isTrue());
    }

    @Test
    void aServerThatRunsAnotherBinaryThanExpectedLosesNoPurge() throws Exception {
        restartUntilPurgesWerePending(server -> {
            LocalServer expected =
                    server.withVersion(ServerVersion.parse("2.15.4").orElseThrow(), home.resolve("other"));
            assertThat(Processes.stopAnyVersionCleanly(expected)).isTrue();
        });
    }

    @Test
    void theScriptForHostsAndPodsLosesNoPurge() throws Exception {
        restartUntilPurgesWerePending(server -> {
            ProcessHandle process = Objects.requireNonNull(
                    Processes.findRunning(List.of(server)).get(server));
            String script = JetStreamShutdown.SHELL_FUNCTIONS
                    + "needs_lame_duck_mode \"$('%s' --version)\" && stop_after_jetstream %d"
                            .formatted(server.binary(), process.pid());
            ProcessResult result = ProcessRunner.run(Duration.ofMinutes(1), "sh", "-euc", script);
            assertThat(result.isSuccess()).as("%s", result).isTrue();
            await().until(() -> !process.isAlive());
        });
    }

    /** Only a restart at which the server has skipped a purge proves something, and that is a race. */
    private void restartUntilPurgesWerePending(Stop stop) throws Exception {
        LocalServer restarted = servers.get(2);
        try (var api = new ApiClient(connect(servers.get(0)));
                var system = SystemView.connect(
                        RealCluster.clientOptions(servers.get(0).url())
                                .userInfo("sys", "sys")
                                .build())) {
            for (String stream : STREAMS) {
                TestStreams.createReplicated(api.client(), stream, null);
            }
            for (int restart = 1; restart <= MAX_RESTARTS && !hasSkippedPurge(restarted); restart++) {
                moveLeadersAway(api, system, restarted);
                for (int round = 0; round < MESSAGES_PER_SUBJECT; round++) {
                    awaitAll(publishToAllSubjects(api));
                }
                // Without a client, lame duck mode would end by itself.
                try (TestClient remainingClient = connect(restarted)) {
                    remainingClient.connection().flush(ApiClient.TIMEOUT);
                    List<CompletableFuture<Message>> purges = purgeAllSubjects(api);
                    purges.get(0).join();
                    stop.stop(restarted);
                    awaitAll(purges);
                }
                Processes.startAndWait(restarted, home, Map.of());
                assertAllReplicasArePurged(api, system);
            }
        }
        assertThat(hasSkippedPurge(restarted)).isTrue();
        assertThat(Files.readString(restarted.log())).doesNotContain("Closing existing clients");
    }

    /** As a plan does. A server that still leads would wait for a second in lame duck mode, and apply its purges. */
    private void moveLeadersAway(ApiClient api, SystemView system, LocalServer server) {
        system.moveMetaLeaderTo(servers.get(0).name().text());
        for (String stream : STREAMS) {
            await().until(() -> {
                if (!TestStreams.awaitLeader(api.client(), stream)
                        .equals(server.name().text())) {
                    return true;
                }
                var unused = api.request("STREAM.LEADER.STEPDOWN." + stream, "");
                return false;
            });
        }
    }

    private static List<CompletableFuture<Message>> publishToAllSubjects(ApiClient api) {
        var replies = new ArrayList<CompletableFuture<Message>>();
        for (int subject = 0; subject < SUBJECTS; subject++) {
            for (String stream : STREAMS) {
                replies.add(send(api, stream + "." + subject, "message"));
            }
        }
        return replies;
    }

    private static List<CompletableFuture<Message>> purgeAllSubjects(ApiClient api) {
        var replies = new ArrayList<CompletableFuture<Message>>();
        for (int subject = 0; subject < SUBJECTS; subject++) {
            for (String stream : STREAMS) {
                replies.add(send(
                        api, "$JS.API.STREAM.PURGE." + stream, "{\"filter\": \"%s.%d\"}".formatted(stream, subject)));
            }
        }
        return replies;
    }

    private static CompletableFuture<Message> send(ApiClient api, String subject, String payload) {
        return api.connection().requestWithTimeout(subject, payload.getBytes(UTF_8), ApiClient.TIMEOUT);
    }

    private static void awaitAll(List<CompletableFuture<Message>> replies) {
        for (CompletableFuture<Message> reply : replies) {
            JsonNode response = SystemView.parseJson(new String(reply.join().getData(), UTF_8));
            assertThat(response.has("error")).as("%s", response).isFalse();
        }
    }

    /** A replica that has the last message has applied everything before it. */
    private void assertAllReplicasArePurged(ApiClient api, SystemView system) {
        long lastSequence = STREAMS.stream()
                .mapToLong(stream -> api.store(stream + ".0", "last"))
                .max()
                .orElseThrow();
        List<JsonNode> states = await().until(
                        () -> readReplicaStates(system),
                        found -> found.size() == servers.size() * STREAMS.size()
                                && found.stream()
                                        .allMatch(
                                                state -> state.path("last_seq").asLong() == lastSequence));
        assertThat(states).extracting(state -> state.path("messages").asLong()).containsOnly(1L);
    }

    private static List<JsonNode> readReplicaStates(SystemView system) {
        return system.requestAll("$SYS.REQ.SERVER.PING.JSZ", "{\"accounts\": true, \"streams\": true}").stream()
                .flatMap(reply -> reply.findValues("stream_detail").stream())
                .flatMap(streams -> streams.findValues("state").stream())
                .toList();
    }

    private static boolean hasSkippedPurge(LocalServer server) throws IOException {
        return Files.readString(server.log()).contains("failed to purge stream");
    }

    private static TestClient connect(LocalServer server) {
        return TestClient.connect(
                RealCluster.clientOptions(server.url()).userInfo("app", "app").build());
    }

    private LocalServer configure(int number) throws IOException {
        String name = "n" + number;
        Path store = home.resolve(name);
        Path configuration = Files.writeString(
                home.resolve(name + ".conf"),
                CONFIGURATION.formatted(
                        number,
                        CLIENT_PORTS + number,
                        store,
                        CLUSTER_PORTS + number,
                        CLUSTER_PORTS + (number + 1) % 3,
                        CLUSTER_PORTS + (number + 2) % 3));
        return new LocalServer(
                new ServerName(name),
                Role.SERVER,
                "C",
                null,
                ServerVersion.parse(VERSION).orElseThrow(),
                Binaries.of(VERSION),
                configuration,
                store,
                home.resolve(name + ".log"),
                "127.0.0.1",
                CLIENT_PORTS + number,
                List.of(CLIENT_PORTS + number, CLUSTER_PORTS + number),
                null);
    }
}
