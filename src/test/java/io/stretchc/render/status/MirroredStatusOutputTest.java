package io.stretchc.render.status;

import static io.stretchc.recovery.mirroring.StatusFixture.EAST;
import static io.stretchc.recovery.mirroring.StatusFixture.WEST;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.JsonOutput;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.golden.GoldenFile;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.StatusFixture;
import io.stretchc.recovery.mirroring.status.MirroringProblem;
import io.stretchc.render.Screen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the text, the JSON and the metrics of mirrored clusters. */
final class MirroredStatusOutputTest {
    private static List<StatusFixture> incidents() {
        return List.of(
                StatusFixture.healthy(),
                StatusFixture.healthy().without(EAST),
                StatusFixture.healthy().withoutMirror(),
                StatusFixture.healthy().declaringPrimary(WEST).without(WEST));
    }

    @Test
    void textShowsTheExposureAndTheNextStep() throws Exception {
        var texts = new ArrayList<String>();
        for (StatusFixture sites : incidents()) {
            texts.add(new TextMirroredStatus(Screen.FILE, TextStatus.Layout.COMPACT).render(sites.status()));
        }

        new GoldenFile(Path.of("src/test/golden/cluster/MirroredStatusOutputTest.txt"))
                .assertMatches(String.join("\n----\n", texts));
    }

    @ParameterizedTest
    @MethodSource("incidents")
    void jsonMatchesItsSchema(StatusFixture sites) throws QueryFault {
        assertThat(JsonOutput.errorsOfCommand("status", JsonMirroredStatus.render(sites.status())))
                .isEmpty();
        assertThat(JsonOutput.errorsOfCommand(
                        "drift",
                        new MirroredDriftView(
                                        "SHOP", new TreeMap<>(), sites.assess().drift())
                                .renderJson()))
                .isEmpty();
    }

    @Test
    void schemasAndTheManualListEveryProblem() throws IOException {
        List<String> kinds =
                Stream.of(MirroringProblem.Kind.values()).map(JsonResult::word).toList();

        for (String schema : List.of("schema/mirrored-status.schema.json", "schema/mirrored-drift.schema.json")) {
            JsonNode kind =
                    JsonText.parseOrMissing(Files.readString(Path.of(schema))).findValue("kind");
            assertThat(JsonText.texts(kind.path("enum"))).isEqualTo(kinds);
        }
        assertThat(Files.readString(Path.of("src/docs/mirrored-clusters/reference.md")))
                .containsSubsequence(
                        kinds.stream().map(kind -> "| `" + kind + "` |").toList());
    }

    @Test
    void bothSitesShareTheHeaderOfAMetric() throws QueryFault {
        List<String> lines = StatusFixture.healthy().renderMetrics().lines().toList();

        assertThat(lines)
                .doesNotHaveDuplicates()
                .containsSequence(
                        "# TYPE stretchc_meta_members gauge",
                        "stretchc_meta_members{cluster=\"SHOP-east\"} 6",
                        "stretchc_meta_members{cluster=\"SHOP-west\"} 6")
                .contains("stretchc_mirroring_lag_messages{cluster=\"SHOP\",account=\"APP\",stream=\"ORDERS\"} 0");
    }

    @Test
    void unreachableSiteHasItsServersDownAndNoLag() throws QueryFault {
        assertThat(StatusFixture.healthy().without(EAST).renderMetrics().lines())
                .contains(
                        "stretchc_server_up{cluster=\"SHOP-east\",site=\"east\",server=\"east_1\"} 0",
                        "stretchc_mirroring_primary{cluster=\"SHOP\",site=\"east\"} 1",
                        "stretchc_mirroring_problems{cluster=\"SHOP\",problem=\"primary_unreachable\"} 1")
                .noneMatch(line -> line.startsWith("stretchc_mirroring_lag_"));
    }
}
