package io.stretchc.application.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.Topologies;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.steps.StreamId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoredPlacementTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            foo,   HA:1, 3, false
            foo,   dc:2, 3, true
            foo,   ha:1, 1, true
            other, dc:2, 1, false
            """)
    void onlyADeclaredStreamThatIsPlacedOtherwiseGetsAWarning(String stream, String tag, int replicas, boolean warns)
            throws IOException {
        Topology topology = Topologies.resolve(Files.readString(Path.of("topologies/stretch.yaml")))
                .source();
        JsonNode config = JsonText.parseOrMissing(
                "{\"num_replicas\": %d, \"placement\": {\"tags\": [\"%s\"]}}".formatted(replicas, tag));

        assertThat(RestoredPlacement.of(new StreamId("acc1", stream), config)
                        .warnIfDeclaredOtherwise(topology)
                        .isPresent())
                .isEqualTo(warns);
    }
}
