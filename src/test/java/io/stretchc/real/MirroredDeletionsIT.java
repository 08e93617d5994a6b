package io.stretchc.real;

import static io.stretchc.real.MirroredPair.EAST;
import static io.stretchc.real.MirroredPair.WEST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamManagement;
import io.nats.client.PurgeOptions;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.KeyValuePurgeOptions;
import io.nats.client.api.MessageInfo;
import io.nats.client.api.PublishAck;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamState;
import io.stretchc.application.session.ExitCode;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers each way in which a checkpoint finds and removes messages, and the cases in which it must not. */
@Tag("mirrored")
@Tag("long")
final class MirroredDeletionsIT {
    private static final String VERSION = System.getProperty("mirrored.version", "2.15.4");
    private static final int FIRST_PORT = 25300;

    @TempDir
    private Path home = Path.of("");

    @Test
    void failoverFindsTheStateOfTheLastCheckpoint() throws Exception {
        try (var pair = new MirroredPair(home, VERSION, 3, FIRST_PORT, """
                - { name: EVENTS, account: APP, subjects: ["events.>"], replicas: 1, max_msgs: 100, max_msgs_per_subject: 60 }
                - { name: BULK, account: APP, subjects: ["bulk.>"], replicas: 1 }
                - { kv: HOT, account: APP, replicas: 3 }
                - { kv: BUSY, account: APP, max_consumers: 1, replicas: 1 }
                - { object: DOCS, account: APP, max_bytes: 1MB, replicas: 1 }
                """)) {
            pair.deploy();
            Connection east = pair.connect(EAST);
            Connection west = pair.connect(WEST);
            purgeMoreThanTheLimit(east, west);
            deleteInBulk(east, west);
            overwriteAndPurgeKeys(east, west);
            purgeWithoutRoomForAConsumer(east, west);
            List<String> streams = List.of("EVENTS", "BULK", "KV_HOT", "KV_BUSY");
            var expected = new ArrayList<List<String>>();
            for (String stream : streams) {
                expected.add(read(east, stream));
            }

            CommandRun checkpoint = pair.run("checkpoint");
            assertThat(checkpoint.code()).as("%s", checkpoint).isZero();
            for (byte version = 0; version < 12; version++) {
                east.objectStore("DOCS").put("report", contentOf(version));
                awaitMirror(east, west, "OBJ_DOCS");
            }
            pair.kill(EAST);
            CommandRun plan = pair.failOverFrom(EAST);

            for (int i = 0; i < streams.size(); i++) {
                assertThat(read(west, streams.get(i)))
                        .as(streams.get(i))
                        .isNotEmpty()
                        .isEqualTo(expected.get(i));
            }
            assertThat(west.jetStreamManagement()
                            .getStreamInfo("EVENTS")
                            .getConfiguration()
                            .getMaxMsgs())
                    .isEqualTo(100);
            assertThat(plan.out()).contains("OBJ_DOCS` are nearly");
            var report = new ByteArrayOutputStream();
            west.objectStore("DOCS").get("report", report);
            assertThat(report.toByteArray()).isEqualTo(contentOf((byte) 11));
            west.objectStore("DOCS").put("note", contentOf((byte) 0));
        }
    }

    private static byte[] contentOf(byte version) {
        byte[] content = new byte[100_000];
        Arrays.fill(content, version);
        return content;
    }

    private static void purgeMoreThanTheLimit(Connection east, Connection west) throws Exception {
        publish(east, 20, index -> "events.keep");
        for (int batch = 0; batch < 3; batch++) {
            publish(east, 50, index -> "events.batch");
            awaitMirror(east, west, "EVENTS");
            east.jetStreamManagement().purgeStream("EVENTS", PurgeOptions.subject("events.batch"));
        }
        east.jetStreamManagement().deleteMessage("EVENTS", 7);
    }

    /** The first messages, a subject between others, and one message that follows another of its subject. */
    private static void deleteInBulk(Connection east, Connection west) throws Exception {
        publish(east, 3000, index -> "bulk." + index % 2);
        awaitMirror(east, west, "BULK");
        JetStreamManagement streams = east.jetStreamManagement();
        streams.purgeStream("BULK", PurgeOptions.builder().sequence(11).build());
        streams.purgeStream("BULK", PurgeOptions.subject("bulk.1"));
        streams.deleteMessage("BULK", 101);
    }

    /** That leaves more gaps than are worth listing, in a stream that denies deletions. */
    private static void overwriteAndPurgeKeys(Connection east, Connection west) throws Exception {
        east.keyValue("HOT").put("first", "kept");
        east.keyValue("HOT").put("second", "deleted");
        east.keyValue("HOT").delete("second");
        publish(east, 60_000, index -> "$KV.HOT.key" + index % 10);
        awaitMirror(east, west, "KV_HOT");
        east.keyValue("HOT")
                .purgeDeletes(KeyValuePurgeOptions.builder()
                        .deleteMarkersNoThreshold()
                        .build());
    }

    private static void purgeWithoutRoomForAConsumer(Connection east, Connection west) throws Exception {
        east.jetStreamManagement()
                .createConsumer(
                        "KV_BUSY",
                        ConsumerConfiguration.builder().durable("only").build());
        publish(east, 3, index -> "$KV.BUSY.key" + index);
        awaitMirror(east, west, "KV_BUSY");
        east.jetStreamManagement().purgeStream("KV_BUSY", PurgeOptions.subject("$KV.BUSY.key1"));
    }

    @Test
    void mirrorKeepsTheMessagesOfARecreatedOrigin() throws Exception {
        try (var pair = new MirroredPair(home, VERSION, 1, FIRST_PORT, "- { name: S, account: APP, subjects: [s] }")) {
            pair.deploy();
            Connection east = pair.connect(EAST);
            Connection west = pair.connect(WEST);
            publish(east, 5, index -> "s");
            awaitMirror(east, west, "S");
            List<String> lastCopies = read(west, "S");
            JetStreamManagement streams = east.jetStreamManagement();
            StreamConfiguration configuration = streams.getStreamInfo("S").getConfiguration();
            streams.deleteStream("S");
            streams.addStream(configuration);
            publish(east, 8, index -> "s");
            streams.purgeStream("S", PurgeOptions.builder().keep(2).build());
            awaitMirror(east, west, "S");

            CommandRun checkpoint = pair.run("checkpoint");
            pair.setPrimary(WEST);
            CommandRun plan = pair.run("plan");

            assertThat(checkpoint.code()).as("%s", checkpoint).isNotZero();
            assertThat(checkpoint.err()).contains("recreated");
            assertThat(plan.code()).as("%s", plan).isEqualTo(ExitCode.REFUSED.number());
            assertThat(read(west, "S")).containsAll(lastCopies);
        }
    }

    @Test
    void purgeInTheStandbyIsReportedUnlessItRemovesAFailedUpload() throws Exception {
        try (var pair = new MirroredPair(home, VERSION, 1, FIRST_PORT, "- { object: DOCS, account: APP }")) {
            pair.deploy();
            Connection east = pair.connect(EAST);
            Connection west = pair.connect(WEST);
            east.objectStore("DOCS").put("report", contentOf((byte) 1));
            publish(east, 2, index -> "$O.DOCS.C.failed");
            east.objectStore("DOCS").put("note", contentOf((byte) 2));
            awaitMirror(east, west, "OBJ_DOCS");

            west.jetStreamManagement().purgeStream("OBJ_DOCS", PurgeOptions.subject("$O.DOCS.C.failed"));
            CommandRun harmless = pair.run("checkpoint");
            assertThat(harmless.code()).as("%s", harmless).isZero();
            pair.setPrimary(WEST);
            pair.planAndApply();
            assertThat(read(east, "OBJ_DOCS")).hasSize(4).isEqualTo(read(west, "OBJ_DOCS"));

            east.jetStreamManagement().deleteMessage("OBJ_DOCS", 5);
            CommandRun checkpoint = pair.run("checkpoint");
            assertThat(checkpoint.code()).as("%s", checkpoint).isNotZero();
            assertThat(checkpoint.err()).contains("A failover would lose messages", "lacks message 5");
            assertThat(pair.run("status").out()).contains("A failover would lose messages");
        }
    }

    @Test
    void failbackSavesTheMessagesThatTheLeaderOfTheFormerPrimaryLacks() throws Exception {
        try (var pair = new MirroredPair(
                home,
                VERSION,
                3,
                FIRST_PORT,
                "- { name: S, account: APP, subjects: [s], replicas: 3, max_bytes: 100KB }")) {
            pair.deploy();
            pair.kill(WEST);
            publish(pair.connect(EAST), 2500, index -> "s");
            pair.kill(EAST);
            Path blocks = home.resolve("data/east_1/jetstream/APP/streams/S/msgs");
            Files.delete(blocks.resolve("2.blk"));
            Files.deleteIfExists(blocks.resolve("index.db"));
            pair.boot(WEST);
            awaitLeader(pair.connect(WEST), "S", "west_1");
            pair.failOverFrom(EAST);
            pair.boot(EAST);
            Connection east = pair.connect(EAST);
            assertThat(awaitLeader(east, "S", "east_1").getMsgCount()).isLessThan(2500);

            CommandRun failback = pair.planAndApply();

            assertThat(failback.out()).containsIgnoringWhitespaces("`APP/S` has a replica that lacks messages");
            assertThat(read(east, "S_TAIL_1")).hasSize(2500);
        }
    }

    /** Makes a server lead a stream, and returns what it has stored. */
    private static StreamState awaitLeader(Connection site, String stream, String server) {
        byte[] request =
                "{\"placement\": {\"preferred\": \"%s\"}}".formatted(server).getBytes(UTF_8);
        return await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(
                        () -> {
                            site.request("$JS.API.STREAM.LEADER.STEPDOWN." + stream, request, Duration.ofSeconds(1));
                            return site.jetStreamManagement().getStreamInfo(stream);
                        },
                        info -> server.equals(info.getClusterInfo().getLeader()))
                .getStreamState();
    }

    private static void publish(Connection connection, int count, IntFunction<String> subject) throws Exception {
        JetStream jetStream = connection.jetStream();
        for (int first = 0; first < count; first += 1000) {
            List<CompletableFuture<PublishAck>> acknowledgements = IntStream.range(first, Math.min(count, first + 1000))
                    .mapToObj(index -> jetStream.publishAsync(
                            subject.apply(index), Integer.toString(index).getBytes(UTF_8)))
                    .toList();
            for (CompletableFuture<PublishAck> acknowledgement : acknowledgements) {
                acknowledgement.get();
            }
        }
    }

    private static void awaitMirror(Connection east, Connection west, String stream) throws Exception {
        long end = east.jetStreamManagement()
                .getStreamInfo(stream)
                .getStreamState()
                .getLastSequence();
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> west.jetStreamManagement()
                                .getStreamInfo(stream)
                                .getStreamState()
                                .getLastSequence()
                        >= end);
    }

    private static List<String> read(Connection connection, String stream) throws Exception {
        JetStreamManagement streams = connection.jetStreamManagement();
        long count = streams.getStreamInfo(stream).getStreamState().getMsgCount();
        var messages = new ArrayList<String>();
        long next = 1;
        while (messages.size() < count) {
            MessageInfo message = streams.getNextMessage(stream, next, ">");
            messages.add(message.getSeq() + " " + message.getSubject() + " " + message.getTime());
            next = message.getSeq() + 1;
        }
        return messages;
    }
}
