package io.stretchc.recovery.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.codec.FormatException;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.Situation;
import io.stretchc.recovery.stages.StagedPlan;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StagedPlanCodecTest {
    private static final int LIMIT = 1 << 20;

    @ParameterizedTest
    @EnumSource
    void planSurvivesItsFileAndAlwaysHasTheSameBytes(Situation situation) throws StretchcException, IOException {
        StagedPlan plan = situation.createPlan();
        PlanCodec.Encoded encoded = StagedPlanCodec.encode(plan);

        assertThat(read(encoded.yaml())).isEqualTo(new StagedPlanCodec.Saved(plan, encoded.id()));
        assertThat(StagedPlanCodec.encode(situation.createPlan())).isEqualTo(encoded);
    }

    @ParameterizedTest
    @EnumSource
    void jsonTellsPipelinesWhetherTheTopologyIsDeployed(Situation situation) throws StretchcException, IOException {
        String yaml = encode(situation);

        String json = StagedPlanCodec.json(read(yaml));

        assertThat(JsonText.parseOrMissing(json).at("/kind").asText())
                .isEqualTo(situation.name().startsWith("FAILOVER") ? "partial" : "converge");
        assertThat(yaml).doesNotContain("\nkind:", "consumers_at_risk", "defers_changes");
    }

    @Test
    void everyRemovedOrChangedLineIsRefused() throws StretchcException {
        List<String> lines = encode(Situation.FAILOVER_WITH_FENCING).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            for (String replacement :
                    List.of("", line + "0\n", line.replace("west", "east").replace("1", "2") + "\n")) {
                if (!replacement.equals(line + "\n")) {
                    String edited = join(lines.subList(0, i)) + replacement + join(lines.subList(i + 1, lines.size()));
                    assertThatThrownBy(() -> read(edited), "line %s as %s", line, replacement)
                            .isInstanceOf(FormatException.class);
                }
            }
        }
    }

    @Test
    void truncatedOrOversizedFileIsRefused() throws StretchcException {
        String yaml = encode(Situation.SWITCHOVER);

        assertThatThrownBy(() -> read(yaml.stripTrailing())).isInstanceOf(FormatException.class);
        assertThatThrownBy(() -> read("")).isInstanceOf(FormatException.class);
        assertThatThrownBy(() -> StagedPlanCodec.read(streamOf(yaml), yaml.length() / 2))
                .isInstanceOf(FormatException.class);
    }

    @Test
    void recognizesItsFilesWithoutConsumingThem() throws StretchcException, IOException {
        String yaml = encode(Situation.SWITCHOVER);
        InputStream in = streamOf(yaml);

        assertThat(StagedPlanCodec.isAtStartOf(in)).isTrue();
        assertThat(in).hasContent(yaml);
        assertThat(StagedPlanCodec.isAtStartOf(streamOf(yaml.replace("format: 4", "format: 3"))))
                .isFalse();
    }

    private static String join(List<String> lines) {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    private static String encode(Situation situation) throws StretchcException {
        return StagedPlanCodec.encode(situation.createPlan()).yaml();
    }

    private static StagedPlanCodec.Saved read(String yaml) throws IOException {
        return StagedPlanCodec.read(streamOf(yaml), LIMIT);
    }

    private static InputStream streamOf(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}
