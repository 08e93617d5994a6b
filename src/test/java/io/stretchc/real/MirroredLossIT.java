package io.stretchc.real;

import static io.stretchc.real.MirroredPair.EAST;
import static io.stretchc.real.MirroredPair.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import io.nats.client.JetStreamManagement;
import io.nats.client.PublishOptions;
import io.nats.client.api.ClusterInfo;
import io.nats.client.api.ObjectInfo;
import io.nats.client.api.ObjectMeta;
import io.nats.client.api.Replica;
import io.nats.client.api.StreamState;
import io.stretchc.application.session.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mirror has messages that its origin lacks: lost ones, which must stay, and removed ones, which must not. */
@Tag("mirrored")
final class MirroredLossIT {
    private static final String VERSION = System.getProperty("mirrored.version", "2.15.4");
    private static final int FIRST_PORT = 25340;
    private static final int MESSAGES = 80;
    private static final List<String> WITH_LIMITS = List.of("FULL", "HISTORY", "OBJ_DOCS");

    @TempDir
    private Path home = Path.of("");

    @Test
    void mirrorKeepsLostMessagesUntilTheyAreConfirmedAndDropsRemovedOnes() throws Exception {
        try (var pair = new MirroredPair(home, VERSION, 1, FIRST_PORT, """
                - { name: LEDGER, account: APP, subjects: [ledger], max_bytes: 100KB }
                - { name: FULL, account: APP, subjects: [full], max_bytes: 10KB }
                - { name: HISTORY, account: APP, subjects: [history], max_msgs_per_subject: 2 }
                - { object: DOCS, account: APP }
                """)) {
            pair.deploy();
            Connection west = pair.connect(WEST);
            write(pair.connect(EAST), west);
            pair.kill(EAST);
            Path blocks = home.resolve("data/east_1/jetstream/APP/streams/LEDGER/msgs");
            Files.delete(blocks.resolve("1.blk"));
            Files.deleteIfExists(blocks.resolve("index.db"));
            pair.boot(EAST);
            Connection east = pair.connect(EAST);
            assertThat(stateOf(east, "LEDGER").getMsgCount()).isLessThan(MESSAGES);

            CommandRun first = pair.run("checkpoint");
            east.jetStreamManagement().deleteMessage("LEDGER", MESSAGES - 1);
            CommandRun second = pair.run("checkpoint");

            assertThat(List.of(first.code(), second.code())).containsOnly(ExitCode.REFUSED.number());
            assertThat(stateOf(west, "LEDGER").getMsgCount()).isEqualTo(MESSAGES - 1);
            for (String stream : WITH_LIMITS) {
                assertThat(stateOf(west, stream).getMsgCount())
                        .as("%s after %s", stream, first)
                        .isEqualTo(stateOf(east, stream).getMsgCount());
            }
            assertThat(pair.run("status").out()).contains("CRITICAL", "--confirm-deleted APP/LEDGER");

            CommandRun confirmed = pair.run("checkpoint", "--confirm-deleted", "APP/LEDGER");

            assertThat(confirmed.code()).as("%s", confirmed).isZero();
            assertThat(stateOf(west, "LEDGER").getMsgCount())
                    .isEqualTo(stateOf(east, "LEDGER").getMsgCount());
        }
    }

    @Test
    @Tag("long")
    void checkpointFindsSequencesThatWereReusedBeforeTheLastRestart() throws Exception {
        try (var pair = new MirroredPair(home, VERSION, 1, FIRST_PORT, """
                - { name: LEDGER, account: APP, subjects: [ledger], max_bytes: 100KB }
                - { name: INTACT, account: APP, subjects: [intact] }
                """)) {
            pair.deploy();
            Connection west = pair.connect(WEST);
            Connection east = pair.connect(EAST);
            east.jetStream().publish("intact", new byte[1]);
            publishToLedger(east, west, 40);
            pair.kill(EAST);
            Path blocks = home.resolve("data/east_1/jetstream/APP/streams/LEDGER/msgs");
            Files.delete(blocks.resolve("2.blk"));
            Files.deleteIfExists(blocks.resolve("index.db"));
            pair.boot(EAST);
            east = pair.connect(EAST);
            assertThat(stateOf(east, "LEDGER").getLastSequence()).isLessThan(40);
            publishToLedger(east, west, 20);
            pair.restart(EAST);
            east = pair.connect(EAST);

            CommandRun first = pair.run("checkpoint");
            east.jetStreamManagement().deleteMessage("LEDGER", 40);
            CommandRun second = pair.run("checkpoint");

            assertThat(List.of(first.code(), second.code())).containsOnly(ExitCode.REFUSED.number());
            assertThat(first.out() + first.err()).contains("APP/LEDGER").doesNotContain("APP/INTACT");
            assertThat(west.jetStreamManagement().getMessage("LEDGER", 40).getData())
                    .hasSize(1000);
        }
    }

    private static void publishToLedger(Connection east, Connection west, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            east.jetStream().publish("ledger", new byte[1000]);
        }
        awaitMirror(east, west, "LEDGER");
    }

    @Test
    void onlyALeaderThatHasStayedWitnessesADeletionBesideARestart() throws Exception {
        try (var pair = new MirroredPair(
                home, VERSION, 3, FIRST_PORT, "- { name: LEDGER, account: APP, subjects: [ledger], replicas: 3 }")) {
            pair.deploy();
            Connection west = pair.connect(WEST);
            Connection east = pair.connect(EAST);
            publishToLedger(east, west, 3);
            ClusterInfo group =
                    east.jetStreamManagement().getStreamInfo("LEDGER").getClusterInfo();

            CommandRun afterFollower =
                    checkpointAfterRestart(pair, group.getReplicas().get(0).getName(), 1);
            CommandRun afterLeader = checkpointAfterRestart(pair, group.getLeader(), 2);

            assertThat(afterFollower.code()).as("%s", afterFollower).isZero();
            assertThat(afterLeader.err()).contains("--confirm-deleted APP/LEDGER");
            assertThat(stateOf(west, "LEDGER").getFirstSequence()).isEqualTo(2);
        }
    }

    private static CommandRun checkpointAfterRestart(MirroredPair pair, String server, long deleted) throws Exception {
        pair.restartServer(EAST, server);
        JetStreamManagement east = pair.connect(EAST).jetStreamManagement();
        await().ignoreExceptions()
                .until(() -> isCurrent(east.getStreamInfo("LEDGER").getClusterInfo()));
        east.deleteMessage("LEDGER", deleted);
        await().until(() -> pair.run("verify", "--in-site", EAST).code() == 0);
        return pair.run("checkpoint");
    }

    private static boolean isCurrent(ClusterInfo group) {
        return group.getLeader() != null && group.getReplicas().stream().allMatch(Replica::isCurrent);
    }

    @Test
    @Tag("long")
    void haltedFormerOriginIsParkedAndRejoinsAfterTheOtherStreams() throws Exception {
        try (var pair = new MirroredPair(home, VERSION, 3, FIRST_PORT, """
                - { name: HALTED, account: APP, subjects: [halted], replicas: 3 }
                - { name: LEDGER, account: APP, subjects: [ledger], replicas: 3 }
                """)) {
            pair.deploy();
            Connection west = pair.connect(WEST);
            Connection before = pair.connect(EAST);
            publishToLedger(before, west, 1);
            pair.kill(EAST);
            pair.failOverFrom(EAST);
            pair.setPrimary(WEST);
            pair.boot(EAST);
            Connection east = pair.connect(EAST);
            await().ignoreExceptions()
                    .until(() -> east.jetStream().publish("halted", new byte[1]).getSeqno() > 0);
            String group = await().ignoreExceptions()
                    .until(
                            () -> east.jetStreamManagement()
                                    .getStreamInfo("HALTED")
                                    .getClusterInfo(),
                            MirroredLossIT::isCurrent)
                    .getRaftGroup();
            PublishOptions wrongId =
                    PublishOptions.builder().expectedLastMsgId("wrong").build();
            assertThatThrownBy(() -> east.jetStream().publish("halted", new byte[1], wrongId))
                    .hasMessageContaining("10070");
            await().until(() -> pair.run("status", "--in-site", EAST).out().contains("Nats-Expected-Last-Msg-Id"));

            pair.planAndApply();

            publishToLedger(west, east, 1);
            assertThat(stateOf(east, "LEDGER").getMsgCount()).isEqualTo(2);
            assertThatThrownBy(() -> east.jetStream().publish("ledger", new byte[1]))
                    .isInstanceOf(Exception.class);
            assertThat(west.jetStream().publish("halted", new byte[1]).getSeqno())
                    .isPositive();

            for (String server : findOrderOfRevival(pair)) {
                pair.restartWithoutRaftLog(EAST, server, group);
            }
            JetStreamManagement revived = pair.connect(EAST).jetStreamManagement();
            await().ignoreExceptions()
                    .until(() -> isCurrent(revived.getStreamInfo("HALTED").getClusterInfo()));
            assertThatThrownBy(() -> revived.jetStream().publish("halted", new byte[1]))
                    .isInstanceOf(IOException.class);
            assertThat(revived.getStreamInfo("HALTED").getConfiguration().getSubjects())
                    .doesNotContain("halted");

            pair.planAndApply();

            assertThat(revived.getStreamInfo("HALTED").getConfiguration().getMirror())
                    .isNotNull();
            assertThat(revived.getStreamInfo("HALTED_TAIL_1").getStreamState().getMsgCount())
                    .isPositive();
        }
    }

    private static List<String> findOrderOfRevival(MirroredPair pair) {
        String advice = pair.run("status", "--in-site", EAST).unwrappedOut();
        Matcher order = Pattern.compile("Then take `(\\w+)`, `(\\w+)`, `(\\w+)` in this order")
                .matcher(advice);
        assertThat(order.find()).as(advice).isTrue();
        return List.of(order.group(1), order.group(2), order.group(3));
    }

    @Test
    void failoverLeavesARenamedObjectOnlyItsNewName() throws Exception {
        try (var pair = new MirroredPair(home, VERSION, 1, FIRST_PORT, "- { object: DOCS, account: APP }")) {
            pair.deploy();
            Connection east = pair.connect(EAST);
            Connection west = pair.connect(WEST);
            east.objectStore("DOCS").put("draft", new byte[] {1});
            east.objectStore("DOCS").put("other", new byte[] {2});
            awaitMirror(east, west, "OBJ_DOCS");
            east.objectStore("DOCS").updateMeta("draft", ObjectMeta.objectName("final"));
            awaitMirror(east, west, "OBJ_DOCS");
            pair.kill(EAST);

            pair.failOverFrom(EAST);

            assertThat(west.objectStore("DOCS").getList())
                    .extracting(ObjectInfo::getObjectName)
                    .containsExactlyInAnyOrder("final", "other");
            var content = new ByteArrayOutputStream();
            west.objectStore("DOCS").get("final", content);
            assertThat(content.toByteArray()).containsExactly(1);
        }
    }

    /** The mirrors get each message before a limit removes it from its origin. */
    private static void write(Connection east, Connection west) throws Exception {
        for (int i = 0; i < MESSAGES; i++) {
            east.jetStream().publish("ledger", new byte[1000]);
        }
        for (int i = 0; i < 5; i++) {
            east.jetStream().publish("full", new byte[3000 + i]);
            east.jetStream().publish("history", new byte[1]);
            east.objectStore("DOCS").put("report", new byte[] {(byte) i});
            for (String stream : WITH_LIMITS) {
                awaitMirror(east, west, stream);
            }
        }
        awaitMirror(east, west, "LEDGER");
    }

    private static void awaitMirror(Connection east, Connection west, String stream) throws Exception {
        long end = stateOf(east, stream).getLastSequence();
        await().until(() -> stateOf(west, stream).getLastSequence() >= end);
    }

    private static StreamState stateOf(Connection site, String stream) throws Exception {
        return site.jetStreamManagement().getStreamInfo(stream).getStreamState();
    }
}
