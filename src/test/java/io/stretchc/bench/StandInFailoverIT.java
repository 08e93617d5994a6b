package io.stretchc.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.Message;
import io.nats.client.Subscription;
import io.stretchc.release.Technique;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Loses a site while an application creates streams and consumers, and starts the stand-ins without a wait. In every other
 * run, the server with the last replicas stalls when the stand-ins get them. {@code -Dfailovers=20} makes more runs, and
 * {@code -Dfailovers.version} selects the version.
 */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
final class StandInFailoverIT {
    private static final System.Logger LOG = System.getLogger(StandInFailoverIT.class.getName());
    private static final String VERSION = System.getProperty("failovers.version", "2.14.11");
    private static final int FIRST_PORT = Integer.getInteger("failovers.port", 20_840);
    private static final Duration STALL = Duration.ofSeconds(14);
    private static final String PLAN = "\"$STRETCHC\" plan topology.yaml --lost us -o failover.yaml";
    private static final String APPLY = """
            id=$(sed -n 's/^id: "sha256:\\(.*\\)"/\\1/p' failover.yaml)
            exec "$STRETCHC" apply failover.yaml --approve "$id" --attest-lost us --reason test
            """;

    static IntStream runs() {
        return IntStream.range(Integer.getInteger("failovers.first", 0), Integer.getInteger("failovers", 1));
    }

    @ParameterizedTest
    @MethodSource("runs")
    void nothingThatASurvivorHadIsLost(int run, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        Path launcher = Path.of("stretchc").toAbsolutePath();
        try (var cluster =
                new FailoverCluster(directory.toRealPath(), launcher, FIRST_PORT, 2, Technique.STAND_INS, VERSION)) {
            if (run % 4 >= 2) {
                cluster.keepMetaLeader();
            }
            boolean staysYoung = run % 5 == 0;
            if (staysYoung) {
                cluster.postponeMetaSnapshots();
            }
            assertThat(cluster.start()).as("the cluster has formed").isTrue();
            cluster.createStreams();
            Connection application = cluster.connectToBystander("app");
            Connection system = cluster.connectToBystander("sys");
            createUntilLoss(cluster, application, run);
            List<JsonNode> survived = readHolder(system);
            assertThat(survived).hasSizeGreaterThan(2);

            assertThat(cluster.run("plan", "sh", "-c", PLAN).waitFor())
                    .as(read(directory, "plan.log"))
                    .isZero();
            assertThat(read(directory, "failover.yaml")).contains("young_groups_protected");
            if (staysYoung) {
                assertThat(read(directory, "failover.yaml")).contains("no_campaign_in");
            }
            if (run % 20 == 19) {
                awaitEndOfBans(cluster, directory);
            }
            Process apply = cluster.run("apply", "sh", "-c", APPLY);
            if (run % 2 == 0) {
                stallHolder(cluster, system, application, survived);
            }
            assertThat(apply.waitFor()).as(read(directory, "apply.log")).isZero();

            read(directory, "apply.log")
                    .lines()
                    .filter(line -> line.contains("Repairing"))
                    .forEach(line -> LOG.log(System.Logger.Level.INFO, line));
            assertThat(read(directory, "apply.log")).doesNotContain("persisted the assignment");
            for (JsonNode stream : survived) {
                assertIsComplete(application, stream);
            }
            assertThat(cluster.run("again", "sh", "-c", PLAN).waitFor()).isZero();
            // A creation that the loss has interrupted takes effect afterwards, so that stream may still have to move.
            assertThat(read(directory, "again.log"))
                    .doesNotContain("campaign")
                    .doesNotContain(survived.stream()
                            .map(stream -> "stream APP/" + stream.path("name").asText() + " ")
                            .toArray(String[]::new));
        }
    }

    /** An operator can take so long to approve that a new plan would have no bans. */
    private static void awaitEndOfBans(FailoverCluster cluster, Path directory) {
        await().atMost(Duration.ofMinutes(3))
                .pollInSameThread()
                .pollInterval(Duration.ofSeconds(5))
                .until(() -> cluster.run("later", "sh", "-c", PLAN.replace("failover.yaml", "later.yaml"))
                                        .waitFor()
                                == 0
                        && !read(directory, "later.yaml").contains("no_campaign_in"));
    }

    private static String read(Path directory, String file) throws IOException {
        return Files.readString(directory.resolve(file));
    }

    /** The last creation is a stream in some runs, and a consumer in others. In a third kind, the loss ends a burst. */
    private static void createUntilLoss(FailoverCluster cluster, Connection application, int run)
            throws InterruptedException {
        create(application, "first");
        consume(application, "first");
        if (run % 3 == 0) {
            create(application, "last");
        }
        ExecutorService threads = Executors.newFixedThreadPool(4);
        var created = new CountDownLatch(run % 3 == 2 ? 6 : 0);
        for (int number = 0; created.getCount() > 0 && number < 16; number++) {
            String name = "burst" + number;
            var unused = threads.submit(() -> {
                create(application, name);
                consume(application, name);
                created.countDown();
                return name;
            });
        }
        assertThat(created.await(1, TimeUnit.MINUTES)).isTrue();
        cluster.loseSite();
        threads.shutdownNow();
    }

    private static void create(Connection application, String stream) throws InterruptedException {
        FailoverCluster.request(application, "$JS.API.STREAM.CREATE." + stream, """
                {"name":"%s","num_replicas":3,"placement":{"tags":["ha:1"]}}""".formatted(stream));
        for (int count = 0; count < 5; count++) {
            FailoverCluster.request(application, stream, "before");
        }
    }

    private static void consume(Connection application, String stream) throws InterruptedException {
        FailoverCluster.request(application, "$JS.API.CONSUMER.CREATE." + stream + ".reader", """
                {"stream_name":"%s","config":{"durable_name":"reader","ack_policy":"none"}}""".formatted(stream));
        Subscription replies = application.subscribe(application.createInbox());
        for (int count = 0; count < 3; count++) {
            application.publish("$JS.API.CONSUMER.MSG.NEXT." + stream + ".reader", replies.getSubject(), null);
            replies.nextMessage(Duration.ofSeconds(2));
        }
    }

    private static List<JsonNode> readHolder(Connection system) throws InterruptedException {
        return FailoverCluster.request(system, "$SYS.REQ.SERVER.PING.JSZ", """
                        {"server_name":"emea_1","accounts":true,"streams":true,"consumer":true}""")
                .findPath("stream_detail")
                .valueStream()
                .toList();
    }

    /** Publishes meanwhile, because an empty leader does its harm with the first message that it accepts. */
    private static void stallHolder(
            FailoverCluster cluster, Connection system, Connection application, List<JsonNode> streams)
            throws IOException, InterruptedException {
        await("the meta group has a leader again, and a stand-in")
                .atMost(Duration.ofMinutes(2))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    Message reply = system.request(
                            "$SYS.REQ.SERVER.PING.JSZ",
                            "{\"server_name\":\"us_1\"}".getBytes(UTF_8),
                            Duration.ofMillis(50));
                    return reply != null && new String(reply.getData(), UTF_8).contains("\"leader\"");
                });
        cluster.signalHolder("STOP");
        try {
            await("the stall lasts").during(STALL).atMost(STALL.multipliedBy(2)).until(() -> {
                streams.forEach(
                        stream -> application.publish(stream.path("name").asText(), "after".getBytes(UTF_8)));
                return true;
            });
        } finally {
            cluster.signalHolder("CONT");
        }
    }

    private static void assertIsComplete(Connection application, JsonNode survived)
            throws IOException, JetStreamApiException {
        String name = survived.path("name").asText();
        JetStreamManagement management = application.jetStreamManagement();
        for (long sequence = 1; sequence <= survived.at("/state/last_seq").asLong(); sequence++) {
            assertThat(new String(management.getMessage(name, sequence).getData(), UTF_8))
                    .as("message %s of %s", sequence, name)
                    .isEqualTo("before");
        }
        for (JsonNode consumer : survived.path("consumer_detail")) {
            assertThat(management.getConsumerInfo(name, "reader").getDelivered().getStreamSequence())
                    .as("the position of the consumer of %s", name)
                    .isGreaterThanOrEqualTo(consumer.at("/delivered/stream_seq").asLong());
        }
    }
}
