package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import io.nats.client.KeyValue;
import io.nats.client.Nats;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.KeyValueEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * nats-server does not record which messages the limit of a subject has discarded. After a crash it applies the limit
 * again, which keeps them if the newer messages were purged.
 */
@Tag("long")
@SuppressWarnings("try") // closing a connection can be interrupted
final class DiscardedMessagesIT {
    private static final String ADDRESS = "127.0.0.1:24540";
    private static final String BUCKET = "SETTINGS";

    @TempDir
    private Path home = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"2.12.15", "2.15.4"})
    void aKilledServerRestoresOldValuesOfAPurgedKey(String version) throws Exception {
        Files.writeString(home.resolve("one.conf"), "listen: \"" + ADDRESS + "\"\njetstream { store_dir: store }\n");
        try (var server = start(version);
                var connection = connect()) {
            connection
                    .keyValueManagement()
                    .create(KeyValueConfiguration.builder()
                            .name(BUCKET)
                            .maxHistoryPerKey(3)
                            .build());
            KeyValue bucket = connection.keyValue(BUCKET);
            bucket.put("other", "stays");
            for (int value = 1; value <= 5; value++) {
                bucket.put("key", value);
            }
            bucket.purge("key");
            assertThat(bucket.history("key"))
                    .extracting(KeyValueEntry::getRevision)
                    .containsExactly(7L);
            server.kill();
        }

        try (var server = start(version);
                var connection = connect()) {
            KeyValue bucket = connection.keyValue(BUCKET);
            assertThat(bucket.history("key"))
                    .as("%s", server.log())
                    .extracting(KeyValueEntry::getRevision)
                    .containsExactly(3L, 4L, 7L);
            assertThat(bucket.get("key")).as("the current value").isNull();
        }
    }

    private RealServer start(String version) throws IOException {
        return RealServer.start(Binaries.of(version), home, "one.conf", home, Map.of());
    }

    private static Connection connect() {
        return await().ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> Nats.connect("nats://" + ADDRESS), connection -> true);
    }
}
