package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamOptions;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.PublishOptions;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.PublishAck;
import io.stretchc.lab.ledger.ContentViolation;
import io.stretchc.lab.load.ApplicationTargets;
import io.stretchc.lab.load.Applications;
import io.stretchc.lab.load.CheckedApplications;
import io.stretchc.lab.load.CheckedStream;
import io.stretchc.lab.load.LedgerFile;
import io.stretchc.lab.nats.CheckedConnections;
import io.stretchc.lab.nats.JnatsApplicationTransport;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Connector;
import io.stretchc.nats.TlsFiles;
import io.stretchc.platform.system.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * The applications in the regions of a super-cluster, as a program for a client machine: {@code FILE STREAMS REGION=URL,URL
 * ...}, where STREAMS are those of the checked applications, joined by commas. Each region's clients know only its servers.
 *
 * <p>In its own account, each region runs {@link CheckedApplications} and {@link Applications}. In the account {@code APP},
 * each publishes to all {@link #TOPICS}, and one consumes. They append {@code ack TOPIC REGION STREAM MILLIS ID} and {@code
 * got CONSUMER ID} to the file.
 *
 * <p>A line {@code NUMBER COMMAND ARGUMENT...} on standard input is answered there with any {@code problem NUMBER TEXT} and
 * {@code stored NUMBER ID}, and then {@code done NUMBER}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the tasks catch their failures, and run until the program ends
final class RegionClients {
    static final List<String> TOPICS = List.of("orders", "audit", "events", "tasks", "notices");

    /** The stream of each consumer. Only the application knows {@code archiver}. */
    static final Map<String, String> CONSUMERS = Map.of(
            "billing", "ORDERS", "indexer", "EVENTS", "archiver", "EVENTS", "worker", "TASKS", "mailer", "NOTICES");

    /** What stands for the topic of the large messages with which {@code fill} gives EVENTS its size. */
    static final String BULK = "bulk";

    static final int BULK_MESSAGE_BYTES = 100_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(200);
    private static final Duration CALL_INTERVAL = Duration.ofMillis(500);
    private static final int REPLICAS = 3;

    private final PrintWriter out;
    private final Map<String, Connection> connections = new LinkedHashMap<>();
    private final Map<String, CheckedApplications> checked = new TreeMap<>();
    private final List<LedgerFile> ledgers = new ArrayList<>();
    private final Set<ContentViolation> reported = ConcurrentHashMap.newKeySet();
    private final Set<String> killedRegions = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService tasks = Threads.scheduledPool("application", 48);

    private interface Task {
        void run() throws Exception;
    }

    private RegionClients(PrintWriter out) {
        this.out = out;
    }

    public static void main(String[] arguments) throws Exception {
        var out = new PrintWriter(Files.newBufferedWriter(Path.of(arguments[0])), /* autoFlush= */ true);
        var clients = new RegionClients(out);
        List<CheckedStream> streams = Stream.of(arguments[1].split(",", -1))
                .map(CheckedStream::valueOf)
                .toList();
        for (String region : List.of(arguments).subList(2, arguments.length)) {
            String[] nameAndUrls = region.split("=", 2);
            clients.startIn(nameAndUrls[0], ConnectionSettings.splitUrls(nameAndUrls[1]), streams);
        }
        clients.startConsumers();
        var commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            clients.answer(List.of(line.split(" ", -1)));
        }
        System.exit(0);
    }

    /** Returns the account of a region's own applications, whose user has the name of the region. */
    static String accountOf(String region) {
        return "APP_" + region.toUpperCase(Locale.ROOT);
    }

    private static ConnectionSettings settings(List<String> urls, String user) {
        return new ConnectionSettings(urls, user, System.getenv("NATS_APP_PASSWORD"))
                .with(new TlsFiles("authority/ca.crt", null, null, null, /* tlsFirst= */ false));
    }

    private void startIn(String region, List<String> urls, List<CheckedStream> streams) throws Exception {
        Connection connection = Connector.connect(settings(urls, "app"), options -> options.reconnectBufferSize(0));
        connections.put(region, connection);
        TOPICS.forEach(topic -> startWriter(region, connection, topic));

        ConnectionSettings own = settings(urls, region);
        LedgerFile ledger = LedgerFile.create(Path.of("applications-" + region + ".jsonl"));
        ledgers.add(ledger);
        checked.put(
                region,
                new CheckedApplications(
                        new CheckedApplications.Settings(streams, accountOf(region), checked.size(), CALL_INTERVAL),
                        CheckedConnections.toCluster(own, REPLICAS, List.of())::transportFor,
                        ledger,
                        System::nanoTime,
                        Instant.now()));
        var targets = new ApplicationTargets(
                List.of(CheckedStream.EVENTS.streamName()), List.of(CheckedStream.SETTINGS.resourceName()), REPLICAS);
        new Applications(
                        targets,
                        JnatsApplicationTransport.connect(own),
                        (delay, task) -> tasks.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS),
                        System::nanoTime)
                .keepRunning();
    }

    /** A writer repeats each message until it is acknowledged. */
    private void startWriter(String region, Connection connection, String topic) {
        var number = new AtomicInteger(1);
        repeat(() -> {
            publish(connection, topic + ".new", topic, region, number.get(), new byte[0], TIMEOUT);
            number.incrementAndGet();
        });
    }

    private void publish(
            Connection connection,
            String subject,
            String topic,
            String region,
            int number,
            byte[] payload,
            Duration timeout)
            throws IOException, JetStreamApiException {
        String id = topic + "-" + region + "-" + number;
        PublishAck ack = connection
                .jetStream(JetStreamOptions.builder().requestTimeout(timeout).build())
                .publish(
                        subject,
                        payload,
                        PublishOptions.builder()
                                .messageId(id)
                                .streamTimeout(timeout)
                                .build());
        out.println(
                String.join(" ", "ack", topic, region, ack.getStream(), Long.toString(System.currentTimeMillis()), id));
    }

    /** Returns the connection of the last region, which is never lost. */
    private Connection lasting() {
        return List.copyOf(connections.values()).get(connections.size() - 1);
    }

    private void startConsumers() throws IOException, JetStreamApiException {
        lasting()
                .jetStreamManagement()
                .addOrUpdateConsumer(
                        "EVENTS",
                        ConsumerConfiguration.builder()
                                .durable("archiver")
                                .ackPolicy(AckPolicy.Explicit)
                                .ackWait(Duration.ofSeconds(5))
                                .build());
        CONSUMERS.forEach((consumer, stream) -> repeat(() -> consume(stream, consumer)));
    }

    private void consume(String stream, String consumer) throws IOException, JetStreamApiException {
        JetStreamSubscription subscription =
                lasting().jetStream().subscribe(null, PullSubscribeOptions.fastBind(stream, consumer));
        try {
            for (Message message : subscription.fetch(100, TIMEOUT)) {
                out.println("got " + consumer + " " + idOf(message));
                message.ack();
            }
        } finally {
            subscription.unsubscribe();
        }
    }

    private static String idOf(Message message) {
        return Objects.requireNonNull(message.getHeaders().getFirst("Nats-Msg-Id"));
    }

    private void repeat(Task task) {
        tasks.scheduleWithFixedDelay(
                () -> {
                    try {
                        task.run();
                    } catch (Exception e) {
                        // Any call may fail while a server restarts or a region is lost; the acknowledgements tell.
                    }
                },
                0,
                WRITE_INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private void answer(List<String> line) {
        String number = line.get(0);
        List<String> arguments = line.subList(2, line.size());
        try {
            switch (line.get(1)) {
                case "check" -> check(arguments).forEach(problem -> out.println("problem " + number + " " + problem));
                case "killed" -> killedRegions.addAll(arguments);
                case "fill" -> fill(Integer.parseInt(arguments.get(0)));
                case "read" -> read(arguments.get(0)).forEach(id -> out.println("stored " + number + " " + id));
                default -> throw new IllegalArgumentException(line.get(1));
            }
        } catch (IOException | JetStreamApiException | RuntimeException e) {
            out.println("problem " + number + " " + line + " failed: " + e);
        }
        ledgers.forEach(LedgerFile::flush);
        out.println("done " + number);
    }

    /** Has the checked applications of the regions read everything, and returns what is newly wrong. */
    private List<String> check(List<String> regions) {
        List<CompletableFuture<List<String>>> checks = regions.stream()
                .map(region -> CompletableFuture.supplyAsync(() -> checkIn(region), tasks))
                .toList();
        return checks.stream().flatMap(check -> check.join().stream()).toList();
    }

    private List<String> checkIn(String region) {
        CheckedApplications applications = Objects.requireNonNull(checked.get(region));
        List<String> failures = applications.readEverything(CHECK_TIMEOUT);
        return Stream.concat(
                        failures.stream(),
                        applications.audit().violations().stream()
                                .filter(reported::add)
                                .filter(violation -> !followsFromKill(violation, region))
                                .map(ContentViolation::describe))
                .map(problem -> region + ": " + problem)
                .toList();
    }

    /** A killed server restores the messages that a limit had discarded; see {@link DiscardedMessagesIT}. */
    private boolean followsFromKill(ContentViolation violation, String region) {
        return killedRegions.contains(region)
                && violation.kind() == ContentViolation.Kind.RESURRECTED
                && Stream.of(CheckedStream.values())
                        .anyMatch(stream -> stream.maxPerSubject() > 0
                                && stream.streamName().equals(violation.stream()));
    }

    private void fill(int messages) throws IOException, JetStreamApiException {
        var random = new Random(0);
        for (int number = 1; number <= messages; number++) {
            var payload = new byte[BULK_MESSAGE_BYTES];
            random.nextBytes(payload);
            publish(lasting(), "events.bulk", BULK, "any", number, payload, READ_TIMEOUT);
        }
    }

    private List<String> read(String stream) throws IOException, JetStreamApiException {
        ConsumerInfo reader = lasting()
                .jetStreamManagement(
                        JetStreamOptions.builder().requestTimeout(READ_TIMEOUT).build())
                .createConsumer(
                        stream,
                        ConsumerConfiguration.builder()
                                .ackPolicy(AckPolicy.None)
                                .headersOnly(true)
                                .build());
        JetStreamSubscription messages =
                lasting().jetStream().subscribe(null, PullSubscribeOptions.fastBind(stream, reader.getName()));
        var ids = new ArrayList<String>();
        try {
            while (ids.size() < reader.getNumPending()) {
                int wanted = (int) Math.min(reader.getNumPending() - ids.size(), 2000);
                // A new consumer's subscription can cross the gateway after the reply to its creation. Until then, a
                // fetch has no responders, and ends at once.
                await().alias("message " + (ids.size() + 1) + " of " + stream)
                        .atMost(READ_TIMEOUT)
                        .pollInSameThread()
                        .until(() -> messages.fetch(wanted, READ_TIMEOUT), batch -> !batch.isEmpty())
                        .forEach(message -> ids.add(idOf(message)));
            }
        } finally {
            messages.unsubscribe();
        }
        return ids;
    }
}
