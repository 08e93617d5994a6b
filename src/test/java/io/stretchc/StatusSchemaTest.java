package io.stretchc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.cluster.status.ProblemKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusSchemaTest {
    private final ObjectMapper json = new ObjectMapper();

    @Test
    void statusSchemaListsEveryProblemOfAStream() throws IOException {
        JsonNode schema = json.readTree(Path.of("schema/status.schema.json").toFile());
        List<JsonNode> streamProblems = Arrays.stream(ProblemKind.values())
                .filter(kind -> !kind.isClusterScoped())
                .map(kind -> json.<JsonNode>valueToTree(kind))
                .toList();

        assertThat(schema.at("/properties/troubles/items/properties/reason/enum"))
                .containsExactlyInAnyOrderElementsOf(streamProblems);
    }
}
