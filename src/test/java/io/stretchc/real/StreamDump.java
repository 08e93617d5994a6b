package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamStatusException;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.StreamState;
import io.nats.client.impl.NatsJetStreamMetaData;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The messages and consumer positions of large streams, written to one file per stream for comparison. A temporary
 * consumer reads the messages, so that only one batch is in memory.
 */
final class StreamDump {
    private static final int BATCH_SIZE = 1000;
    private static final int CONSUMER_NOT_FOUND = 10014;
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(20);

    private final SortedMap<String, Path> files = new TreeMap<>();

    private StreamDump() {}

    /** Reads the streams into files in a directory, which is created. */
    static StreamDump of(TestClient client, List<String> streams, Path directory) throws Exception {
        Files.createDirectories(directory);
        var dump = new StreamDump();
        for (String stream : streams) {
            Path file = directory.resolve(stream);
            try (BufferedWriter out = Files.newBufferedWriter(file)) {
                write(client, stream, out);
            }
            dump.files.put(stream, file);
        }
        return dump;
    }

    /** Returns the first pair of differing lines for each stream that differs. */
    List<String> differences(StreamDump other) throws IOException {
        assertThat(files.keySet()).isEqualTo(other.files.keySet());
        var found = new ArrayList<String>();
        for (Map.Entry<String, Path> mine : files.entrySet()) {
            Path theirs = other.files.getOrDefault(mine.getKey(), mine.getValue());
            if (Files.mismatch(mine.getValue(), theirs) >= 0) {
                found.add(mine.getKey() + ": " + findFirstDifference(mine.getValue(), theirs));
            }
        }
        return found;
    }

    private static String findFirstDifference(Path one, Path two) throws IOException {
        try (BufferedReader left = Files.newBufferedReader(one);
                BufferedReader right = Files.newBufferedReader(two)) {
            while (true) {
                String leftLine = left.readLine();
                String rightLine = right.readLine();
                if (leftLine == null || !leftLine.equals(rightLine)) {
                    return leftLine + " / " + rightLine;
                }
            }
        }
    }

    private static void write(TestClient client, String stream, BufferedWriter out) throws Exception {
        JetStreamManagement management = client.connection().jetStreamManagement();
        for (String consumer : StreamContents.consumerPositions(management, stream)) {
            out.write(consumer + "\n");
        }
        StreamState state = management.getStreamInfo(stream).getStreamState();
        out.write("first " + state.getFirstSequence() + " last " + state.getLastSequence() + " count "
                + state.getMsgCount() + "\n");
        long read = writeMessages(client, stream, state.getMsgCount(), out);
        assertThat(read).as("messages read of " + stream).isEqualTo(state.getMsgCount());
    }

    /** Writes the messages in delivery order and returns their number. Fails if a delivery is skipped or repeated. */
    private static long writeMessages(TestClient client, String stream, long count, BufferedWriter out)
            throws Exception {
        var options = PullSubscribeOptions.builder().stream(stream)
                .configuration(ConsumerConfiguration.builder()
                        .ackPolicy(AckPolicy.None)
                        .memStorage(true)
                        .numReplicas(1)
                        .inactiveThreshold(Duration.ofMinutes(2))
                        .build())
                .build();
        JetStreamSubscription subscription = client.connection().jetStream().subscribe(null, options);
        try {
            long read = 0;
            long deadline = System.nanoTime() + IDLE_TIMEOUT.toNanos();
            while (read < count && System.nanoTime() < deadline) {
                for (Message message : fetchBatch(subscription, count - read)) {
                    NatsJetStreamMetaData metadata = message.metaData();
                    read++;
                    assertThat(metadata.consumerSequence())
                            .as("delivery of " + stream)
                            .isEqualTo(read);
                    out.write(StreamContents.formatMessage(
                            metadata.streamSequence(),
                            message.getSubject(),
                            metadata.timestamp(),
                            message.getHeaders(),
                            message.getData()));
                    out.write('\n');
                    deadline = System.nanoTime() + IDLE_TIMEOUT.toNanos();
                }
            }
            return read;
        } finally {
            deleteConsumer(client, stream, subscription.getConsumerName());
            subscription.unsubscribe();
        }
    }

    /** Returns no messages while a new consumer does not serve pull requests yet. */
    private static List<Message> fetchBatch(JetStreamSubscription subscription, long limit) {
        try {
            return subscription.fetch((int) Math.min(BATCH_SIZE, limit), Duration.ofSeconds(2));
        } catch (JetStreamStatusException e) {
            return List.of();
        }
    }

    /**
     * Soon after a restore, the consumer can disappear by itself (2.12.15). The caller checks that it read all
     * messages.
     */
    private static void deleteConsumer(TestClient client, String stream, String consumer)
            throws IOException, JetStreamApiException {
        try {
            client.connection().jetStreamManagement().deleteConsumer(stream, consumer);
        } catch (JetStreamApiException e) {
            if (e.getApiErrorCode() != CONSUMER_NOT_FOUND) {
                throw e;
            }
        }
    }
}
