package io.stretchc.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.json.Stored;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordMapperTest {
    private static final RecordMapper EXPLICIT = new RecordMapper(KeyPolicy.EXPLICIT);
    private static final RecordMapper SPARSE = new RecordMapper(KeyPolicy.SPARSE);

    public enum Speed {
        @JsonProperty("quick")
        FAST
    }

    public sealed interface Task {}

    @JsonTypeName("copy")
    public record CopyTask(
            @JsonProperty("to") ServerName target,

            @JsonProperty("hash") @Stored(prefix = "sha256:", pattern = "[0-9a-f]+")
            String digest,

            @JsonProperty("count") int replicas,
            @JsonProperty("limit_ms") Duration timeout,
            @JsonProperty("speed") @Nullable Speed speed,
            @JsonProperty("note") @Nullable String remark,
            @JsonProperty("tags") @Stored(optional = true) List<String> tags)
            implements Task {}

    public record Observed(
            @JsonProperty("config") @Stored(isRawJson = true)
            String json,

            @JsonProperty("leader") @Nullable String leader,
            @JsonProperty("lag") @Stored(isVolatile = true) long lag) {}

    public record Unnamed(String text, int count) {}

    private static final CopyTask TASK =
            new CopyTask(new ServerName("us_1"), "0f", 3, Duration.ofSeconds(2), null, null, List.of());

    @Test
    void explicitPolicyWritesWireNamesAndPlaceholdersForNull() throws FormatException {
        ObjectNode tree = EXPLICIT.toTree(TASK);

        assertThat(tree)
                .hasToString("{\"kind\":\"copy\",\"to\":\"us_1\",\"hash\":\"sha256:0f\",\"count\":3,"
                        + "\"limit_ms\":2000,\"speed\":\"none\",\"note\":\"\"}");
        assertThat(EXPLICIT.read(tree, Task.class)).isEqualTo(TASK);
    }

    @Test
    void enumValueIsReadByItsWireName() throws FormatException {
        assertThat(EXPLICIT.read(EXPLICIT.toTree(TASK).put("speed", "quick"), CopyTask.class)
                        .speed())
                .isEqualTo(Speed.FAST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kind", "to", "hash", "count", "limit_ms", "speed", "note"})
    void missingRequiredKeyIsRefusedAndNamed(String key) {
        ObjectNode tree = EXPLICIT.toTree(TASK).without(key);

        assertThatThrownBy(() -> EXPLICIT.read(tree, Task.class))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("`" + key + "`");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kind     | "move"
            to       | ""
            to       | 7
            to       | null
            hash     | "0f"
            hash     | "sha256:xyz"
            count    | 0
            count    | 1000001
            count    | "3"
            count    | 1.5
            limit_ms | "2s"
            speed    | "FAST"
            speed    | 0
            tags     | [null]
            tags     | [""]
            """)
    void invalidValueIsRefusedAndItsKeyNamed(String key, String json) {
        ObjectNode tree = EXPLICIT.toTree(TASK).set(key, JsonText.parseOrMissing(json));

        assertThatThrownBy(() -> EXPLICIT.read(tree, Task.class))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining("`" + key + "`");
    }

    @Test
    void recordThatCouldNotBeReadBackIsNotWritten() {
        var withoutReplicas = new CopyTask(TASK.target(), "0f", 0, Duration.ZERO, null, null, List.of());

        assertThatThrownBy(() -> EXPLICIT.toTree(withoutReplicas)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void sparsePolicyOmitsNullAndKeepsEveryDigitOfRawJson() throws IOException {
        var observed = new Observed("{\"max\":18446744073709551615,\"ratio\":0.10}", null, 4);

        String json = SPARSE.writer().writeValueAsString(observed);

        assertThat(json).isEqualTo("{\"config\":{\"max\":18446744073709551615,\"ratio\":0.10},\"lag\":4}");
        assertThat(SPARSE.read(SPARSE.parseObject(json), Observed.class)).isEqualTo(observed);
    }

    @Test
    void stableWriterOmitsVolatileFields() throws IOException {
        assertThat(SPARSE.stableWriter().writeValueAsString(new Observed("{}", "us_1", 4)))
                .isEqualTo("{\"config\":{},\"leader\":\"us_1\"}");
    }

    @Test
    void componentWithoutAWireNameIsNeverWritten() {
        var record = new Unnamed("a", 1);

        assertThatThrownBy(() -> SPARSE.toTree(record)).hasMessageContaining("@JsonProperty");
        assertThatThrownBy(() -> JsonResult.line(record)).hasStackTraceContaining("@JsonProperty");
    }
}
