package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The only server of a stream stalls just when its move is requested. The empty new peer must not be elected. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
final class StalledMoveIT {
    private static final int FIRST_PORT = 24_300;

    /** Every update of the stream passes through the test, which can so stall the server first. */
    private static final String DETOUR = """
            mappings: [{ subject: $JS.API.STREAM.UPDATE.ONE, to: held }, { subject: released, to: $JS.API.STREAM.UPDATE.ONE }]""";

    private static final List<String> RIGHT = List.of("n2", "n3", "n4");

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
            assertThat(cluster.findUnreadable("ONE", 2)).isEmpty();
            assertThat(cluster.awaitNext("ONE", "worker").metaData().streamSequence())
                    .isEqualTo(2);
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
                String planFile = cluster.lastPlanFile().toString();
                ProcessHandle.current()
                        .children()
                        .filter(child -> child.info().commandLine().orElse("").contains(planFile))
                        .forEach(ProcessHandle::destroy);
                await().until(() -> !hasNewPeer(cluster));
            } finally {
                signal("-CONT", holder);
            }

            assertThat(apply.get().toString()).contains("Apply interrupted");
            await().untilAsserted(() -> assertThat(cluster.peersOf("ONE")).hasSize(1));
            assertThat(cluster.findUnreadable("ONE", 2)).isEmpty();
        }
    }

    /** Returns the process that will stall. */
    private static long planStalledMove(FaultyCluster cluster, TestClient client) throws Exception {
        cluster.createStream("ONE", "num_replicas: 1, placement: { tags: ['unique:n1'] }");
        cluster.createConsumer("ONE", "worker", "max_deliver: 5");
        assertThat(cluster.publish("ONE", 10)).isTrue();
        assertThat(cluster.publish("ONE", 10)).isTrue();
        cluster.acknowledge(cluster.awaitNext("ONE", "worker"));
        cluster.declare("{ name: ONE, account: APP, subjects: [ONE], replicas: 1, placement: right }");
        cluster.moveMetaLeaderTo("n4");
        cluster.plan();
        long holder = cluster.processOf("n1").pid();
        stallAtFirstUpdate(client.connection(), holder);
        return holder;
    }

    private static void stallAtFirstUpdate(Connection connection, long pid) throws Exception {
        var isFirst = new AtomicBoolean(true);
        connection
                .createDispatcher(update -> {
                    if (isFirst.getAndSet(false)) {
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
