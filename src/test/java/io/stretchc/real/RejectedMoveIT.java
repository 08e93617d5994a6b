package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Message;
import io.stretchc.cluster.observe.ErrorCode;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.JsonText;
import io.stretchc.release.ServerFact;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows on which versions the tags of a rejected move stay in the meta leader's copy of the placement. */
@Tag("long")
@DisabledOnOs(OS.WINDOWS)
final class RejectedMoveIT {
    @ParameterizedTest
    @ValueSource(strings = {"2.10.27", "2.11.17"})
    void theTagsOfARejectedMoveStayInThePlacementOnlyOnOldVersions(String version, @TempDir Path home)
            throws Exception {
        try (var cluster = StreamCluster.start(version, home);
                var system = TestClient.connect(RealCluster.clientOptions(StreamCluster.URL)
                        .userInfo("sys", "sys-pw")
                        .build())) {
            cluster.createStream("{\"name\":\"S\",\"num_replicas\":1,\"placement\":{\"tags\":[\"left\"]}}");
            String source =
                    cluster.request("STREAM.INFO.S", "").at("/cluster/leader").asText();
            assertThat(move(system, source, "nowhere").at("/error/err_code").asInt())
                    .isEqualTo(ErrorCode.NO_SUITABLE_PEERS.number());

            // An error names the tags that were not matched.
            boolean keepsTag = move(system, source, "right")
                    .at("/error/description")
                    .asText()
                    .contains("nowhere");

            assertThat(keepsTag)
                    .isEqualTo(ServerFact.REJECTED_MOVE_ALTERS_PLACEMENT.isTrueFor(
                            ServerVersion.parse(version).orElseThrow()));
        }
    }

    private static JsonNode move(TestClient system, String source, String tag) {
        String request = "{\"server\":\"%s\",\"tags\":[\"%s\"]}".formatted(source, tag);
        Message response = system.connection()
                .requestWithTimeout(
                        "$JS.API.ACCOUNT.STREAM.MOVE.APP.S",
                        request.getBytes(StandardCharsets.UTF_8),
                        Duration.ofSeconds(10))
                .join();
        return JsonText.parseOrMissing(new String(response.getData(), StandardCharsets.UTF_8));
    }
}
