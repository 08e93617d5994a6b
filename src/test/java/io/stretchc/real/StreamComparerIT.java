package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.JetStreamManagement;
import io.nats.client.Options;
import io.nats.client.api.Mirror;
import io.nats.client.api.StreamConfiguration;
import io.stretchc.nats.JetStreamClient;
import io.stretchc.nats.StreamComparer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Verifies saved messages that need several batches, on a real server. It has half the default {@code max_pending}, and so
 * disconnects a reader that requests too much at once.
 */
@Tag("long")
final class StreamComparerIT {
    private static final int PORT = 27_380;

    @TempDir
    private Path home = Path.of("");

    @ParameterizedTest
    @CsvSource({"50000, 1000", "500, 100000", "3, 20000000"})
    void everyMessageIsCompared(int count, int size) throws Exception {
        Files.writeString(
                home.resolve("server.conf"),
                "listen: 127.0.0.1:%d\nmax_payload: 20MB\nmax_pending: 32MB\njetstream { store_dir: store }\n"
                        .formatted(PORT));
        try (var server = RealServer.start(Binaries.of("2.15.4"), home, "server.conf", home, Map.of());
                var client = TestClient.connect(
                        Options.builder().server("nats://127.0.0.1:" + PORT).build())) {
            assertThat(server.isAlive()).isTrue();
            JetStreamManagement streams = client.connection().jetStreamManagement();
            streams.addStream(StreamConfiguration.builder().name("ORDERS").build());
            for (int i = 0; i < count; i++) {
                streams.jetStream().publish("ORDERS", new byte[size]);
            }
            streams.addStream(StreamConfiguration.builder()
                    .name("TAIL")
                    .mirror(Mirror.builder().name("ORDERS").build())
                    .build());
            await().until(() -> streams.getStreamInfo("TAIL").getStreamState().getLastSequence() == count);
            var comparer = new StreamComparer(new JetStreamClient(client.connection(), "$JS.API"));

            assertThat(comparer.countIfCopied("ORDERS", 1, count, "TAIL", count))
                    .hasValue(count);

            streams.deleteMessage("TAIL", count - 1);
            assertThat(comparer.countIfCopied("ORDERS", 1, count, "TAIL", count))
                    .isEmpty();
        }
    }
}
