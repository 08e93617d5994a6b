package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertRefused;
import static io.stretchc.real.StreamCluster.assertSucceeds;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Message;
import io.stretchc.real.FaultyCluster.Shape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A server stops with purges pending, and skips them. Clients must not read the purged messages from any replica. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
final class MissedPurgesIT {
    private static final int FIRST_PORT = 21_950;
    private static final String STREAM = "FILES";
    private static final String VICTIM = "n3";
    private static final int SUBJECTS = 1000;

    /** Only a restart at which the server has skipped a purge proves something, and that is a race. */
    private static final int MAX_RESTARTS = 20;

    @TempDir
    Path home;

    @Test
    @Tag("long")
    void aLeaderThatMissedPurgesIsSavedAndRebuilt() throws Exception {
        try (var cluster = startCluster("deny_delete: true")) {
            makeVictimStale(cluster);
            cluster.makeLeader(STREAM, VICTIM);

            assertSucceeds(cluster.plan());
            CommandRun unreviewed =
                    cluster.stretchc("apply", cluster.lastPlanFile().toString(), "--yes");
            assertThat(unreviewed.code()).as("%s", unreviewed).isEqualTo(4);
            assertSucceeds(cluster.applyLastPlan());

            assertOnlyKeptMessagesAreReadable(cluster);
            assertThat(findSavedBlocks(cluster)).isNotEmpty();
        }
    }

    @Test
    void aRestartByApplyLosesNoPurge() throws Exception {
        try (var cluster = startCluster("deny_delete: true");
                TestClient client = cluster.connectTo("n1")) {
            cluster.declareStopsByTest();
            Path stopping = home.resolve(VICTIM + ".stopping");
            boolean hasRepeatedPurges = false;
            for (int restart = 0; restart < MAX_RESTARTS && !hasRepeatedPurges; restart++) {
                fill(cluster, client);
                assertSucceeds(cluster.plan("--restart", "--target", VICTIM));
                var apply = new FutureTask<>(cluster::applyLastPlan);
                new Thread(apply).start();
                await().until(() -> Files.exists(stopping) || apply.isDone());
                stopWithPurgesPending(cluster, client);
                Files.delete(stopping);

                assertSucceeds(apply.get());
                assertThat(isVictimStale(cluster)).as("%s", apply.get()).isFalse();
                hasRepeatedPurges = Files.readString(Path.of(cluster.lastPlanFile() + ".journal.jsonl"))
                        .contains("\"repeat_deletions\"");
            }

            assertThat(hasRepeatedPurges).isTrue();
            assertOnlyKeptMessagesAreReadable(cluster);
        }
    }

    @Test
    @Tag("long")
    void aResumedRunHealsTheServerThatTheInterruptedOneRestarted() throws Exception {
        try (var cluster = startCluster("deny_delete: false")) {
            interruptRestartThatMissesPurges(cluster);

            assertSucceeds(cluster.applyLastPlan());

            assertOnlyKeptMessagesAreReadable(cluster);
        }
    }

    @Test
    @Tag("long")
    void aRunWithoutCredentialsStopsAtTheStaleServer() throws Exception {
        try (var cluster = startCluster("deny_delete: false")) {
            cluster.withholdAccountCredentials();
            interruptRestartThatMissesPurges(cluster);
            assertThat(cluster.lastPlan().warnings()).anyMatch(warning -> warning.contains("cannot repeat"));

            CommandRun resumed = cluster.applyLastPlan();

            assertThat(resumed.code()).as("%s", resumed).isNotZero();
            assertThat(resumed.err().replaceAll("\\s+", " "))
                    .contains("could read deleted messages", "Create a new plan");
            assertRefused(cluster.plan("--restart", "--target", "n1"), "Repair the stream first");
            assertSucceeds(cluster.plan());
        }
    }

    /** Kills an {@code apply} while it stops the victim, which is stale and running afterwards. */
    private void interruptRestartThatMissesPurges(FaultyCluster cluster) throws Exception {
        cluster.declareStopsByTest();
        Path stopping = home.resolve(VICTIM + ".stopping");
        assertSucceeds(cluster.plan("--restart", "--target", VICTIM));
        var apply = new FutureTask<>(cluster::applyLastPlan);
        new Thread(apply).start();
        await().until(() -> Files.exists(stopping) || apply.isDone());
        ProcessHandle.current()
                .children()
                .filter(child -> child.info()
                        .commandLine()
                        .orElse("")
                        .contains(cluster.lastPlanFile().toString()))
                .forEach(ProcessHandle::destroyForcibly);
        assertThat(apply.get().code()).isNotZero();
        Files.delete(stopping);
        // The resumed run must not stop the server again.
        Files.writeString(home.resolve("stop.sh"), "exit 1\n");
        makeVictimStale(cluster);
    }

    private static void makeVictimStale(FaultyCluster cluster) throws Exception {
        try (TestClient client = cluster.connectTo("n1")) {
            for (int restart = 0; restart < MAX_RESTARTS && !isVictimStale(cluster); restart++) {
                fill(cluster, client);
                stopWithPurgesPending(cluster, client);
                cluster.start(VICTIM);
                awaitAllApplied(cluster);
            }
        }
        assertThat(isVictimStale(cluster)).isTrue();
    }

    private FaultyCluster startCluster(String setting) throws IOException {
        var cluster = new FaultyCluster(new Shape("2.15.4", 3, FIRST_PORT), home);
        cluster.declare("{ name: FILES, account: APP, subjects: [\"files.>\"], replicas: 3, " + setting + " }");
        cluster.createStream(STREAM, "subjects: [files.>], num_replicas: 3, " + setting);
        // With a message before them, the purged ones are gaps, as in a bucket.
        cluster.store("files.kept", 10);
        return cluster;
    }

    private static void fill(FaultyCluster cluster, TestClient client) {
        cluster.makeLeader(STREAM, "n1");
        cluster.moveMetaLeaderTo("n1");
        requestForEachSubject(client, number -> "files.purged." + number, number -> "secret");
        awaitAllApplied(cluster);
    }

    /** The paused server receives all purges at once, together with the signal to stop. */
    private static void stopWithPurgesPending(FaultyCluster cluster, TestClient client) throws Exception {
        ProcessHandle victim = cluster.processOf(VICTIM);
        signal(victim, "kill -STOP $0");
        requestForEachSubject(
                client,
                number -> "$JS.API.STREAM.PURGE." + STREAM,
                number -> "{\"filter\":\"files.purged.%d\"}".formatted(number));
        signal(victim, "kill -CONT $0; sleep 0.0$(($$ % 5 + 1)); kill -TERM $0");
        victim.onExit().join();
    }

    private static void signal(ProcessHandle process, String script) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", script, String.valueOf(process.pid()))
                        .start()
                        .waitFor())
                .isZero();
    }

    private static void requestForEachSubject(
            TestClient client, IntFunction<String> subject, IntFunction<String> payload) {
        List<CompletableFuture<Message>> replies = IntStream.range(0, SUBJECTS)
                .mapToObj(number -> client.connection()
                        .requestWithTimeout(
                                subject.apply(number), payload.apply(number).getBytes(UTF_8), ApiClient.TIMEOUT))
                .toList();
        assertThat(replies)
                .noneMatch(reply -> SystemView.parseJson(new String(reply.join().getData(), UTF_8))
                        .has("error"));
    }

    /** A replica that has the last message has applied everything before it. */
    private static void awaitAllApplied(FaultyCluster cluster) {
        await().until(() -> cluster.publish("files.kept", 10));
        JsonNode last = cluster.api("STREAM.INFO." + STREAM, "").at("/state/last_seq");
        await().until(() ->
                cluster.replicaState(VICTIM, STREAM).path("last_seq").equals(last));
    }

    private static boolean isVictimStale(FaultyCluster cluster) {
        return cluster.replicaState(VICTIM, STREAM).path("num_subjects").asInt() > 1;
    }

    private static void assertOnlyKeptMessagesAreReadable(FaultyCluster cluster) {
        for (String peer : cluster.peersOf(STREAM)) {
            cluster.makeLeader(STREAM, peer);
            JsonNode subjects = cluster.api("STREAM.INFO." + STREAM, "subjects_filter: \">\"")
                    .at("/state/subjects");
            assertThat(subjects.fieldNames()).toIterable().as(peer).containsExactly("files.kept");
        }
    }

    private List<Path> findSavedBlocks(FaultyCluster cluster) throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            return files.filter(file -> file.toString().endsWith(".blk"))
                    .filter(file -> !file.startsWith(cluster.storeOf(VICTIM).resolve("jetstream")))
                    .filter(file -> home.relativize(file).toString().matches(".*" + VICTIM + ".*/" + STREAM + "/.*"))
                    .toList();
        }
    }
}
