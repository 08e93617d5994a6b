package io.stretchc.application.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.deletions.HeardDeletions;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerDeletion;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.nats.ClusterConnectionSettings;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LiveAccountsTest {
    private final HeardDeletions heard = new HeardDeletions();

    @Test
    void deletionsOutliveTheConnectionsAndAFailedWatchIsRecorded() throws IOException {
        ClusterFixture cluster = ClusterFixture.healthy();
        ClusterSnapshot plain = cluster.snapshot();
        StreamState foo = plain.stream("APP", "foo").orElseThrow();
        ClusterSnapshot snapshot = plain.with(
                plain.servers(),
                plain.meta(),
                List.of(foo.with(foo.members(), List.of(foo.consumers().get(0).createdAt(Instant.EPOCH)), foo.live())));

        try (var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var accounts = new LiveAccounts(settingsFor(listener), heard)) {
            Threads.start("listener", () -> closeConnections(listener));
            accounts.identifyConsumers(snapshot);
            heard.withoutCredentials().accept("$JS.API.CONSUMER.DELETE.foo.dur", "{\"acc\":\"APP\"}", "");
        }

        assertThat(heard.all())
                .containsExactly(new ConsumerDeletion("APP", "foo", "dur", Instant.EPOCH, /* isFollowed= */ false));
        assertThat(heard.unwatchedAccounts()).containsExactly("APP");
    }

    @Test
    void failedAttemptsBecomeRarer() {
        var backoff = new SkippedAttempts();
        var attempts = new ArrayList<Integer>();
        for (int snapshot = 0; snapshot < 100; snapshot++) {
            if (backoff.permitsAttempt()) {
                attempts.add(snapshot);
                backoff.recordFailure();
            }
        }

        assertThat(attempts).containsExactly(0, 9, 26, 59);
    }

    private static ClusterConnectionSettings settingsFor(ServerSocket listener) {
        var system = new ConnectionSettings(List.of("nats://127.0.0.1:" + listener.getLocalPort()), null, null);
        return new ClusterConnectionSettings(system, new TreeMap<>(), "the test");
    }

    private static void closeConnections(ServerSocket listener) {
        try {
            while (!listener.isClosed()) {
                listener.accept().close();
            }
        } catch (IOException e) {
            // The test has closed the listener.
        }
    }
}
