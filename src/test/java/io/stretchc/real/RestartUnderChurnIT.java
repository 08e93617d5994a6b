package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What applications remove during a rolling restart is not taken for harm, even from streams with one replica. */
final class RestartUnderChurnIT {
    private static final int FIRST_PORT = 30_100;

    @Test
    @Tag("long")
    void applicationsCauseNoAlarm(@TempDir Path home) throws Exception {
        restartUnderChurn(home, "2.15.4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15"})
    @Tag("long")
    void applicationsCauseNoAlarmOnOlderVersions(String version, @TempDir Path home) throws Exception {
        restartUnderChurn(home, version);
    }

    private static void restartUnderChurn(Path home, String version) throws Exception {
        ScheduledExecutorService applications = Executors.newScheduledThreadPool(16);
        try (var cluster = new EditedCluster(home, version, FIRST_PORT)) {
            var removals = new AtomicInteger();
            for (String server : EditedCluster.SERVERS) {
                for (Runnable application : createApplications(cluster, server, removals)) {
                    var unused = applications.scheduleWithFixedDelay(application, 0, 150, TimeUnit.MILLISECONDS);
                }
            }
            Map<String, List<ProcessHandle>> before = cluster.processes();
            cluster.plan("--restart");
            int removalsBefore = removals.get();

            CommandRun apply = cluster.apply();

            assertThat(apply.err()).doesNotContain("Not checked on");
            assertThat(removals.get()).isGreaterThan(removalsBefore);
            assertThat(cluster.findRestarted(before)).isEqualTo(EditedCluster.SERVERS);
            cluster.assertIntact();
        } finally {
            applications.shutdownNow();
        }
    }

    private static List<Runnable> createApplications(EditedCluster cluster, String server, AtomicInteger removals) {
        String placement = "\"placement\":{\"tags\":[\"unique:%s\"]}".formatted(server);
        String purged = "PURGED_" + server;
        String expiring = "EXPIRING_" + server;
        String queue = "QUEUE_" + server;
        cluster.createStream(purged, placement);
        cluster.createStream(expiring, placement + ",\"max_age\":500000000");
        cluster.createStream(queue, placement + ",\"retention\":\"workqueue\"");
        cluster.createConsumer(queue, "reader");
        var round = new AtomicInteger();
        return List.of(
                () -> {
                    if (cluster.api("STREAM.PURGE." + purged, "").has("success")) {
                        removals.incrementAndGet();
                    }
                    cluster.request(purged, "text");
                    cluster.request(expiring, "text");
                },
                () -> {
                    cluster.acknowledgeNext(queue);
                    cluster.request(queue, "job");
                },
                () -> {
                    int number = round.incrementAndGet();
                    cluster.tryToCreateStream("JOB_" + server + number, placement);
                    cluster.createConsumer(purged, "session" + number);
                    cluster.api("STREAM.DELETE.JOB_" + server + (number - 2), "");
                    cluster.api("CONSUMER.DELETE." + purged + ".session" + (number - 2), "");
                });
    }
}
