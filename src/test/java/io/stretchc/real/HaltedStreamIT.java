package io.stretchc.real;

import static io.stretchc.real.StreamCluster.assertRefused;
import static io.stretchc.real.StreamCluster.assertSucceeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Message;
import io.nats.client.impl.Headers;
import io.stretchc.real.FaultyCluster.Shape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Streams whose replicas stop at the {@code Nats-Expected-Last-Msg-Id} of a message, and the advice for each. */
@DisabledOnOs(OS.WINDOWS)
final class HaltedStreamIT {

    private static final Shape SHAPE = new Shape("2.15.4", 3, 21_730);
    private static final String EXPECTED_ID = "Nats-Expected-Last-Msg-Id";
    private static final String MESSAGES = "jetstream/APP/streams/EVENTS/msgs";
    private static final Pattern RAFT_LOG = Pattern.compile("`jetstream/\\*/(_js_/[^`]+)`");

    @TempDir
    Path home;

    @Test
    @Tag("long")
    void otherWorkGoesOnThroughARollingRestart() throws Exception {
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            fill(cluster, "storage: file");
            haltWhileOneFollowerIsDown(cluster);

            cluster.declare("{ name: OTHER, account: APP, subjects: [other], replicas: 3 }");
            assertSucceeds(cluster.plan("--restart"));
            assertThat(applyLastPlan(cluster)).contains("`EVENTS`", EXPECTED_ID);
            cluster.store("other", 1);
            assertThat(cluster.query("status").unwrappedOut())
                    .contains(EXPECTED_ID)
                    .doesNotContain("disk");
            assertThat(refusalOf(cluster)).contains("in this order");
        }
    }

    /**
     * No halted server restarts before the advice. One whose log does not show that the rejected entry was committed would
     * win an election, and give {@code n3} the missing message before both halt.
     */
    @Test
    @Tag("slow")
    void aStreamThatHaltsAfterPlanningDoesNotFailThePlanAndTheAdviceRevivesIt() throws Exception {
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            fill(cluster, "storage: file");
            cluster.declare("{ name: OTHER, account: APP, subjects: [other], replicas: 3 }");
            assertSucceeds(cluster.plan());
            haltWhileOneFollowerIsDown(cluster);
            long lastSequence =
                    cluster.replicaState("n1", "EVENTS").path("last_seq").asLong();

            assertThat(applyLastPlan(cluster)).contains("EVENTS`", EXPECTED_ID);
            cluster.store("other", 1);

            assertThat(cluster.replicaState("n3", "EVENTS").path("last_seq").asLong())
                    .isLessThan(lastSequence);
            String advice = refusalOf(cluster);
            assertThat(advice).contains("`n3`, `n1`, `n2` in this order", "`n3` lacks", MESSAGES, "from `n1`");
            cluster.restartAfter("n3", () -> {
                moveRaftLogOut(cluster, "n3", advice);
                moveOut(cluster, "n3", MESSAGES);
                copyMessages(cluster, "n1", "n3");
            });
            for (String server : List.of("n1", "n2")) {
                cluster.restartAfter(server, () -> moveRaftLogOut(cluster, server, advice));
            }

            await().until(() -> cluster.publish("events", 1));
            assertThat(cluster.findUnreadable("EVENTS", lastSequence + 1)).isEmpty();
            assertThat(cluster.awaitNext("EVENTS", "worker").metaData().streamSequence())
                    .isEqualTo(2);
            assertSucceeds(cluster.query("verify"));
        }
    }

    @Test
    @Tag("long")
    void aFailoverWithoutAMetaLeaderRecoversTheOtherStreamsAndSavesTheHaltedOne() throws Exception {
        failOverBesideHaltedStream("2.15.4");
    }

    @Test
    @Tag("long")
    @Tag("failover")
    void emptyStandInsElectNoLeaderBesideAHaltedSurvivor() throws Exception {
        failOverBesideHaltedStream("2.14.11");
    }

    private void failOverBesideHaltedStream(String version) throws Exception {
        String other = "  - { name: bar, account: acc1, subjects: [bar], replicas: 3, placement: ha1 }\n";
        try (var lab = SiteLossLab.up(
                        home, 23_100, version, text -> text.replace("\nstreams:\n", "\nstreams:\n" + other));
                var client = TestClient.connect(LabEnv.parse(
                                lab.runOk("lab", "env", "--account", "acc1").out())
                        .options())) {
            client.connection()
                    .request("foo.a", new Headers().add(EXPECTED_ID, "wrong"), new byte[1], Duration.ofSeconds(5));
            await().until(() -> lab.run("status", lab.topology()).unwrappedOut().contains("on `emea_1` has stopped"));
            lab.runOk("lab", "kill", "us");
            await().until(() -> !lab.observe().at("/meta/now/leader").isTextual());
            lab.runOk("plan", lab.topology(), "--lost", "us", "-o", lab.plan().toString());

            CommandRun run = lab.apply();

            assertThat(run.code()).as(run.toString()).isEqualTo(3);
            assertThat(run.err().replaceAll("\\s+", " "))
                    .contains("Backed up the store of server `emea_1`", "because stream `acc1/foo` has halted");
            assertThat(lab.readJournal().last().path("broken"))
                    .singleElement()
                    .asString()
                    .contains("acc1/foo", EXPECTED_ID);
            await().ignoreExceptions()
                    .until(() -> client.connection()
                                    .jetStream()
                                    .publish("bar", new byte[1])
                                    .getSeqno()
                            > 0);
            assertThat(lab.lastSequences()).contains(lab.messages());
            assertThat(lab.run("status", lab.topology()).unwrappedOut())
                    .contains("1 of 2 streams rejects writes", "in this order");
        }
    }

    @Test
    @Tag("long")
    @Tag("failover")
    void consumersReadAHaltedMemoryStreamBeforeItIsCreatedAgain() throws Exception {
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            fill(cluster, "storage: memory");
            halt(cluster, "n1", "n2", "n3");

            assertThat(refusalOf(cluster)).contains("Do not restart", "nats stream rm EVENTS");
            for (int sequence = 2; sequence <= 5; sequence++) {
                Message message = cluster.awaitNext("EVENTS", "worker");
                assertThat(message.metaData().streamSequence()).isEqualTo(sequence);
                cluster.acknowledge(message);
            }
            cluster.api("STREAM.DELETE.EVENTS", "");
            cluster.createStream("EVENTS", "subjects: [events], num_replicas: 3, storage: memory");

            cluster.store("events", 1);
        }
    }

    /** A follower that restarts takes the last ID from its last message, so it has none once that is deleted. */
    @Test
    @Tag("long")
    @Tag("failover")
    void aFollowerThatRejectsACorrectIdAtEveryStartIsRebuilt() throws Exception {
        try (var cluster = new FaultyCluster(SHAPE, home)) {
            fill(cluster, "storage: file");
            assertThat(cluster.publishWithHeader("events", "Nats-Msg-Id", "last")
                            .path("seq")
                            .asLong())
                    .isEqualTo(6);
            cluster.api("STREAM.MSG.DELETE.EVENTS", "seq: 6, no_erase: true");
            await().until(() -> cluster.replicaState("n3", "EVENTS")
                                    .path("last_seq")
                                    .asLong()
                            == 6
                    && cluster.replicaState("n3", "EVENTS").path("messages").asLong() == 5);
            cluster.restartAfter("n3", () -> {});
            cluster.awaitCurrent("EVENTS");
            assertThat(cluster.publishWithHeader("events", EXPECTED_ID, "last")
                            .path("seq")
                            .asLong())
                    .isEqualTo(7);
            awaitWriteError(cluster, "n3");

            assertSucceeds(cluster.plan());
            String advice = cluster.applyLastPlan().err().replaceAll("\\s+", " ");
            assertThat(advice).contains("at every start", MESSAGES);
            cluster.restartAfter("n3", () -> {
                moveRaftLogOut(cluster, "n3", advice);
                moveOut(cluster, "n3", MESSAGES);
            });

            assertThat(cluster.findUnreadable("EVENTS", 7)).containsExactly(6L);
        }
    }

    /** Creates the stream with five messages, of which its consumer has acknowledged one. */
    private static void fill(FaultyCluster cluster, String settings) {
        cluster.createStream("EVENTS", "subjects: [events], num_replicas: 3, " + settings);
        cluster.createConsumer("EVENTS", "worker", "");
        IntStream.range(0, 5).forEach(i -> cluster.store("events", 1));
        cluster.acknowledge(cluster.awaitNext("EVENTS", "worker"));
        cluster.makeLeader("EVENTS", "n1");
    }

    private static void haltWhileOneFollowerIsDown(FaultyCluster cluster) throws IOException {
        cluster.moveMetaLeaderTo("n1");
        cluster.restartAfter("n3", () -> {
            await().until(() -> cluster.publish("events", 1));
            halt(cluster, "n1", "n2");
        });
    }

    private static void halt(FaultyCluster cluster, String... servers) {
        assertThat(cluster.publishWithHeader("events", EXPECTED_ID, "wrong")
                        .at("/error/err_code")
                        .asInt())
                .isEqualTo(10_070);
        Stream.of(servers).forEach(server -> awaitWriteError(cluster, server));
    }

    private static void awaitWriteError(FaultyCluster cluster, String server) {
        await().until(() ->
                cluster.askServer(server, "HEALTHZ", "{}").toString().contains("write error"));
    }

    private static String applyLastPlan(FaultyCluster cluster) throws IOException, InterruptedException {
        CommandRun run = cluster.applyLastPlan();
        assertSucceeds(run);
        return run.err().replaceAll("\\s+", " ");
    }

    private static String refusalOf(FaultyCluster cluster) {
        CommandRun run = cluster.plan();
        assertRefused(run, EXPECTED_ID);
        return run.err().replaceAll("\\s+", " ");
    }

    private void moveRaftLogOut(FaultyCluster cluster, String server, String advice) throws IOException {
        Matcher log = RAFT_LOG.matcher(advice);
        assertThat(log.find()).as(advice).isTrue();
        moveOut(cluster, server, "jetstream/SYS/" + log.group(1));
    }

    private void moveOut(FaultyCluster cluster, String server, String path) throws IOException {
        Files.move(
                cluster.storeOf(server).resolve(path),
                Files.createTempDirectory(home, server).resolve("moved"));
    }

    private static void copyMessages(FaultyCluster cluster, String source, String target) throws IOException {
        Path directory = Files.createDirectory(cluster.storeOf(target).resolve(MESSAGES));
        try (Stream<Path> files = Files.list(cluster.storeOf(source).resolve(MESSAGES))) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(file.getFileName()));
            }
        }
    }
}
