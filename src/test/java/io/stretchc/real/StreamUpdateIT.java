package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Message;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server accepts exactly those stream updates that {@link ServerFact} lists for its version. */
@Tag("settings")
final class StreamUpdateIT {
    private static final String SETTINGS_UP_TO_RETENTION =
            "\"subjects\":[\"a\"],\"storage\":\"file\",\"num_replicas\":1,\"retention\":";

    private static final String NO_RESPONSE = "\"error\": no answer";

    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.12.15", "2.15.4"})
    void aServerAcceptsTheUpdatesListedForItsVersion(String version, @TempDir Path home) throws Exception {
        assertUpdatesMatchFacts(version, home);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"2.9.25", "2.11.17", "2.12.0", "2.12.4", "2.12.5"})
    void aServerAcceptsTheUpdatesListedForItsVersionAtVersionBoundaries(String version, @TempDir Path home)
            throws Exception {
        assertUpdatesMatchFacts(version, home);
    }

    private static void assertUpdatesMatchFacts(String version, Path home) throws IOException, InterruptedException {
        Files.writeString(
                home.resolve("n_1.conf"),
                "server_name: n_1\nlisten: \"127.0.0.1:20566\"\njetstream { store_dir: \"data\" }\n");
        try (var server = RealServer.start(Binaries.of(version), home, "n_1.conf", home, Map.of());
                var client = TestClient.connect(
                        RealCluster.clientOptions("nats://127.0.0.1:20566").build())) {
            assertThat(server.isAlive()).isTrue();
            await().until(
                            () -> request(client, "CREATE.S", SETTINGS_UP_TO_RETENTION + "\"limits\""),
                            a -> !a.equals(NO_RESPONSE));
            request(client, "CREATE.M", "\"storage\":\"file\",\"num_replicas\":1,\"mirror\":{\"name\":\"S\"}");

            var expected = new EnumMap<ServerFact, Boolean>(ServerFact.class);
            var responses = new EnumMap<ServerFact, String>(ServerFact.class);
            Map.of(
                            ServerFact.RETENTION_CHANGES, "S|" + SETTINGS_UP_TO_RETENTION + "\"interest\"",
                            ServerFact.CONSUMER_LIMIT_CHANGES,
                                    "S|" + SETTINGS_UP_TO_RETENTION + "\"%s\",\"max_consumers\":7",
                            ServerFact.REPUBLISH_CHANGES,
                                    "S|" + SETTINGS_UP_TO_RETENTION
                                            + "\"%s\",\"republish\":{\"src\":\"a\",\"dest\":\"b\"}",
                            ServerFact.MIRRORS_PROMOTED,
                                    "M|\"storage\":\"file\",\"num_replicas\":1,\"subjects\":[\"m\"]")
                    .forEach((fact, change) -> {
                        String[] parts = change.split("\\|", 2);
                        String response = request(client, "INFO." + parts[0], "");
                        String retention = response.contains("\"retention\":\"interest\"") ? "interest" : "limits";
                        responses.put(fact, request(client, "UPDATE." + parts[0], parts[1].formatted(retention)));
                        expected.put(
                                fact,
                                fact.isTrueFor(ServerVersion.parse(version).orElseThrow()));
                    });

            assertThat(responses)
                    .allSatisfy((fact, response) -> assertThat(!response.contains("\"error\""))
                            .as("%s: %s", fact, response)
                            .isEqualTo(expected.get(fact)));
            assertThat(request(client, "INFO.M", "").contains("\"mirror\":{"))
                    .isNotEqualTo(expected.get(ServerFact.MIRRORS_PROMOTED));
        }
    }

    /** Sends a stream API request, with the stream's name added to the settings, and returns the response. */
    private static String request(TestClient client, String operation, String settings) {
        String name = operation.substring(operation.indexOf('.') + 1);
        String payload = settings.isEmpty() ? "" : "{\"name\":\"" + name + "\"," + settings + "}";
        try {
            Message response = client.connection()
                    .request(
                            "$JS.API.STREAM." + operation,
                            payload.getBytes(StandardCharsets.UTF_8),
                            Duration.ofSeconds(10));
            return response == null ? NO_RESPONSE : new String(response.getData(), StandardCharsets.UTF_8);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
