package io.stretchc.bench;

import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.api.KeyValueConfiguration;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.lab.load.ApplicationTargets;
import io.stretchc.lab.load.Applications;
import io.stretchc.lab.nats.JnatsApplicationTransport;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Connector;
import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The data in the streams of a benchmark, a steady publisher, and the {@link Applications} of a drill. */
@SuppressWarnings("FutureReturnValueIgnored") // the tasks run until the load is closed
final class BenchLoad implements AutoCloseable {
    private static final String BUCKET = "settings";
    private static final int REPLICAS = 3;
    private static final int LARGE_MESSAGE_BYTES = 100_000;
    private static final int LARGE_MESSAGES_PER_STREAM = 100;
    private static final Duration PUBLISH_INTERVAL = Duration.ofMillis(5);
    private static final byte[] PAYLOAD = new byte[200];

    private final ScheduledExecutorService tasks = Threads.scheduledPool("application", 16);
    private final List<String> streams;
    private final Connection publisher;
    private final JnatsApplicationTransport transport;

    BenchLoad(TwoSites sites) throws QueryFault {
        var settings = new ConnectionSettings(List.of(sites.clientUrl()), "app", TwoSites.PASSWORD);
        streams = sites.streams();
        publisher = Connector.connect(settings, options -> options.reconnectBufferSize(0));
        transport = JnatsApplicationTransport.connect(settings);
    }

    /** Fills the streams, starts the clients, and returns when each kind of application has run. */
    void start() throws IOException, JetStreamApiException {
        fillStreams();
        publisher
                .keyValueManagement()
                .create(KeyValueConfiguration.builder()
                        .name(BUCKET)
                        .replicas(REPLICAS)
                        .build());

        var turn = new AtomicInteger();
        tasks.scheduleAtFixedRate(
                () -> publisher.publish(streams.get(turn.getAndIncrement() % streams.size()), PAYLOAD),
                0,
                PUBLISH_INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
        var applications = new Applications(
                new ApplicationTargets(streams, List.of(BUCKET), REPLICAS),
                transport,
                (delay, task) -> tasks.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS),
                System::nanoTime);
        applications.keepRunning();
        await("every application has run")
                .atMost(Duration.ofMinutes(1))
                .until(() -> applications.counts().stream().allMatch(counts -> counts.succeeded() > 0));
    }

    private void fillStreams() throws IOException, JetStreamApiException {
        var payload = new byte[LARGE_MESSAGE_BYTES];
        new Random(0).nextBytes(payload);
        JetStream jetStream = publisher.jetStream();
        for (String stream : streams) {
            for (int count = 0; count < LARGE_MESSAGES_PER_STREAM; count++) {
                jetStream.publish(stream, payload);
            }
        }
    }

    @Override
    public void close() {
        tasks.shutdownNow();
        transport.close();
        Connector.close(publisher);
    }
}
