package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.nats.ClusterLock;
import io.stretchc.nats.ClusterLock.State;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Greetings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The cluster lock on two real servers whose route has a round trip of 400 ms. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ApplyLockIT {
    private static final int EAST = 18410;
    private static final int WEST = 18411;
    private static final int WEST_ROUTE = 18413;
    private static final int DELAYED_ROUTE = 18414;
    private static final Duration ONE_WAY = Duration.ofMillis(200);
    private static final String ACCOUNTS = """
            accounts: { SYS: { users: [
              { user: admin, password: secret }
              { user: no_subscribe, password: secret, permissions: { subscribe: ["_INBOX.>"] } }
              { user: no_publish, password: secret, permissions: { publish: ["$SYS.>"] } }
            ] } }
            system_account: SYS
            """;

    private DelayedLink route;
    private RealCluster cluster;
    private List<ServerState> servers = List.of();

    @BeforeAll
    void startTwoDistantServers(@TempDir Path home) throws Exception {
        Path files = Files.createDirectories(home.resolve("servers"));
        Files.writeString(files.resolve("east.conf"), """
                server_name: east
                listen: "127.0.0.1:%d"
                cluster { name: LOCK, listen: "127.0.0.1:18412", no_advertise: true, routes: ["nats://127.0.0.1:%d"] }
                %s""".formatted(EAST, DELAYED_ROUTE, ACCOUNTS));
        Files.writeString(files.resolve("west.conf"), """
                server_name: west
                listen: "127.0.0.1:%d"
                cluster { name: LOCK, listen: "127.0.0.1:%d", no_advertise: true }
                %s""".formatted(WEST, WEST_ROUTE, ACCOUNTS));
        route = new DelayedLink(DELAYED_ROUTE, WEST_ROUTE, ONE_WAY);
        cluster = RealCluster.boot(Binaries.of("2.12.15"), home, home);
        Path snapshot = home.resolve("snapshot.json");
        await().untilAsserted(() -> {
            CommandRun observed = CommandRun.run(
                    Map.of("NATS_USER", "admin", "NATS_PASSWORD", "secret", "NATS_URL", url(EAST)),
                    "observe",
                    "-o",
                    snapshot.toString());
            assertThat(observed.code()).as(observed.toString()).isZero();
            try (var in = Files.newInputStream(snapshot)) {
                servers = ((SnapshotCodec.Reading.Good) new SnapshotCodec().read(in, Long.MAX_VALUE))
                        .snapshot()
                        .ownClusterServers();
            }
            assertThat(servers).hasSize(2);
        });
    }

    @AfterAll
    void stopServers() throws Exception {
        cluster.close();
        route.close();
    }

    @Test
    void aRunOnTheOtherServerFindsTheHolder() throws Exception {
        try (var first = connectLock(EAST, "admin", "held", 1);
                var second = connectLock(WEST, "admin", "held", 2)) {
            assertThat(first.acquire(servers)).isEqualTo(new State.Uncontested());

            assertThat(second.acquire(servers)).isEqualTo(new State.HeldBy(holder(1)));
            assertThat(first.check()).isEqualTo(new State.Uncontested());
        }
    }

    @Test
    void ofTwoRunsThatStartTogetherExactlyOneGetsTheLock() throws Exception {
        var start = new CyclicBarrier(2);
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try (var first = connectLock(EAST, "admin", "race", 1);
                var second = connectLock(WEST, "admin", "race", 2)) {
            List<Future<State>> results = threads.invokeAll(List.of(contend(first, start), contend(second, start)));

            assertThat(List.of(results.get(0).get(), results.get(1).get()))
                    .hasSize(2)
                    .filteredOn(State.Uncontested.class::isInstance)
                    .hasSize(1);
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    @Tag("long")
    void aSubscriberThatDoesNotRespondMakesTheLockUnknown() throws Exception {
        try (var suspended = TestClient.connect(RealCluster.clientOptions(url(EAST))
                        .userInfo("admin", "secret")
                        .build());
                var lock = connectLock(EAST, "admin", "suspended", 1)) {
            suspended.connection().subscribe(ClusterLock.subject("suspended"));
            suspended.connection().flush(Duration.ofMinutes(1));

            assertThat(lock.acquire(servers)).isInstanceOf(State.Unknown.class);
        }
    }

    @Test
    @Tag("long")
    void aUserWithoutPermissionForTheSubjectDoesNotGetTheLock() throws Exception {
        for (String user : List.of("no_subscribe", "no_publish")) {
            try (var lock = connectLock(EAST, user, "denied", 1)) {
                assertThat(lock.acquire(servers))
                        .as(user)
                        .isInstanceOfSatisfying(
                                State.Unknown.class,
                                unknown -> assertThat(unknown.cause())
                                        .contains("Permissions Violation", "STRETCHC.APPLY.*"));
            }
        }
    }

    private Callable<State> contend(ClusterLock lock, CyclicBarrier start) {
        return () -> {
            start.await();
            State state = lock.acquire(servers);
            if (!(state instanceof State.Uncontested)) {
                lock.close();
            }
            return state;
        };
    }

    private static ClusterLock connectLock(int port, String user, String cluster, int run) throws Exception {
        var settings = new ConnectionSettings(List.of(url(port)), user, "secret");
        return ClusterLock.connect(settings, Greetings.collect(settings), cluster, holder(run));
    }

    private static ClusterLock.Holder holder(int run) {
        return new ClusterLock.Holder("run " + run, Instant.ofEpochSecond(run));
    }

    private static String url(int port) {
        return "nats://127.0.0.1:" + port;
    }
}
