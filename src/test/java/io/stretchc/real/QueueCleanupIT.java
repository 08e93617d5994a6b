package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Message;
import io.stretchc.cluster.status.checks.InterestCleanup;
import io.stretchc.drill.codec.CommandOutput;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The leader of a consumer asks the leader of its work queue to remove an acknowledged message. If there is none, it asks
 * again when its own server becomes that leader, or else at the periodic cleanup.
 */
@Tag("long")
final class QueueCleanupIT {
    private static final FaultyCluster.Shape SHAPE = new FaultyCluster.Shape("2.12.15", 4, 23_920);
    private static final String QUEUE_INFO = "STREAM.INFO.JOBS";
    private static final String CONSUMER_INFO = "CONSUMER.INFO.JOBS.worker";

    @Test
    void messageAcknowledgedWithoutALeaderFailsVerifyUntilTheCleanup(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            cluster.createStream(
                    "JOBS", "subjects: [jobs], retention: workqueue, num_replicas: 3, placement: { tags: [left] }");
            cluster.createConsumer("JOBS", "worker", "max_deliver: 5");
            // The election decides whether the message stays.
            await().atMost(Duration.ofMinutes(3)).pollInSameThread().until(() -> {
                acknowledgeWithoutQueueLeader(cluster);
                return !awaitLeader(cluster, QUEUE_INFO).equals(awaitLeader(cluster, CONSUMER_INFO))
                        && countMessages(cluster) > 0;
            });

            assertThat(CommandOutput.readViolations(verify(cluster)).orElseThrow())
                    .containsKey("IV410");

            await().atMost(InterestCleanup.LONGEST_WAIT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> countMessages(cluster) == 0);
            assertThat(CommandOutput.holds(verify(cluster), "IV410")).isTrue();
        }
    }

    private static void acknowledgeWithoutQueueLeader(FaultyCluster cluster) throws Exception {
        String queueLeader = separateLeaders(cluster);
        cluster.store("jobs", 10);
        Message job = await().until(() -> cluster.next("JOBS", "worker"), Optional::isPresent)
                .orElseThrow();

        cluster.kill(queueLeader);
        // The first client may have been connected to that server.
        try (TestClient worker = cluster.connect()) {
            byte[] acknowledgement = "+ACK".getBytes(StandardCharsets.UTF_8);
            assertThat(worker.connection().request(job.getReplyTo(), acknowledgement, Duration.ofSeconds(5)))
                    .isNotNull();
        }
        cluster.start(queueLeader);
        cluster.awaitCurrent("JOBS");
    }

    /** Returns the leader of the queue, once its consumer has another one. */
    private static String separateLeaders(FaultyCluster cluster) {
        String queueLeader = awaitLeader(cluster, QUEUE_INFO);
        while (awaitLeader(cluster, CONSUMER_INFO).equals(queueLeader)) {
            cluster.api("CONSUMER.LEADER.STEPDOWN.JOBS.worker", "");
        }
        return queueLeader;
    }

    private static String awaitLeader(FaultyCluster cluster, String request) {
        return await().ignoreExceptions()
                .until(() -> cluster.api(request, "").at("/cluster/leader").asText(), name -> !name.isEmpty());
    }

    private static long countMessages(FaultyCluster cluster) {
        return cluster.api(QUEUE_INFO, "").at("/state/messages").asLong(-1);
    }

    private static String verify(FaultyCluster cluster) throws Exception {
        return cluster.query("verify", "--format", "json").out();
    }
}
