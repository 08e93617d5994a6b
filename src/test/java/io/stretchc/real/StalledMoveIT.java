package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import io.nats.client.Message;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The only server of a stream stalls just when its move or scale-up is requested. The empty new peer must not be elected. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
final class StalledMoveIT {
    private static final int FIRST_PORT = 24_300;

    /** Every update of the stream passes through the test, which can so stall the server first. */
    private static final String DETOUR = """
            mappings: [{ subject: $JS.API.STREAM.UPDATE.ONE, to: held }, { subject: released, to: $JS.API.STREAM.UPDATE.ONE }]""";

    private static final List<String> RIGHT = List.of("n2", "n3", "n4");

    private static final String UNPLACED = """
            {"name": "ONE", "subjects": ["ONE"], "num_replicas": 1}""";

    enum Stall {
        BEFORE_REQUEST,
        AFTER_RESPONSE
    }

    /** Apply knows only the address of the server that stalls. */
    @Test
    void theMoveIsCancelledAndMadeAgain(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape("2.12.15", 4, FIRST_PORT, "", DETOUR), home);
                TestClient client = cluster.connectTo("n4")) {
            long holder = planStalledMove(cluster, client);

            var apply =
                    new FutureTask<>(() -> cluster.applyLastPlan("--server", "nats://127.0.0.1:" + (FIRST_PORT + 1)));
            new Thread(apply).start();
            try {
                await().pollInterval(Duration.ofMillis(50)).until(() -> hasNewPeer(cluster));
                await().until(() -> !hasNewPeer(cluster));
            } finally {
                signal("-CONT", holder);
            }

            CommandRun applied = apply.get();
            assertThat(applied.code()).as("%s", applied).isZero();
            assertThat(cluster.peersOf("ONE")).hasSize(1).isSubsetOf(RIGHT);
            assertHasItsData(cluster);
            assertThat(findSafetyCopies(home)).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void anInterruptedApplyStillCancelsTheMove(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape("2.12.15", 4, FIRST_PORT, "", DETOUR), home);
                TestClient client = cluster.connectTo("n4")) {
            long holder = planStalledMove(cluster, client);

            var apply = new FutureTask<>(() -> cluster.applyLastPlan());
            new Thread(apply).start();
            try {
                await().pollInterval(Duration.ofMillis(50)).until(() -> hasNewPeer(cluster));
                findApply(cluster).forEach(ProcessHandle::destroy);
                await().until(() -> !hasNewPeer(cluster));
            } finally {
                signal("-CONT", holder);
            }

            assertThat(apply.get().toString()).contains("Apply interrupted");
            await().untilAsserted(() -> assertThat(cluster.peersOf("ONE")).hasSize(1));
            assertThat(cluster.findUnreadable("ONE", 2)).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void theScaleUpIsUndoneAndMadeAgain(@TempDir Path home) throws Exception {
        stallScaleUp("2.11.17", Stall.BEFORE_REQUEST, "n4", home);
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"2.10.27, BEFORE_REQUEST, n4", "2.10.27, AFTER_RESPONSE, n4", "2.11.17, AFTER_RESPONSE, n1"})
    void theScaleUpIsUndoneWheneverTheServerStalls(String version, Stall stall, String metaLeader, @TempDir Path home)
            throws Exception {
        stallScaleUp(version, stall, metaLeader, home);
    }

    private static void stallScaleUp(String version, Stall stall, String metaLeader, Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape(version, 4, FIRST_PORT, "", DETOUR), home);
                TestClient client = cluster.connectTo("n4")) {
            fillStream(cluster);
            client.connection().request("released", UNPLACED.getBytes(UTF_8), Duration.ofSeconds(5));
            cluster.moveMetaLeaderTo(metaLeader);
            long holder = planStalled(cluster, client, "replicas: 3", stall);

            var apply = new FutureTask<>(() -> cluster.applyLastPlan());
            new Thread(apply).start();
            try {
                await().pollInterval(Duration.ofMillis(50)).until(() -> hasNewPeer(cluster));
                await().until(() -> !hasNewPeer(cluster));
            } finally {
                signal("-CONT", holder);
            }

            CommandRun applied = apply.get();
            assertThat(applied.code()).as("%s", applied).isZero();
            assertThat(cluster.peersOf("ONE")).hasSize(3);
            assertHasItsData(cluster);
            assertThat(findSafetyCopies(home)).isEmpty();
        }
    }

    /** Whether the empty peer wins its election is a matter of chance, so the test empties the stream itself. */
    @Test
    @Tag("long")
    void aStreamThatIsEmptiedAfterApplyWasKilledIsReportedAndRestored(@TempDir Path home) throws Exception {
        try (var cluster = new FaultyCluster(new FaultyCluster.Shape("2.12.15", 4, FIRST_PORT, "", DETOUR), home);
                TestClient client = cluster.connectTo("n4")) {
            fillStream(cluster);
            cluster.declare("{ name: ONE, account: APP, subjects: [ONE], replicas: 1, placement: right }");
            cluster.plan();
            assertThat(cluster.lastPlan().needsApprovalById()).isFalse();
            client.connection()
                    .createDispatcher(update -> findApply(cluster).forEach(ProcessHandle::destroyForcibly))
                    .subscribe("held");
            client.connection().flush(Duration.ofSeconds(5));
            assertThat(cluster.applyLastPlan().code()).isNotZero();

            cluster.restartAfter(
                    "n1", () -> AtomicFile.delete(cluster.storeOf("n1").resolve("jetstream/APP/streams/ONE")));
            await().until(() -> cluster.groupOf("ONE").path("leader").asText().equals("n1"));
            for (int message = 0; message < 3; message++) {
                cluster.store("ONE", 10);
            }

            Path copy = findSafetyCopies(home).get(0).resolve("backup");
            assertThat(List.of(cluster.applyLastPlan(), cluster.query("verify"), cluster.plan()))
                    .allSatisfy(run -> {
                        assertThat(run.code()).as("%s", run).isNotZero();
                        assertThat(run.toString()).contains("restore-stream", copy.toString());
                    });
            cluster.api("STREAM.DELETE.ONE", "");
            CommandRun restored = cluster.stretchc(
                    "restore-stream",
                    copy.toString(),
                    "--topology",
                    home.resolve("t.yaml").toString());
            assertThat(restored.code()).as("%s", restored).isZero();
            assertHasItsData(cluster);
            assertThat(cluster.plan().toString()).doesNotContain("restore-stream");
        }
    }

    private static void assertHasItsData(FaultyCluster cluster) {
        assertThat(cluster.findUnreadable("ONE", 2)).isEmpty();
        assertThat(cluster.awaitNext("ONE", "worker").metaData().streamSequence())
                .isEqualTo(2);
    }

    private static List<Path> findSafetyCopies(Path home) {
        return Directories.list(home.resolve("state/safety-copies")).stream()
                .flatMap(ofCluster -> Directories.list(ofCluster).stream())
                .toList();
    }

    private static Stream<ProcessHandle> findApply(FaultyCluster cluster) {
        String planFile = cluster.lastPlanFile().toString();
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains(planFile));
    }

    private static long planStalledMove(FaultyCluster cluster, TestClient client) throws Exception {
        fillStream(cluster);
        cluster.moveMetaLeaderTo("n4");
        return planStalled(cluster, client, "replicas: 1, placement: right", Stall.BEFORE_REQUEST);
    }

    private static void fillStream(FaultyCluster cluster) {
        cluster.createStream("ONE", "num_replicas: 1, placement: { tags: ['unique:n1'] }");
        cluster.createConsumer("ONE", "worker", "max_deliver: 5");
        cluster.store("ONE", 10);
        cluster.store("ONE", 10);
        cluster.acknowledge(cluster.awaitNext("ONE", "worker"));
    }

    /** Returns the process that will stall. */
    private static long planStalled(FaultyCluster cluster, TestClient client, String goal, Stall stall)
            throws Exception {
        cluster.declare("{ name: ONE, account: APP, subjects: [ONE], " + goal + " }");
        cluster.plan();
        long holder = cluster.processOf("n1").pid();
        stallAtFirstUpdate(client.connection(), holder, stall);
        return holder;
    }

    private static void stallAtFirstUpdate(Connection connection, long pid, Stall stall) throws Exception {
        var isFirst = new AtomicBoolean(true);
        connection
                .createDispatcher(update -> {
                    boolean stalls = isFirst.getAndSet(false);
                    if (stalls && stall == Stall.AFTER_RESPONSE) {
                        Message response = connection.request("released", update.getData(), Duration.ofSeconds(5));
                        signal("-STOP", pid);
                        connection.publish(update.getReplyTo(), response.getData());
                        return;
                    }
                    if (stalls) {
                        signal("-STOP", pid);
                    }
                    connection.publish("released", update.getReplyTo(), update.getData());
                })
                .subscribe("held");
        connection.flush(Duration.ofSeconds(5));
    }

    private static boolean hasNewPeer(FaultyCluster cluster) {
        return RIGHT.stream()
                .map(server -> cluster.storeOf(server).resolve("jetstream/APP/streams/ONE"))
                .anyMatch(Files::exists);
    }

    private static void signal(String signal, long pid) throws InterruptedException {
        try {
            assertThat(new ProcessBuilder("kill", signal, String.valueOf(pid))
                            .start()
                            .waitFor())
                    .isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
