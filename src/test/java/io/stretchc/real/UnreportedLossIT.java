package io.stretchc.real;

import static io.stretchc.real.MirroredPair.EAST;
import static io.stretchc.real.MirroredPair.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.PublishOptions;
import io.nats.client.api.StreamState;
import io.stretchc.application.session.ExitCode;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Directories;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running server whose block file ends early, after a whole message, takes the rest of the block for deleted. */
@Tag("mirrored")
final class UnreportedLossIT {
    private static final String VERSION = System.getProperty("mirrored.version", "2.15.4");
    private static final int FIRST_PORT = 25380;
    private static final int MESSAGES = 80;
    private static final int LARGE_MESSAGES = 30;

    /** With the subject, a message then takes 1,000 bytes, and a block of this stream has 32. */
    private static final int PAYLOAD_BYTES = 964;

    /** Each read keeps the block in the server's cache for 10 s. */
    private static final Duration LONGER_THAN_THE_CACHE = Duration.ofSeconds(12);

    @TempDir
    private Path home = Path.of("");

    @Test
    void checkpointRemovesOnlyWhatIsSavedOrPurgedOrConfirmed() throws Exception {
        try (var pair = new MirroredPair(home, VERSION, 1, FIRST_PORT, """
                - { name: LEDGER, account: APP, subjects: [ledger], max_bytes: 100KB }
                - { name: LARGE, account: APP, subjects: ["large.*"] }
                - { name: BLOCKED, account: APP, subjects: [blocked] }
                """)) {
            pair.deploy();
            Connection east = pair.connect(EAST);
            JetStreamManagement primary = east.jetStreamManagement();
            JetStreamManagement standby = pair.connect(WEST).jetStreamManagement();
            write(east, standby);
            loseMessages43To64(primary);
            primary.purgeStream("LARGE");

            CommandRun afterLoss = pair.run("checkpoint");

            assertThat(afterLoss.code()).as("%s", afterLoss).isZero();
            assertThat(afterLoss.err())
                    .contains(
                            "Saved 22 messages",
                            Directories.list(directoryOf("LEDGER")).get(0).toString());
            assertThat(stateOf(standby, "LEDGER").getMsgCount()).isEqualTo(MESSAGES - 22);
            SortedMap<Integer, JsonNode> lost = readSaved("LEDGER");
            assertThat(lost).hasSize(22).allSatisfy((sequence, message) -> {
                assertThat(sequence).isBetween(43, 64);
                assertThat(message.path("subject").asText()).isEqualTo("ledger");
                assertThat(decode(message.path("data"))).isEqualTo(payloadOf(sequence));
            });
            assertThat(stateOf(standby, "LARGE").getMsgCount()).isZero();
            SortedMap<Integer, JsonNode> purged = readSaved("LARGE");
            assertThat(purged.keySet()).containsExactly(20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30);
            assertThat(purged)
                    .allSatisfy((sequence, message) -> assertThat(
                                    new String(decode(message.path("hdrs")), StandardCharsets.UTF_8))
                            .contains("id-" + sequence));

            Files.createFile(directoryOf("BLOCKED"));
            primary.purgeStream("BLOCKED");
            CommandRun unwritable = pair.run("checkpoint");

            assertThat(unwritable.code()).as("%s", unwritable).isEqualTo(ExitCode.REFUSED.number());
            assertThat(unwritable.err()).contains(directoryOf("BLOCKED").toString(), "APP/BLOCKED");
            assertThat(stateOf(standby, "BLOCKED").getMsgCount()).isEqualTo(1);

            CommandRun confirmed = pair.run("checkpoint", "--confirm-deleted", "APP/BLOCKED");

            assertThat(confirmed.code()).as("%s", confirmed).isZero();
            assertThat(stateOf(standby, "BLOCKED").getMsgCount()).isZero();
        }
    }

    private static void write(Connection east, JetStreamManagement standby) throws IOException, JetStreamApiException {
        for (int sequence = 1; sequence <= MESSAGES; sequence++) {
            east.jetStream().publish("ledger", payloadOf(sequence));
        }
        for (int sequence = 1; sequence <= LARGE_MESSAGES; sequence++) {
            PublishOptions withId =
                    PublishOptions.builder().messageId("id-" + sequence).build();
            east.jetStream().publish("large." + sequence, new byte[1_000_000], withId);
        }
        east.jetStream().publish("blocked", new byte[1]);
        await().until(() -> stateOf(standby, "LEDGER").getMsgCount() == MESSAGES
                && stateOf(standby, "LARGE").getMsgCount() == LARGE_MESSAGES
                && stateOf(standby, "BLOCKED").getMsgCount() == 1);
    }

    private void loseMessages43To64(JetStreamManagement primary) throws IOException {
        Path block = home.resolve("data/east_1/jetstream/APP/streams/LEDGER/msgs/2.blk");
        try (var file = new RandomAccessFile(block.toFile(), "rw")) {
            assertThat(file.length()).isEqualTo(32_000);
            file.setLength(10_000);
        }
        await().pollInterval(LONGER_THAN_THE_CACHE)
                .atMost(Duration.ofMinutes(2))
                .until(() -> primary.getNextMessage("LEDGER", 42, "ledger").getSeq() == 42
                        && primary.getNextMessage("LEDGER", 43, "ledger").getSeq() == 65);
        await().until(() -> stateOf(primary, "LEDGER").getMsgCount() == MESSAGES - 22);
    }

    private Path directoryOf(String stream) {
        return home.resolve("state/removed-messages/SHOP/APP").resolve(stream);
    }

    private SortedMap<Integer, JsonNode> readSaved(String stream) throws IOException {
        var messages = new TreeMap<Integer, JsonNode>();
        for (Path file : Directories.list(directoryOf(stream))) {
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
            for (String line : Files.readAllLines(file)) {
                JsonNode message = JsonText.parse(line);
                messages.put(message.path("seq").asInt(), message);
            }
        }
        return messages;
    }

    private static byte[] decode(JsonNode base64) {
        return Base64.getDecoder().decode(base64.asText());
    }

    private static byte[] payloadOf(int sequence) {
        byte[] payload = new byte[PAYLOAD_BYTES];
        Arrays.fill(payload, (byte) sequence);
        return payload;
    }

    private static StreamState stateOf(JetStreamManagement site, String stream)
            throws IOException, JetStreamApiException {
        return site.getStreamInfo(stream).getStreamState();
    }
}
