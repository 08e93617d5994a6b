package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamOptions;
import io.nats.client.JetStreamSubscription;
import io.nats.client.KeyValue;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PublishOptions;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.DeliverPolicy;
import io.nats.client.api.KeyValueEntry;
import io.nats.client.api.KeyValueWatcher;
import io.nats.client.api.PublishAck;
import io.nats.client.api.StreamConfiguration;
import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The applications of mirrored clusters, as a program for a client machine: {@code MODE FILE SITE=URL,URL SITE=URL,URL}.
 *
 * <p>The mode {@code work} runs them until it is killed, and appends {@code ack WRITER SITE MILLIS ID} and {@code got
 * CONSUMER ID} to the file. The mode {@code read} writes {@code stored SITE STREAM ID} for every message of ORDERS and of
 * its saved tails. Any other mode is the ID of a message, which it publishes in the first site, and writes whether it was a
 * duplicate.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the tasks catch their failures, and run until the process is killed
final class MirroredClients {
    static final String STREAM = "ORDERS";
    static final String DECLARED_CONSUMER = "billing";

    /** A consumer that only an application knows. */
    static final String UNDECLARED_CONSUMER = "audit";

    /** The writer that repeats a message, in one site after the other, until it is acknowledged. */
    static final String FOLLOWER = "follower";

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final JetStreamOptions JETSTREAM =
            JetStreamOptions.builder().requestTimeout(TIMEOUT).build();

    private final Map<String, Connection> connections;
    private final List<String> sites;
    private final PrintWriter out;
    private final ScheduledExecutorService tasks = Threads.scheduledPool("application", 16);
    private final AtomicInteger numbers = new AtomicInteger();

    /** Where the follower last got an acknowledgement; the other applications work there too. */
    private volatile String primary;

    private MirroredClients(Map<String, Connection> connections, PrintWriter out) {
        this.connections = connections;
        this.sites = List.copyOf(connections.keySet());
        this.primary = sites.get(0);
        this.out = out;
    }

    public static void main(String[] arguments) throws Exception {
        var connections = new LinkedHashMap<String, Connection>();
        for (String site : List.of(arguments).subList(2, arguments.length)) {
            String[] nameAndUrls = site.split("=", 2);
            connections.put(nameAndUrls[0], connect(nameAndUrls[1].split(",", -1)));
        }
        try (var out = new PrintWriter(Files.newBufferedWriter(Path.of(arguments[1])), /* autoFlush= */ true)) {
            var clients = new MirroredClients(connections, out);
            switch (arguments[0]) {
                case "work" -> clients.work();
                case "read" -> clients.read();
                default -> clients.publishOnce(arguments[0]);
            }
        }
        for (Connection connection : connections.values()) {
            connection.close();
        }
    }

    private static Connection connect(String[] urls) throws Exception {
        boolean usesTls = urls[0].startsWith("tls:");
        return Nats.connect(new Options.Builder()
                .servers(urls)
                .userInfo("app", System.getenv("NATS_APP_PASSWORD"))
                .sslContext(usesTls ? new Certificates(Path.of("authority")).trustingContext() : null)
                .ignoreDiscoveredServers()
                .connectionTimeout(Duration.ofSeconds(5))
                .maxReconnects(-1)
                .reconnectBufferSize(0)
                .reconnectWait(Duration.ofMillis(500))
                .pingInterval(Duration.ofSeconds(2))
                .errorListener(new ErrorListener() {})
                .build());
    }

    private Connection connection(String site) {
        return Objects.requireNonNull(connections.get(site));
    }

    private void work() throws Exception {
        connection(primary).jetStreamManagement().addOrUpdateConsumer(STREAM, durable(UNDECLARED_CONSUMER));
        out.println("ready");
        follow();
        for (String site : sites) {
            // These never move, as a client behind a partition would not.
            every(Duration.ofMillis(500), () -> publish("pinned", site, site + "-" + numbers.incrementAndGet()));
            every(Duration.ofMillis(200), () -> consume(site, DECLARED_CONSUMER));
            every(Duration.ofMillis(200), () -> consume(site, UNDECLARED_CONSUMER));
        }
        every(Duration.ofSeconds(2), this::readWithEphemeralConsumer);
        every(Duration.ofMillis(20), this::overwriteKey);
        every(Duration.ofSeconds(5), this::watchBucket);
        every(Duration.ofSeconds(5), this::openSession);
        every(Duration.ofSeconds(10), this::runJob);
        new CountDownLatch(1).await();
    }

    private interface Task {
        void run() throws Exception;
    }

    private void every(Duration interval, Task task) {
        tasks.scheduleWithFixedDelay(() -> attempt(task), 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void later(Duration delay, Task task) {
        tasks.schedule(() -> attempt(task), delay.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns false if the task has failed, as any may while a site is parked or lost. */
    @CanIgnoreReturnValue
    private static boolean attempt(Task task) {
        try {
            task.run();
            return true;
        } catch (Exception e) {
            return false;
        }
    }

    private void follow() {
        var number = new AtomicInteger(1);
        var attempts = new AtomicInteger();
        every(Duration.ofMillis(100), () -> {
            String site = sites.get(attempts.get() % sites.size());
            if (attempt(() -> publish(FOLLOWER, site, FOLLOWER + "-" + number.get()))) {
                number.incrementAndGet();
                primary = site;
            } else {
                attempts.incrementAndGet();
            }
        });
    }

    @CanIgnoreReturnValue
    private PublishAck publish(String writer, String site, String id) throws IOException, JetStreamApiException {
        PublishAck ack = connection(site)
                .jetStream(JETSTREAM)
                .publish(
                        "orders.new",
                        id.getBytes(UTF_8),
                        PublishOptions.builder()
                                .messageId(id)
                                .streamTimeout(TIMEOUT)
                                .build());
        out.println(String.join(" ", "ack", writer, site, Long.toString(System.currentTimeMillis()), id));
        return ack;
    }

    private void consume(String site, String consumer) throws IOException, JetStreamApiException {
        JetStreamSubscription subscription =
                connection(site).jetStream(JETSTREAM).subscribe(null, PullSubscribeOptions.fastBind(STREAM, consumer));
        try {
            for (Message message : subscription.fetch(100, Duration.ofSeconds(1))) {
                out.println("got " + consumer + " " + new String(message.getData(), UTF_8));
                message.ack();
            }
        } finally {
            subscription.unsubscribe();
        }
    }

    private static ConsumerConfiguration durable(String name) {
        return ConsumerConfiguration.builder()
                .durable(name)
                .deliverPolicy(DeliverPolicy.ByStartSequence)
                .startSequence(1)
                .ackPolicy(AckPolicy.Explicit)
                .ackWait(Duration.ofSeconds(5))
                .build();
    }

    private JetStreamManagement management() throws IOException {
        return connection(primary).jetStreamManagement(JETSTREAM);
    }

    private void readWithEphemeralConsumer() throws IOException, JetStreamApiException {
        management()
                .createConsumer(
                        STREAM,
                        ConsumerConfiguration.builder()
                                .deliverPolicy(DeliverPolicy.Last)
                                .ackPolicy(AckPolicy.None)
                                .inactiveThreshold(Duration.ofSeconds(30))
                                .numReplicas(1)
                                .memStorage(true)
                                .build());
    }

    /** The oldest message of the bucket is removed several times in each round trip between the sites. */
    private void overwriteKey() {
        connection(primary).publish("$KV.SETTINGS.key", "value".getBytes(UTF_8));
    }

    private void watchBucket() throws IOException, JetStreamApiException, InterruptedException {
        KeyValue bucket = connection(primary).keyValue("SETTINGS");
        bucket.put("key", "value");
        var watch = bucket.watchAll(new KeyValueWatcher() {
            @Override
            public void watch(KeyValueEntry entry) {}

            @Override
            public void endOfData() {}
        });
        later(Duration.ofSeconds(10), watch::unsubscribe);
    }

    private void openSession() throws IOException, JetStreamApiException {
        String name = "session" + numbers.incrementAndGet();
        later(Duration.ofSeconds(20), () -> management().deleteConsumer(STREAM, name));
        management().addOrUpdateConsumer(STREAM, durable(name));
    }

    private void runJob() throws IOException, JetStreamApiException {
        String name = "JOB" + numbers.incrementAndGet();
        JetStreamManagement streams = management();
        later(Duration.ofSeconds(30), () -> streams.deleteStream(name));
        streams.addStream(StreamConfiguration.builder()
                .name(name)
                .subjects(name)
                .replicas(3)
                .build());
        streams.jetStream().publish(name, "input".getBytes(UTF_8));
    }

    private void publishOnce(String id) throws IOException, JetStreamApiException {
        out.println("duplicate " + publish("once", primary, id).isDuplicate());
    }

    private void read() throws IOException, JetStreamApiException {
        for (String site : sites) {
            for (String stream : connection(site).jetStreamManagement().getStreamNames()) {
                if (stream.startsWith(STREAM)) {
                    read(site, stream);
                }
            }
        }
    }

    private void read(String site, String stream) throws IOException, JetStreamApiException {
        ConsumerInfo reader = connection(site)
                .jetStreamManagement()
                .createConsumer(
                        stream,
                        ConsumerConfiguration.builder()
                                .ackPolicy(AckPolicy.None)
                                .build());
        JetStreamSubscription messages =
                connection(site).jetStream().subscribe(null, PullSubscribeOptions.fastBind(stream, reader.getName()));
        for (long left = reader.getNumPending(); left > 0; ) {
            List<Message> batch = messages.fetch((int) Math.min(left, 500), Duration.ofSeconds(10));
            if (batch.isEmpty()) {
                throw new IOException(left + " messages of " + stream + " did not arrive");
            }
            batch.forEach(message ->
                    out.println(String.join(" ", "stored", site, stream, new String(message.getData(), UTF_8))));
            left -= batch.size();
        }
    }
}
