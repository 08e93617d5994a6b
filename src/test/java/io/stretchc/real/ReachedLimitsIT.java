package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertRefused;
import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stretchc.real.FaultyCluster.Shape;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Limits that are reached by clients, or by a restart. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
final class ReachedLimitsIT {
    private static final int FIRST_PORT = 20_990;

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.15.4"})
    void statusNamesTheLimitsOfClients(String version) throws Exception {
        var shape = new Shape(
                version,
                3,
                FIRST_PORT,
                "extra: { max_subscriptions: 40 }",
                "extra: { limits: { max_connections: 3, max_subscriptions: 30, max_payload: 2KB } }");
        try (var cluster = new FaultyCluster(shape, home);
                TestClient second = cluster.connect()) {
            cluster.createStream("LOG", "subjects: [log], num_replicas: 3");
            cluster.declare("");
            cluster.store("log", 1500);
            assertThat(cluster.query("status").unwrappedOut())
                    .as("the connection of status itself takes the last place")
                    .doesNotContain("rejects", "rejected", "unnoticed");

            cluster.declare("{ name: WORDY, account: APP, subjects: [wordy], replicas: 1, description: %s }"
                    .formatted("x".repeat(2048)));
            assertRefused(cluster.plan(), "`max_payload` of its account is 2048");

            cluster.declare("");
            cluster.withholdAccountCredentials();
            cluster.api("STREAM.UPDATE.LOG", "name: LOG, subjects: [log], num_replicas: 3, max_msg_size: 1000");
            IntStream.range(0, 30).forEach(i -> second.connection().subscribe("topic." + i));
            try (TestClient third = await().ignoreExceptions().until(cluster::connect, Objects::nonNull)) {
                third.connection().flush(Duration.ofSeconds(30));
                await().untilAsserted(() -> assertThat(cluster.query("status").unwrappedOut())
                        .contains(
                                "rejects new clients: it has 3, and `max_connections` is 3",
                                "that has 30, and `max_subscriptions` is 30",
                                "its `max_msg_size` is 1000"));
            }
        }
    }

    /** No plan can foresee that other programs fill the disks. This version derives its limit from the free space. */
    @Test
    @Tag("long")
    @EnabledOnOs(OS.LINUX)
    void aRollingRestartStopsAtTheFirstServerThatComesBackFull() throws Exception {
        assumeTrue(
                new ProcessBuilder("unshare", "-rm", "true").start().waitFor() == 0,
                "mount namespaces are not allowed");
        List<String> servers = List.of("n1", "n2", "n3");
        try (var cluster = new FaultyCluster(new Shape("2.12.15", 3, FIRST_PORT), home)) {
            cluster.createStream("SCANS", "subjects: [scans], num_replicas: 3");
            IntStream.range(0, 20).forEach(i -> cluster.store("scans", 100_000));
            cluster.awaitCurrent("SCANS");
            cluster.declareRestartsOnFullDisks();
            assertSucceeds(cluster.plan("--restart"));
            String first = cluster.lastPlan().steps().stream()
                    .flatMap(step -> step.action().restartedServers().stream())
                    .findFirst()
                    .orElseThrow()
                    .text();
            Map<String, ProcessHandle> processes =
                    servers.stream().collect(Collectors.toMap(server -> server, cluster::processOf));

            CommandRun stopped = cluster.applyLastPlan();

            assertThat(stopped.code()).as("%s", stopped).isEqualTo(5);
            assertThat(stopped.err().replaceAll("\\s+", " "))
                    .contains("`" + first + "` is not usable after its restart", "file storage is full");
            assertThat(servers)
                    .filteredOn(server ->
                            !Objects.requireNonNull(processes.get(server)).isAlive())
                    .containsExactly(first);
            await().until(() -> cluster.publish("scans", 1));
        }
    }
}
