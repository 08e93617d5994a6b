package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.Message;
import io.stretchc.recovery.plan.context.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Measures how long a writer and a reader wait while a stream is replaced, and how long {@code nats stream backup} and
 * {@code restore} take for the same stream, during which both would wait.
 *
 * <p>The properties, with their defaults, are {@code bench.megabytes=0,1000}, {@code bench.message_bytes=16000} and {@code
 * bench.version=2.15.4}. The stream has three replicas. With {@code bench.move=true}, it moves to another account instead.
 */
public final class ReplacementBench {
    private static final int FIRST_PORT = 25_900;
    private static final int MAX_IN_FLIGHT = 200;
    private static final String STREAM = "{ name: %s, account: APP, replicas: 3, %s }";

    private static final String OTHER_ACCOUNT =
            "  - { name: OPS, users: [{ user: ops, password: { env: NATS_APP_PASSWORD } }] }\n";

    private ReplacementBench() {}

    @SuppressWarnings("SystemOut") // a report for the person who runs it
    public static void main(String[] arguments) throws Exception {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(5));
        for (String size : System.getProperty("bench.megabytes", "0,1000").split(",", -1)) {
            Path home = Files.createTempDirectory("stretchc-replacement-bench").toRealPath();
            try (var cluster = new EditedCluster(
                            home,
                            System.getProperty("bench.version", "2.15.4"),
                            FIRST_PORT,
                            text -> text + OTHER_ACCOUNT,
                            Map.of());
                    var client = new ApiClient(cluster.connect("app", Operator.APP_PASSWORD))) {
                fill(cluster, client, Long.parseLong(size) * 1_000_000);
                if (Boolean.getBoolean("bench.move")) {
                    System.out.println(size + " MB, another account: " + move(cluster));
                    continue;
                }
                System.out.println(size + " MB, same name: "
                        + replace(cluster, client, STREAM.formatted("OLD", "deny_delete: false")));
                cluster.revert();
                System.out.println(size + " MB, new name: "
                        + replace(cluster, client, STREAM.formatted("NEW", "renamed_from: OLD")));
                System.out.println(size + " MB, backup and restore: " + format(backUpAndRestore(cluster)));
            } finally {
                try (Stream<Path> files = Files.walk(home)) {
                    files.sorted(Comparator.reverseOrder())
                            .forEach(file -> file.toFile().delete());
                }
            }
        }
    }

    private static void fill(EditedCluster cluster, ApiClient client, long bytes) {
        client.succeed("STREAM.CREATE.OLD", """
                {"name":"OLD","subjects":["bench.*"],"num_replicas":3,"deny_delete":true}""");
        client.createConsumer("OLD", "worker", """
                {"durable_name":"worker","ack_policy":"explicit","filter_subject":"bench.live"}""", "create");
        var payload = new byte[Integer.getInteger("bench.message_bytes", 16_000)];
        var random = new Random(1);
        var inFlight = new ArrayDeque<CompletableFuture<Message>>();
        for (long sent = 0; sent < bytes; sent += payload.length) {
            random.nextBytes(payload);
            inFlight.add(client.connection().requestWithTimeout("bench.stored", payload.clone(), ApiClient.TIMEOUT));
            if (inFlight.size() == MAX_IN_FLIGHT) {
                inFlight.remove().join();
            }
        }
        inFlight.forEach(CompletableFuture::join);
        assertThat(cluster.api("STREAM.INFO.OLD", "").at("/state/bytes").asLong())
                .isGreaterThanOrEqualTo(bytes);
    }

    private static String replace(EditedCluster cluster, ApiClient client, String stream) throws IOException {
        cluster.change(Map.of("accounts:", "streams: [" + stream + "]\naccounts:"));
        assertThat(cluster.tryPlan().code()).isZero();
        try (var application = new LedgerApplication(client.connection(), "bench.live", List.of("OLD", "NEW"))) {
            application.awaitTraffic();
            long start = System.nanoTime();
            cluster.apply();
            Duration total = Duration.ofNanos(System.nanoTime() - start);
            application.awaitTraffic();
            application.assertWorkedOffOnce();
            return "writes wait %s, reads %s, apply takes %s"
                    .formatted(
                            format(application.longestWritePause()),
                            format(application.longestReadPause()),
                            format(total));
        }
    }

    /** Returns what {@code apply} says about the time for which the stream was parked. */
    private static String move(EditedCluster cluster) throws IOException {
        cluster.change(Map.of(
                "accounts:", "streams: [{ name: OLD, account: OPS, replicas: 3, renamed_from: APP/OLD }]\naccounts:"));
        assertThat(cluster.tryPlan().code()).isZero();
        long start = System.nanoTime();
        CommandRun apply = cluster.apply();
        return apply.err()
                        .lines()
                        .filter(line -> line.contains("have waited"))
                        .findFirst()
                        .orElseThrow()
                        .strip() + " apply takes " + format(Duration.ofNanos(System.nanoTime() - start));
    }

    private static Duration backUpAndRestore(EditedCluster cluster) {
        cluster.environment.putAll(Map.of("NATS_USER", "app", "NATS_PASSWORD", Operator.APP_PASSWORD));
        List<String> cli =
                List.of("nats", "--no-context", "--timeout=5m", "--server=127.0.0.1:" + (FIRST_PORT + 1), "stream");
        long start = System.nanoTime();
        for (String command :
                List.of("backup NEW saved --no-progress", "rm NEW --force", "restore saved --no-progress")) {
            CommandRun run = cluster.runProgram(Lists.concat(cli, List.of(command.split(" ", -1))));
            assertThat(run.code()).as("%s", run).isZero();
        }
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private static String format(Duration time) {
        return String.format(Locale.ROOT, "%.2f s", time.toMillis() / 1000.0);
    }
}
