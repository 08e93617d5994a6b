package io.stretchc.nats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.api.StreamConfiguration;
import io.stretchc.real.Binaries;
import io.stretchc.real.RealServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
final class LimitHeadroomIT {
    private static final int PORT = 27_381;

    private RealServer server;
    private Connection connection;
    private JetStreamClient account;
    private JsonNode original;

    @BeforeEach
    void createLimitedStream(@TempDir Path home) throws Exception {
        Files.writeString(
                home.resolve("server.conf"),
                "listen: 127.0.0.1:%d\njetstream { store_dir: store, max_file_store: 1MB }\n".formatted(PORT));
        server = RealServer.start(Binaries.of("2.15.4"), home, "server.conf", home, Map.of());
        connection = await().ignoreException(IOException.class)
                .until(() -> Nats.connect("nats://127.0.0.1:" + PORT), Objects::nonNull);
        assertThat(server.isAlive()).isTrue();
        account = new JetStreamClient(connection, "$JS.API");
        account.management()
                .addStream(StreamConfiguration.builder()
                        .name("ORDERS")
                        .maxMessages(5)
                        .maxBytes(1000)
                        .build());
        original = readInfo().path("config");
    }

    @AfterEach
    void stopServer() throws Exception {
        server.close();
        connection.close();
    }

    @Test
    void raisedLimitsAreRestored() throws IOException {
        var headroom = new LimitHeadroom(account, readInfo());
        headroom.reserve(10, 2000);
        assertThat(readInfo().at("/config/max_msgs").asLong()).isEqualTo(10);
        assertThat(readInfo().at("/config/max_bytes").asLong()).isEqualTo(2000);

        headroom.release();

        assertThat(readInfo().path("config")).isEqualTo(original);
    }

    @Test
    void theLimitsThatAnEarlierVersionSavedInTheMetadataAreRemoved() throws IOException {
        ObjectNode marked = original.deepCopy();
        marked.withObjectProperty("metadata").put("stretchc.original_max_msgs", "5");
        account.request("STREAM.UPDATE.ORDERS", marked, "the update");
        assertThat(readInfo().path("config")).isNotEqualTo(original);

        new LimitHeadroom(account, readInfo()).release();

        assertThat(readInfo().path("config")).isEqualTo(original);
    }

    @Test
    void limitsThatTheServerCannotReserveAreAFailure() throws IOException {
        var headroom = new LimitHeadroom(account, readInfo());

        assertThatIOException().isThrownBy(() -> headroom.reserve(10, 2 << 20));
        headroom.release();

        assertThat(readInfo().path("config")).isEqualTo(original);
    }

    private JsonNode readInfo() throws IOException {
        return JetStreamClient.awaitSuccess(
                connection.request("$JS.API.STREAM.INFO.ORDERS", new byte[0]), Duration.ofSeconds(10), "the request");
    }
}
