package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.lab.ledger.ContentViolation;
import io.stretchc.lab.load.CheckedApplications;
import io.stretchc.lab.load.CheckedStream;
import io.stretchc.lab.load.LedgerFile;
import io.stretchc.lab.nats.CheckedConnections;
import io.stretchc.nats.ConnectionSettings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The {@link CheckedApplications} of a drill, whose streams no topology declares, and those of the edited streams. */
final class OnePlanApplications implements AutoCloseable {
    private static final Duration CALL_INTERVAL = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int SOME_CALLS = 5;

    private final CheckedConnections connections;
    private final LedgerFile ledger;
    private final CheckedApplications checked;
    private final List<Use> uses = new ArrayList<>();

    /** An application of an edited stream or bucket. */
    interface Use extends AutoCloseable {
        void awaitTraffic();

        /** Asserts that the stream is as declared, and that clients find in it what they have left. */
        void assertKept() throws InterruptedException;

        @Override
        void close();
    }

    OnePlanApplications(OnePlanCluster cluster, int seed) throws IOException, QueryFault {
        List<String> urls = cluster.clientPorts().stream()
                .map(port -> "nats://127.0.0.1:" + port)
                .toList();
        connections =
                CheckedConnections.toCluster(new ConnectionSettings(urls, "app", Operator.APP_PASSWORD), 3, List.of());
        ledger = LedgerFile.create(cluster.servers.file("applications.jsonl"));
        checked = new CheckedApplications(
                new CheckedApplications.Settings(CheckedStream.OF_ONE_CLUSTER, "APP", seed, CALL_INTERVAL),
                connections::transportFor,
                ledger,
                System::nanoTime,
                Instant.now());
    }

    void add(Use use) {
        uses.add(use);
    }

    void awaitTraffic() {
        assertThat(checked.awaitCalls(SOME_CALLS, TIMEOUT)).isEmpty();
        uses.forEach(Use::awaitTraffic);
    }

    void assertTheyReadWhatTheyShould() throws InterruptedException {
        awaitTraffic();
        assertThat(checked.readEverything(TIMEOUT)).isEmpty();
        assertThat(checked.audit().violations()).map(ContentViolation::describe).isEmpty();
        for (Use use : uses) {
            use.assertKept();
        }
    }

    @Override
    public void close() throws IOException {
        uses.forEach(Use::close);
        checked.close();
        connections.close();
        ledger.close();
    }
}
