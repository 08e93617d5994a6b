package io.stretchc.real;

import static io.stretchc.real.MirroredPair.EAST;
import static io.stretchc.real.MirroredPair.WEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.PublishOptions;
import io.nats.client.api.MessageInfo;
import io.nats.client.api.StreamState;
import io.stretchc.application.session.ExitCode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running server whose block file ends early, after a whole message, takes the rest of the block for deleted. */
@Tag("mirrored")
final class UnreportedLossIT {
    private static final String VERSION = System.getProperty("mirrored.version", "2.15.4");
    private static final int FIRST_PORT = 25380;
    private static final String REMOVED = "stretchc_removed_west";
    private static final int MESSAGES = 80;

    /** With the subject, a message then takes 1,000 bytes, and a block of this stream has 32. */
    private static final int PAYLOAD_BYTES = 964;

    /** Each read keeps the block in the server's cache for 10 s. */
    private static final Duration LONGER_THAN_THE_CACHE = Duration.ofSeconds(12);

    @TempDir
    private Path home = Path.of("");

    @Test
    void checkpointRemovesOnlyWhatItHasSavedOrWhatIsConfirmed() throws Exception {
        try (var pair = new MirroredPair(home, VERSION, 1, FIRST_PORT, """
                - { name: LEDGER, account: APP, subjects: [ledger], max_bytes: 100KB }
                - { name: LARGE, account: APP, subjects: [large] }
                """)) {
            pair.deploy();
            Connection east = pair.connect(EAST);
            JetStreamManagement primary = east.jetStreamManagement();
            JetStreamManagement standby = pair.connect(WEST).jetStreamManagement();
            for (int sequence = 1; sequence <= MESSAGES; sequence++) {
                east.jetStream().publish("ledger", payloadOf(sequence));
            }
            east.jetStream()
                    .publish(
                            "large",
                            new byte[1],
                            PublishOptions.builder().messageId("first").build());
            east.jetStream().publish("large", new byte[(int) east.getMaxPayload() - 100]);
            await().until(() -> stateOf(standby, "LEDGER").getMsgCount() == MESSAGES
                    && stateOf(standby, "LARGE").getMsgCount() == 2);
            loseMessages43To64(primary);

            CommandRun afterLoss = pair.run("checkpoint");

            assertThat(afterLoss.code()).as("%s", afterLoss).isZero();
            assertThat(stateOf(standby, "LEDGER").getMsgCount()).isEqualTo(MESSAGES - 22);
            for (int sequence = 43; sequence <= 64; sequence++) {
                MessageInfo copy = standby.getMessage(REMOVED, sequence - 42);
                assertThat(copy.getData()).isEqualTo(payloadOf(sequence));
                assertThat(copy.getHeaders().getFirst("Stretchc-Subject")).isEqualTo("ledger");
                assertThat(copy.getHeaders().getFirst("Stretchc-Sequence")).isEqualTo(Integer.toString(sequence));
            }
            assertThat(pair.run("status").out()).doesNotContain(REMOVED);

            primary.purgeStream("LARGE");
            CommandRun withoutRoom = pair.run("checkpoint");

            assertThat(withoutRoom.code()).as("%s", withoutRoom).isEqualTo(ExitCode.REFUSED.number());
            assertThat(withoutRoom.err()).contains("max_payload", "APP/LARGE");
            assertThat(stateOf(standby, "LARGE").getMsgCount()).isEqualTo(2);

            CommandRun confirmed = pair.run("checkpoint", "--confirm-deleted", "APP/LARGE");

            assertThat(confirmed.code()).as("%s", confirmed).isZero();
            assertThat(stateOf(standby, "LARGE").getMsgCount()).isZero();
            MessageInfo withId = standby.getLastMessage(REMOVED, "_stretchc.removed.LARGE");
            assertThat(withId.getHeaders().getFirst("Stretchc-Nats-Msg-Id")).isEqualTo("first");
        }
    }

    private void loseMessages43To64(JetStreamManagement primary) throws IOException, JetStreamApiException {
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
